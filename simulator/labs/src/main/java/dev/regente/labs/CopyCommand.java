package dev.regente.labs;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.text.LocalizedTexts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code lab copy}: copies a {@linkplain Lab lab} with its hidden tests, so that a teacher can adapt it. */
@Command(
        name = "copy",
        header = "Copies a lab with its hidden tests, for teachers.",
        description = "Copies a lab with its hidden tests, for teachers who want to change it.")
final class CopyCommand extends LabCommand.AbstractSubcommand {
    @Parameters(
            index = "0",
            paramLabel = "LAB",
            description = "The name of a lab (see lab list), or a directory with a lab.yaml.")
    private String name;

    @Parameters(index = "1", paramLabel = "DIR", description = "The directory to copy the lab into.")
    private Path to;

    @Override
    int execute(LocalizedTexts texts, PrintWriter out) throws IOException {
        LabFiles files = LabFiles.find(name);
        Lab lab = Lab.read(files);
        if (!NewCommand.isEmptyOrMissing(to)) {
            throw new IllegalArgumentException(texts.format("exists", to));
        }
        files.copy(lab.kernel(), to, NewCommand.SEARCH, "en/README.md", "pt/README.md");
        out.println(texts.format("copied", to));
        return LabCommand.PASSED;
    }
}
