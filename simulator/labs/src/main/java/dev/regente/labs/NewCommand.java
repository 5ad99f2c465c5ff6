package dev.regente.labs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.project.ClassroomWorkflow;
import dev.regente.labs.project.ProjectLibrary;
import dev.regente.labs.project.PythonProjectGenerator;
import dev.regente.labs.source.PythonSource;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.files.Resources;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code lab new}, which creates the project in which a student solves a {@linkplain Lab lab}. The project
 * can be opened directly in an IDE.
 */
@Command(
        name = "new",
        header = "Creates a project for a lab.",
        description = "Makes a project for a lab, to open in IntelliJ, Eclipse or VS Code.")
final class NewCommand extends LabCommand.AbstractSubcommand {
    /**
     * The name of an optional scenario file of a lab. Students use this scenario to model-check their solution, that
     * is, to explore all possible orders of events.
     */
    static final String SEARCH = "search.yaml";

    @Parameters(
            index = "0",
            paramLabel = "LAB",
            description = "The name of a lab (see lab list), or a directory with a lab.yaml.")
    private String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIR",
            description = "The directory of the new project (default: the lab's name).")
    private Path directory;

    @Option(
            names = "--classroom",
            paramLabel = "URL",
            description =
                    "Also writes a GitHub Actions workflow that tests each push. It downloads Regente's tar.gz from this URL.")
    private String archiveUrl;

    /** The languages in which students write. */
    enum Language {
        java,
        python
    }

    @Option(
            names = "--language",
            paramLabel = "java|python",
            defaultValue = "java",
            description = "The programming language (default: java).")
    private Language programmingLanguage;

    @Override
    int execute(LocalizedTexts texts, PrintWriter out) throws IOException {
        LabFiles files = LabFiles.find(name);
        Lab lab = Lab.read(files);
        Path project = directory == null ? Path.of(files.name()) : directory;
        if (!isEmptyOrMissing(project)) {
            throw new IllegalArgumentException(texts.format("exists", project));
        }
        String source = programmingLanguage == Language.python
                ? writePython(files, lab, project, texts)
                : writeJava(files, lab, project, texts);
        String algorithm = programmingLanguage == Language.python
                ? "process:" + source.replace(".py", "")
                : "class:" + lab.kernel();
        copyTests(files, project.resolve("lab"), algorithm);
        if (archiveUrl != null) {
            List<Lab.Test> visible =
                    lab.tests().stream().filter(test -> !test.hidden()).toList();
            writeFile(
                    project.resolve(ClassroomWorkflow.FILE),
                    ClassroomWorkflow.render(archiveUrl, visible, texts.portuguese()));
        }
        String command = formatCommand("lab", "test", project.toString());
        out.println(texts.format("created", project, source, command));
        return LabCommand.PASSED;
    }

    /** Writes the files of a Java project, and returns the path of the file that the student edits. */
    private static String writeJava(LabFiles files, Lab lab, Path project, LocalizedTexts texts) throws IOException {
        String language = texts.portuguese() ? "pt/" : "en/";
        writeFile(
                project.resolve("src/main/java").resolve(lab.kernel() + ".java"),
                files.readStarter(lab.kernel(), texts));
        writeFile(project.resolve("README.md"), files.readRequired(language + "README.md"));
        String debugging = texts.portuguese() ? "debugging.pt-BR.md" : "debugging.md";
        writeFile(project.resolve("DEBUGGING.md"), Resources.readText(NewCommand.class, "/labs/" + debugging));
        String release = NewCommand.class.getPackage().getImplementationVersion();
        String version = release == null ? "0-SNAPSHOT" : release;
        writeFile(project.resolve("pom.xml"), renderPom(files.name(), version));
        ProjectLibrary.write(project.resolve("lib"), version);
        return "src/main/java/" + lab.kernel() + ".java";
    }

    private static String writePython(LabFiles files, Lab lab, Path project, LocalizedTexts texts) throws IOException {
        for (Map.Entry<String, String> file :
                PythonProjectGenerator.generateFiles(files, lab.kernel(), texts).entrySet()) {
            writeFile(project.resolve(file.getKey()), file.getValue());
        }
        return PythonSource.fileNameOf(lab.kernel());
    }

    static boolean isEmptyOrMissing(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return true;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isEmpty();
        }
    }

    private static void writeFile(Path file, String text) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, text);
    }

    /**
     * Copies the tests that are not hidden, and their scenarios, to the directory {@code to}. If the lab has a {@link
     * #SEARCH} scenario, also copies that file, with {@code algorithm} as the algorithm to run.
     */
    private static void copyTests(LabFiles files, Path to, String algorithm) throws IOException {
        YAMLMapper yaml = new YAMLMapper();
        ObjectNode lab = (ObjectNode) yaml.readTree(files.readRequired("lab.yaml"));
        ArrayNode visible = yaml.createArrayNode();
        Set<String> scenarios = new LinkedHashSet<>();
        for (JsonNode test : lab.path("tests")) {
            if (!test.path("hidden").asBoolean()) {
                visible.add(test);
                scenarios.addAll(Lab.listScenarioFiles(test));
            }
        }
        lab.set("tests", visible);
        writeFile(to.resolve("lab.yaml"), yaml.writeValueAsString(lab));
        for (String scenario : scenarios) {
            writeFile(to.resolve(scenario), files.readRequired(scenario));
        }
        Optional<String> search = files.read(SEARCH);
        if (search.isPresent()) {
            writeFile(
                    to.resolve(SEARCH),
                    search.get().replace("class:" + lab.path("kernel").asText(), algorithm));
        }
    }

    /**
     * Returns the {@code pom.xml} that lets an IDE open the project and find Regente's library. Testing a lab does not
     * need Maven.
     */
    private static String renderPom(String name, String version) {
        return Resources.readText(NewCommand.class, "pom.xml")
                .replace("LAB_NAME", name.replaceAll("[^A-Za-z0-9_.-]", "-"))
                .replace("REGENTE_VERSION", version);
    }
}
