package dev.regente.election.tcp;

import dev.regente.election.loop.Log;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.security.CredentialException;
import dev.regente.election.security.CredentialSource;
import dev.regente.election.security.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * The current keys or certificates of this node. Reads the files again when they change; if the new files cannot be
 * used, it logs why and keeps the old credentials. Warns of a certificate that expires. Used on the event loop only,
 * except for {@link #load}.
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
     * Modification times and sizes of the files when they were read; used on the background thread once the loop runs.
     */
    private volatile String loadedState;

    CredentialReloader(Mesh mesh) {
        this.mesh = mesh;
        this.source = mesh.config.credentials().orElse(null);
        this.thread = new BackgroundThread("regente-" + mesh.config.self() + "-keys");
    }

    /** Reads the files, before the loop starts. */
    void load() throws CredentialException {
        if (source != null) {
            loadedState = readFileState();
            current = read();
        }
    }

    private Credentials read() throws CredentialException {
        return source.load(mesh.config.cluster(), mesh.config.self());
    }

    /** Returns the credentials for new connections; null for plaintext. */
    Credentials current() {
        return current;
    }

    /** Returns the thread that computes TLS handshakes. */
    BackgroundThread thread() {
        return thread;
    }

    /** Regularly checks whether the files have changed. Called about once a second. */
    void tick() {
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
            Credentials fresh = read();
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
                        link,
                        "the peer's key or certificate is no longer accepted after this node reloaded its" + " own");
            }
        }
    }

    void close() {
        thread.close();
    }
}
