package dev.regente.labs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The submissions of a class as a directory. An archive from a learning platform is unpacked until this is closed. */
final class Download implements AutoCloseable {
    private final Archives archives = new Archives();
    private final Path given;
    private Path unpacked;
    private int files;

    private Download(Path given) {
        this.given = given;
    }

    /**
     * Opens a directory or an archive.
     *
     * @throws IllegalArgumentException if an archive cannot be unpacked; the message says why, and what to do
     */
    static Download open(Path given, Words words) throws IOException {
        Download download = new Download(given);
        if (Files.isRegularFile(given)) {
            download.unpacked = Files.createTempDirectory("regente-submissions");
            try (InputStream in = Files.newInputStream(given)) {
                new Archives().read(given.getFileName().toString(), in, download::write);
            } catch (IOException e) {
                download.close();
                throw new IllegalArgumentException(
                        words.say("unpack-first", words.reason(PlainText.brief(String.valueOf(e.getMessage())))), e);
            }
        }
        return download;
    }

    private void write(String path, FileTime written, InputStream content) throws IOException {
        if (++files > Sources.MAX_ENTRIES) {
            throw new IOException("more than " + Sources.MAX_ENTRIES + " files are no exercise");
        }
        Path file = resolve(path.replaceAll("[\\p{Cntrl}:*?\"<>|]", "_"));
        Files.createDirectories(file.getParent());
        Files.copy(
                archives.counted(given.getFileName().toString(), content), file, StandardCopyOption.REPLACE_EXISTING);
        if (written != null) {
            Files.setLastModifiedTime(file, written);
        }
    }

    /** Leaves out the accents of a name if this system's file names cannot have them. */
    private Path resolve(String path) {
        try {
            return unpacked.resolve(path);
        } catch (InvalidPathException e) {
            return unpacked.resolve(Normalizer.normalize(path, Normalizer.Form.NFD)
                    .replaceAll("(?<=[A-Za-z])\\p{M}+", "")
                    .replaceAll("[^ -~]", "_"));
        }
    }

    /** Returns the directory with a folder or file for each student. An archive may have one folder around them. */
    Path directory() throws IOException {
        if (unpacked == null) {
            return given;
        }
        try (Stream<Path> all = Files.list(unpacked)) {
            List<Path> entries =
                    all.filter(entry -> !Submission.isHidden(entry)).toList();
            boolean isWrapped = entries.size() == 1
                    && Files.isDirectory(entries.get(0))
                    && !Submission.isNamedByPlatform(entries.get(0));
            return isWrapped ? entries.get(0) : unpacked;
        }
    }

    @Override
    public void close() throws IOException {
        if (unpacked != null) {
            try (Stream<Path> all = Files.walk(unpacked)) {
                for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            }
        }
    }
}
