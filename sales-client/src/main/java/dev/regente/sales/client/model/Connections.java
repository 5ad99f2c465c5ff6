package dev.regente.sales.client.model;

import java.net.http.HttpClient;
import java.time.Duration;

/**
 * Holds an HTTP client whose connect timeout, which includes the TLS handshake, can be raised. It begins short, so that
 * a machine that is switched off costs little time. Thread-safe.
 */
final class Connections {
    private static final Duration FIRST_CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private final TrustedAuthorities trust;
    private volatile HttpClient client;

    Connections(TrustedAuthorities trust) {
        this.trust = trust;
        this.client = trust.createHttpClient(FIRST_CONNECT_TIMEOUT);
    }

    HttpClient client() {
        return client;
    }

    /** Allows later connections at least this time. Requests that are open go on with the earlier client. */
    synchronized void raiseConnectTimeout(Duration timeout) {
        if (timeout.compareTo(client.connectTimeout().orElseThrow()) > 0) {
            client = trust.createHttpClient(timeout);
        }
    }
}
