package dev.regente.labs;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Collects the Java and Python files of a submission from folders and zip files, also from zip files in zip files. */
final class Sources {
    private static final int MAX_FILES = 500;
    private static final int MAX_ENTRIES = 20_000;
    private static final int MAX_DEPTH = 3;
    private static final int MAX_BYTES = 1_000_000;
    /** For all contents of zip files: a few bytes can hold terabytes. */
    private static final long MAX_UNPACKED = 1_000_000_000;

    private static final Pattern NOT_OWN_PYTHON = Pattern.compile("(^|[/_])regente\\.py$|(^|/)(site-packages|venv)/");

    private final List<JavaSource> files = new ArrayList<>();
    private final List<PythonSource> python = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    private int bytes;
    private int pythonBytes;
    private long unpacked;
    private int entries;

    /**
     * Reads all files that end in {@code .java}, in upper or lower case.
     *
     * @throws IOException if one cannot be read, or there are too many; the message says which
     */
    static Sources of(List<Path> places) throws IOException {
        Sources sources = new Sources();
        for (Path place : places) {
            sources.add(place);
        }
        return sources;
    }

    /** The Java files. */
    List<JavaSource> files() {
        return files;
    }

    /** The Python files, without the package that comes with a lab, and without installed libraries. */
    List<PythonSource> python() {
        return python;
    }

    /** The Java and the Python files. */
    List<SourceFile> all() {
        List<SourceFile> all = new ArrayList<>(files);
        all.addAll(python);
        return all;
    }

    /** The names of the files of other kinds, which nobody reads: texts, pictures, archives that are no zip files. */
    List<String> others() {
        return others;
    }

    private void add(Path place) throws IOException {
        if (!Files.isDirectory(place)) {
            addFile(place.getFileName().toString(), place);
            return;
        }
        List<Path> found;
        try (var all = Files.walk(place)) { // does not follow links, which could lead to other people's files
            found = all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .limit(MAX_ENTRIES + 1)
                    .sorted()
                    .toList();
        }
        for (Path file : found) {
            addFile(place.relativize(file).toString().replace('\\', '/'), file);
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
            throw new IOException("more than " + MAX_ENTRIES + " files are no exercise");
        } else if (isMetadata(name)) {
            return;
        } else if (kind.endsWith(".java") || kind.endsWith(".java.txt")) {
            addSource(name, content);
        } else if ((kind.endsWith(".py") || kind.endsWith(".py.txt"))
                && !NOT_OWN_PYTHON.matcher(kind).find()) {
            addPython(name, content);
        } else if (kind.endsWith(".zip") && depth < MAX_DEPTH) {
            unpack(name, content, depth);
        } else {
            others.add(name);
        }
    }

    private void addSource(String name, InputStream content) throws IOException {
        byte[] text = content.readNBytes(MAX_BYTES - bytes + 1);
        bytes += text.length;
        if (bytes > MAX_BYTES) {
            throw new IOException(name + ": more than " + MAX_BYTES / 1_000_000 + " MB are no exercise");
        } else if (files.size() == MAX_FILES) {
            throw new IOException("more than " + MAX_FILES + " files are no exercise");
        }
        files.add(JavaSource.of(name, PlainText.decode(text)));
    }

    /** Files past the limits are not read, so that scripts beside a solution in Java never cost its grade. */
    private void addPython(String name, InputStream content) throws IOException {
        byte[] text = content.readNBytes(MAX_BYTES - pythonBytes + 1);
        if (pythonBytes + text.length > MAX_BYTES || python.size() == MAX_FILES) {
            others.add(name);
        } else {
            pythonBytes += text.length;
            python.add(PythonSource.of(name, PlainText.decode(text)));
        }
    }

    /** Whether a file is hidden, or one that macOS adds to archives. */
    private static boolean isMetadata(String name) {
        return name.startsWith("__MACOSX/")
                || name.contains("/__MACOSX/")
                || name.startsWith(".")
                || name.contains("/.");
    }

    /** Reads a zip file by its central directory: the header of an entry need not say how long the entry is. */
    private void unpack(String name, InputStream content, int depth) throws IOException {
        int before = entries;
        Path copy = Files.createTempFile("regente-lab", ".zip");
        try {
            copy(name, content, copy);
            // names in other encodings than UTF-8 would end the reading: any name will do
            try (ZipFile zip = new ZipFile(copy.toFile(), StandardCharsets.ISO_8859_1)) {
                for (ZipEntry entry : zip.stream()
                        .filter(each -> !each.isDirectory())
                        .limit(MAX_ENTRIES + 1)
                        .toList()) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        addContent(entry.getName().replace('\\', '/'), in, depth + 1);
                    }
                }
            }
        } catch (ZipException | IllegalArgumentException e) { // a name that claims to be UTF-8 and is not
            if (!String.valueOf(e.getMessage()).matches("zip (END header not found|file is empty)")) {
                throw new IOException(name + " cannot be unpacked: " + e.getMessage(), e);
            }
        } finally {
            Files.delete(copy);
        }
        if (entries == before) {
            throw new IOException(name + " is no zip file, or an empty one");
        }
    }

    private void copy(String name, InputStream content, Path to) throws IOException {
        byte[] part = new byte[8192];
        try (OutputStream out = Files.newOutputStream(to)) {
            for (int read = content.read(part); read > 0; read = content.read(part)) {
                unpacked += read;
                if (unpacked > MAX_UNPACKED) {
                    throw new IOException(name + ": more than " + MAX_UNPACKED / 1_000_000 + " MB are no exercise");
                }
                out.write(part, 0, read);
            }
        }
    }
}
