package dev.regente.labs.program;

import dev.regente.election.kernel.Kernel;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.PlainText;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.files.Resources;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.Diagnostic;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles a student's Java files in memory, so that a submission cannot cause a file to be written anywhere. */
public final class ClassCompiler {
    private static final int MAX_ERRORS = 10;
    /** The newest release of Java whose class files the bundled ASM reads, with which solutions are checked. */
    private static final int NEWEST_RELEASE = 27;

    private ClassCompiler() {}

    /**
     * A source file that is accepted under any name. Java requires a file to be named after its public type, but
     * learning platforms rename submitted files.
     */
    private static final class Source extends SimpleJavaFileObject {
        private final JavaSource source;

        Source(JavaSource source, int number) throws URISyntaxException {
            super(new URI("lab", null, "/" + number + "/" + source.fileName(), null), Kind.SOURCE);
            this.source = source;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source.text();
        }

        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return true;
        }
    }

    /** A file manager that keeps the compiled classes in memory. */
    private static final class InMemoryFileManager extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, byte[]> compiled = new TreeMap<>();

        InMemoryFileManager(JavaFileManager manager) {
            super(manager);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("classes:/" + compiled.size()), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return new ByteArrayOutputStream() {
                        @Override
                        public void close() {
                            compiled.put(className, toByteArray());
                        }
                    };
                }
            };
        }
    }

    /**
     * Compiles the files.
     *
     * @return the classes by name
     * @throws UnusableSubmissionException if compilation fails; the message lists the first errors
     */
    public static Map<String, byte[]> compile(List<JavaSource> sources, LocalizedTexts texts)
            throws IOException, UnusableSubmissionException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw UnusableSubmissionException.forReview(texts.format("needs-jdk", System.getProperty("java.home")));
        }
        List<JavaFileObject> files = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        try (JavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
                InMemoryFileManager classes = new InMemoryFileManager(manager)) {
            for (JavaSource source : sources) {
                files.add(new Source(source, files.size()));
            }
            boolean compiled = compiler.getTask(
                            new StringWriter(),
                            classes,
                            found -> {
                                if (found.getKind() == Diagnostic.Kind.ERROR && errors.size() < MAX_ERRORS) {
                                    errors.add(formatDiagnostic(found, texts));
                                }
                            },
                            buildOptions(Runtime.version().feature()),
                            null,
                            files)
                    .call();
            if (!compiled) {
                throw new UnusableSubmissionException(texts.format("not-compiled") + "\n" + String.join("\n", errors));
            }
            return classes.compiled;
        } catch (URISyntaxException e) {
            throw new UnusableSubmissionException(
                    texts.format("not-compiled") + "\n" + PlainText.truncate(e.getInput()));
        } catch (RuntimeException | StackOverflowError e) {
            // The code is nested too deeply for the compiler.
            throw new UnusableSubmissionException(
                    texts.format("not-compiled") + "\n" + PlainText.truncate(String.valueOf(e)));
        }
    }

    /** Returns the options for the compiler of the given JDK. */
    static List<String> buildOptions(int jdk) {
        List<String> options =
                new ArrayList<>(List.of("-proc:none", "-nowarn", "-g", "-implicit:none", "-cp", buildClassPath()));
        if (jdk > NEWEST_RELEASE) {
            options.addAll(List.of("--release", Integer.toString(NEWEST_RELEASE)));
        }
        return options;
    }

    private static String formatDiagnostic(Diagnostic<? extends JavaFileObject> found, LocalizedTexts texts) {
        String file = found.getSource() instanceof Source source ? source.source.fileName() + ":" : "";
        return PlainText.truncate(file + found.getLineNumber() + ": " + found.getMessage(texts.locale()));
    }

    private static String buildClassPath() {
        return Resources.findCodeLocation(Kernel.class)
                + File.pathSeparator
                + Resources.findCodeLocation(Setting.class);
    }
}
