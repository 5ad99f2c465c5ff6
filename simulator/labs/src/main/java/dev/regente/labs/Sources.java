package dev.regente.labs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Collects the Java and Python files of a submission from folders and archives, also from archives in archives. */
final class Sources {
    static final int MAX_ENTRIES = 20_000;

    private static final int MAX_FILES = 500;
    private static final int MAX_DEPTH = 3;
    private static final int MAX_BYTES = 1_000_000;

    private static final Pattern NOT_OWN_PYTHON = Pattern.compile("(^|[/_])regente\\.py$|(^|/)(site-packages|venv)/");

    private final List<JavaSource> files = new ArrayList<>();
    private final List<PythonSource> python = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    private final Archives archives = new Archives();
    private final boolean opensTar;
    private int bytes;
    private int pythonBytes;
    private int entries;

    private Sources(boolean opensTar) {
        this.opensTar = opensTar;
    }

    /**
     * Reads all files that end in {@code .java}, in upper or lower case. Tar archives are opened only if there
     * is no source outside them: beside a solution they are mostly backups.
     *
     * @throws IOException if one cannot be read, or there are too many; the message says which
     */
    static Sources of(List<Path> places) throws IOException {
        Sources sources = of(places, false);
        return sources.all().isEmpty() && sources.others.stream().anyMatch(Archives::isTar)
                ? of(places, true)
                : sources;
    }

    private static Sources of(List<Path> places, boolean opensTar) throws IOException {
        Sources sources = new Sources(opensTar);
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

    /** The names of the files of other kinds, which nobody reads: texts, pictures, archives such as {@code .rar}. */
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
        } else if ((Archives.isZip(name) || (opensTar && Archives.isTar(name))) && depth < MAX_DEPTH) {
            archives.read(name, content, (path, written, in) -> addContent(path, in, depth + 1));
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
}
