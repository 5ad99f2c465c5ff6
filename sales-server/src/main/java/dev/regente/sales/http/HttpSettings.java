package dev.regente.sales.http;

import dev.regente.election.tls.ServerTls;
import dev.regente.sales.http.access.AddressRange;
import dev.regente.sales.http.access.RequestLimits;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The settings of a node's HTTP server.
 *
 * @param port the port to listen on, or 0 to let the operating system choose one
 * @param publicHost the host by which clients and other nodes reach this node; the certificate must name it
 * @param tls the certificate files; empty for plain HTTP
 * @param proxyTrust the trusted authorities for TLS proxies in front of other nodes; empty to use the JVM's defaults
 * @param proxies the addresses of proxies whose {@code X-Forwarded-For} names the client
 * @param plainAllowed whether requests may be forwarded to another machine unencrypted
 */
public record HttpSettings(
        String host,
        int port,
        String publicHost,
        Optional<ServerTls.Source> tls,
        Optional<SSLContext> proxyTrust,
        RequestLimits limits,
        List<AddressRange> proxies,
        boolean plainAllowed) {}
