package dev.regente.labs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code lab copy}: copies a lab with its hidden tests, for a teacher who changes it. */
@Command(name = "copy", description = "Copies a lab with its hidden tests, for teachers who want to change it.")
final class CopyCommand extends LabCommand.Base {
    @Parameters(
            index = "0",
            paramLabel = "LAB",
            description = "Its name (see lab list), or a directory with a lab.yaml.")
    private String name;

    @Parameters(index = "1", paramLabel = "DIR", description = "Where the copy goes.")
    private Path to;

    @Override
    int run(Words words, PrintWriter out) throws IOException {
        LabFiles files = LabFiles.find(name);
        Lab lab = Lab.read(files);
        if (!NewCommand.isEmpty(to)) {
            throw new IllegalArgumentException(words.say("exists", to));
        }
        Set<String> names = new TreeSet<>(Set.of("lab.yaml", NewCommand.SEARCH));
        for (JsonNode test : new YAMLMapper().readTree(files.text("lab.yaml")).path("tests")) {
            names.addAll(Lab.scenarioFiles(test));
        }
        for (String language : new String[] {"en/", "pt/"}) {
            names.add(language + "README.md");
            names.add(language + lab.kernel() + ".java");
            names.add(language + PythonSource.fileOf(lab.kernel()));
        }
        for (String each : names) {
            Optional<String> text = files.read(each); // a class may be in English only
            if (text.isPresent()) {
                Path file = to.resolve(each);
                Files.createDirectories(file.toAbsolutePath().getParent());
                Files.writeString(file, text.get());
            }
        }
        out.println(words.say("copied", to));
        return LabCommand.PASSED;
    }
}
