package dev.regente.sales.http;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which web pages may send requests that change something. A browser sends the requests of any page from the
 * visitor's place in the network, and names the page's origin in the header {@code Origin}.
 */
record Origins(Services services) {
    private static final List<String> READING = List.of("GET", "HEAD", "OPTIONS");

    /** The origins of the nodes of this cluster, as far as they are known. */
    List<String> known() {
        Stream<URI> reported = services.log().status().nodes().stream().flatMap(node -> node.http().stream());
        Stream<URI> configured = services.demo().stream().flatMap(demo -> demo.pages().stream());
        return Stream.concat(reported, configured)
                .flatMap(address -> of(address).stream())
                .distinct()
                .toList();
    }

    /** The origin of an address as browsers write it; empty if it has characters that could end a directive or a header. */
    static Optional<String> of(URI uri) {
        String text = (uri.getScheme() + "://" + uri.getRawAuthority()).toLowerCase(Locale.ROOT);
        return text.matches("https?://[a-z0-9.:\\[\\]-]+")
                ? Optional.of(text.replaceFirst("^(http://.*):80$|^(https://.*):443$", "$1$2"))
                : Optional.empty();
    }

    /** Whether the origin is that of a node; {@code localhost} equals {@code 127.0.0.1}. */
    boolean isKnown(String origin) {
        return known().stream()
                .anyMatch(own -> own.equals(origin) || own.equals(origin.replace("//localhost:", "//127.0.0.1:")));
    }

    /**
     * Refuses what a foreign page sends in a visitor's browser. Programs send no {@code Origin} and may change what
     * their session allows.
     *
     * @throws Problem 403
     */
    void check(Exchange exchange) {
        if (services.demo().isPresent()) {
            checkIsLocal(hostName(exchange.header("Host")));
        }
        String origin = exchange.header("Origin");
        if (origin == null || READING.contains(exchange.method()) || isKnown(origin) || isOwn(origin, exchange)) {
            return;
        }
        throw Problem.of(
                403,
                "foreign-origin",
                "a page of " + origin + " may change nothing here; if it is this server's own, start the nodes with"
                        + " --advertise and that address");
    }

    /** A page whose name was made to mean this machine would otherwise count as one of the server's own. */
    private static void checkIsLocal(String host) {
        if (!isLocal(host)) {
            throw Problem.of(
                    403,
                    "foreign-host",
                    "a demonstration answers on this machine only: use http://127.0.0.1, not " + host);
        }
    }

    /**
     * Whether the page came from the address to which it sends the request. The name in an {@code http} address proves
     * nothing, because its owner can make it mean this machine. So it must be an address in digits, or have no dot, as
     * names inside a network do.
     */
    private static boolean isOwn(String origin, Exchange exchange) {
        String authority = origin.replaceFirst("^https?://", "");
        boolean reliable =
                origin.startsWith("https://") || isLiteral(hostName(authority)) || authority.indexOf('.') < 0;
        return reliable && !authority.equals(origin) && authority.equalsIgnoreCase(exchange.header("Host"));
    }

    private static boolean isLocal(String host) {
        return host.equals("localhost") || (host.startsWith("127.") && isLiteral(host)) || host.equals("[::1]");
    }

    private static boolean isLiteral(String host) {
        return host.startsWith("[") || host.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
    }

    /** The host in {@code host:port}; empty for null. */
    private static String hostName(String authority) {
        return authority == null ? "" : authority.toLowerCase(Locale.ROOT).replaceFirst(":[0-9]*$", "");
    }
}
