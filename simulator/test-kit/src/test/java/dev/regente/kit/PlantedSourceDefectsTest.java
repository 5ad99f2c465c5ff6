package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The checks notice defects that lie too deep in the kernel for {@link PlantedDefect}. */
@Tag("slow")
class PlantedSourceDefectsTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    /** A change of one class of the package {@code confirmation}, and a scenario in which it breaks the property. */
    record Defect(String type, String right, String wrong, String cluster, String faults, String property) {}

    static final List<Defect> DEFECTS = List.of(
            // A late starter never gets its vote, although all voters have answered it.
            new Defect(
                    "Admission",
                    "boolean knownToAll = !replacing &&",
                    "boolean knownToAll = false &&",
                    "down: [3]",
                    "{ at: 2s, restart: 3 }, { at: 6s, crash: 1 }",
                    "(leader-within-bound|agreed-leader)"),
            // A wiped voter founds a second cluster, although a survivor has told it of its earlier disk.
            new Defect(
                    "Admission",
                    "knowAnotherDisk.isEmpty() && (canFormCluster || knownToAll)",
                    "(canFormCluster || (knownToAll && knowAnotherDisk.isEmpty()))",
                    "down: [3]",
                    "{ at: 2s, crash: 1, for: 10ms }, { at: 2s, wipe: 1 }, { at: 3s, cut: 2--3 }, { at: 3s, restart: 3 }",
                    "(one-leader-per-term|one-leader-at-a-time)"),
            // A restored disk keeps losing its admission, and must get time to follow only after the first one.
            new Defect(
                    "ElectionKernel",
                    "public boolean isAdmitted() {",
                    "int calls; public boolean isAdmitted() { if (++calls / 20 % 2 == 1) return true;",
                    "nodes: 5",
                    "{ at: 2s, crash: 5 }, { at: 2s, partition: [[1], [2, 3]] }, { at: 2s, restore: 1, to: 1s ago }",
                    "followed-within-bound"),
            // A leader renews its term for no reason, and a follower that has flapped before must not pay for that.
            new Defect(
                    "RoleChanges",
                    "if (leader.hasVotersInHigherTerm() || leader.leadTerm() <= termFloor) {",
                    "if (leader.holdsToken()) {",
                    "safety: tokens",
                    "{ at: 100ms, flap: 1, down: 100ms, up: 100ms, for: 5s }",
                    "terms-bounded"));

    @TempDir
    Path directory;

    /** Runs a scenario with the classes of its own class loader, and returns the first failure. */
    public static final class Runner implements UnaryOperator<String> {
        @Override
        public String apply(String yaml) {
            return new ScenarioRun(new ElectionSystem(), ScenarioYaml.read("planted", yaml))
                    .run()
                    .firstFailure();
        }
    }

    @ParameterizedTest
    @FieldSource("DEFECTS")
    void defectThatRelease010MissedIsCaught(Defect defect) throws Exception {
        assertCaught(defect, "none");
    }

    @Test
    void oneFailedDiskDoesNotExcuseAMajorityThatFoundsNoCluster() throws Exception {
        Defect defect = new Defect(
                "Admission",
                "(canFormCluster || knownToAll)",
                "knownToAll",
                "nodes: 3",
                "{ at: 0s, fail-disk: 1 }",
                "agreed-leader");

        assertCaught(defect, "agreed-leader");
    }

    @SuppressWarnings("unchecked") // the class is a Runner
    private void assertCaught(Defect defect, String failureInRelease010) throws Exception {
        String yaml = "{ until: 20s, cluster: { %s, settings: { legacy-0-10: %%s } }, faults: [%s] }"
                .formatted(defect.cluster(), defect.faults());
        assertThat(new Runner().apply(yaml.formatted(false))).isEqualTo("none");

        try (URLClassLoader loader = compile(defect)) {
            UnaryOperator<String> defective = (UnaryOperator<String>)
                    loader.loadClass(Runner.class.getName()).getConstructor().newInstance();

            assertThat(defective.apply(yaml.formatted(false))).containsPattern("^" + defect.property());
            assertThat(defective.apply(yaml.formatted(true))).startsWith(failureInRelease010);
        }
    }

    private URLClassLoader compile(Defect defect) throws Exception {
        String file = defect.type() + ".java";
        String source = Files.readString(Path.of(System.getProperty("regente.home"))
                .resolve("election-lib/src/main/java/dev/regente/election/confirmation")
                .resolve(file));
        assertThat(source).containsOnlyOnce(defect.right());
        Path copy = Files.writeString(directory.resolve(file), source.replace(defect.right(), defect.wrong()));
        String[] arguments = {
            "-proc:none", "-encoding", "UTF-8", "-cp", CLASS_PATH, "-d", directory.toString(), copy.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();

        List<URL> urls = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (String entry : CLASS_PATH.split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
