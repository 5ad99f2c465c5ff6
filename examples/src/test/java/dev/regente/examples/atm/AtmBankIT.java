package dev.regente.examples.atm;

import static dev.regente.examples.kit.Replies.OK;
import static dev.regente.examples.kit.Replies.refused;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Messages;
import dev.regente.examples.kit.client.ClientCallbacks;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.examples.kit.demo.LocalCluster;
import dev.regente.examples.kit.server.SharedStore;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Twenty clients transfer money between ten accounts while nodes are killed and paused. The total of the accounts never
 * changes. At the end, each acknowledged transfer is booked once, and no refused one is. A transfer whose client gave
 * up before the reply is booked once or not at all. Takes two minutes with {@code -Dregente.long=true}.
 */
class AtmBankIT {
    private static final boolean LONG = Boolean.getBoolean("regente.long");
    private static final Duration DURATION = LONG ? Duration.ofMinutes(2) : Duration.ofSeconds(4);
    private static final int CLIENTS = 20;
    private static final int ACCOUNTS = 10;
    private static final long EACH_CENTS = 100_000;
    private static final String PASSWORD = "123456";
    private static final Duration DEADLINE = Duration.ofSeconds(100);
    /** Less than an election takes: a client with this deadline gives up without knowing the outcome. */
    private static final Duration SHORT_DEADLINE = Duration.ofMillis(300);

    private static final long SEED = 20260107;
    private static final int PAUSE_MILLIS = 1500;
    /** Shorter than the lease, so no other node is elected. */
    private static final int SHORT_PAUSE_MILLIS = 300;

    @TempDir
    Path dir;

    private final AtomicBoolean over = new AtomicBoolean();
    /** The acknowledged transfers: account and id, with the balance of the reply. */
    private final Map<String, String> acknowledged = new ConcurrentSkipListMap<>();

    /** The transfers whose outcome no client knows. */
    private final Set<String> unknown = new ConcurrentSkipListSet<>();

    private final AtomicInteger refused = new AtomicInteger();
    private final AtomicInteger sums = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger();
    private final AtomicInteger staleWrites = new AtomicInteger();
    private final Map<String, Integer> faults = new TreeMap<>();

    private static String account(int number) {
        return "4000" + number;
    }

    private static ClusterClient client(LocalCluster cluster, Duration deadline) {
        return new ClusterClient(cluster.addresses(), deadline, SocketFactory.getDefault(), ClientCallbacks.NONE);
    }

    @Test
    void transfersAreBookedOnceAndTotalIsConstantDuringFaults() throws Exception {
        List<String> options = List.of("--data", dir.toString(), "--demo-data", "--may-freeze", "--password-cost", "4");
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS + 1);
        try (LocalCluster cluster = new LocalCluster(
                AtmServerCommand.class,
                dir,
                3,
                LocalCluster.findFreeBasePort(3),
                node -> options,
                this::countStaleWrites,
                new Messages("pt", AtmServerCommand.class))) {
            openAccounts(cluster);
            Future<Void> auditor = threads.submit(this::checkTotal);
            awaitNextSum(auditor);
            List<Future<Void>> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                int number = i;
                clients.add(threads.submit(() -> transfer(cluster, number)));
            }
            await(() -> !acknowledged.isEmpty() || clients.stream().anyMatch(Future::isDone));
            injectFaults(cluster, auditor);
            over.set(true);
            for (Future<Void> each : clients) {
                each.get();
            }
            auditor.get();
            int foundDone = compareBooks();
            System.out.printf(
                    "%d s: %d transfers acknowledged, %d refused, %d unknown (%d of them done), %d repeats;"
                            + " %s; %d writes refused by the guard; %d sums%n",
                    DURATION.toSeconds(),
                    acknowledged.size(),
                    refused.get(),
                    unknown.size(),
                    foundDone,
                    repeated.get(),
                    faults,
                    staleWrites.get(),
                    sums.get());
            assertThat(acknowledged.size() + refused.get())
                    .as("at least one of each who waits")
                    .isGreaterThanOrEqualTo(CLIENTS / 2);
            assertThat(acknowledged).isNotEmpty();
            assertThat(faults).isNotEmpty();
            assertThat(sums.get()).isPositive();
        } finally {
            over.set(true);
            threads.shutdownNow();
        }
    }

    private void countStaleWrites(String line) {
        if (line.contains("ESCRITA RECUSADA")) {
            staleWrites.incrementAndGet();
        }
    }

    private void openAccounts(LocalCluster cluster) throws IOException {
        try (ClusterClient bank = client(cluster, DEADLINE)) {
            for (int i = 0; i < ACCOUNTS; i++) {
                assertThat(bank.call("ABRIR", account(i), "Cliente", PASSWORD)).is(OK);
                assertThat(bank.login("LOGIN", account(i), PASSWORD)).is(OK);
                assertThat(bank.call("DEPOSITO", "opening", Money.formatPlain(EACH_CENTS)))
                        .is(OK);
            }
        }
    }

    /** Half of the clients wait for each reply. The others give up on slow requests, and continue with the next. */
    private Void transfer(LocalCluster cluster, int number) throws IOException {
        Random random = new Random(number);
        String own = account(number % ACCOUNTS);
        try (ClusterClient atm = client(cluster, number < CLIENTS / 2 ? DEADLINE : SHORT_DEADLINE)) {
            boolean served = false;
            while (!served) {
                served = logIn(atm, own);
            }
            for (int i = 0; !over.get() || i == 0; i++) {
                String other = account((number + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS);
                String id = "c" + number + "-" + i;
                Line request = Line.of("TRANSFERENCIA", id, other, Money.formatPlain(1 + random.nextInt(20_000)));
                try {
                    transfer(atm, own + " " + id, request, random.nextInt(5) == 0);
                } catch (IOException e) { // no reply before the deadline
                    unknown.add(own + " " + id);
                }
            }
        }
        return null;
    }

    private static boolean logIn(ClusterClient atm, String account) {
        try {
            return atm.login("LOGIN", account, PASSWORD).isOk();
        } catch (IOException e) {
            return false;
        }
    }

    private void transfer(ClusterClient atm, String operation, Line request, boolean again) throws IOException {
        Line reply = atm.call(request);
        if (reply.isOk()) {
            acknowledged.put(operation, reply.getText(1));
        } else {
            assertThat(reply).as("%s", reply).is(refused("402"));
            refused.incrementAndGet();
        }
        if (reply.isOk() && again) { // like a client that lost the reply
            try {
                assertThat(atm.call(request)).isEqualTo(reply);
                repeated.incrementAndGet();
            } catch (IOException e) {
                return; // the transfer was acknowledged already, so its outcome is known
            }
        }
    }

    /** Reads the shared file directly, not through a node. */
    private Void checkTotal() throws Exception {
        try (SharedStore store = new SharedStore(dir.resolve("atm.db").toString(), "atm")) {
            while (!over.get()) {
                long sum =
                        store.read(db -> db.queryLong("SELECT SUM(cents) FROM accounts WHERE matricula LIKE '4000%'"));
                assertThat(sum).isEqualTo(ACCOUNTS * EACH_CENTS);
                sums.incrementAndGet();
                TimeUnit.MILLISECONDS.sleep(5);
            }
            return null;
        }
    }

    private void awaitNextSum(Future<?> auditor) {
        int before = sums.get();
        await("the total is checked", () -> sums.get() > before || auditor.isDone());
    }

    /** Kills and pauses nodes. The operating system pauses them where it can; otherwise they pause themselves. */
    private void injectFaults(LocalCluster cluster, Future<?> auditor) throws Exception {
        Random random = new Random(SEED);
        long end = System.nanoTime() + DURATION.toNanos();
        while (System.nanoTime() - end < 0 && !auditor.isDone()) {
            TimeUnit.MILLISECONDS.sleep(700);
            int leader = cluster.awaitCoordinator();
            int other = 1 + (leader + random.nextInt(2)) % 3;
            switch (random.nextInt(5)) {
                case 0, 1 -> kill("coordinator killed", cluster, leader);
                case 2 -> pause("coordinator paused", cluster, leader, PAUSE_MILLIS);
                case 3 -> pause("coordinator paused shortly", cluster, leader, SHORT_PAUSE_MILLIS);
                default -> kill("follower killed", cluster, other);
            }
            awaitNextSum(auditor);
        }
    }

    private void kill(String fault, LocalCluster cluster, int node) throws Exception {
        cluster.processes().kill(node);
        cluster.startNode(node);
        faults.merge(fault, 1, Integer::sum);
    }

    private void pause(String fault, LocalCluster cluster, int node, int millis) throws Exception {
        if (ProcessCluster.canPause()) {
            cluster.processes().pause(node);
            TimeUnit.MILLISECONDS.sleep(millis);
            cluster.processes().resume(node);
        } else {
            try (LineConnection control = new LineConnection(cluster.addresses().get(node - 1))) {
                control.call("CONGELAR", String.valueOf(millis), "rede");
            }
        }
        faults.merge(fault, 1, Integer::sum);
    }

    /**
     * Checks that each entry follows from the one before it, and that the acknowledged transfers are booked with the
     * acknowledged balance.
     *
     * @return how many transfers with unknown outcome were booked
     */
    private int compareBooks() throws Exception {
        Map<String, String> booked = new TreeMap<>();
        try (SharedStore store = new SharedStore(dir.resolve("atm.db").toString(), "atm")) {
            store.read(db -> {
                long total = 0;
                for (int i = 0; i < ACCOUNTS; i++) {
                    long balance = 0;
                    for (Object[] entry : db.queryAll(
                            row -> new Object[] {row.getString(1), row.getString(2), row.getLong(3), row.getLong(4)},
                            "SELECT id, kind, cents, balance FROM operations WHERE account = ? ORDER BY number",
                            account(i))) {
                        boolean out = entry[1].equals("TRANSFERENCIA");
                        balance += out ? -(long) entry[2] : (long) entry[2];
                        assertThat(entry[3]).isEqualTo(balance);
                        if (out) {
                            booked.put(account(i) + " " + entry[0], Money.formatPlain(balance));
                        }
                    }
                    assertThat(new Accounts(db, Clock.systemUTC()).readBalance(account(i)))
                            .isEqualTo(balance);
                    total += balance;
                }
                assertThat(total).isEqualTo(ACCOUNTS * EACH_CENTS);
                return 0;
            });
        }
        int all = booked.size();
        booked.keySet().removeAll(unknown);
        assertThat(booked).as("each acknowledged transfer, once").isEqualTo(acknowledged);
        return all - booked.size();
    }
}
