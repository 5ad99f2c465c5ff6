package dev.regente.sim.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.process.KernelProgramRegistry;
import dev.regente.sim.scenario.Scenario;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads what the lab says about a user's kernel that lies in a project of {@code lab new}. */
final class KernelLab {
    private KernelLab() {}

    /** Returns whether the cluster runs the solution of a lab about a ring. */
    static boolean isRing(Scenario.Cluster cluster) throws IOException {
        Optional<Path> kernel = AlgorithmCatalog.usesKernelClass(cluster)
                ? findClassFile(cluster.algorithm()
                        .substring(cluster.algorithm().indexOf(':') + 1)
                        .strip())
                : AlgorithmCatalog.processName(cluster).flatMap(KernelProgramRegistry::findPythonFile);
        if (kernel.isEmpty()) {
            return false;
        }
        String name = kernel.get().getFileName().toString().replaceAll("_|\\.\\w+$", "");
        for (Path folder = kernel.get().toAbsolutePath().normalize().getParent();
                folder != null;
                folder = folder.getParent()) {
            Path file = folder.resolve("lab/lab.yaml");
            if (Files.isRegularFile(file)) {
                JsonNode lab = new YAMLMapper().readTree(file.toFile());
                return lab.path("kernel").asText().equalsIgnoreCase(name)
                        && lab.path("ring").asBoolean(lab.path("knows").asText().equals("successor"));
            }
        }
        return false;
    }

    private static Optional<Path> findClassFile(String className) {
        return Optional.ofNullable(Thread.currentThread().getContextClassLoader())
                .map(loader -> loader.getResource(className.replace('.', '/') + ".class"))
                .filter(url -> url.getProtocol().equals("file"))
                .map(URL::toString)
                .map(url -> Path.of(URI.create(url)));
    }
}
