package dev.regente.labs.submission;

import dev.regente.labs.source.ArchiveReader;
import dev.regente.labs.source.SubmissionSources;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.PlainText;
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

/**
 * The downloaded submissions of a course, as a directory. If the download is an archive, it is unpacked into a
 * temporary directory, which {@link #close} deletes.
 */
public final class SubmissionDownload implements AutoCloseable {
    private final ArchiveReader archives = new ArchiveReader();
    private final Path given;
    private Path unpacked;
    private int files;

    private SubmissionDownload(Path given) {
        this.given = given;
    }

    /**
     * Opens a directory or an archive.
     *
     * @throws IllegalArgumentException if an archive cannot be unpacked; the message says why, and what to do
     */
    public static SubmissionDownload open(Path given, LocalizedTexts texts) throws IOException {
        SubmissionDownload download = new SubmissionDownload(given);
        if (Files.isRegularFile(given)) {
            download.unpacked = Files.createTempDirectory("regente-submissions");
            try (InputStream in = Files.newInputStream(given)) {
                new ArchiveReader().read(given.getFileName().toString(), in, download::unpackFile);
            } catch (IOException e) {
                download.close();
                throw new IllegalArgumentException(
                        texts.format(
                                "unpack-first", texts.translate(PlainText.truncate(String.valueOf(e.getMessage())))),
                        e);
            }
        }
        return download;
    }

    private void unpackFile(String path, FileTime written, InputStream content) throws IOException {
        if (++files > SubmissionSources.MAX_ENTRIES) {
            throw new IOException("the download has more than " + SubmissionSources.MAX_ENTRIES + " files");
        }
        Path file = resolveUnpackedPath(path.replaceAll("[\\p{Cntrl}:*?\"<>|]", "_"));
        Files.createDirectories(file.getParent());
        Files.copy(
                archives.limitSize(given.getFileName().toString(), content), file, StandardCopyOption.REPLACE_EXISTING);
        if (written != null) {
            Files.setLastModifiedTime(file, written);
        }
    }

    /** Resolves a path in the temporary directory, and drops its accents if the file system cannot represent them. */
    private Path resolveUnpackedPath(String path) {
        try {
            return unpacked.resolve(path);
        } catch (InvalidPathException e) {
            return unpacked.resolve(Normalizer.normalize(path, Normalizer.Form.NFD)
                    .replaceAll("(?<=[A-Za-z])\\p{M}+", "")
                    .replaceAll("[^ -~]", "_"));
        }
    }

    /**
     * Returns the directory that has one folder or file per student. If the archive has all its content in one
     * enclosing folder, returns that folder, unless Moodle or Canvas has named it after a student.
     */
    public Path findSubmissionsDirectory() throws IOException {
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
