package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.regente.election.kernel.NodeId;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Good certificates in a runtime that has only the module {@code java.base}, as {@code jlink} makes it. */
class SmallRuntimeIT {
    private static final String NAME = "regente://toys/1";

    /** Prints what is said about the files in this directory. */
    public static void main(String[] arguments) {
        Path directory = Path.of(arguments[0]);
        Path authority = directory.resolve("ca.pem");
        print(new TlsFiles(directory.resolve("n1.pem"), directory.resolve("n1.key"), null, authority));
        print(new TlsFiles(directory.resolve("n1.p12"), null, directory.resolve("pass"), authority));
    }

    private static void print(TlsFiles files) {
        try {
            System.out.println(files.load("toys", NodeId.of(1)));
        } catch (CredentialException e) {
            System.out.println(e.getMessage());
        }
    }

    @Test
    void missingModuleIsNamed(@TempDir Path directory) throws Exception {
        assumeTrue(Runtime.version().feature() < 22, "later JDKs have elliptic curves in java.base");
        Authority authority = new Authority("ca");
        authority.write(directory, "n1", NAME, Duration.ofDays(1));
        KeyPair keys = Authority.newKeys();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        Certificate[] chain = {authority.issue(NAME, keys, Duration.ofDays(1))};
        store.setKeyEntry("node", keys.getPrivate(), "secret".toCharArray(), chain);
        Authority.writeSecret(directory.resolve("pass"), "secret".getBytes(StandardCharsets.UTF_8));
        Authority.writeSecret(directory.resolve("n1.p12"), new byte[0]);
        try (OutputStream out = Files.newOutputStream(directory.resolve("n1.p12"))) {
            store.store(out, "secret".toCharArray());
        }

        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--limit-modules=java.base",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SmallRuntimeIT.class.getName(),
                        directory.toString())
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(output.lines()).hasSize(2).allMatch(line -> line.contains("lacks the module jdk.crypto.ec"));
    }
}
