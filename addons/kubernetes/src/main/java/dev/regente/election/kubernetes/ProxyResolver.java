package dev.regente.election.kubernetes;

import dev.regente.election.observe.QueuedLog;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the proxy for an API server from {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, by the rules
 * of client-go.
 */
final class ProxyResolver {
    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*");
    /**
     * Matches an entry of {@code NO_PROXY}: a host name or an address, optionally followed by a port or a network
     * prefix length.
     */
    private static final Pattern ENTRY = Pattern.compile("\\[?([^\\[\\]/]+?)]?(?::(\\d{1,5})|/(\\d{1,3}))?");

    private ProxyResolver() {}

    static Proxy selectProxy(URI server, Map<String, String> environment) {
        String variable = server.getScheme().toUpperCase(Locale.ROOT) + "_PROXY";
        String value = readVariable(variable, environment);
        String host = server.getHost().toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        int port = server.getPort() >= 0 ? server.getPort() : server.getScheme().equals("https") ? 443 : 80;
        String direct = "localhost,127.0.0.0/8,::1," + readVariable("NO_PROXY", environment);
        if (value.isEmpty()
                || Stream.of(direct.toLowerCase(Locale.ROOT).split(","))
                        .anyMatch(entry -> matchesNoProxyEntry(entry.strip(), host, port))) {
            return Proxy.NO_PROXY;
        }
        try {
            URI url = new URI(value.contains("://") ? value : "http://" + value);
            if (url.getScheme().equals("http") && url.getHost() != null && url.getUserInfo() == null) {
                return toHttpProxy(url);
            }
        } catch (URISyntaxException | IllegalArgumentException e) {
            // Reported below. The warning omits the value, which may contain a password.
        }
        QueuedLog.of(KubernetesLeases.class)
                .warn(
                        "Ignoring {}, and connecting to {} without a proxy. The variable must have the form"
                                + " http://host:port, without a user name or password",
                        variable,
                        server);
        return Proxy.NO_PROXY;
    }

    static Proxy toHttpProxy(URI url) {
        int port = url.getPort() < 0 ? 80 : url.getPort();
        return new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(url.getHost(), port));
    }

    private static String readVariable(String variable, Map<String, String> environment) {
        String value = environment.getOrDefault(variable, "");
        return (value.isEmpty() ? environment.getOrDefault(variable.toLowerCase(Locale.ROOT), "") : value).strip();
    }

    /**
     * Returns whether an entry of {@code NO_PROXY} matches the given host and port. An entry is {@code *}, an address,
     * a network, or a domain with its subdomains. A domain with a leading dot matches only the subdomains.
     */
    private static boolean matchesNoProxyEntry(String entry, String host, int port) {
        Matcher parts = ENTRY.matcher(
                ADDRESS.matcher(entry).matches()
                        ? "[" + entry + "]"
                        : entry); // The brackets keep the end of an IPv6 address such as ::1 from being read as a port.
        if (!parts.matches() || (parts.group(2) != null && Integer.parseInt(parts.group(2)) != port)) {
            return false;
        }
        String name = parts.group(1).replaceFirst("^\\*\\.", ".");
        if (ADDRESS.matcher(name).matches() && ADDRESS.matcher(host).matches()) {
            return isInNetwork(host, name, parts.group(3) == null ? 128 : Integer.parseInt(parts.group(3)));
        }
        return name.equals("*") || host.equals(name) || host.endsWith(name.startsWith(".") ? name : "." + name);
    }

    private static boolean isInNetwork(String address, String network, int prefixBits) {
        try {
            byte[] one = InetAddress.getByName(address).getAddress();
            byte[] other = InetAddress.getByName(network).getAddress();
            int differingBits =
                    new BigInteger(1, one).xor(new BigInteger(1, other)).bitLength();
            return one.length == other.length && differingBits <= Math.max(0, 8 * one.length - prefixBits);
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
