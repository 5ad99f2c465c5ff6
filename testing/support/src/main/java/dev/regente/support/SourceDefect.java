package dev.regente.support;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A defect that a test plants in the source of the library, to show that a check can fail. The changed classes are
 * compiled once, and run in a class loader of their own. That takes a few seconds, so tag such a test {@code slow}.
 */
public record SourceDefect(List<Edit> edits) implements Serializable {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final Map<SourceDefect, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    /**
     * A change of one class.
     *
     * @param type the class's path below {@code dev/regente/election}, such as {@code confirmation/Admission}
     * @param right code that stands in the class exactly once, whatever its line breaks
     */
    public record Edit(String type, String right, String wrong) implements Serializable {}

    /** Code that runs with the defect. What it captures must be serializable, and its result must be a type of the JDK. */
    public interface Trial<T> extends Supplier<T>, Serializable {}

    public static SourceDefect of(String type, String right, String wrong) {
        return new SourceDefect(List.of(new Edit(type, right, wrong)));
    }

    /** Returns this defect with a further {@link Edit}. */
    public SourceDefect and(String type, String right, String wrong) {
        return new SourceDefect(Stream.concat(edits.stream(), Stream.of(new Edit(type, right, wrong)))
                .toList());
    }

    /** Runs the trial on the changed library, and returns its result. */
    @SuppressWarnings("unchecked") // the copy is the same lambda, in another class loader
    public <T> T run(Trial<T> trial) {
        ClassLoader changed = LOADERS.computeIfAbsent(this, SourceDefect::load);
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(changed); // for services
        try {
            return ((Supplier<T>) copy(trial, changed)).get();
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("cannot pass the trial to the changed library", e);
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }

    private static Object copy(Object original, ClassLoader loader) throws IOException, ClassNotFoundException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(original);
        }
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())) {
            @Override
            protected Class<?> resolveClass(ObjectStreamClass type) throws ClassNotFoundException {
                return Class.forName(type.getName(), false, loader);
            }
        }) {
            return in.readObject();
        }
    }

    private ClassLoader load() {
        try {
            Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "defect");
            compileInto(directory);
            List<URL> urls = new ArrayList<>(List.of(directory.toUri().toURL()));
            for (String entry : CLASS_PATH.split(File.pathSeparator, -1)) {
                urls.add(Path.of(entry).toUri().toURL());
            }
            return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        } catch (IOException e) {
            throw new IllegalStateException("cannot plant " + edits, e);
        }
    }

    private void compileInto(Path directory) throws IOException {
        Path sources = Path.of(System.getProperty("regente.home"), "election-lib/src/main/java/dev/regente/election");
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-encoding", "UTF-8", "-cp", CLASS_PATH, "-d", directory.toString()));
        for (Edit edit : edits) {
            Path original = sources.resolve(edit.type() + ".java");
            Path copy = directory.resolve(original.getFileName());
            if (!Files.exists(copy)) {
                arguments.add(Files.copy(original, copy).toString());
            }
            Files.writeString(copy, apply(edit, Files.readString(copy)));
        }
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException("the library does not compile with " + edits);
        }
    }

    private static String apply(Edit edit, String source) {
        Matcher right = Pattern.compile(
                        Stream.of(edit.right().split(" +")).map(Pattern::quote).collect(Collectors.joining("\\s+")))
                .matcher(source);
        long count = right.results().count();
        if (count != 1) {
            throw new IllegalStateException(
                    edit.type() + " contains \"" + edit.right() + "\" " + count + " times, not once");
        }
        return right.replaceFirst(Matcher.quoteReplacement(edit.wrong()));
    }
}
