package dev.regente.sim.playground;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.diagnostics.DefaultProblemTextConsumer;
import org.teavm.diagnostics.Problem;
import org.teavm.tooling.EmptyTeaVMToolLog;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.builder.BuildException;
import org.teavm.tooling.builder.InProcessBuildStrategy;
import org.teavm.vm.TeaVMOptimizationLevel;

/**
 * Compiles {@link BrowserEngine} and the classes that it needs to JavaScript. The build runs this class. It does
 * nothing if the existing JavaScript file (the script) was compiled from the same classes.
 */
final class EngineCompiler {
    private EngineCompiler() {}

    /**
     * Compiles the script if it is out of date.
     *
     * @param args the path of the script to write, and the path of the file that stores the checksum of the classes
     *     from which the script was compiled
     */
    public static void main(String[] args) throws IOException, BuildException {
        Path script = Path.of(args[0]);
        Path checksumFile = Path.of(args[1]);
        List<String> classPath = List.of(System.getProperty("java.class.path").split(File.pathSeparator));
        String checksum = Long.toHexString(computeChecksum(classPath));
        if (Files.exists(script)
                && Files.exists(checksumFile)
                && Files.readString(checksumFile).equals(checksum)) {
            // Touch the script, or the "regente" launcher script would consider it out of date and start another build.
            Files.setLastModifiedTime(script, FileTime.fromMillis(System.currentTimeMillis()));
            return;
        }
        Files.deleteIfExists(checksumFile);
        List<Problem> problems = compile(classPath, script, checksumFile);
        for (Problem problem : problems) {
            DefaultProblemTextConsumer text = new DefaultProblemTextConsumer();
            problem.render(text);
            System.err.println("[ERROR] Cannot compile to JavaScript: " + text.getText() + ", in "
                    + (problem.getLocation() == null
                            ? "an unknown location"
                            : problem.getLocation().getMethod()));
        }
        if (!problems.isEmpty()) {
            System.exit(1);
        }
        Files.writeString(checksumFile, checksum);
    }

    private static List<Problem> compile(List<String> classPath, Path script, Path checksumFile) throws BuildException {
        InProcessBuildStrategy build = new InProcessBuildStrategy();
        build.init();
        build.setLog(new EmptyTeaVMToolLog());
        build.setTargetType(TeaVMTargetType.JAVASCRIPT);
        build.setJsModuleType(JSModuleType.UMD);
        build.setMainClass(BrowserEngine.class.getName());
        build.setEntryPointName("main");
        build.setClassPathEntries(classPath);
        build.setTargetDirectory(script.getParent().toString());
        build.setTargetFileName(script.getFileName().toString());
        build.setCacheDirectory(checksumFile.resolveSibling("teavm").toString());
        build.setObfuscated(true);
        build.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
        build.setAssertionsRemoved(true);
        return build.build().getProblems().getSevereProblems();
    }

    /** Computes a checksum of all files on the class path, except JavaScript files. */
    private static long computeChecksum(List<String> classPath) throws IOException {
        CRC32 all = new CRC32();
        for (String entry : classPath) {
            Path path = Path.of(entry);
            if (!Files.exists(path)) {
                continue;
            }
            try (Stream<Path> files = Files.walk(path)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    String name = path.relativize(file).toString();
                    if (!name.endsWith(".js")) {
                        all.update(name.getBytes(StandardCharsets.UTF_8));
                        all.update(Files.readAllBytes(file));
                    }
                }
            }
        }
        return all.getValue();
    }
}
