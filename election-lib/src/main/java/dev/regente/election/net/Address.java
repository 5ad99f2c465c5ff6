package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.StandardProtocolFamily;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The host and port of a node. A host name is resolved again for as long as the node is not connected, so that a node
 * can move to another IP address.
 *
 * @param host a host name or an IP address; an IPv6 address is given without brackets
 * @param port 0 to 65535. The port 0 lets the system choose a port, and is allowed only in a node's own address
 */
public record Address(String host, int port) {
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

    /** Refuses an empty host and a port out of range. */
    public Address {
        if (host.isEmpty() || host.length() > 255) {
            throw new IllegalArgumentException("a host name has 1 to 255 characters, not " + host.length());
        }
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("a port must be 0 to 65535, not " + port);
        }
    }

    /**
     * Reads {@code host:port} or {@code [ipv6]:port}.
     *
     * @throws IllegalArgumentException if the text is not an address; the message shows the text and the expected form
     */
    public static Address parse(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? "" : text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        if (bracketed) {
            host = host.substring(1, host.length() - 1);
        }
        if (text.contains(";")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an address like 127.0.0.1:7101: separate several with commas");
        }
        if (text.contains("://")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an address like 127.0.0.1:7101: leave out the scheme, such as http://");
        }
        if (!bracketed && host.indexOf(':') >= 0) {
            throw new IllegalArgumentException("'" + text
                    + "' is not an address like 127.0.0.1:7101: put an IPv6 address in brackets, as in [::1]:7101");
        }
        if (host.isEmpty() || host.chars().anyMatch(c -> c <= ' ')) {
            throw new IllegalArgumentException("'" + text + "' is not an address like 127.0.0.1:7101");
        }
        try {
            return new Address(host, Integer.parseInt(text.substring(colon + 1)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an address like 127.0.0.1:7101: the port is a number from 1 to 65535");
        }
    }

    /** Returns whether the host is an IP address, so that resolving it does not block. */
    boolean isLiteral() {
        return IPV4.matcher(host).matches() || host.indexOf(':') >= 0;
    }

    /**
     * Returns whether the host is {@code localhost} or a loopback address. The name is not resolved, so the result is
     * false for any other name, even one that points to a loopback address.
     */
    public boolean isLoopback() {
        return host.equalsIgnoreCase("localhost")
                || host.equals("::1")
                || (IPV4.matcher(host).matches() && host.startsWith("127."));
    }

    /**
     * Returns whether this JVM can use the address. That is false only for an IPv6 address on a system without IPv6.
     */
    static boolean isSupported(InetAddress address) {
        if (!(address instanceof Inet6Address)) {
            return true;
        }
        try (SocketChannel any = SocketChannel.open(StandardProtocolFamily.INET6)) {
            return any.isOpen();
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Returns all addresses of the host. Blocks unless {@link #isLiteral}. */
    InetAddress[] resolve() throws UnknownHostException {
        return InetAddress.getAllByName(host);
    }

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : String.format(Locale.ROOT, "%s:%d", host, port);
    }

    /** Reads the address of each node. */
    public static Map<NodeId, Address> parseAll(Map<NodeId, String> texts) {
        Map<NodeId, Address> addresses = new TreeMap<>();
        texts.forEach((id, text) -> addresses.put(id, parse(text)));
        return addresses;
    }
}
