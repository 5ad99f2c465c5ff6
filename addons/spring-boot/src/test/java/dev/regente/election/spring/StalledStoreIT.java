package dev.regente.election.spring;

import static dev.regente.support.Await.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.Election;
import dev.regente.election.ElectionNode;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Lead;
import dev.regente.election.kubernetes.KubernetesLeases;
import dev.regente.election.lease.LeaseStore;
import dev.regente.support.KubeApiServer;
import dev.regente.support.Postgres;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five nodes share 30 elections, and a statement takes 100 ms. Each node has time for its own renewals, but one poll of all
 * elections takes a whole lease. This test is here because the starter has both stores.
 */
class StalledStoreIT {
    private static final int NODES = 5;
    private static final int ELECTIONS = 30;
    private static final Duration LEASE = Duration.ofSeconds(3);

    private final List<ElectionNode> nodes = new ArrayList<>();
    private volatile long statementNanos;
    private volatile boolean isStalled;

    @AfterEach
    void close() {
        isStalled = false;
        statementNanos = 0;
        nodes.forEach(ElectionNode::close);
    }

    private <T> T slowDown(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            await(() -> !isStalled);
            long end = System.nanoTime() + (method.getName().matches("read|compareAndSet") ? statementNanos : 0);
            try {
                Object result = method.invoke(real, args);
                TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
                return result instanceof LeaseStore.Session session
                        ? slowDown(LeaseStore.Session.class, session)
                        : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    private List<Lead> listLeads() {
        return nodes.stream()
                .flatMap(node -> node.elections().stream())
                .flatMap(each -> each.lead().stream())
                .toList();
    }

    @Test
    void electionsOnKubernetesRecoverFromAStall(@TempDir Path directory) throws Exception {
        try (KubeApiServer server = KubeApiServer.start(directory)) {
            server.runKubectl(
                    "apply", "-f", System.getProperty("regente.home") + "/docs/cluster/kubernetes-leases.yaml");
            String token = server.runKubectl("create", "token", "orders");
            stallAndAwaitRecovery(KubernetesLeases.fromKubeconfig(
                    server.writeKubeconfig("orders", server.port(), "default", "token: " + token)));
            close();
        }
    }

    @Test
    void electionsOnPostgresRecoverFromAStall() throws Exception {
        try (Postgres server = Postgres.start();
                HikariDataSource database = new HikariDataSource()) {

            database.setJdbcUrl(server.url());
            stallAndAwaitRecovery(JdbcRegister.of(database));
            close();
        }
    }

    private void stallAndAwaitRecovery(LeaseStore store) throws Exception {
        for (int i = 0; i < NODES; i++) {
            nodes.add(Election.builder("orders")
                    .register(slowDown(LeaseStore.class, store))
                    .bind("127.0.0.1:0")
                    .lease(LEASE)
                    .withoutWarmUp()
                    .buildNode()
                    .start());
        }
        // Each node opens its own share first, and is preferred for it. Without priorities or spread(), the highest
        // node would win all elections after the stall, and no node has time for that many renewals.
        for (int round = 0; round < NODES; round++) {
            for (int duty = 0; duty < ELECTIONS; duty++) {
                nodes.get((duty + round) % NODES)
                        .election("duty" + duty)
                        .priority(NODES - round)
                        .open();
            }
            await(() -> listLeads().size() == ELECTIONS);
        }
        isStalled = true;
        statementNanos = LEASE.toNanos() / ELECTIONS;
        await(() -> listLeads().isEmpty());
        Thread.sleep(2_000);
        isStalled = false;

        await(this::allLeadForALease, () -> listLeads().size() + " elections have a leader");
    }

    private boolean allLeadForALease() throws InterruptedException {
        List<Lead> leads = listLeads();
        if (leads.size() < ELECTIONS) {
            return false;
        }
        Thread.sleep(LEASE.toMillis());
        return leads.stream().allMatch(Lead::isValid);
    }
}
