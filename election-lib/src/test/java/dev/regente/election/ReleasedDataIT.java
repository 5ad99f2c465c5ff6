package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.fencing.FileGuard;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import dev.regente.election.runtime.StoppedNode;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import java.io.BufferedReader;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.h2.jdbcx.JdbcDataSource;
import org.h2.tools.RunScript;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens data that each release wrote. The files are never generated again: every later build must read them. */
class ReleasedDataIT {
    @TempDir
    Path dir;

    private final BlockingQueue<String> output = new LinkedBlockingQueue<>();

    private final List<AutoCloseable> started = new ArrayList<>();

    private void unpack(String release) throws Exception {
        try (InputStream file = getClass().getResourceAsStream("/released/" + release + "/election.zip");
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = dir.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? target : target.getParent());
                if (!entry.isDirectory()) {
                    Files.copy(zip, target);
                }
            }
        }
    }

    /** Since 0.3.0 a directory shows that it is a copy, and its only voter then skips the tokens that it may have issued since. */
    private static long skipped(String release) {
        return release.equals("0.1") || release.equals("0.2") ? 0 : 1_000_000;
    }

    private String next() throws InterruptedException {
        return output.poll(30, TimeUnit.SECONDS);
    }

    /** The state that a kernel restores at its start. */
    record Found(long identity, Map<String, Object> stores) implements Notice {}

    private static final class Reader implements Kernel<Long> {
        @Override
        public void on(Event<Long> event, Host<Long> host) {
            if (event instanceof Event.Started<Long> started) {
                host.publish(new Found(
                        started.identity(),
                        new TreeMap<>(Map.of(
                                "count",
                                started.restored().last("count").orElseThrow(),
                                "history",
                                started.restored().all("history")))));
            }
        }

        @Override
        public Value save() {
            return Value.of(0);
        }

        @Override
        public void restore(Value state) {}
    }

    private static final MessageCodec<Long> SILENT = new MessageCodec<>() {
        @Override
        public byte[] encode(Long message) {
            return new byte[0];
        }

        @Override
        public Long decode(byte[] bytes) throws MalformedMessage {
            throw new MalformedMessage("nobody sends");
        }
    };

    /** The node led three times, and its attached kernel increased a counter three times. */
    @ParameterizedTest
    @CsvSource({
        "0.1, 7710113340053576418",
        "0.2, 7736013304756560885",
        "0.3, 5842905657252359404",
        "0.6, 1749376989426267954"
    })
    void directoryOfOneElectionIsRead(String release, long identity) throws Exception {
        unpack(release);
        Attachment<Long> reader = Attachment.of("counter", new Reader(), SILENT)
                .keepsLast("count")
                .keepsAll("history")
                .listener(notice -> output.add(notice.toString()));
        try (Election election = Election.builder("workers")
                .node(1)
                .peers("1=127.0.0.1:0")
                .data(dir.resolve("one"))
                .attach(reader)
                .onElected(lead -> output.add("token " + (lead.token() - skipped(release))))
                .build()) {
            election.start();
            assertThat(next())
                    .isEqualTo("Found[identity=" + identity + ", stores={count=3, history=["
                            + "raised{odd=1, to=1, why=because é}, raised{odd=0, to=2, why=because é},"
                            + " raised{odd=1, to=3, why=because é}]}]");
            assertThat(next()).isEqualTo("token 4");
        }
    }

    /** {@code duty-0} was led once, {@code duty-1} twice and {@code duty-2} three times. */
    @ParameterizedTest
    @ValueSource(strings = {"0.1", "0.2", "0.3", "0.6"})
    void directoryOfManyElectionsIsRead(String release) throws Exception {
        unpack(release);
        try (ElectionNode node = Election.builder("duties")
                .node(1)
                .peers("1=127.0.0.1:0")
                .data(dir.resolve("many"))
                .buildNode()) {
            node.start();
            for (int duty = 0; duty < 3; duty++) {
                String name = "duty-" + duty;
                node.election(name)
                        .onElected(lead -> output.add(name + " token " + (lead.token() - skipped(release))))
                        .open();
                assertThat(next()).isEqualTo(name + " token " + (duty + 2));
            }
        }
    }

    /** Three voters, listed as 3, 1, 2, elected node 3 with token 1 and were killed. */
    @Test
    void directoriesOfThreeVotersAreRead() throws Exception {
        unpack("0.6");
        String[] peers = LoopbackPorts.peers(3).split(",", -1);
        List<Election> nodes = new ArrayList<>();
        try {
            for (int id = 1; id <= 3; id++) {
                nodes.add(Election.builder("trio")
                        .node(id)
                        .peers(String.join(",", peers[2], peers[0], peers[1]))
                        .data(dir.resolve("three/n" + id))
                        .build()
                        .start());
            }
            AwaitElection.awaitVoters(nodes);
            assertThat(nodes).allMatch(node -> node.leadership().term() != 1);
        } finally {
            nodes.forEach(Election::close);
        }
    }

    /** Starts a node of the cluster "orders", whose directory a release has written at another address. */
    private Election startOrders(String story, int id, String peers) throws Exception {
        ElectionBuilder builder =
                Election.builder("orders").node(id).peers(peers).withoutWarmUp().data(dir.resolve(story + "/n" + id));
        if (story.equals("restored")) {
            builder.restored();
        }
        if (story.equals("named")) {
            ElectionNode node = builder.buildNode().start();
            started.add(node);
            return node.election("a").open();
        }
        Election node = builder.build().start();
        started.add(node);
        return node;
    }

    @AfterEach
    void stopAll() throws Exception {
        for (AutoCloseable node : started.reversed()) {
            node.close();
        }
    }

    /** Three voters were founded or restored together, have grown from one, or have replaced two at a full stop. */
    @ParameterizedTest
    @CsvSource({
        "0.7, three, 1",
        "0.7, grown, 2",
        "0.7, named, 2",
        "0.8, three, 1",
        "0.8, named, 1",
        "0.8, restored, 1",
        "0.9, three, 1",
        "0.9, named, 1",
        "0.9, restored, 1",
        "0.10, three, 1",
        "0.10, named, 1",
        "0.10, restored, 1",
        "0.11, three, 1",
        "0.11, named, 1",
        "0.11, restored, 1",
        "0.12, three, 1",
        "0.12, named, 1",
        "0.12, restored, 1",
        "0.13, three, 1",
        "0.13, named, 1",
        "0.13, restored, 1",
        "0.14, three, 1",
        "0.14, named, 1",
        "0.14, restored, 1",
        "0.15, three, 1",
        "0.15, named, 1",
        "0.15, restored, 1"
    })
    void storedVotersAreRead(String release, String story, long lastToken) throws Exception {
        unpack(release);
        String peers = LoopbackPorts.peers(3);
        List<Election> nodes =
                List.of(startOrders(story, 1, peers), startOrders(story, 2, peers), startOrders(story, 3, peers));
        AwaitElection.awaitVoters(nodes);
        await(() -> nodes.stream().allMatch(node -> node.leadership().term() > lastToken));
    }

    /** An edit has left node 1 of three as the only voter, and it has led with token 2. */
    @Test
    void votersThatAnEditHasDroppedStayOut() throws Exception {
        unpack("0.7");
        String peers = LoopbackPorts.peers(3);
        await(startOrders("shrunk", 1, peers)::isLeader);
        Election dropped = startOrders("shrunk", 2, peers);
        await(() -> dropped.whyMute().orElse("").contains("has gone on with other voters (node 1)"), dropped::explain);
    }

    /** Node 1 has led alone, and has stopped for good when it met a cluster of three. */
    @Test
    void stoppedDirectoryStaysStoppedUntilItIsForced() throws Exception {
        unpack("0.7");
        String peers = LoopbackPorts.peers(3);
        Election stopped = startOrders("stopped", 1, peers);
        await(() -> stopped.whyMute().orElse("").contains("'regente node force-alone --data "), stopped::explain);
        List<Election> fresh = List.of(startOrders("new", 2, peers), startOrders("new", 3, peers));
        for (Election node : fresh) {
            await(() -> node.whyMute().orElse("").contains("so it founds no second one"), node::explain);
        }
        stopped.close();
        try (StoppedNode node = new StoppedNode(dir.resolve("stopped/n1"))) {
            node.forceAlone(node.votes().listMembers().get(0));
        }
        Election revived = startOrders("stopped", 1, peers);
        await(() -> fresh.stream().allMatch(node -> Health.whyNotReady(node).isEmpty()), revived::explain);
        assertThat(revived.leadership().term()).isGreaterThan(1_000_002);
    }

    /** Three voters were stopped, and node 1 was forced to go on alone. */
    @ParameterizedTest
    @ValueSource(strings = {"0.8", "0.9", "0.10", "0.11", "0.12", "0.13", "0.14", "0.15"})
    void forcedDirectoryLeadsAlone(String release) throws Exception {
        unpack(release);
        Election forced = startOrders("forced", 1, LoopbackPorts.peers(3));
        await(forced::isLeader, forced::explain);
        assertThat(forced.leadership().term()).isGreaterThan(1_000_001);
    }

    /** The guard has seen token 5. */
    @ParameterizedTest
    @ValueSource(strings = {"0.1", "0.2", "0.3"})
    void fileOfGuardIsRead(String release) throws Exception {
        unpack(release);
        FencingGuard guard = FileGuard.open(dir.resolve("guard"));
        assertThatThrownBy(() -> guard.run(4, () -> output.add("written")))
                .isInstanceOf(StaleTokenException.class)
                .hasMessageContaining("5");
        guard.run(5, () -> output.add("written"));
        assertThat(output).containsExactly("written");
    }

    /** One job ended its last slot, the other was interrupted. */
    @ParameterizedTest
    @ValueSource(strings = {"0.2", "0.3"})
    void slotsOfJobsAreRead(String release) throws Exception {
        unpack(release);
        assertReleasedSlots(SlotStore.inFiles(dir.resolve("slots")));
    }

    /** Node 1 began alone and led with token 1; node 2 was added and led with token 2; node 1 was removed. */
    @Test
    void storedMembersOverrideThePeers() throws Exception {
        unpack("0.3");
        try (Election election = Election.builder("grown")
                .node(2)
                .peers("1=127.0.0.1:27101,2=127.0.0.1:27102/observer")
                .bind("127.0.0.1:0")
                .data(dir.resolve("members/n2"))
                .onElected(lead -> output.add("token " + lead.token()))
                .build()) {
            election.start();
            assertThat(next()).isEqualTo("token " + (skipped("0.3") + 3));
            assertThat(election.control().members().keySet())
                    .extracting(member -> member.id() + " " + member.role())
                    .containsExactly("n2 VOTER");
        }
    }

    /** A dump of H2 after the third leader was killed. The guard has seen token 5. */
    @Test
    void tablesAreRead() throws Exception {
        JdbcDataSource database = restoreTables("0.3");
        try (Connection open = database.getConnection();
                Election election = Election.builder("orders")
                        .register(JdbcRegister.of(database))
                        .bind("127.0.0.1:0")
                        .onElected(lead -> output.add("token " + lead.token()))
                        .build()) {
            election.start();
            assertThat(next()).isEqualTo("token 4");
            assertThat(JdbcGuard.of("orders").highest(open)).isEqualTo(5);
            assertReleasedSlots(SlotStore.inDatabase(database));
        }
    }

    /** A dump of H2 after the leader was killed, early in a lease of ten minutes. */
    @Test
    void instanceNameIsRead() throws Exception {
        Election election = Election.builder("orders")
                .register(JdbcRegister.of(restoreTables("0.15")).withoutPort())
                .lease(Duration.ofMinutes(10))
                .build()
                .start();
        started.add(election);

        await(() -> election.explain().toSentence().contains("node 1 [pedidos-ação]"), election::explain);
    }

    private record Noon(ZoneId zone) implements Schedule {
        @Override
        public Instant next(Instant after) {
            ZonedDateTime today = after.atZone(zone).with(LocalTime.NOON);
            return (today.toInstant().isAfter(after) ? today : today.plusDays(1)).toInstant();
        }

        @Override
        public Schedule inDefaultZone(ZoneId other) {
            return new Noon(other);
        }
    }

    /** The cluster "orders" has first scheduled the job on an instance in Kathmandu. */
    @Test
    void jobKeepsItsTimeZone() throws Exception {
        SlotStore slots = SlotStore.inDatabase(restoreTables("0.15"));
        ScheduledJob job = ScheduledJob.of("daily", new Noon(ZoneId.systemDefault()), slots, (_, _) -> {});
        Election leader = startOrders("new", 1, LoopbackPorts.peers(1));
        await(leader::isLeader, leader::explain);

        job.runDue(leader);

        assertThat(job.nextSlot()
                        .orElseThrow()
                        .atZone(ZoneId.of("Asia/Kathmandu"))
                        .toLocalTime())
                .isEqualTo(LocalTime.NOON);
    }

    /** Returns a database in memory with the dump of a release. */
    private JdbcDataSource restoreTables(String release) throws Exception {
        unpack(release);
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:" + UUID.randomUUID());
        Connection open = database.getConnection();
        started.add(open);
        try (BufferedReader dump = Files.newBufferedReader(dir.resolve("tables.sql"))) {
            RunScript.execute(open, dump);
        }
        return database;
    }

    private static void assertReleasedSlots(SlotStore slots) throws Exception {
        assertThat(slots.read("nightly")).contains(new SlotStore.Slot(Instant.parse("2026-12-21T03:00:00Z"), 7, true));
        assertThat(slots.read("Relatório diário"))
                .contains(new SlotStore.Slot(Instant.parse("2026-12-21T04:00:00Z"), 8, false));
    }
}
