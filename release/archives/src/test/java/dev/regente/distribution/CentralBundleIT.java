package dev.regente.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.regente.support.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * Checks what {@code release/bundle} makes, with test values and a throw-away key, against
 * https://central.sonatype.org/publish/requirements. It works on a copy of the build, in which the version is a released one.
 */
@EnabledOnOs(OS.LINUX)
class CentralBundleIT {
    private static final String VERSION = "9.8.7";
    private static final String NAMESPACE = "org.example.regente";
    private static final String OWNER = "url=https://example.org/regente\nnamespace=" + NAMESPACE
            + "\nemail=owner@example.org\nkey=0123456789ABCDEF\n";

    @TempDir
    Path copy;

    private record Result(int status, String output) {}

    private Result run(String command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", command).directory(copy.toFile()).redirectErrorStream(true);
        builder.environment().putAll(Map.of("GNUPGHOME", copy + "/gpg", "SOURCE", Site.HOME.toString()));
        Path output = copy.resolve("output");
        int status = builder.redirectOutput(output.toFile()).start().waitFor();
        return new Result(status, Files.readString(output));
    }

    private String succeed(String command) throws Exception {
        Result result = run(command);
        assertThat(result.status()).as(command + ": " + result.output()).isZero();
        return result.output();
    }

    @BeforeEach
    void copyScripts() throws Exception {
        Programs.require("gpg", "apt-get install gpg gpg-agent");
        succeed("mkdir -m 700 gpg release; cp \"$SOURCE/release/bundle\" \"$SOURCE/release/published\" release");
        copyPom("pom.xml");
        copyPom("release/bom/pom.xml");
    }

    @AfterEach
    void stopAgent() throws Exception {
        run("gpgconf --kill gpg-agent"); // that of this GNUPGHOME
    }

    private void copyPom(String name) throws IOException {
        Files.createDirectories(copy.resolve(name).getParent());
        Files.writeString(
                copy.resolve(name), Files.readString(Site.HOME.resolve(name)).replace(Site.VERSION, VERSION));
    }

    private Result bundle(String owner) throws Exception {
        Files.writeString(copy.resolve("release/owner.properties"), owner);
        return run("release/bundle release/owner.properties bundle.zip");
    }

    @ParameterizedTest
    @ValueSource(strings = {"url", "namespace", "email", "key"})
    void refusesWithoutTheOwnersValues(String name) throws Exception {
        for (String value : List.of("", "<a|b>")) {
            Result result = bundle(OWNER.replaceFirst("(?m)^" + name + "=.*", name + "=" + value));
            assertThat(result.status()).isEqualTo(2);
            assertThat(result.output()).startsWith("release/bundle: " + name + " is ");
            assertThat(copy.resolve("bundle.zip")).doesNotExist();
        }
    }

    @Test
    void meetsTheRequirementsOfCentral() throws Exception {
        List<String> libraries =
                succeed("\"$SOURCE/release/published\"").lines().toList();
        for (String library : libraries) {
            String files = library.split(" ")[1];
            assumeThat(Site.HOME.resolve(files + "-javadoc.jar"))
                    .as("needs -Prelease")
                    .exists();
            copyPom(files.replaceFirst("target/.*", "pom.xml"));
            Files.createDirectories(copy.resolve(files).getParent());
            for (String ending : List.of(".jar", "-sources.jar", "-javadoc.jar")) {
                Files.copy(
                        Site.HOME.resolve(files + ending), copy.resolve(files.replace(Site.VERSION, VERSION) + ending));
            }
        }
        assertThat(bundle(OWNER).output()).contains("gpg has no secret key");
        String key = succeed("gpg -q --batch --passphrase '' --quick-generate-key test ed25519 sign 2>/dev/null;"
                        + " gpg --list-keys --with-colons 2>/dev/null | awk -F: '/^fpr/ { print $10 }'")
                .strip();
        assertThat(bundle(OWNER.replace("0123456789ABCDEF", key)).status()).isZero();

        try (FileSystem zip = FileSystems.newFileSystem(copy.resolve("bundle.zip"));
                Stream<Path> listing = Files.list(zip.getPath(NAMESPACE.replace('.', '/')))) {
            List<Path> artifacts = listing.toList();
            assertThat(artifacts).hasSize(libraries.size() + 2);
            assertThat(Files.exists(zip.getPath("META-INF"))).isFalse();
            for (Path artifact : artifacts) {
                checkArtifact(artifact);
            }
        }
    }

    private static Path file(Path artifact, String ending) {
        return artifact.resolve(VERSION).resolve(artifact.getFileName() + "-" + VERSION + ending);
    }

    private void checkArtifact(Path artifact) throws Exception {
        Document pom = pom(artifact);
        String parentName = text(pom, "parent/artifactId");
        Document parent = parentName.isEmpty() ? pom : pom(artifact.resolveSibling(parentName));
        assertThat(text(pom, "artifactId")).isEqualTo(artifact.getFileName().toString());
        assertThat(text(parent, "groupId") + ":" + text(parent, "version")).isEqualTo(NAMESPACE + ":" + VERSION);
        assertThat(List.of(text(pom, "name"), text(pom, "description")))
                .as(artifact.toString())
                .doesNotContain("");
        for (String inherited : List.of(
                "url",
                "licenses/license/name",
                "licenses/license/url",
                "developers/developer/name",
                "developers/developer/email",
                "scm/connection",
                "scm/developerConnection",
                "scm/url")) {
            assertThat(text(parent, inherited)).as(artifact + ": " + inherited).isNotEmpty();
        }
        assertThat(Files.readString(file(artifact, ".pom"))).doesNotContain("SNAPSHOT</version>", "<repositories>");

        NodeList needed = (NodeList) XPathFactory.newInstance()
                .newXPath()
                .evaluate(
                        "/project/dependencies/dependency[groupId='" + NAMESPACE + "'][not(scope='test')]/artifactId",
                        pom,
                        XPathConstants.NODESET);
        for (int i = 0; i < needed.getLength(); i++) {
            assertThat(Files.exists(file(artifact.resolveSibling(needed.item(i).getTextContent()), ".jar")))
                    .as(artifact + " needs " + needed.item(i).getTextContent())
                    .isTrue();
        }

        checkFile(file(artifact, ".pom"));
        if (!text(pom, "packaging").equals("pom")) {
            checkJar(file(artifact, ".jar"), ".class");
            checkJar(file(artifact, "-sources.jar"), ".java");
            checkJar(file(artifact, "-javadoc.jar"), "index.html");
        }
    }

    private void checkJar(Path jar, String content) throws Exception {
        try (ZipFile entries = new ZipFile(checkFile(jar).toFile())) {
            assertThat(entries.stream())
                    .as(jar.toString())
                    .anyMatch(entry -> entry.getName().endsWith(content));
        }
    }

    /** Checks the checksums and the signature, and returns a copy outside the zip file. */
    private Path checkFile(Path file) throws Exception {
        byte[] bytes = Files.readAllBytes(file);
        for (String algorithm : List.of("md5", "sha1")) {
            assertThat(Files.readString(sibling(file, algorithm), StandardCharsets.US_ASCII))
                    .isEqualTo(HexFormat.of()
                            .formatHex(MessageDigest.getInstance(algorithm).digest(bytes)));
        }
        Path plain = Files.write(copy.resolve("file"), bytes);
        Files.copy(sibling(file, "asc"), copy.resolve("file.asc"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(copy.resolve("file.asc")).content().startsWith("-----BEGIN PGP SIGNATURE-----");
        succeed("gpg --verify file.asc file");
        return plain;
    }

    private static Path sibling(Path file, String ending) {
        return file.resolveSibling(file.getFileName() + "." + ending);
    }

    private static Document pom(Path artifact) throws Exception {
        try (InputStream in = Files.newInputStream(file(artifact, ".pom"))) {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(in);
        }
    }

    private static String text(Document pom, String path) throws Exception {
        return XPathFactory.newInstance().newXPath().evaluate("/project/" + path, pom);
    }
}
