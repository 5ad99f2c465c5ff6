package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.SourceDefect;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The checks notice defects that lie too deep in the kernel for {@link PlantedDefect}. */
@Tag("slow")
class PlantedSourceDefectsTest {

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

    @ParameterizedTest
    @FieldSource("DEFECTS")
    void defectIsCaught(Defect defect) {
        assertCaught(defect);
    }

    @Test
    void oneFailedDiskDoesNotExcuseAMajorityThatFoundsNoCluster() {
        Defect defect = new Defect(
                "Admission",
                "(canFormCluster || knownToAll)",
                "knownToAll",
                "nodes: 3",
                "{ at: 0s, fail-disk: 1 }",
                "agreed-leader");

        assertCaught(defect);
    }

    private static void assertCaught(Defect defect) {
        String yaml = "{ until: 20s, cluster: { %s }, faults: [%s] }".formatted(defect.cluster(), defect.faults());
        SourceDefect.Trial<String> firstFailure =
                () -> new ScenarioRun(new ElectionSystem().withoutEarlyChecks(), ScenarioYaml.read("planted", yaml))
                        .run()
                        .firstFailure();

        assertThat(firstFailure.get()).isEqualTo("none");
        assertThat(SourceDefect.of("confirmation/" + defect.type(), defect.right(), defect.wrong())
                        .run(firstFailure))
                .containsPattern("^" + defect.property());
    }
}
