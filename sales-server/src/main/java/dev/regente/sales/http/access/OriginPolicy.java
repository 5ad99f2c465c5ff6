package dev.regente.sales.http.access;

import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.node.RouteContext;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Protects against cross-site requests by checking the {@code Origin} header. Any web page can make a visitor's browser
 * send requests from inside the visitor's network, so only the cluster's own pages may send requests that change
 * something.
 */
public record OriginPolicy(RouteContext services) {
    private static final List<String> READ_METHODS = List.of("GET", "HEAD", "OPTIONS");

    /** Returns the origins of the nodes of this cluster, as far as they are known. */
    public List<String> listKnownOrigins() {
        Stream<URI> reported = services.log().status().nodes().stream().flatMap(node -> node.http().stream());
        Stream<URI> configured = services.demo().stream().flatMap(demo -> demo.nodeAddresses().stream());
        return Stream.concat(reported, configured)
                .flatMap(address -> toOrigin(address).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the origin of an address in the form that browsers send: scheme, host and port in lower case, without a
     * default port. Returns empty if the origin has characters that are unsafe in an HTTP header.
     */
    public static Optional<String> toOrigin(URI uri) {
        String text = (uri.getScheme() + "://" + uri.getRawAuthority()).toLowerCase(Locale.ROOT);
        return text.matches("https?://[a-z0-9.:\\[\\]-]+")
                ? Optional.of(text.replaceFirst("^(http://.*):80$|^(https://.*):443$", "$1$2"))
                : Optional.empty();
    }

    /**
     * Returns whether the origin belongs to a node of this cluster. An origin with the host {@code localhost} also
     * matches a node at {@code 127.0.0.1}.
     */
    public boolean isClusterOrigin(String origin) {
        return listKnownOrigins().stream()
                .anyMatch(own -> own.equals(origin) || own.equals(origin.replace("//localhost:", "//127.0.0.1:")));
    }

    /**
     * Refuses a write request from a page of another site. Requests without {@code Origin} come from programs and are
     * allowed.
     *
     * @throws Problem with status 403 if the request is refused
     */
    public void rejectForeignOrigin(ClientExchange exchange) {
        if (services.demo().isPresent()) {
            checkIsLocal(extractHostName(exchange.header("Host")));
        }
        String origin = exchange.header("Origin");
        if (origin == null
                || READ_METHODS.contains(exchange.method())
                || isClusterOrigin(origin)
                || isSameOrigin(origin, exchange)) {
            return;
        }
        throw Problem.of(
                403,
                "foreign-origin",
                "requests from pages at " + origin
                        + " may not change data on this server. If that is this server's public address, start"
                        + " the nodes with it as --advertise");
    }

    /**
     * Refuses host names other than those of the loopback interface. This protects the demo controls against DNS
     * rebinding, in which an attacker points a domain name at this machine so that the attacker's pages can reach this
     * server.
     */
    private static void checkIsLocal(String host) {
        if (!isLocal(host)) {
            throw Problem.of(
                    403,
                    "foreign-host",
                    "a demonstration accepts only local addresses: use http://127.0.0.1, not " + host);
        }
    }

    /**
     * Returns whether the page that sent the request was served from the same host and port that the request is
     * addressed to.
     *
     * <p>Over plain HTTP, a matching public domain name proves nothing, because the domain's owner can point the name
     * at this machine (DNS rebinding). So without HTTPS the host must be a literal IP address, or a local name without
     * a dot.
     */
    private static boolean isSameOrigin(String origin, ClientExchange exchange) {
        String authority = origin.replaceFirst("^https?://", "");
        boolean reliable =
                origin.startsWith("https://") || isIpLiteral(extractHostName(authority)) || authority.indexOf('.') < 0;
        return reliable && !authority.equals(origin) && authority.equalsIgnoreCase(exchange.header("Host"));
    }

    private static boolean isLocal(String host) {
        return host.equals("localhost") || (host.startsWith("127.") && isIpLiteral(host)) || host.equals("[::1]");
    }

    private static boolean isIpLiteral(String host) {
        return host.startsWith("[") || host.matches("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
    }

    /** Returns the host in {@code host:port}, or an empty string if {@code authority} is null. */
    private static String extractHostName(String authority) {
        return authority == null ? "" : authority.toLowerCase(Locale.ROOT).replaceFirst(":[0-9]*$", "");
    }
}
