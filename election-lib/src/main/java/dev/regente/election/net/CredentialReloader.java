package dev.regente.election.net;

import dev.regente.election.platform.Log;
import dev.regente.election.platform.NanoClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Holds the current keys or certificates of this node, and reloads them when their files change. If the new files
 * cannot be used, it logs why and keeps the old credentials. It also warns when a certificate is about to expire. Used
 * on the event loop only, except for {@link #load}.
 */
final class CredentialReloader {
    private static final Log LOG = Log.of(Mesh.class);
    private static final int TICKS_BETWEEN_CHECKS = 2;

    private final Mesh mesh;
    private final CredentialSource source;
    private final BackgroundThread thread;
    private volatile Credentials current;
    private int ticks;
    private boolean checking;
    private String lastExpiryWarning = "";

    /**
     * The modification times and sizes that the files had when they were last read. After the event loop has started,
     * only the background thread uses this field.
     */
    private volatile String loadedState;

    CredentialReloader(Mesh mesh) {
        this.mesh = mesh;
        this.source = mesh.config.credentials().orElse(null);
        this.thread = new BackgroundThread("regente-" + mesh.config.self() + "-keys");
    }

    /** Reads the files for the first time. Called before the event loop starts. */
    void load() throws CredentialException {
        if (source != null) {
            loadedState = readFileState();
            current = readCredentials();
        }
    }

    private Credentials readCredentials() throws CredentialException {
        return source.load(mesh.config.cluster(), mesh.config.self());
    }

    /** Returns the credentials for new connections; null if the node has none configured. */
    Credentials current() {
        return current;
    }

    /** Returns the background thread that reloads the files. TLS handshakes are computed on the same thread. */
    BackgroundThread thread() {
        return thread;
    }

    /**
     * Warns if the certificate is about to expire, and on every second call starts a background check for changed
     * files. Called about once a second.
     */
    void checkExpiryAndFileChanges() {
        if (current != null) {
            current.expiry()
                    .flatMap(expiry -> expiry.formatWarningIfDue(Instant.ofEpochMilli(NanoClock.wallMillis())))
                    .ifPresent(this::warnOfExpiry);
        }
        if (source != null && !checking && ++ticks >= TICKS_BETWEEN_CHECKS) {
            ticks = 0;
            checking = thread.execute(
                    this::reloadIfChanged, e -> warnAndKeepCurrent("the files cannot be reloaded: " + e));
        }
    }

    private void warnOfExpiry(String warning) {
        if (!warning.equals(lastExpiryWarning)) {
            lastExpiryWarning = warning;
            LOG.warn("{}: {}", mesh.config.logName(), NetworkWarningLog.toPrintable(warning));
        }
    }

    /**
     * Reloads the credentials if their files have changed. Runs on the background thread, because disks may be slow.
     */
    private void reloadIfChanged() {
        String now = readFileState();
        if (now.equals(loadedState)) {
            mesh.loop.execute(() -> checking = false);
            return;
        }
        try {
            Credentials fresh = readCredentials();
            loadedState = now;
            mesh.loop.execute(() -> switchCredentials(fresh));
        } catch (CredentialException e) {
            warnAndKeepCurrent(e.getMessage());
        }
    }

    private void warnAndKeepCurrent(String why) {
        mesh.loop.execute(() -> {
            checking = false;
            mesh.warnings.warn(mesh.config.self(), "keeps using its current keys, because " + why);
        });
    }

    private String readFileState() {
        StringBuilder text = new StringBuilder();
        for (Path file : source.files()) {
            try {
                text.append(Files.getLastModifiedTime(file).toMillis())
                        .append(' ')
                        .append(Files.size(file))
                        .append(' ');
            } catch (IOException e) {
                text.append("missing ");
            }
        }
        return text.toString();
    }

    private void switchCredentials(Credentials fresh) {
        checking = false;
        current = fresh;
        LOG.info("{} has reloaded its keys or certificates: {}", mesh.config.self(), fresh);
        for (Link link : List.copyOf(mesh.links())) {
            if (!link.authentication().isValidWith(fresh)) {
                mesh.closeLink(
                        link, "the peer's key or certificate is no longer accepted after this node reloaded its own");
            }
        }
    }

    void close() {
        thread.close();
    }
}
