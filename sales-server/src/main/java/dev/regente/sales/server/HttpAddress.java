package dev.regente.sales.server;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address on which the HTTP server listens, as given with {@code --http}.
 *
 * @param host a host name or a literal address, IPv6 without brackets
 * @param port the port, or 0 to let the operating system choose one
 */
public record HttpAddress(String host, int port) {
    private static final Pattern FORM = Pattern.compile("(?:\\[([^\\s\\[\\]]+)]|([^\\s:]+)):([0-9]{1,5})");

    /** Parses {@code host:port} or {@code [ipv6]:port}. */
    public static HttpAddress parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(3)) > 65535) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an address like 127.0.0.1:8101, with a port from 1 to 65535");
        }
        return new HttpAddress(
                parts.group(1) == null ? parts.group(2) : parts.group(1), Integer.parseInt(parts.group(3)));
    }

    /**
     * Returns whether the host is a loopback address, which only this machine can reach.
     *
     * @param option the command-line option to name in error messages
     * @throws UncheckedIOException if the host name cannot be resolved at the moment; a later attempt may succeed
     */
    boolean isLoopback(String option) {
        return resolveHost(option).isLoopbackAddress();
    }

    /** Returns whether the host is a wildcard address such as {@code 0.0.0.0}, which clients cannot connect to. */
    boolean isWildcard() {
        return resolveHost("--http").isAnyLocalAddress();
    }

    /** Returns whether the host is valid in a URL. Some names that resolve, such as {@code sales_1}, are not. */
    boolean isHostValidInUrl() {
        try {
            return new URI(toUrl("http", port)).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private InetAddress resolveHost(String option) {
        try {
            return InetAddress.getAllByName(host)[0];
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(
                    "the host name '" + host + "' in " + option + " cannot be resolved on this machine", e);
        }
    }

    /** Returns the URL of this host with {@code chosenPort}, the port on which the server actually listens. */
    String toUrl(String scheme, int chosenPort) {
        return scheme + "://" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + chosenPort;
    }
}
