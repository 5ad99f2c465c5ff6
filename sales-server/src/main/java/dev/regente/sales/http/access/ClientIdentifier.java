package dev.regente.sales.http.access;

import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.routing.RequestForwarder;
import dev.regente.sales.log.SalesLog;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Identifies the client of a request by its IP address, so that rate limits can be applied to each client.
 *
 * @param log the replicated log, which knows the secrets with which the cluster's nodes mark the requests that they
 *     forward
 * @param proxies the addresses of the proxies whose {@code X-Forwarded-For} header is trusted
 */
public record ClientIdentifier(SalesLog log, List<AddressRange> proxies) {
    private static final int NETWORK_BYTES = 8;

    /**
     * Returns whether another node of the cluster forwarded the request. That node has already applied the client's
     * limits.
     */
    boolean isForwardedByNode(ClientExchange exchange) {
        String secret = exchange.header(RequestForwarder.SECRET_HEADER);
        return secret != null
                && secret.matches("[0-9a-f]{16}")
                && log.isPeerSecret(HexFormat.fromHexDigitsToLong(secret));
    }

    /** Returns the key that identifies the client: its IPv4 address, or the /64 network of its IPv6 address. */
    public String identify(ClientExchange exchange) {
        String client = exchange.remoteAddress();
        List<String> via = proxies.isEmpty() ? List.of() : exchange.headers("X-Forwarded-For");
        // Each proxy appends the address that it saw. Read from the end, because a client can forge the earlier
        // entries.
        for (int i = via.size() - 1; i >= 0 && isProxy(client); i--) {
            client = via.get(i);
        }
        return toClientKey(client);
    }

    private boolean isProxy(String ip) {
        InetAddress address = AddressRange.parseLiteral(stripScope(ip));
        return address != null && proxies.stream().anyMatch(range -> range.contains(address));
    }

    /**
     * Removes the brackets and the scope suffix from an IPv6 address: {@code [fe80::1%eth0]} becomes {@code fe80::1}.
     */
    private static String stripScope(String ip) {
        int scope = ip.indexOf('%');
        return (scope < 0 ? ip : ip.substring(0, scope)).replace("[", "").replace("]", "");
    }

    /**
     * Returns the part of an address that identifies a client: the whole IPv4 address, or the first 64 bits of an IPv6
     * address.
     */
    static String toClientKey(String ip) {
        String text = stripScope(ip);
        InetAddress address = AddressRange.parseLiteral(text);
        byte[] bytes = address == null ? new byte[0] : address.getAddress();
        return bytes.length > NETWORK_BYTES ? HexFormat.of().formatHex(Arrays.copyOf(bytes, NETWORK_BYTES)) : text;
    }
}
