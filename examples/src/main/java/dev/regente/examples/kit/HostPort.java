package dev.regente.examples.kit;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/** The host and port at which a node serves clients. */
public record HostPort(String host, int port) {
    /**
     * Parses {@code host:port}.
     *
     * @throws IllegalArgumentException if the text is not such an address
     */
    public static HostPort parse(String text) {
        return parse(text, 50_000);
    }

    private static HostPort parse(String text, int examplePort) {
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1).strip();
        if (colon < 1 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) < 1 || Integer.parseInt(port) > 65_535) {
            throw new IllegalArgumentException("'" + text + "' is not an address like 127.0.0.1:" + examplePort);
        }
        return new HostPort(text.substring(0, colon).strip(), Integer.parseInt(port));
    }

    /** Parses addresses separated by commas. A host alone gets {@code defaultPort}. */
    public static List<HostPort> parseAll(String text, int defaultPort) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .map(each -> each.matches("(?!\\d+$)[\\w.-]+|\\[.+]")
                        ? new HostPort(each, defaultPort)
                        : parse(each, defaultPort))
                .toList();
    }

    /** Resolves the host name; may block. The result is unresolved if the name is unknown. */
    public InetSocketAddress resolve() {
        return new InetSocketAddress(host.replaceAll("^\\[|]$", ""), port);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
