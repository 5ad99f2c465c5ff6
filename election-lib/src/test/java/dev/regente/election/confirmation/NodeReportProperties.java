package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;

/** Reports are sent between releases, and lineages are stored, so their texts must not change. */
class NodeReportProperties {
    private static final String TEXT = """
            node 2
            stage EDITED
            voters 2/VOTER/5/[::1]:7102,1/WITNESS/0/a.example:7101
            lineage 1f,ffffffffffffffff
            ran 1f
            leader 0
            changed false
            restored true
            wanted 1,2,3
            unfinished 3
            backed 3,4
            given-up true
            floor 7""";

    @Example
    void reportIsReadAndWrittenUnchanged() {
        NodeReport report = NodeReport.decode(TEXT + "\nof-a-later-release 1");
        assertThat(report.encode()).isEqualTo(TEXT);
        assertThat(report.voters().order()).containsExactly(NodeId.of(2), NodeId.of(1));
        assertThat(report.edit().agreed()).isEqualTo(Set.of(NodeId.of(3)));
        assertThat(report.lineage().descendsFrom(report.ranAs())).isTrue();
        assertThat(Lineage.foundedBy(report.voters()).id()).isEqualTo("d170296b39fa8ce8");
    }

    @Example
    void stagesAndStandingsKeepTheirNames() {
        assertThat(NodeReport.Stage.values())
                .extracting(Enum::name)
                .containsExactly("NEW", "EDITED", "RUNNING", "STOPPED");
        assertThat(FoundingRecord.Standing.values())
                .extracting(Enum::name)
                .containsExactly("NEW", "SAW_CLUSTER", "AWAITS_VOTE", "MEMBER");
    }

    @Property(tries = 1000)
    void damagedReportIsRefusedOrValid(
            @ForAll @IntRange(max = 10_000) int place, @ForAll @CharRange(from = '\n', to = 'z') char other) {
        StringBuilder damaged = new StringBuilder(TEXT);
        damaged.setCharAt(place % TEXT.length(), other);
        boolean isRefused = false;
        try {
            NodeReport report = NodeReport.decode(damaged.toString());
            assertThat(NodeReport.decode(report.encode())).isEqualTo(report);
        } catch (IllegalArgumentException e) {
            isRefused = true;
        }
        Statistics.collect(isRefused);
        Statistics.coverage(counts -> {
            counts.check(true).percentage(share -> share > 20);
            counts.check(false).percentage(share -> share > 10);
        });
    }
}
