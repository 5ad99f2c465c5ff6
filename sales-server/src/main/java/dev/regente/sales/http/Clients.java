package dev.regente.sales.http;

import dev.regente.sales.log.SalesLog;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Tells the clients of a node apart, for limits.
 *
 * @param proxies where proxies run whose {@code X-Forwarded-For} is believed
 */
record Clients(SalesLog log, List<AddressRange> proxies) {
    private static final int NETWORK_BYTES = 8;

    /** Whether another node forwarded the request. That node has applied the limits of its clients. */
    boolean isForwardedByNode(Exchange exchange) {
        String secret = exchange.header(Forwarding.SECRET_HEADER);
        return secret != null
                && secret.matches("[0-9a-f]{16}")
                && log.isSecretOfNode(HexFormat.fromHexDigitsToLong(secret));
    }

    /** The client: all of its IPv4 address, or the /64 network of its IPv6 address. */
    String of(Exchange exchange) {
        String client = exchange.ip();
        List<String> via = proxies.isEmpty() ? List.of() : exchange.headers("X-Forwarded-For");
        // each proxy adds the address that it saw at the end: what stands before that, a client may have invented
        for (int i = via.size() - 1; i >= 0 && isProxy(client); i--) {
            client = via.get(i);
        }
        return network(client);
    }

    private boolean isProxy(String ip) {
        InetAddress address = AddressRange.literal(withoutScope(ip));
        return address != null && proxies.stream().anyMatch(range -> range.contains(address));
    }

    private static String withoutScope(String ip) {
        int scope = ip.indexOf('%');
        return (scope < 0 ? ip : ip.substring(0, scope)).replace("[", "").replace("]", "");
    }

    /** The part of an address that identifies a client. */
    static String network(String ip) {
        String text = withoutScope(ip);
        InetAddress address = AddressRange.literal(text);
        byte[] bytes = address == null ? new byte[0] : address.getAddress();
        return bytes.length > NETWORK_BYTES ? HexFormat.of().formatHex(Arrays.copyOf(bytes, NETWORK_BYTES)) : text;
    }
}
