package dev.regente.labs;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.determinism.KernelLint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A student's class, compiled and checked, but not run yet.
 *
 * @param className with its package
 * @param classes the byte code of this class and of those that it uses, by name
 * @param warnings what the student should know, though it costs no points: where the class prints
 */
record Program(String className, Map<String, byte[]> classes, List<String> warnings) {
    /** Printing changes no run: what a student prints is shown with the run. */
    private static final Pattern PRINTS =
            Pattern.compile(".*: uses (System\\.(out|err)|PrintStream\\.(print(ln|f)?|format|append|flush|write));.*");

    /** Thrown when a student's files cannot be used. The message has several lines, and says why. */
    static final class Unusable extends Exception {
        private final boolean question;

        Unusable(String message) {
            this(message, false);
        }

        Unusable(String message, boolean question) {
            super(message);
            this.question = question;
        }

        /** The files may be right, and a person must look at them: this is not worth zero points. */
        static Unusable question(String message) {
            return new Unusable(message, true);
        }

        boolean isQuestion() {
            return question;
        }
    }

    /** Loads the student's classes. The project's own classes come first. */
    private static final class Loader extends ClassLoader {
        private final Map<String, byte[]> classes;

        Loader(Map<String, byte[]> classes) {
            super(Program.class.getClassLoader());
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
     * Compiles the chosen files, and checks the byte code.
     *
     * @param sources the first declares the required class
     */
    static Program compile(List<JavaSource> sources, String kernel, Words words) throws IOException, Unusable {
        String folder = sources.get(0).packageName();
        String className = folder.isEmpty() ? kernel : folder + "." + kernel;
        Program program = new Program(className, ClassCompiler.compile(sources, words), new ArrayList<>());
        program.inspect(words);
        return program;
    }

    /** Loads the class without running any of it, and looks for what a kernel must not use. */
    private void inspect(Words words) throws Unusable {
        try {
            Class<?> type = Class.forName(className, false, new Loader(classes));
            if (!Kernel.class.isAssignableFrom(type)) {
                throw new Unusable(words.say("no-kernel", type.getSimpleName()));
            }
            Class<?> usable = constructor(type).getDeclaringClass();
            List<String> findings = new ArrayList<>();
            for (KernelLint.Finding finding : KernelLint.of(usable)) {
                if (!PRINTS.matcher(finding.toString()).matches()) {
                    findings.add(words.reason(PlainText.brief(finding.toString())));
                } else if (finding.what().startsWith("uses System.")) {
                    warnings.add(words.say("prints", finding.className(), Integer.toString(finding.line())));
                }
            }
            if (!findings.isEmpty()) {
                throw new Unusable(words.say("forbidden") + "\n" + String.join("\n", findings));
            }
        } catch (NoSuchMethodException e) {
            throw new Unusable(words.say("no-constructor", className));
        } catch (ClassNotFoundException | LinkageError e) {
            throw new Unusable(words.say("no-class", className) + " (" + PlainText.brief(e.toString()) + ")");
        }
    }

    /** Returns the constructor for a setting. Neither it nor the class must be public. */
    private static Constructor<?> constructor(Class<?> type) throws NoSuchMethodException {
        Constructor<?> constructor = type.getDeclaredConstructor(Setting.class);
        constructor.setAccessible(true);
        return constructor;
    }

    /** Returns a factory that runs the class in this JVM. */
    KernelFactory inThisJvm() {
        return inThisJvm(load());
    }

    /** Loads the classes anew, and runs none of their code. */
    List<Class<?>> load() {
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

    /** Returns a factory that runs the classes that {@link #load} has returned. */
    KernelFactory inThisJvm(List<Class<?>> loaded) {
        try {
            Constructor<?> constructor =
                    constructor(Class.forName(className, true, loaded.get(0).getClassLoader()));
            Identities identities = new Identities();
            return setting -> StudentKernel.create(constructor, setting, identities);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    void write(Wire wire) {
        wire.text(className).number(classes.size());
        for (Map.Entry<String, byte[]> each : classes.entrySet()) {
            wire.text(each.getKey()).bytes(each.getValue());
        }
        wire.number(warnings.size());
        for (String warning : warnings) {
            wire.text(warning);
        }
    }

    static Program read(Wire wire) {
        String className = wire.text();
        Map<String, byte[]> classes = new TreeMap<>();
        for (int left = wire.integer(); left > 0; left--) {
            classes.put(wire.text(), wire.bytes());
        }
        List<String> warnings = new ArrayList<>();
        for (int left = wire.integer(); left > 0; left--) {
            warnings.add(wire.text());
        }
        return new Program(className, classes, warnings);
    }
}
