package dev.regente.labs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A project that {@code lab new} made, in either language, with the student's class ready to run.
 *
 * @param codec the form of its messages on a real network
 * @param warnings what the student should know, though it costs no points
 */
record Project(Lab lab, KernelFactory kernels, SocketCodec codec, List<String> warnings) implements AutoCloseable {

    /** Reads the lab of a project. */
    static Lab lab(Path directory, Words words) throws IOException {
        if (!Files.exists(directory.resolve("lab/lab.yaml"))) {
            throw new IllegalArgumentException(words.say("no-project", directory));
        }
        return Lab.read(LabFiles.find(directory.resolve("lab").toString()));
    }

    /** Reads the lab, and compiles or loads the class. */
    static Project open(Path directory, Words words) throws IOException, Program.Unusable {
        Lab lab = lab(directory, words);
        Path java = directory.resolve("src/main/java");
        Sources sources = Sources.of(List.of(Files.isDirectory(java) ? java : directory));
        PythonProgram python = PythonProgram.in(sources, lab.kernel(), List.of(), words);
        if (python != null) {
            PythonKernels kernels = PythonKernels.local(python);
            kernels.load(words);
            return new Project(lab.inPython(), kernels, SocketCodec.PYTHON, List.of());
        }
        Program program =
                Program.compile(Selection.of(sources.files(), lab.kernel(), List.of(), words), lab.kernel(), words);
        List<Class<?>> classes = program.load();
        return new Project(lab, program.inThisJvm(classes), SocketCodec.java(classes), program.warnings());
    }

    @Override
    public void close() {
        if (kernels instanceof PythonKernels python) {
            python.close();
        }
    }
}
