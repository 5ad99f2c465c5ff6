package dev.regente.labs.grading;

import dev.regente.election.platform.AtomicFiles;
import dev.regente.labs.text.LocalizedTexts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

/** Reads and creates the secret from which the seeds of the hidden tests are derived. */
public final class GradingSecret {
    private GradingSecret() {}

    /** Returns a new random secret. */
    public static byte[] generate() {
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random).getBytes(StandardCharsets.US_ASCII);
    }

    /** Reads a secret, and refuses one that anybody could guess because it is blank. */
    public static byte[] read(Path file, LocalizedTexts texts) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IllegalArgumentException(texts.format("no-file", file));
        }
        byte[] secret = Files.readAllBytes(file);
        if (new String(secret, StandardCharsets.ISO_8859_1).isBlank()) {
            throw new IllegalArgumentException(texts.format("empty-secret", file));
        }
        return secret;
    }

    /** Reads the secret of a directory of grades. The first call creates it, so that later runs give the same points. */
    public static byte[] readOrCreateIn(Path directory, LocalizedTexts texts) throws IOException {
        Path file = Files.createDirectories(directory).resolve("secret");
        if (!Files.exists(file)) {
            Path next = directory.resolve("secret.new");
            Files.deleteIfExists(next);
            Files.createFile(next, AtomicFiles.createPermissionAttributes(next, "rw-------"));
            AtomicFiles.replace(Files.write(next, generate()), file);
        }
        return read(file, texts);
    }
}
