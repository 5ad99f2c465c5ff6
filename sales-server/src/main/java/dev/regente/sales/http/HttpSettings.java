package dev.regente.sales.http;

import dev.regente.election.tls.ServerTls;
import dev.regente.sales.http.access.AddressRange;
import dev.regente.sales.http.access.RequestLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The settings of a node's HTTP server.
 *
 * @param host the address to listen on
 * @param port the port to listen on, or 0 to let the operating system choose one
 * @param publicHost the host name by which clients and other nodes reach this node; the TLS certificate must include
 *     this name
 * @param tls the certificate files; empty for plain HTTP
 * @param proxyTrust the certificate authorities to trust when this node connects to another node that is behind a TLS
 *     proxy; empty to use the JVM's defaults
 * @param proxies the addresses of trusted proxies. For a request from such a proxy, the client's address is taken from
 *     the header {@code X-Forwarded-For}
 * @param plainAllowed whether requests may be forwarded to another machine without encryption
 * @param maxHold how long a request may wait for a coordinator before the client gets an error. A follower
 *     waits half as long for a new login session to be replicated to it
 */
public record HttpSettings(
        String host,
        int port,
        String publicHost,
        Optional<ServerTls.Source> tls,
        Optional<SSLContext> proxyTrust,
        RequestLimits limits,
        List<AddressRange> proxies,
        boolean plainAllowed,
        Duration maxHold) {

    /** The usual value of {@link #maxHold}. A failover normally takes less time. */
    public static final Duration DEFAULT_MAX_HOLD = Duration.ofSeconds(1);
}
