package dev.regente.distribution;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the section of {@code docs/sales/sales-client.md} that opens a first shop, on one test machine. */
class FirstShopPageIT {
    private static final String SECTION = "A first shop on one server";

    @Test
    @Timeout(900)
    void saleOfTheSellerIsInTheReportOfTheManager(@TempDir Path directory) throws Exception {
        try (Site site = new Site(directory)) {
            try {
                runSection(site.newMachine(1));
            } catch (Throwable e) {
                site.printJournals();
                throw e;
            }
        }
    }

    private static void runSection(Machine machine) throws Exception {
        Page page = new Page("sales/sales-client.md");
        machine.run(new Page("sales/operations.md").block("1. Install", 2) + "echo a long password >password.txt");
        // on a machine that is shared with other tests: no JVM warm-up, and more patience
        machine.start(page.block(SECTION, 1).strip() + " --no-rehearsal --timeout=5s\n");
        await("the server accepts sales", () -> machine.journal().toString().contains("now accepts sales"));
        assertThat(machine.journal()).noneMatch(line -> line.contains("its peers"));

        // The reader types the password wherever a command asks for one.
        String typed = "regente() { command regente \"$@\" <password.txt; }\n";
        assertThat(machine.run(typed + page.block(SECTION, 2)).lines().toList().getLast())
                .contains("199.90");

        assertThat(machine.run("regente sales sell --store south-1 --amount 1 --json || echo status $?"))
                .contains("\"reason\":\"not-a-seller\"", "status 1");
    }
}
