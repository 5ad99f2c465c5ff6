package dev.regente.sales.client.model;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;

/**
 * The HTTP address of a node. The factory methods normalize different spellings of one address (upper case, default
 * port, trailing slash), so that they are equal. This matters because the client sends a session token only to
 * addresses that equal a trusted one.
 *
 * @param scheme {@code http} or {@code https}
 * @param host the host name in lower case; an IPv6 literal keeps its brackets
 * @param port the port, from 1 to 65535
 */
public record NodeAddress(String scheme, String host, int port) {
    private static final int TEXT_LIMIT = 300;

    /**
     * Parses {@code http://host:port}, {@code https://host} or plain {@code host:port}, which means http.
     *
     * @throws IllegalArgumentException if the text has any other form
     */
    public static NodeAddress parse(String text) {
        String trimmed = text.trim();
        if (trimmed.isEmpty() || trimmed.length() > TEXT_LIMIT) {
            throw new IllegalArgumentException("expected a server address like http://127.0.0.1:8101");
        }
        String full = trimmed.contains("://") ? trimmed : "http://" + trimmed;
        URI uri;
        try {
            uri = new URI(full);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(
                    "'" + trimmed + "' is not a server address like http://127.0.0.1:8101", e);
        }
        boolean bare = (uri.getRawPath() == null
                        || uri.getRawPath().isEmpty()
                        || uri.getRawPath().equals("/"))
                && uri.getRawQuery() == null
                && uri.getRawFragment() == null;
        if (!bare) {
            throw new IllegalArgumentException(
                    "'" + trimmed + "' must end after the port, as in http://127.0.0.1:8101");
        }
        return of(uri);
    }

    /**
     * Returns the node address of a URI, ignoring its path.
     *
     * @throws IllegalArgumentException if the URI is not http or https, has no host, or contains a user name
     */
    public static NodeAddress of(URI uri) {
        String scheme = uri.getScheme() == null ? "" : uri.getScheme().toLowerCase(Locale.ROOT);
        boolean web = scheme.equals("http") || scheme.equals("https");
        int port = uri.getPort() == -1 ? (scheme.equals("https") ? 443 : 80) : uri.getPort();
        if (!web || uri.getHost() == null || uri.getRawUserInfo() != null || port < 1 || port > 65_535) {
            throw new IllegalArgumentException("'" + uri + "' is not a server address like http://127.0.0.1:8101");
        }
        return new NodeAddress(scheme, uri.getHost().toLowerCase(Locale.ROOT), port);
    }

    /** Returns the URI of {@code path}, which starts with a slash, on this node. */
    public URI resolve(String path) {
        return URI.create(this + path);
    }

    /**
     * Returns whether others can read what is sent to this node, which is the case for plain HTTP to another machine.
     */
    public boolean isReadableByOthers() {
        return scheme.equals("http") && !isLoopback();
    }

    private boolean isLoopback() {
        return host.equals("localhost") || host.matches("127(\\.\\d{1,3}){3}") || host.equals("[::1]");
    }

    @Override
    public String toString() {
        return scheme + "://" + host + ":" + port;
    }
}
