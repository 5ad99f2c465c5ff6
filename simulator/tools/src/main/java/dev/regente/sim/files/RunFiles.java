package dev.regente.sim.files;

import dev.regente.sim.run.RunFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Saves recorded simulation runs to disk and loads them again. */
public final class RunFiles {
    private RunFiles() {}

    /** Writes the file, atomically where the file system supports it. Creates missing directories. */
    public static void save(RunFile run, Path file) throws IOException {
        Path absolute = file.toAbsolutePath();
        Files.createDirectories(absolute.getParent());
        String suffix =
                ProcessHandle.current().pid() + "-" + Thread.currentThread().threadId();
        Path temporary = absolute.resolveSibling("." + absolute.getFileName() + "." + suffix + ".tmp");
        try {
            Files.writeString(temporary, run.toText());
            try {
                Files.move(temporary, absolute, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } catch (AtomicMoveNotSupportedException e) {
                Files.move(temporary, absolute, StandardCopyOption.REPLACE_EXISTING);
            }
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /**
     * Reads a recorded run from a file.
     *
     * @throws IllegalArgumentException if the file is not a recorded run, or is damaged; the message says how
     */
    public static RunFile load(Path file) throws IOException {
        if (Files.size(file) > RunFile.MAX_BYTES) {
            throw new IllegalArgumentException(file + " is larger than a recorded run can be");
        }
        try (var in = Files.newInputStream(file)) {
            String begin = new String(in.readNBytes(RunFile.NAME.length()), StandardCharsets.US_ASCII);
            if (!begin.equals(RunFile.NAME)) {
                // Fail after the first bytes, so that an unrelated file is not read in full.
                throw new IllegalArgumentException(file + ": " + RunFile.NOT_A_RUN);
            }
        }
        try {
            return RunFile.parse(Files.readString(file));
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(file + " is not a recorded run: it is not text", e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }
}
