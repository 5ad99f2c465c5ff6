package dev.regente.kit.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.regente.election.Security;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The shared keys or the certificates of a cluster. Each node has files of its own. */
final class Credentials {
    /**
     * A process that is being started shares this one's sockets for a moment, so a port that was just closed is still in use.
     * Whoever opens a port therefore holds the read lock.
     */
    static final ReadWriteLock FORKS = new ReentrantReadWriteLock();

    /** A node reads its files every two seconds. */
    private static final int RELOAD_MILLIS = 2_500;

    private static final SecureRandom SECRETS = new SecureRandom();
    private static final String REQUEST = "openssl req -x509 -nodes -days 99 ";
    private static final String NEW_KEY = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -keyout ";

    private final String kind;
    private final String cluster;
    private final Path directory;
    private final List<Integer> nodes = new ArrayList<>();
    private int keys;
    private String key = createKey();

    Credentials(Settings settings, String cluster, Path directory) throws IOException, InterruptedException {
        this.kind = settings.get("security");
        this.cluster = cluster;
        this.directory = directory;
        if (kind.equals("tls")) {
            run(REQUEST + NEW_KEY + "ca.key -subj /CN=authority -out ca.pem");
        }
    }

    Security issue(int node) throws IOException, InterruptedException {
        nodes.add(node);
        Path keyFile = directory.resolve(node + ".key");
        if (kind.equals("key")) {
            writeKeys(node, key);
            return Security.key(keyFile);
        } else if (kind.equals("tls")) {
            certify(node, NEW_KEY);
            return Security.tls(directory.resolve(node + ".pem"), keyFile, directory.resolve("ca.pem"));
        }
        return Security.NONE;
    }

    /** Rotates the shared key as {@code docs/library/security.md} says, or renews the certificates. */
    void change(Dice dice) throws IOException, InterruptedException {
        if (kind.equals("tls")) {
            for (int node : nodes) {
                certify(node, "-key ");
            }
            return;
        }
        String old = key;
        key = createKey();
        for (int node : nodes) {
            writeKeys(node, key + old);
        }
        Time.sleep(RELOAD_MILLIS);
        for (int node : dice.shuffle(nodes)) {
            writeKeys(node, key);
            Time.sleep(dice.below(500));
        }
    }

    private String createKey() {
        byte[] secret = new byte[32];
        SECRETS.nextBytes(secret);
        keys++;
        return "k" + keys + " " + HexFormat.of().formatHex(secret) + "\n";
    }

    /** Only its owner can read a temporary file, as the library demands of a key. */
    private void writeKeys(int node, String lines) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "new", ".key"), lines);
        Files.move(file, directory.resolve(node + ".key"), ATOMIC_MOVE);
    }

    private void certify(int node, String keyOption) throws IOException, InterruptedException {
        run(REQUEST + keyOption + node + ".key -subj /CN=node -CA ca.pem -CAkey ca.key -out new.pem"
                + " -addext basicConstraints=CA:FALSE -addext subjectAltName=URI:regente://" + cluster + "/" + node);
        Files.move(directory.resolve("new.pem"), directory.resolve(node + ".pem"), ATOMIC_MOVE);
    }

    private void run(String command) throws IOException, InterruptedException {
        Process process;
        FORKS.writeLock().lock();
        try {
            process = new ProcessBuilder(command.split(" "))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
        } finally {
            FORKS.writeLock().unlock();
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command + " has failed: " + output);
        }
    }
}
