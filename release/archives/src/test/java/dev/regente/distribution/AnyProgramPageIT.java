package dev.regente.distribution;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every block of {@code docs/library/any-program.md} on test machines, before and after a change of members. All programs write their token
 * to one file, in which no token may follow a larger one.
 */
class AnyProgramPageIT {
    /** A program with a helper in the background. It needs a moment to stop, and exits with status 2 when it finds its token in a file. */
    private static final String WORKER = """
            #!/bin/sh
            say() { echo "$REGENTE_TOKEN $REGENTE_NODE $1" >>/site/work; }
            trap 'sleep 0.3; say stopped; exit' TERM
            (while :; do say helps; sleep 0.05; done &)
            until [ "$(cat /site/crash)" = "$REGENTE_TOKEN" ]; do say works; sleep 0.05; done
            exit 2
            """;

    private record Work(long token, int node, String what) {}

    private final Map<Integer, Machine> nodes = new TreeMap<>();
    private Page page;
    private Site site;

    @Test
    @Timeout(3000)
    void onlyOneProgramRunsAtATime(@TempDir Path directory) throws Exception {
        page = new Page("library/any-program.md");
        try (Site machines = new Site(directory)) {
            site = machines;
            try {
                runPage();
            } catch (Throwable e) {
                site.printJournals();
                throw e;
            }
        }
    }

    private void runPage() throws Exception {
        for (int id = 1; id <= 3; id++) {
            install(id);
        }
        nodes.get(1)
                .run("touch /site/work /site/crash; chmod 666 /site/work\n"
                        + page.block("Any program, on the leader only", 1));
        site.step("in the foreground");
        nodes.forEach((id, machine) -> machine.start(page.block("Any program, on the leader only", 2, "N=" + id)));
        awaitWorkAfter(0);
        nodes.values().forEach(AnyProgramPageIT::stopForeground);
        assertThat(work().stream().map(Work::token)).isSorted();
        Files.writeString(site.directory().resolve("work"), "");

        site.step("as a service");
        for (int id : nodes.keySet()) {
            startService(id, peers());
        }
        nodes.get(1).run("systemd-analyze verify --man=no /etc/systemd/system/worker.service");
        crashProgram();
        nodes.keySet().forEach(id -> startNodeForCron(id, peers()));
        runCronJob();

        changeMembers();
        crashProgram();
        runCronJob();

        site.step("the leader's machine fails");
        Work last = awaitWorkAfter(0);
        nodes.remove(last.node()).powerOff();
        awaitWorkAfter(last.token());
        assertThat(work().stream().map(Work::token)).isSorted();
        assertThat(page.unused()).isEmpty();
    }

    private void install(int id) throws Exception {
        Machine machine = site.newMachine(id);
        machine.run(
                new Page("sales/operations.md").block("1. Install", 2)
                        + "ln -sf /usr/local/bin/regente /usr/bin/regente\n"
                        + "cat >/opt/worker <<'END'\n" + WORKER + "END\n"
                        + "printf '%s\\n' '#!/bin/sh' 'echo $1 >>/site/reports' >/opt/report; chmod 755 /opt/worker /opt/report");
        nodes.put(id, machine);
    }

    private String peers() {
        return nodes.keySet().stream().map(id -> id + "=10.0.0." + id + ":7101").collect(Collectors.joining(","));
    }

    private static void stopForeground(Machine machine) {
        machine.run("s=$(cat session); kill -- -$s; while kill -0 -- -$s 2>/dev/null; do sleep 0.1; done");
    }

    private void startService(int id, String peers) {
        nodes.get(id)
                .run("cat >/etc/systemd/system/worker.service <<'END'\n" + page.block("As a service", 1) + "END\n"
                        + page.block("As a service", 2, "N=" + id, "PEERS=" + peers));
    }

    private void startNodeForCron(int id, String peers) {
        nodes.get(id).start(page.block("Jobs of cron", 1, "N=" + id, "PEERS=" + peers.replace("7101", "7102")));
    }

    private List<Work> work() {
        return Site.lines(site.directory().resolve("work")).stream()
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length == 3)
                .map(words -> new Work(Long.parseLong(words[0]), Integer.parseInt(words[1]), words[2]))
                .toList();
    }

    /** Waits until a program with a larger token works, and returns the last line. */
    private Work awaitWorkAfter(long token) throws InterruptedException {
        int before = work().size();
        await(
                "a program works with a token above " + token,
                () -> work().stream()
                        .skip(before)
                        .anyMatch(each -> each.token() > token && each.what().equals("works")));
        List<Work> all = work();
        return all.get(all.size() - 1);
    }

    /** Three crashes would leave no majority if a unit stayed down. */
    private void crashProgram() throws Exception {
        site.step("the program crashes");
        for (int crash = 0; crash < 3; crash++) {
            long token = awaitWorkAfter(0).token();
            Files.writeString(site.directory().resolve("crash"), Long.toString(token));
            awaitWorkAfter(token);
        }
    }

    private void runCronJob() throws Exception {
        site.step("a job of cron");
        String command = page.block("Jobs of cron", 2).split(" ", 6)[5];
        Path reports = site.directory().resolve("reports");
        await("one machine runs the job", () -> {
            nodes.values().iterator().next().run(": >/site/reports");
            return nodes.values().stream()
                            .filter(each -> each.succeeds(command))
                            .count()
                    == 1;
        });
        assertThat(Site.lines(reports)).singleElement().asString().matches("[1-9][0-9]*");
    }

    /** Replaces the leader's machine by a new one, in the election of the service and in that of cron. */
    private void changeMembers() throws Exception {
        site.step("a change of members");
        String before = peers();
        install(4);
        nodes.get(1).run("scp cluster.key root@10.0.0.4:/root/");
        startService(4, peers());
        startNodeForCron(4, peers());
        Work leader = awaitWorkAfter(0);
        String commands = page.block("Other machines", 1, "PEERS=" + before, "OLD=" + leader.node());
        assertThat(nodes.get(4).run(commands)).contains("voters: 3");
        awaitWorkAfter(leader.token());
        assertThat(work()).contains(new Work(leader.token(), leader.node(), "stopped"));
        assertThat(nodes.get(4).run(commands.replace("7101", "7102").replace("--key", "--cluster cron --key")))
                .contains("voters: 3");
        nodes.remove(leader.node()).powerOff();
    }
}
