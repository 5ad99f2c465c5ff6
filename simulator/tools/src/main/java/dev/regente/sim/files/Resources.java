package dev.regente.sim.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Reads class path resources. A resource name is relative to the package of the {@code owner} class, unless it begins
 * with a slash.
 */
public final class Resources {
    private Resources() {}

    /**
     * Reads a resource and returns its bytes.
     *
     * @throws IllegalStateException if this build is missing the resource
     */
    public static byte[] readBytes(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("this build is missing the resource " + name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a resource and decodes it as UTF-8. */
    public static String readText(Class<?> owner, String name) {
        return new String(readBytes(owner, name), StandardCharsets.UTF_8);
    }

    /** Returns the jar or directory that contains a class. */
    public static Path findCodeLocation(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
