package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A self-signed certificate, made with the JDK's keytool.
 *
 * @param certificate the certificate in PEM
 * @param store the certificate and its key in PKCS #12
 * @param password the file with the password of the store
 */
public record Keytool(Path certificate, Path store, Path password) {
    private static final String SECRET = "changeit";

    /**
     * Creates a certificate for these names, like {@code ip:127.0.0.1}.
     *
     * @param more options of {@code keytool -genkeypair}
     */
    public static Keytool certificate(Path directory, String name, String names, String... more) throws Exception {
        Files.createDirectories(directory);
        Keytool made = new Keytool(
                directory.resolve(name + ".pem"), directory.resolve(name + ".p12"), directory.resolve(name + ".pass"));
        String store = made.store().toString();
        List<String> pair = new ArrayList<>(List.of(
                "-genkeypair",
                "-alias",
                "a",
                "-keyalg",
                "EC",
                "-dname",
                "CN=" + name,
                "-ext",
                "SAN=" + names,
                "-storetype",
                "PKCS12",
                "-keystore",
                store,
                "-storepass",
                SECRET));
        pair.addAll(List.of(more));
        run(pair.toArray(String[]::new));
        byte[] encoded = KeyStore.getInstance(made.store().toFile(), SECRET.toCharArray())
                .getCertificate("a")
                .getEncoded();
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded);
        Files.writeString(
                made.certificate(), "-----BEGIN CERTIFICATE-----\n" + lines + "\n-----END CERTIFICATE-----\n");
        Files.writeString(made.password(), SECRET + "\n");
        if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(made.store(), PosixFilePermissions.fromString("rw-------"));
            Files.setPosixFilePermissions(made.password(), PosixFilePermissions.fromString("rw-------"));
        }
        return made;
    }

    /** The options of a server that uses this certificate. */
    String[] options() {
        return new String[] {
            "--https-cert",
            store.toString(),
            "--https-password",
            password.toString(),
            "--https-ca",
            certificate.toString()
        };
    }

    private static void run(String... words) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(process.waitFor()).isZero();
    }
}
