package dev.regente.labs.program;

import dev.regente.election.kernel.Kernel;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.PlainText;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.determinism.KernelLint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A student's Java class that has been compiled and checked for forbidden APIs. None of its code has run yet.
 *
 * @param className the fully qualified name of the class
 * @param classes the byte code of this class and of the student's other classes that it uses, by name
 * @param warnings remarks that do not affect the points, such as the lines that print to the console
 */
public record CompiledSubmission(String className, Map<String, byte[]> classes, List<String> warnings) {
    /**
     * Matches lint findings about printing. Printing is allowed, because the output is captured and cannot change a
     * run.
     */
    private static final Pattern PRINTS =
            Pattern.compile(".*: uses (System\\.(out|err)|PrintStream\\.(print(ln|f)?|format|append|flush|write));.*");

    /**
     * Loads the student's classes from memory. If Regente has a class with the same name, Regente's class is loaded
     * instead.
     */
    private static final class Loader extends ClassLoader {
        private final Map<String, byte[]> classes;

        Loader(Map<String, byte[]> classes) {
            super(CompiledSubmission.class.getClassLoader());
            this.classes = classes;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] code = classes.get(name);
            if (code == null) {
                throw new ClassNotFoundException(name);
            }
            return defineClass(name, code, 0, code.length);
        }

        @Override
        public InputStream getResourceAsStream(String name) {
            byte[] code = name.endsWith(".class")
                    ? classes.get(
                            name.substring(0, name.length() - ".class".length()).replace('/', '.'))
                    : null;
            return code == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(code);
        }
    }

    /**
     * Compiles a student's source files, and checks the byte code for forbidden APIs.
     *
     * @param sources the files to compile; the first one declares the class with the student's algorithm
     * @param kernel the simple name of that class
     */
    public static CompiledSubmission compile(List<JavaSource> sources, String kernel, LocalizedTexts texts)
            throws IOException, UnusableSubmissionException {
        String packageName = sources.get(0).packageName();
        String className = packageName.isEmpty() ? kernel : packageName + "." + kernel;
        CompiledSubmission program =
                new CompiledSubmission(className, ClassCompiler.compile(sources, texts), new ArrayList<>());
        program.verifyKernelClass(texts);
        return program;
    }

    /**
     * Loads the class without running any of its code, and checks that it implements {@link Kernel} and uses no
     * forbidden API. Adds a warning for each line that prints.
     */
    private void verifyKernelClass(LocalizedTexts texts) throws UnusableSubmissionException {
        try {
            Class<?> type = Class.forName(className, false, new Loader(classes));
            if (!Kernel.class.isAssignableFrom(type)) {
                throw new UnusableSubmissionException(texts.format("no-kernel", type.getSimpleName()));
            }
            Class<?> usable = findConstructor(type).getDeclaringClass();
            List<String> findings = new ArrayList<>();
            for (KernelLint.Finding finding : KernelLint.scan(usable)) {
                if (!PRINTS.matcher(finding.toString()).matches()) {
                    findings.add(texts.translate(PlainText.truncate(finding.toString())));
                } else if (finding.what().startsWith("uses System.")) {
                    warnings.add(texts.format("prints", finding.className(), Integer.toString(finding.line())));
                }
            }
            if (!findings.isEmpty()) {
                throw new UnusableSubmissionException(texts.format("forbidden") + "\n" + String.join("\n", findings));
            }
        } catch (NoSuchMethodException e) {
            throw new UnusableSubmissionException(texts.format("no-constructor", className));
        } catch (ClassNotFoundException | LinkageError e) {
            throw new UnusableSubmissionException(
                    texts.format("no-class", className) + " (" + PlainText.truncate(e.toString()) + ")");
        }
    }

    /** Returns the constructor that takes a {@link Setting}. Neither the constructor nor the class has to be public. */
    private static Constructor<?> findConstructor(Class<?> type) throws NoSuchMethodException {
        Constructor<?> constructor = type.getDeclaredConstructor(Setting.class);
        constructor.setAccessible(true);
        return constructor;
    }

    /**
     * Loads the student's classes, and returns a factory that creates the student's {@linkplain Kernel kernels} in this
     * JVM.
     */
    public KernelFactory createLocalFactory() {
        return createLocalFactory(loadClasses(), new KernelInputInterner());
    }

    /** Loads the classes with a new class loader, without initializing them. */
    public List<Class<?>> loadClasses() {
        Loader loader = new Loader(classes);
        List<Class<?>> loaded = new ArrayList<>();
        try {
            for (String name : classes.keySet()) {
                loaded.add(Class.forName(name, false, loader));
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
        return loaded;
    }

    /**
     * Returns a factory that creates the student's kernels in this JVM, from the classes that {@link #loadClasses} has
     * returned.
     */
    public KernelFactory createLocalFactory(List<Class<?>> loaded, KernelInputInterner interner) {
        try {
            Constructor<?> constructor =
                    findConstructor(Class.forName(className, true, loaded.get(0).getClassLoader()));
            return setting -> StudentKernel.create(constructor, setting, interner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
