package dev.regente.sales.http.node;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.tls.ServerTls;
import dev.regente.sales.log.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/**
 * Keeps the server's HTTPS certificate up to date. It checks the files for changes every two seconds, validates a new
 * certificate, and uses it for new connections. If the new certificate is invalid, the old one stays in use and the log
 * says why. It also warns before the certificate expires.
 */
public final class HttpsCertificateReloader implements AutoCloseable {
    private static final QueuedLog LOG = QueuedLog.of(HttpsCertificateReloader.class);
    private static final long CHECK_PERIOD_MILLIS = 2_000;

    private final ServerTls.Source source;
    private final String host;
    private final SslContextFactory.Server factory = new SslContextFactory.Server();
    private final List<Consumer<SSLContext>> listeners = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.newDaemonFactory("certificate"));
    private volatile ServerTls current;
    private List<Object> lastState;
    private List<Object> rejectedState = List.of();
    private String lastExpiryWarning = "";

    /**
     * Reads the files and starts to watch them.
     *
     * @throws IllegalArgumentException with a one-line message, if clients would reject the certificate
     */
    @SuppressWarnings("FutureReturnValueIgnored") // a daemon thread, and refresh logs its errors
    public HttpsCertificateReloader(ServerTls.Source source, String host) {
        this.source = source;
        this.host = host;
        this.lastState = readFileState();
        this.current = ServerTls.read(source, host);
        factory.setSslContext(current.context());
        factory.setIncludeProtocols("TLSv1.3", "TLSv1.2");
        thread.scheduleWithFixedDelay(
                DaemonThreads.withFailureReporting(this::checkExpiryAndReload),
                CHECK_PERIOD_MILLIS,
                CHECK_PERIOD_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    public SslContextFactory.Server sslContextFactory() {
        return factory;
    }

    /** Adds a listener, which is called at once with the current SSL context, and again after each reload. */
    public void addListener(Consumer<SSLContext> listener) {
        listeners.add(listener);
        listener.accept(current.context());
    }

    public Instant validUntil() {
        return current.validUntil();
    }

    private void warnOfExpiry(String warning) {
        if (!warning.equals(lastExpiryWarning)) {
            lastExpiryWarning = warning;
            LOG.warn("HTTPS: {}", warning);
        }
    }

    private void checkExpiryAndReload() {
        current.expiryWarning(Instant.now()).ifPresent(this::warnOfExpiry);
        List<Object> state = readFileState();
        if (state.equals(lastState)) {
            return;
        }
        try {
            ServerTls fresh = ServerTls.read(source, host);
            factory.reload(changed -> changed.setSslContext(fresh.context()));
            current = fresh;
            listeners.forEach(listener -> listener.accept(fresh.context()));
            lastState = state;
            LOG.info("Reloaded the HTTPS certificate: {}", fresh);
        } catch (Exception e) {
            // The next check tries again, because the files may become readable in the meantime. To avoid flooding the
            // log, warn only once for each version of the files.
            if (!state.equals(rejectedState)) {
                rejectedState = state;
                LOG.warn(
                        "Keeping the current HTTPS certificate, because the changed files cannot be used: {}",
                        e.getMessage());
            }
        }
    }

    /** Returns the modification times and sizes of the certificate files, which are compared to detect changes. */
    private List<Object> readFileState() {
        List<Object> state = new ArrayList<>();
        for (Path file : source.files()) {
            try {
                state.add(Files.getLastModifiedTime(file));
                state.add(Files.size(file));
            } catch (IOException e) {
                state.add("not there");
            }
        }
        return state;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
