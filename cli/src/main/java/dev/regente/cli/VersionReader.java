package dev.regente.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads Regente's version from a resource that the build generates. */
final class VersionReader {
    private VersionReader() {}

    static String read() {
        try (InputStream in = VersionReader.class.getResourceAsStream("version.txt")) {
            if (in == null) {
                throw new IllegalStateException("cannot tell the version, because this build has no version.txt;"
                        + " rebuild or reinstall Regente");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
