package dev.regente.labs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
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

/** {@code lab new}: creates a project for a student, ready for an editor. */
@Command(
        name = "new",
        header = "Creates a project for a lab.",
        description = "Makes a project for a lab, to open in IntelliJ, Eclipse or VS Code.")
final class NewCommand extends LabCommand.Base {
    /** The scenario with which students search every order of events; not every lab has one. */
    static final String SEARCH = "search.yaml";

    @Parameters(
            index = "0",
            paramLabel = "LAB",
            description = "Its name (see lab list), or a directory with a lab.yaml.")
    private String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIR",
            description = "Where the project goes (the lab's name).")
    private Path wanted;

    @Option(
            names = "--classroom",
            paramLabel = "URL",
            description =
                    "Also writes a GitHub Actions workflow that tests each push, and downloads Regente's tar.gz from here.")
    private String archive;

    /** The languages in which students write. */
    enum Language {
        java,
        python
    }

    @Option(
            names = "--language",
            paramLabel = "java|python",
            defaultValue = "java",
            description = "The programming language (java).")
    private Language programming;

    @Override
    int run(Words words, PrintWriter out) throws IOException {
        LabFiles files = LabFiles.find(name);
        Lab lab = Lab.read(files);
        Path project = wanted == null ? Path.of(files.name()) : wanted;
        if (!isEmpty(project)) {
            throw new IllegalArgumentException(words.say("exists", project));
        }
        String source = programming == Language.python
                ? writePython(files, lab, project, words)
                : writeJava(files, lab, project, words);
        String algorithm =
                programming == Language.python ? "process:" + source.replace(".py", "") : "class:" + lab.kernel();
        copyTests(files, project.resolve("lab"), algorithm);
        if (archive != null) {
            List<Lab.Test> visible =
                    lab.tests().stream().filter(test -> !test.hidden()).toList();
            write(project.resolve(ClassroomWorkflow.FILE), ClassroomWorkflow.of(archive, visible, words.portuguese()));
        }
        String command = command("lab", "test", project.toString());
        out.println(words.say("created", project, source, command));
        return LabCommand.PASSED;
    }

    /** Writes the files of a project in Java, and returns the one in which the student writes. */
    private static String writeJava(LabFiles files, Lab lab, Path project, Words words) throws IOException {
        String language = words.portuguese() ? "pt/" : "en/";
        write(project.resolve("src/main/java").resolve(lab.kernel() + ".java"), files.starter(lab.kernel(), words));
        write(project.resolve("README.md"), files.text(language + "README.md"));
        String debugging = words.portuguese() ? "debugging.pt-BR.md" : "debugging.md";
        write(project.resolve("DEBUGGING.md"), Resources.text(NewCommand.class, "/labs/" + debugging));
        String release = NewCommand.class.getPackage().getImplementationVersion();
        String version = release == null ? "0-SNAPSHOT" : release;
        write(project.resolve("pom.xml"), pom(files.name(), version));
        ProjectLibrary.write(project.resolve("lib"), version);
        return "src/main/java/" + lab.kernel() + ".java";
    }

    private static String writePython(LabFiles files, Lab lab, Path project, Words words) throws IOException {
        for (Map.Entry<String, String> file :
                PythonProject.files(files, lab.kernel(), words).entrySet()) {
            write(project.resolve(file.getKey()), file.getValue());
        }
        return PythonSource.fileOf(lab.kernel());
    }

    static boolean isEmpty(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return true;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isEmpty();
        }
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, text);
    }

    /** Copies the tests that a student may see, and their scenarios; that of the search gets this algorithm. */
    private static void copyTests(LabFiles files, Path to, String algorithm) throws IOException {
        YAMLMapper yaml = new YAMLMapper();
        ObjectNode lab = (ObjectNode) yaml.readTree(files.text("lab.yaml"));
        ArrayNode visible = yaml.createArrayNode();
        Set<String> scenarios = new LinkedHashSet<>();
        for (JsonNode test : lab.path("tests")) {
            if (!test.path("hidden").asBoolean()) {
                visible.add(test);
                scenarios.addAll(Lab.scenarioFiles(test));
            }
        }
        lab.set("tests", visible);
        write(to.resolve("lab.yaml"), yaml.writeValueAsString(lab));
        for (String scenario : scenarios) {
            write(to.resolve(scenario), files.text(scenario));
        }
        Optional<String> search = files.read(SEARCH);
        if (search.isPresent()) {
            write(
                    to.resolve(SEARCH),
                    search.get().replace("class:" + lab.path("kernel").asText(), algorithm));
        }
    }

    /** Returns a Maven project for editors, with the library in it. Testing a lab needs no Maven. */
    private static String pom(String name, String version) {
        return Resources.text(NewCommand.class, "pom.xml")
                .replace("LAB_NAME", name.replaceAll("[^A-Za-z0-9_.-]", "-"))
                .replace("REGENTE_VERSION", version);
    }
}
