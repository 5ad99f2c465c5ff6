package dev.regente.sales.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.tls.ServerTls;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A self-signed certificate, made with keytool as an administrator does, in PEM and in PKCS #12. */
public final class CertificateFiles {
    private static final String PASSWORD = "changeit";

    private final Path directory;
    private final String name;

    /** Makes {@code NAME.pem}, {@code NAME.key}, {@code NAME.p12} and {@code NAME.pass} for these names, like {@code ip:127.0.0.1}. */
    public CertificateFiles(Path directory, String name, String names, String... more) throws Exception {
        this.directory = directory;
        this.name = name;
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-alias",
                "server",
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-dname",
                "CN=" + name,
                "-ext",
                "SAN=" + names,
                "-storetype",
                "PKCS12",
                "-keystore",
                store().toString(),
                "-storepass",
                PASSWORD));
        command.addAll(List.of(more));
        Files.deleteIfExists(store());
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(process.waitFor()).isZero();
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store())) {
            store.load(in, PASSWORD.toCharArray());
        }
        write(certificate(), pem("CERTIFICATE", store.getCertificate("server").getEncoded()));
        write(
                key(),
                pem(
                        "PRIVATE KEY",
                        store.getKey("server", PASSWORD.toCharArray()).getEncoded()));
        write(password(), PASSWORD + "\n");
        restrictToOwner(store());
    }

    public Path certificate() {
        return directory.resolve(name + ".pem");
    }

    public Path key() {
        return directory.resolve(name + ".key");
    }

    Path store() {
        return directory.resolve(name + ".p12");
    }

    Path password() {
        return directory.resolve(name + ".pass");
    }

    /** In PEM. Other certificates of the same authority are trusted. */
    ServerTls.Source source() {
        return new ServerTls.Source(certificate(), key(), null, certificate());
    }

    /** Returns a context for clients that trust only this certificate. */
    SSLContext trustingContext() throws Exception {
        KeyStore roots = KeyStore.getInstance("PKCS12");
        roots.load(null, null);
        try (InputStream in = Files.newInputStream(certificate())) {
            roots.setCertificateEntry("own", (X509Certificate)
                    java.security.cert.CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(roots);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static String pem(String label, byte[] encoded) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded)
                + "\n-----END " + label + "-----\n";
    }

    private static void write(Path file, String text) throws Exception {
        Files.writeString(file, text, StandardCharsets.US_ASCII);
        restrictToOwner(file);
    }

    private static void restrictToOwner(Path file) throws Exception {
        if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }
}
