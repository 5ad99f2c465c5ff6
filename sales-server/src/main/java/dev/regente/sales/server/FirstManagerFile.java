package dev.regente.sales.server;

import dev.regente.election.kernel.Value;
import dev.regente.election.platform.AtomicFiles;
import dev.regente.sales.database.PrivateFiles;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * The file in the data directory that holds the operator's request to create the first manager account. Only the
 * operating system user that runs the server, or an administrator, can write the file. It contains the hash of the
 * password, never the password.
 */
final class FirstManagerFile {
    private static final int MAX_BYTES = 4096;

    private final Path file;

    FirstManagerFile(Path data) {
        this.file = data.resolve("first-manager");
    }

    /** Writes {@code command} to the file, replacing any earlier content. */
    void write(Command.FirstManager command) throws IOException {
        Path parent = file.getParent();
        PrivateFiles.createDirectories(parent);
        // Write to a temporary file first. Java creates such a file so that only its owner can read it.
        Path draft = Files.createTempFile(parent, "first-manager", ".tmp");
        try {
            Files.write(draft, CommandCodec.encode(command).toArray());
            try (FileChannel written = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            PrivateFiles.copyOwnerFromParent(draft);
            AtomicFiles.replace(draft, file);
            AtomicFiles.makePathDurable(parent);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /**
     * Returns the encoded command, or empty if the file does not exist.
     *
     * @throws IOException if the file cannot be read or contains something else
     */
    Optional<Value.Bytes> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException(
                    file + " is not a valid request for a first manager; delete it and run init-manager again");
        }
        Value.Bytes payload = Value.of(Files.readAllBytes(file));
        try {
            if (CommandCodec.decode(payload) instanceof Command.FirstManager) {
                return Optional.of(payload);
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged: run init-manager again", e);
        }
        throw new IOException(
                file + " is not a valid request for a first manager; delete it and run init-manager again");
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
