package dev.regente.bench.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.bench.election.NodeCluster.Report;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class AgreementTest {
    private static final List<Report> REPORTS = List.of(
            new Report(1, 3, 10),
            new Report(2, 3, 12),
            new Report(2, 0, 150),
            new Report(1, 0, 140),
            new Report(2, 2, 160),
            new Report(1, 2, 175),
            new Report(1, 0, 200),
            new Report(1, 2, 210));

    @Test
    void agreementIsReachedWithLastNeededReport() {
        assertThat(NodeCluster.findFirstAgreement(REPORTS, 2, 2, 100)).isEqualTo(OptionalLong.of(175));
        assertThat(NodeCluster.findFirstAgreement(REPORTS, 1, 2, 100)).isEqualTo(OptionalLong.of(160));
    }

    @Test
    void earlierAgreementCountsOnlyWithLaterReport() {
        assertThat(NodeCluster.findFirstAgreement(REPORTS, 2, 3, 100)).isEmpty();
        assertThat(NodeCluster.findFirstAgreement(REPORTS, 2, 2, 176)).isEqualTo(OptionalLong.of(210));
    }

    @Test
    void thereIsNoAgreementOnUnreportedLeader() {
        assertThat(NodeCluster.findFirstAgreement(REPORTS, 1, 1, 0)).isEmpty();
    }
}
