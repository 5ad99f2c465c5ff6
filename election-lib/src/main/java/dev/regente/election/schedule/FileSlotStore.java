package dev.regente.election.schedule;

import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.fencing.FileGuard;
import dev.regente.election.platform.AtomicFiles;
import dev.regente.election.platform.FileBytes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores the last {@linkplain Schedule slot} of each job in a directory. Each job has one small file, which is replaced
 * atomically.
 */
final class FileSlotStore implements SlotStore {
    /**
     * The fencing token that is passed to the {@code FileGuard}. Its value does not matter, because this class uses the
     * guard only as a lock between processes. The leaders' real fencing tokens are stored in the jobs' files.
     */
    private static final long ANY_TOKEN = 1;

    private final Path directory;

    FileSlotStore(Path directory) {
        this.directory = directory;
    }

    @Override
    public Optional<Slot> read(String job) throws IOException {
        Path file = resolveJobFile(job);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String text = Files.readString(file);
        String[] words = text.strip().split(" ");
        try {
            return Optional.of(
                    new Slot(Instant.parse(words[0]), Long.parseLong(words[1]), Boolean.parseBoolean(words[2])));
        } catch (RuntimeException e) {
            throw new IOException(
                    "the job's state file " + file
                            + " is damaged: expected a time, a token and true or false, but found '" + text + "'",
                    e);
        }
    }

    @Override
    public boolean replace(String job, @Nullable Slot expected, Slot slot) throws IOException {
        FencingGuard guard = FileGuard.open(directory.resolve("guard"));
        return guard.call(ANY_TOKEN, () -> {
            if (!Optional.ofNullable(expected).equals(read(job))) {
                return false;
            }
            writeAtomically(resolveJobFile(job), slot.time() + " " + slot.token() + " " + slot.done() + "\n");
            return true;
        });
    }

    private void writeAtomically(Path file, String text) throws IOException {
        Path next = directory.resolve("next");
        try (FileChannel channel = FileChannel.open(
                next, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            FileBytes.write(channel, 0, StandardCharsets.UTF_8.encode(text));
            channel.force(true);
        }
        AtomicFiles.replace(next, file);
        AtomicFiles.makeDurable(directory);
    }

    /**
     * Returns the path of the job's file. A job name that is not just lowercase letters, digits and hyphens is encoded
     * in hexadecimal, so that two jobs never share a file, even if the file system ignores case.
     */
    private Path resolveJobFile(String job) {
        String name = job.matches("[a-z0-9][a-z0-9-]*")
                ? job
                : "_" + HexFormat.of().formatHex(job.getBytes(StandardCharsets.UTF_8));
        return directory.resolve(name + ".slot");
    }
}
