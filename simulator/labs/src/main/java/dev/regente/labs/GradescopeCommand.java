package dev.regente.labs;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.grading.GradingSecret;
import dev.regente.labs.process.ChildJvm;
import dev.regente.labs.project.ProjectLibrary;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.files.Resources;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code lab gradescope}. It writes the zip file that a teacher uploads to the Gradescope web service to
 * have submissions graded automatically. The file contains this program and a {@linkplain Lab lab}.
 */
@Command(
        name = "gradescope",
        header = "Writes an autograder for Gradescope.",
        description = "Writes an autograder for Gradescope: a zip file with Regente and a lab.")
final class GradescopeCommand extends LabCommand.AbstractSubcommand {
    @Parameters(
            index = "0",
            paramLabel = "LAB",
            description = "The name of a lab (see lab list), or a directory with a lab.yaml.")
    private String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ZIP",
            description = "The file to write (default: autograder.zip).")
    private Path target = Path.of("autograder.zip");

    @Option(
            names = "--secret",
            paramLabel = "FILE",
            description =
                    "Derives the random seeds of the hidden tests from this file's content, so that students cannot"
                            + " predict them; lab grade --secret does the same (default: a random secret).")
    private Path secret;

    @Override
    int execute(LocalizedTexts texts, PrintWriter out) throws IOException {
        LabFiles files = LabFiles.find(name);
        Lab lab = Lab.read(files);
        byte[] key = secret == null ? GradingSecret.generate() : GradingSecret.read(secret, texts);
        Path next = target.resolveSibling(target.getFileName() + ".new");
        Files.deleteIfExists(next);
        try (FileSystem zip =
                FileSystems.newFileSystem(next, Map.of("create", "true", "enablePosixFileAttributes", "true"))) {
            writeScript("setup.sh", zip.getPath("setup.sh"));
            writeScript("run_autograder.sh", zip.getPath("run_autograder"));
            Files.write(zip.getPath("secret"), key);
            Files.writeString(zip.getPath("language"), texts.portuguese() ? "pt" : "en");
            files.copy(lab.kernel(), zip.getPath("lab"));
            Path lib = Files.createDirectory(zip.getPath("lib"));
            int number = 0;
            for (String entry : ChildJvm.CLASS_PATH.split(File.pathSeparator)) {
                if (Files.exists(Path.of(entry))) {
                    Files.write(lib.resolve(number++ + ".jar"), readAsJarWithoutLabs(Path.of(entry)));
                }
            }
        }
        Files.move(next, target, StandardCopyOption.REPLACE_EXISTING);
        out.println(texts.format("autograder", target, lab.totalPoints()));
        return LabCommand.PASSED;
    }

    private static void writeScript(String resource, Path to) throws IOException {
        Files.writeString(
                to, Resources.readText(GradescopeCommand.class, resource).replace("\r\n", "\n"));
        Files.setPosixFilePermissions(to, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /**
     * Returns a class path entry as a jar, without the labs that are bundled with this program. The labs are removed
     * because they contain the hidden tests, and a student's code can read these jars.
     */
    private static byte[] readAsJarWithoutLabs(Path entry) throws IOException {
        if (Files.isDirectory(entry)) {
            return createJarWithoutLabs(entry);
        }
        try (FileSystem jar = FileSystems.newFileSystem(entry)) {
            return Files.exists(jar.getPath("labs"))
                    ? createJarWithoutLabs(jar.getPath("/"))
                    : Files.readAllBytes(entry);
        }
    }

    private static byte[] createJarWithoutLabs(Path root) throws IOException {
        Map<String, byte[]> files = ProjectLibrary.readAllFiles(root);
        files.keySet().removeIf(name -> name.startsWith("labs/"));
        return ProjectLibrary.createJar(files);
    }
}
