package dev.regente.distribution;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every block of {@code docs/sales/operations.md} on test machines: first on the cluster as it was installed, then after its members have
 * changed, while the options on the machines still name the old ones. Every node's sales are counted before and after each procedure.
 * Node 1 is installed from the Debian package, the others from the archive.
 */
class OperationsPageIT {
    private static final String MEMBERS = "Another machine, more or fewer machines";
    private static final String OPTIONS = "/etc/regente/server.options";
    private static final String UPGRADE = "An upgrade, one node at a time";

    private final NavigableMap<Integer, Machine> nodes = new TreeMap<>();
    /** The value of {@code --peers} with which each node was installed. */
    private final Map<Integer, String> firstPeers = new TreeMap<>();

    private Page page;
    private Site site;
    private Machine office;
    private Ledger ledger;
    private String promtool;

    @Test
    @Timeout(3000)
    void everyProcedureKeepsTheSales(@TempDir Path directory) throws Exception {
        promtool = Programs.require("promtool", "apt-get install prometheus").toString();
        page = new Page("sales/operations.md");
        try (Site machines = new Site(directory)) {
            site = machines;
            try {
                installCluster();
                runProcedures(3);
                add(4);
                remove(2, false);
                move(3, 9);
                assertThat(page.unused()).containsExactly("To uninstall, block 1");

                page.forgetUses();
                runProcedures(4);
                add(5);
                remove(3, true);
                move(4, 8);
                uninstall();
                assertThat(page.unused())
                        .as("only the first installation is not repeated")
                        .allMatch(block -> block.matches("[1-5]\\. .*"));
            } catch (Throwable e) {
                site.printJournals();
                throw e;
            }
        }
    }

    private void runProcedures(int victim) throws Exception {
        watch();
        upgrade();
        loseMachine(victim);
        returnOldCopy(victim);
        bringSalesBack(victim);
        backUpAndRestore();
        giveMoreHeap();
    }

    private void countSales() throws InterruptedException {
        ledger.check(nodes.keySet());
    }

    private void onAll(BiConsumer<Integer, Machine> work) {
        nodes.entrySet().parallelStream().forEach(node -> work.accept(node.getKey(), node.getValue()));
    }

    private String presentPeers() {
        return nodes.entrySet().stream()
                .map(node -> node.getKey() + "=" + node.getValue().address() + ":7101")
                .collect(Collectors.joining(","));
    }

    // ---- installation

    private void installCluster() throws Exception {
        site.step("install");
        Site.outside(
                "env",
                "DPKG_DEB_COMPRESSOR_TYPE=none",
                Site.ARCHIVES + "/linux",
                "debian",
                site.directory().toString());
        office = site.newMachine(100);
        ledger = new Ledger(office);
        office.run(page.block("2. Create the certificates", 1));
        for (int id = 1; id <= 3; id++) {
            nodes.put(id, install(id, id));
        }
        office.run(page.block("2. Create the certificates", 2));
        for (int id = 1; id <= 3; id++) {
            firstPeers.put(id, presentPeers());
            configure(id);
        }
        onAll((id, machine) -> machine.run(page.block("3. Start", 2)));
        Machine first = nodes.get(1);
        first.run("systemd-analyze verify --man=no /usr/lib/systemd/system/regente.service");
        first.run(page.block("4. Create the first manager", 1));
        for (int id : nodes.keySet()) {
            await("node " + id + " is ready", () -> ledger.isReady(id));
        }
        first.run(page.block("4. Create the first manager", 2) + page.block("5. Open the first store", 1));
        ledger.register(1);
        countSales();
        startWithCertificatesOfSecurityPage(nodes.get(2));
    }

    private Machine install(int id, int host) throws Exception {
        Machine machine = site.newMachine(host);
        machine.run(page.block("1. Install", id == 1 ? 1 : 2) + "echo a manager password >password.txt");
        machine.cacheClasses("sales");
        site.name("sales-" + id + ".example.org", machine);
        return machine;
    }

    private void configure(int id) {
        // on a machine that is shared with other tests: no JVM warm-up, and more patience
        nodes.get(id)
                .run(page.block("3. Start", 1, "N=" + id, "PEERS=" + firstPeers.get(id))
                        + "printf '%s\\n' --no-rehearsal --timeout=2s --heartbeat=200ms >>/etc/regente/server.options");
    }

    private void startWithCertificatesOfSecurityPage(Machine machine) throws Exception {
        Page security = new Page("library/security.md");
        for (int block = 1; block <= 2; block++) {
            String commands = security.block("Certificates", block).strip();
            machine.start("mkdir o" + block + "; cd o" + block + "; echo changeit >pass\n" + commands
                    + " --bind 10.0.0.2:720" + block + " >said\n");
            Path said = machine.home().resolve("o" + block + "/said");
            await(
                    "the node of security.md has started",
                    () -> Site.lines(said).toString().contains("started"));
            machine.run("kill -KILL -- -$(cat session)");
        }
    }

    private void uninstall() {
        site.step("uninstall");
        nodes.get(1)
                .run(
                        page.block("To uninstall", 1)
                                + "test -e /var/lib/regente/sales.db; test ! -e /etc/regente/server.options; test ! -e /run/regente.pid");
    }

    // ---- procedures

    private void watch() throws Exception {
        site.step("metrics");
        Files.copy(Site.HOME.resolve("docs/alerts.yaml"), office.home().resolve("alerts.yaml"));
        Path configuration = Files.writeString(office.home().resolve("prometheus.yml"), page.block("What to watch", 1));
        Site.outside(promtool, "check", "config", "--syntax-only", configuration.toString());
        String metrics = office.run("curl -fsS --cacert ca.pem " + Ledger.url(1) + "/metrics | tee metrics");
        Site.outside("sh", "-c", "\"$0\" check metrics <\"$1\"", promtool, office.home() + "/metrics");
        assertThat(Pattern.compile("\\b(regente|jvm)_[a-z_]+")
                        .matcher(office.run("cat alerts.yaml; rm alerts.yaml"))
                        .results())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(metrics).containsPattern("(?m)^" + name.group() + "[ {]"));
    }

    private void upgrade() throws Exception {
        site.step("upgrade");
        nodes.get(1)
                .run("deb=regente_" + Site.VERSION + "_all.deb; dpkg-deb -R $deb new; rm $deb\n"
                        + "sed -i 's/^Version: .*/&+1/' new/DEBIAN/control; dpkg-deb -Znone -b new $deb; rm -r new");
        for (Map.Entry<Integer, Machine> node : nodes.entrySet()) {
            Machine machine = node.getValue();
            String before = machine.run("cat /run/regente.pid");
            // Release 0.14 installed this option, and operators have edited the lines around it.
            machine.run("sed -i 's/^--join$/--join --founds-only-with-all # ours\\n  --founds-only-with-all=true/' "
                    + OPTIONS);
            assertThat(machine.run("cat " + OPTIONS)).contains("--founds-only-with-all");
            machine.run(page.block(UPGRADE, node.getKey() == 1 ? 1 : 2));
            assertThat(machine.run("cat " + OPTIONS))
                    .doesNotContain("founds-only", "=true")
                    .contains("--join  # ours", "--id=" + node.getKey(), "--timeout=2s");
            machine.run("sed -i 's/^--join .*/--join/' " + OPTIONS);
            assertThat(machine.run("cat /run/regente.pid")).isNotEqualTo(before);
            machine.run(page.block(UPGRADE, 3, "N=" + node.getKey()));
            ledger.sell(node.getKey());
        }
        countSales();
    }

    private void loseMachine(int id) throws Exception {
        site.step("machine " + id + " is lost");
        nodes.get(id).powerOff();
        ledger.sell(1);
        nodes.put(id, install(id, id));
        office.run(page.block("2. Create the certificates", 2, "NODES=" + id));
        configure(id);
        replaceDisk(id);
        countSales();
    }

    private void replaceDisk(int id) {
        assertThat(nodes.get(id).run(page.block("A machine is lost for good", 1)))
                .contains("done: this disk has replaced the lost one");
    }

    /** Copies the directory as a snapshot of the disk does. */
    private static void takeSnapshot(Machine machine) {
        machine.run("p=$(cat /run/regente.pid); kill -STOP $p; rm -rf /backup/snapshot\n"
                + "cp -a /var/lib/regente /backup/snapshot; kill -CONT $p");
    }

    private void returnOldCopy(int id) throws Exception {
        site.step("an old copy of node " + id + " returns");
        Machine machine = nodes.get(id);
        takeSnapshot(machine);
        countSales();
        machine.run("systemctl stop regente; : >journal; mv /var/lib/regente /var/lib/newer\n"
                + "cp -a /backup/snapshot /var/lib/regente; rm -r /var/lib/newer; systemctl start regente");
        countSales();
        assertThat(machine.journal().toString())
                .contains("its data directory was restored from a copy", "can now become the coordinator");
        // snapshots from before the principal's return would let the others use its term again, and hide their
        // difference
        await(
                "the principal coordinates again",
                () -> machine.journal().toString().contains("(this node) is now the coordinator"));
    }

    private void bringSalesBack(int id) throws Exception {
        site.step("only node " + id + " has a sale");
        List<Machine> others =
                nodes.values().stream().filter(each -> each != nodes.get(id)).toList();
        others.forEach(OperationsPageIT::takeSnapshot);
        countSales();
        onAll((each, machine) -> machine.run("systemctl stop regente"));
        // a rollback of the file system: the file with the marks keeps its identity, so nothing shows that the others
        // are old
        others.forEach(machine -> machine.run("cd /var/lib/regente\n"
                + "rm /backup/snapshot/marks-*; find . -type f ! -name 'marks-*' -delete\n"
                + "cp -a /backup/snapshot/. .; systemctl start regente"));
        ledger.sell(1);
        Machine alone = nodes.get(id);
        alone.run(": >journal; systemctl start regente");
        await(
                "node " + id + " reports its entries",
                () -> alone.journal().toString().contains("has acknowledged log entries"));

        assertThat(alone.run(page.block("Bring sales back", 1))).containsPattern("(?m)^1 recorded");
        alone.run(page.block("Bring sales back", 2));
        replaceDisk(id);
        countSales();
    }

    private void backUpAndRestore() throws Exception {
        site.step("backup and restore");
        nodes.get(1)
                .run("rm -f /backup/sales-*\n" + page.block("A backup", 1)
                        + "mv /backup/sales-* /backup/sales-last.db");
        ledger.writeOff(ledger.sell(1));
        for (Machine other : nodes.tailMap(1, false).values()) {
            nodes.get(1).run("scp /backup/sales-last.db root@" + other.address() + ":/backup/");
        }
        onAll((id, machine) -> machine.run(page.block("To restore", 1)));
        onAll((id, machine) -> machine.run(
                page.block("To restore", 2, "N=" + id, "PEERS=" + presentPeers(), "FILE=/backup/sales-last.db")));
        onAll((id, machine) -> machine.run(page.block("To restore", 3)));
        ledger.logIn(1);
        countSales();
    }

    private void giveMoreHeap() throws Exception {
        site.step("a larger heap");
        nodes.get(1).run(page.block("Out of memory", 1));
        countSales();
        assertThat(nodes.get(1).run("cat /proc/$(cat /run/regente.pid)/cmdline"))
                .contains("-Xmx1g");
    }

    // ---- members

    /** Runs a block that changes the members on node 1, with its options as they were at the installation. */
    private String changeMembers(String heading, int number, String... values) {
        // the same timeout as in configure
        String options =
                page.block(MEMBERS, 1, "PEERS=" + firstPeers.get(1)).replace("set -- ", "set -- --timeout=2s ");
        return nodes.get(1).run(options + page.block(heading, number, values));
    }

    private void add(int id) throws Exception {
        site.step("add " + id);
        nodes.put(id, install(id, id));
        firstPeers.put(id, presentPeers() + "/observer");
        office.run(page.block("2. Create the certificates", 2, "NODES=" + id));
        configure(id);
        nodes.get(id).run(page.block("3. Start", 2));
        assertThat(changeMembers("Add a machine", 1, "N=" + id)).contains("voters: 4");
        countSales();
    }

    private void remove(int id, boolean isDead) throws Exception {
        site.step("remove " + id);
        Machine machine = nodes.remove(id);
        if (isDead) {
            machine.powerOff();
            ledger.sell(1);
        }
        assertThat(changeMembers("Remove a machine", 1, "N=" + id)).contains("voters: 3");
        machine.powerOff();
        countSales();
    }

    private void move(int id, int host) throws Exception {
        site.step("move " + id);
        Machine old = nodes.get(id);
        Machine next = install(id, host);
        String address = "NEW=" + next.address();
        old.run(page.block("Move a node", 1, address));
        old.powerOff();
        changeMembers("Move a node", 2, "N=" + id, address);
        next.run(page.block("Move a node", 3, "N=" + id, address));
        nodes.put(id, next);
        countSales();
    }
}
