package dev.regente.labs.project;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.node.SocketCodec;
import dev.regente.labs.process.PythonKernelFactory;
import dev.regente.labs.program.Program;
import dev.regente.labs.source.PythonProgram;
import dev.regente.labs.source.SourceSelection;
import dev.regente.labs.source.Sources;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A student's Java or Python project, as created by {@code lab new}, with its kernel loaded and ready to run. The
 * kernel is the class with the student's algorithm, and the lab is the assignment.
 *
 * @param codec the codec that encodes the kernel's messages for a real network
 * @param warnings remarks for the student that do not affect the points
 */
public record Project(Lab lab, KernelFactory kernels, SocketCodec codec, List<String> warnings)
        implements AutoCloseable {

    /** Reads the lab of a project. */
    public static Lab readLab(Path directory, LocalizedTexts texts) throws IOException {
        if (!Files.exists(directory.resolve("lab/lab.yaml"))) {
            throw new IllegalArgumentException(texts.format("no-project", directory));
        }
        return Lab.read(LabFiles.find(directory.resolve("lab").toString()));
    }

    /** Opens the project in a directory: reads its lab, and compiles or loads the student's class. */
    public static Project open(Path directory, LocalizedTexts texts) throws IOException, UnusableSubmissionException {
        Lab lab = readLab(directory, texts);
        Path java = directory.resolve("src/main/java");
        Sources sources = Sources.of(List.of(Files.isDirectory(java) ? java : directory));
        PythonProgram python = PythonProgram.find(sources, lab.kernel(), List.of(), texts);
        if (python != null) {
            PythonKernelFactory kernels = PythonKernelFactory.createLocal(python);
            kernels.load(texts);
            return new Project(lab.withPythonHints(), kernels, SocketCodec.PYTHON, List.of());
        }
        Program program = Program.compile(
                SourceSelection.of(sources.javaFiles(), lab.kernel(), List.of(), texts), lab.kernel(), texts);
        List<Class<?>> classes = program.load();
        return new Project(lab, program.createLocalFactory(classes), SocketCodec.forJava(classes), program.warnings());
    }

    @Override
    public void close() {
        if (kernels instanceof PythonKernelFactory python) {
            python.close();
        }
    }
}
