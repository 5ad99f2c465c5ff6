package dev.regente.labs.project;

import dev.regente.election.kernel.Kernel;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.node.StudentMessageCodec;
import dev.regente.labs.process.PythonKernelFactory;
import dev.regente.labs.program.CompiledSubmission;
import dev.regente.labs.program.KernelInputInterner;
import dev.regente.labs.source.PythonSubmission;
import dev.regente.labs.source.SourceFileSelector;
import dev.regente.labs.source.SubmissionSources;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A student's Java or Python project, as created by {@code lab new}, with its {@linkplain Kernel kernel} loaded and
 * ready to run.
 *
 * @param codec the codec that encodes the kernel's messages for a real network
 * @param warnings remarks for the student that do not affect the points
 */
public record StudentProject(Lab lab, KernelFactory kernels, StudentMessageCodec codec, List<String> warnings)
        implements AutoCloseable {

    /** Reads the lab of a project. */
    public static Lab readLab(Path directory, LocalizedTexts texts) throws IOException {
        if (!Files.exists(directory.resolve("lab/lab.yaml"))) {
            throw new IllegalArgumentException(texts.format("no-project", directory));
        }
        return Lab.read(LabFiles.find(directory.resolve("lab").toString()));
    }

    /** Opens the project in a directory: reads its lab, and compiles or loads the student's class. */
    public static StudentProject open(Path directory, LocalizedTexts texts)
            throws IOException, UnusableSubmissionException {
        Lab lab = readLab(directory, texts);
        Path java = directory.resolve("src/main/java");
        SubmissionSources sources = SubmissionSources.of(List.of(Files.isDirectory(java) ? java : directory));
        PythonSubmission python = PythonSubmission.find(sources, lab.kernel(), List.of(), texts);
        if (python != null) {
            PythonKernelFactory kernels = PythonKernelFactory.createLocal(python);
            kernels.load(texts);
            return new StudentProject(lab.withPythonHints(), kernels, StudentMessageCodec.PYTHON, List.of());
        }
        CompiledSubmission program = CompiledSubmission.compile(
                SourceFileSelector.selectFiles(sources.javaFiles(), lab.kernel(), List.of(), texts),
                lab.kernel(),
                texts);
        List<Class<?>> classes = program.loadClasses();
        KernelInputInterner interner = new KernelInputInterner();
        return new StudentProject(
                lab,
                program.createLocalFactory(classes, interner),
                StudentMessageCodec.forJava(classes, interner),
                program.warnings());
    }

    @Override
    public void close() {
        if (kernels instanceof PythonKernelFactory python) {
            python.close();
        }
    }
}
