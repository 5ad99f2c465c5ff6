package dev.regente.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DemoReportTest {
    private static final KillScript.Kill PRINCIPAL = new KillScript.Kill(1, 3, 30, true);
    private static final KillScript.Kill TEMPORARY = new KillScript.Kill(2, 2, 20, false);
    private static final SalesCheckResult CORRECT = new SalesCheckResult(0, 0, List.of());

    private static List<String> failures(
            List<KillScript.Kill> kills, boolean returned, SalesCheckResult verdict, List<String> problems) {
        SaleLedger ledger = new SaleLedger();
        ledger.addAcknowledged(new SaleLedger.Acknowledged(UUID.randomUUID(), "x", 1, 0, 1, false, "a"));
        DemoLauncher.Settings settings = new DemoLauncher.Settings(3, "ring", 30, 4, 100);
        List<KillScript.Return> returns = returned ? List.of(new KillScript.Return(3, 9)) : List.of();
        DemoReport report = DemoReport.of(settings, 0, kills, returns, List.of(), ledger, verdict, problems);
        assertThat(report.held()).isEqualTo(report.failures().isEmpty());
        return report.failures();
    }

    @Test
    void threeKillsOfBothKindsAndReturnSucceed() {
        assertThat(failures(List.of(PRINCIPAL, PRINCIPAL, TEMPORARY), true, CORRECT, List.of()))
                .isEmpty();
    }

    @Test
    void onlyFaultsOfTheProductAreFailures() {
        assertThat(failures(List.of(PRINCIPAL, PRINCIPAL), true, CORRECT, List.of()))
                .isEmpty();
        assertThat(failures(List.of(PRINCIPAL), false, CORRECT, List.of()))
                .containsExactly("the principal never returned: the preferred coordinator did not take over"
                        + " again after it was killed");
        SalesCheckResult lost = new SalesCheckResult(1, 0, List.of("lost: one"));
        assertThat(failures(List.of(PRINCIPAL, PRINCIPAL, TEMPORARY), true, lost, List.of("no rest")))
                .containsExactly("no rest", "lost: one");
    }
}
