package dev.regente.support;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The library, or the command, of a release in {@code release/commits.txt}, compiled from the Git history when a test first needs it.
 *
 * <p>The cache has a directory of classes for each commit. It appears by an atomic rename, so several JVMs can fill
 * the cache at once, and one that is killed leaves only a directory named {@code unfinished-*}, which nothing reads.
 */
public final class ReleasedLibraries {
    /** The releases of this checkout, in the user's cache. */
    public static final ReleasedLibraries OF_CHECKOUT = new ReleasedLibraries(
            Path.of(System.getProperty("regente.home", "..")), findUserCache().resolve("regente/released"));

    /** The modules that are compiled together. Of those that are not {@code whole}, only what the others use. */
    private enum Part {
        LIBRARY("", "election-lib/src/main/java", "election-lib/.*"),
        SERVER("-server", ":(glob)**/src/main/**", "(election-lib|sales-server)/.*|cli/.*/Main.java");

        private final String suffix;
        private final String paths;
        private final String whole;

        Part(String suffix, String paths, String whole) {
            this.suffix = suffix;
            this.paths = paths;
            this.whole = whole;
        }
    }

    private final Path checkout;
    private final Path cache;
    private final Map<String, ClassLoader> loaders = new HashMap<>();

    /** Uses the releases of another checkout, and another cache. */
    public ReleasedLibraries(Path checkout, Path cache) {
        this.checkout = checkout;
        this.cache = cache.toAbsolutePath();
    }

    private static Path findUserCache() {
        String chosen = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        return chosen.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(chosen);
    }

    /** Returns the last release, such as {@code 0.15.0}: the only one whose nodes may run beside those of this build. */
    public String findPreviousVersion() throws IOException {
        List<String> versions = List.copyOf(readCommits().keySet());
        return versions.get(versions.size() - 1);
    }

    /** Like {@link #load}, for the {@linkplain #findPreviousVersion previous release}. */
    public Class<?> loadPrevious(Class<?> type) throws Exception {
        return load(findPreviousVersion(), type);
    }

    /**
     * Returns a class path with which the previous release runs {@code regente server}. The third-party libraries are
     * those of the calling test.
     */
    public String findClassPathOfPreviousServer() throws Exception {
        return findOrBuild(findPreviousVersion(), Part.SERVER) + File.pathSeparator + listLibraries();
    }

    /**
     * Loads a class of the tests again, linked to the library of a release. The copy shares only the JDK's types with
     * its caller. In a zip or a shallow clone, this {@linkplain Programs#skipOrFail skips the test}.
     */
    public synchronized Class<?> load(String version, Class<?> type) throws Exception {
        if (!loaders.containsKey(version)) {
            URL[] path = {
                findOrBuild(version, Part.LIBRARY).toUri().toURL(),
                locate(type),
                locate(Class.forName("org.slf4j.Logger"))
            };
            loaders.put(version, new URLClassLoader(path, ClassLoader.getPlatformClassLoader()));
        }
        return loaders.get(version).loadClass(type.getName());
    }

    private Map<String, String> readCommits() throws IOException {
        Map<String, String> commits = new LinkedHashMap<>();
        for (String line : Files.readAllLines(checkout.resolve("release/commits.txt"))) {
            if (!line.startsWith("#")) {
                String[] columns = line.split(" ");
                commits.put(columns[0], columns[1]);
            }
        }
        return commits;
    }

    private Path findOrBuild(String version, Part part) throws Exception {
        String commit = readCommits().get(version);
        if (commit == null) {
            throw new IllegalArgumentException("release/commits.txt has no release " + version);
        }
        requireHistory(version);
        Path classes = cache.resolve(commit + part.suffix);
        if (!Files.isDirectory(classes)) {
            Path work = Files.createTempDirectory(Files.createDirectories(cache), "unfinished-");
            try {
                compile(work, extract(commit, part, work));
                publish(work.resolve("classes"), classes);
            } finally {
                delete(work);
            }
        }
        return classes;
    }

    private void requireHistory(String version) throws Exception {
        String need = "This test builds release " + version + " from the Git history, but ";
        if (!Files.exists(checkout.resolve(".git"))) {
            Programs.skipOrFail(need + "these sources have none. Run it in a clone.");
        }
        if (run(checkout, "git", "rev-parse", "--is-shallow-repository").contains("true")) {
            Programs.skipOrFail(need + "this clone is shallow. To run it: git fetch --unshallow");
        }
    }

    /**
     * Extracts the Java files into {@code sources}, and the resources into {@code classes}. Returns the files to compile,
     * without a module's declaration: the tests use the class path.
     */
    private List<String> extract(String commit, Part part, Path work) throws Exception {
        Path archive = work.resolve("sources.zip");
        run(checkout, "git", "archive", "-0", "--output=" + archive, commit, part.paths);
        List<String> sources = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName();
                String target = name.replaceFirst(".*/src/main/java/", "sources/")
                        .replaceFirst(".*/src/main/resources/", "classes/");
                if (!entry.isDirectory() && !target.equals(name) && !name.endsWith("/module-info.java")) {
                    Files.createDirectories(work.resolve(target).getParent());
                    Files.copy(zip, work.resolve(target), StandardCopyOption.REPLACE_EXISTING);
                    if (name.endsWith(".java") && name.matches(part.whole)) {
                        sources.add(target);
                    }
                }
            }
        }
        return sources;
    }

    /** Returns the class path of this JVM without the classes of this build. */
    private static String listLibraries() throws IOException {
        List<String> libraries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.endsWith(".jar")) {
                try (FileSystem jar = FileSystems.newFileSystem(Path.of(entry))) {
                    if (!Files.exists(jar.getPath("dev/regente"))) {
                        libraries.add(entry);
                    }
                }
            }
        }
        return String.join(File.pathSeparator, libraries);
    }

    private static void compile(Path work, List<String> sources) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                "-encoding UTF-8 -proc:none -g -parameters -XDstringConcat=inline -d classes", "-sourcepath sources"));
        arguments.addAll(sources);
        Files.write(work.resolve("arguments"), arguments);
        String javac = Path.of(System.getProperty("java.home"), "bin", "javac").toString();
        run(work, javac, "-J-XX:+UseSerialGC", "-J-XX:TieredStopAtLevel=1", "-cp", listLibraries(), "@arguments");
    }

    private static void publish(Path built, Path classes) throws IOException {
        try {
            Files.move(built, classes, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            // If the directory is there, another JVM has finished first.
            if (!Files.isDirectory(classes)) {
                throw e;
            }
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static URL locate(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    /** Runs a command, and returns its output. Throws with that output if the command fails. */
    public static String run(Path directory, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed in " + directory + ":\n" + output);
        }
        return output;
    }
}
