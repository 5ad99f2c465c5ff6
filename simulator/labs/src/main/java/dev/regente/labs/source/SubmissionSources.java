package dev.regente.labs.source;

import dev.regente.sim.files.UnicodeText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Collects the Java and Python files of a submission from folders and archives, including nested archives. */
public final class SubmissionSources {
    public static final int MAX_ENTRIES = 20_000;

    private static final int MAX_FILES = 500;
    private static final int MAX_DEPTH = 3;
    private static final int MAX_BYTES = 1_000_000;

    private static final Pattern PYTHON_LIBRARY_FILE =
            Pattern.compile("(^|[/_])regente\\.py$|(^|/)(site-packages|venv)/");

    private final List<JavaSource> files = new ArrayList<>();
    private final List<PythonSource> python = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    /** Why a Python file could not be decoded, which matters only if the submission is not in Java; otherwise null. */
    private IOException unreadablePython;

    private final ArchiveReader archives = new ArchiveReader();
    private final boolean opensTar;
    private int bytes;
    private int pythonBytes;
    private int entries;

    private SubmissionSources(boolean opensTar) {
        this.opensTar = opensTar;
    }

    /**
     * Reads all Java and Python files in the given files, folders and archives, ignoring the case of their extensions.
     * Zip archives are always opened. Tar archives are opened only if no source file is found outside them, because a
     * tar archive that accompanies source files is usually a backup.
     *
     * @throws IOException if a file cannot be read or the submission is too large; the message gives the reason
     */
    public static SubmissionSources of(List<Path> paths) throws IOException {
        SubmissionSources sources = of(paths, false);
        return sources.allFiles().isEmpty() && sources.others.stream().anyMatch(ArchiveReader::isTar)
                ? of(paths, true)
                : sources;
    }

    private static SubmissionSources of(List<Path> paths, boolean opensTar) throws IOException {
        SubmissionSources sources = new SubmissionSources(opensTar);
        for (Path path : paths) {
            sources.addFileOrDirectory(path);
        }
        if (sources.files.isEmpty() && sources.unreadablePython != null) {
            throw sources.unreadablePython;
        }
        return sources;
    }

    /** Returns the Java files. */
    public List<JavaSource> javaFiles() {
        return files;
    }

    /** Returns the Python files, excluding Regente's own Python package and installed libraries. */
    public List<PythonSource> pythonFiles() {
        return python;
    }

    /** Returns the Java files followed by the Python files. */
    public List<SourceFile> allFiles() {
        List<SourceFile> all = new ArrayList<>(files);
        all.addAll(python);
        return all;
    }

    /** Returns the names of the files that were not read, such as documents, images and {@code .rar} archives. */
    public List<String> otherFileNames() {
        return others;
    }

    private void addFileOrDirectory(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            addFile(path.getFileName().toString(), path);
            return;
        }
        List<Path> found;
        try (var all = Files.walk(path)) {
            // Links are not followed, because they could lead to other people's files.
            found = all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .limit(MAX_ENTRIES + 1)
                    .sorted()
                    .toList();
        }
        for (Path file : found) {
            addFile(path.relativize(file).toString().replace('\\', '/'), file);
        }
    }

    private void addFile(String name, Path file) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            addContent(name, content, 0);
        }
    }

    private void addContent(String name, InputStream content, int depth) throws IOException {
        String kind = name.toLowerCase(Locale.ROOT);
        if (++entries > MAX_ENTRIES) {
            throw new IOException("the submission has more than " + MAX_ENTRIES + " files");
        } else if (isMetadata(name)) {
            return;
        } else if (kind.endsWith(".java") || kind.endsWith(".java.txt")) {
            addJava(name, content);
        } else if ((kind.endsWith(".py") || kind.endsWith(".py.txt"))
                && !PYTHON_LIBRARY_FILE.matcher(kind).find()) {
            addPython(name, content);
        } else if ((ArchiveReader.isZip(name) || (opensTar && ArchiveReader.isTar(name))) && depth < MAX_DEPTH) {
            archives.read(name, content, (path, written, in) -> addContent(path, in, depth + 1));
        } else {
            others.add(name);
        }
    }

    private void addJava(String name, InputStream content) throws IOException {
        byte[] text = content.readNBytes(MAX_BYTES - bytes + 1);
        bytes += text.length;
        if (bytes > MAX_BYTES) {
            throw new IOException(name + ": the submission is larger than " + MAX_BYTES / 1_000_000 + " MB");
        } else if (files.size() == MAX_FILES) {
            throw new IOException("the submission has more than " + MAX_FILES + " Java files");
        }
        files.add(JavaSource.of(name, UnicodeText.decode(name, text)));
    }

    /**
     * Adds a Python file. Files beyond the limits are skipped instead of rejected, so that scripts next to a Java
     * solution cannot prevent its grading.
     */
    private void addPython(String name, InputStream content) throws IOException {
        byte[] text = content.readNBytes(MAX_BYTES - pythonBytes + 1);
        if (pythonBytes + text.length > MAX_BYTES || python.size() == MAX_FILES) {
            others.add(name);
        } else {
            pythonBytes += text.length;
            try {
                python.add(PythonSource.of(name, UnicodeText.decode(name, text)));
            } catch (IOException e) {
                unreadablePython = e;
            }
        }
    }

    /** Returns whether a file is hidden, or one that macOS adds to archives. */
    private static boolean isMetadata(String name) {
        return name.startsWith("__MACOSX/")
                || name.contains("/__MACOSX/")
                || name.startsWith(".")
                || name.contains("/.");
    }
}
