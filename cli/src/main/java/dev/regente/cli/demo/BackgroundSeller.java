package dev.regente.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.election.platform.Threads;
import dev.regente.sales.client.model.FailureOutcome;
import dev.regente.sales.client.model.ReportQuery;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.SalesQuery;
import dev.regente.sales.file.model.CatalogEntry;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A client of the demo's sales cluster that records twenty sales a second while it is enabled, and regularly checks
 * that the {@linkplain dev.regente.sales.log.SalesLog coordinator} still has all acknowledged sales. One thread does
 * both in turn, so no sale is in progress during a check. The client uses its own seller account, so no other client
 * changes the number of that seller's sales.
 */
final class BackgroundSeller implements AutoCloseable {
    static final String CPF = "67890123456";
    private static final long PERIOD_MILLIS = 50;
    private static final long CHECK_NANOS = 3_000_000_000L;
    private static final int MAX_WAITS = 20;
    private static final int PAGE_SIZE = 500;

    /**
     * The statistics that the cluster's status page shows for this client.
     *
     * @param sells whether the client is selling now
     * @param acknowledged the number of acknowledged sales
     * @param count the result of the most recent check for lost and duplicated sales; null before the first check
     * @param waits for each recent failover, how long this client waited for the new coordinator's first answer; the
     *     oldest failover comes first
     */
    record Statistics(boolean sells, long acknowledged, CheckResult count, List<FailoverWait> waits) {}

    /**
     * The result of comparing the sales that the coordinator has stored with the sales that were acknowledged to this
     * client.
     *
     * @param atMillis the wall-clock time of the check
     * @param of the number of acknowledged sales that were checked, as in "0 of 500 lost"
     * @param lost how many of the acknowledged sales are missing
     * @param doubled how many more sales the coordinator has than were acknowledged
     */
    record CheckResult(long atMillis, long of, long lost, long doubled) {}

    /** The time at which a request was sent during a failover, and how long its answer took. */
    record FailoverWait(long atMillis, long millis) {}

    private final DemoCluster nodes;
    private final Thread thread = Threads.createDaemon("steady-client", this::sellAndVerifyUntilClosed);
    private final Deque<FailoverWait> waits = new ArrayDeque<>();
    private boolean selling;
    private long acknowledged;
    private CheckResult count;

    // The following fields are used only by this client's own thread.
    private SalesClient seller;
    private SalesClient manager;
    private List<CatalogEntry> stores = List.of();
    private Sale pending;
    private long sentNanos;
    private long acknowledgedCents;
    private long checkedNanos;
    private String answeredBy = "";

    BackgroundSeller(DemoCluster nodes) {
        this.nodes = nodes;
        thread.start();
    }

    /** Starts or stops selling. */
    synchronized void setSelling(boolean enabled) {
        selling = enabled;
        notifyAll();
    }

    synchronized Statistics statistics() {
        return new Statistics(selling, acknowledged, count, List.copyOf(waits));
    }

    /**
     * Blocks while this client has nothing to do, and returns whether selling is enabled. There is nothing to do while
     * selling is disabled and no sale has been acknowledged yet. After the first sale this method never blocks, because
     * the checks continue even while selling is disabled.
     */
    private synchronized boolean awaitWork() throws InterruptedException {
        while (!selling && acknowledged == 0) {
            wait();
        }
        return selling;
    }

    private void sellAndVerifyUntilClosed() {
        try {
            while (true) {
                boolean sells = awaitWork();
                long next = System.currentTimeMillis() + PERIOD_MILLIS;
                sellAndVerify(sells);
                TimeUnit.MILLISECONDS.sleep(next - System.currentTimeMillis());
            }
        } catch (InterruptedException e) {
            // The client was closed.
            return;
        }
    }

    private void sellAndVerify(boolean sells) throws InterruptedException {
        try {
            if (seller == null) {
                logIn();
            }
            boolean changed = (sells || pending != null) && recordNextSale();
            if (changed || System.nanoTime() - checkedNanos > CHECK_NANOS) {
                verifyTotals();
                checkedNanos = System.nanoTime();
            }
        } catch (SalesException e) {
            if (e.kind() == SalesException.Kind.SESSION_ENDED) {
                seller = null;
            } else if (e.kind() == SalesException.Kind.REFUSED && e.outcome() == FailureOutcome.NOT_DONE) {
                pending = null;
            }
            // In all other cases no coordinator is available, and the same sale is sent again with the same id.
        }
    }

    private void logIn() throws SalesException, InterruptedException {
        manager = SampleUsers.logInManager(nodes, new ClusterStatusPoller(nodes));
        stores = manager.fetchStores();
        SalesClient client = SampleUsers.newClient(nodes);
        if (manager.fetchSellers().stream().noneMatch(account -> account.id().equals(CPF))) {
            manager.addUser(CPF, "Demo", 1990, SampleUsers.PASSWORD, "seller");
        }
        client.login(CPF, SampleUsers.PASSWORD);
        seller = client;
    }

    /**
     * Sends a new sale to the cluster or, if the previous sale is still unacknowledged, sends that sale again.
     *
     * @return whether the node that answered differs from the node that answered the previous sale
     */
    private boolean recordNextSale() throws SalesException {
        if (pending == null) {
            ThreadLocalRandom random = ThreadLocalRandom.current();
            String amount = BigDecimal.valueOf(random.nextLong(1, 100_00), 2).toPlainString();
            pending = Sale.datedToday(
                    UUID.randomUUID(), stores.get(random.nextInt(stores.size())).id(), amount);
            sentNanos = System.nanoTime();
        }
        seller.recordSale(pending);
        long millis = (System.nanoTime() - sentNanos) / 1_000_000;
        acknowledgedCents += parseCents(pending.amount());
        pending = null;
        // The first entry of the client's node list is the node that answered most recently.
        String by = seller.nodes().get(0).toString();
        boolean changed = !by.equals(answeredBy);
        synchronized (this) {
            acknowledged++;
            if (changed && !answeredBy.isEmpty()) {
                waits.addLast(new FailoverWait(System.currentTimeMillis() - millis, millis));
            }
            if (waits.size() > MAX_WAITS) {
                waits.removeFirst();
            }
        }
        answeredBy = by;
        return changed;
    }

    private void verifyTotals() throws SalesException {
        JsonNode total = manager.fetchReport(new ReportQuery(ReportQuery.Kind.SELLER, CPF, null, null, null, null));
        long recordedCount = total.path("count").asLong();
        long sum = parseCents(total.path("total").asText());
        if (recordedCount != acknowledged || sum != acknowledgedCents) {
            // Add the sales that a manager has voided, because they are missing from the report but are not lost.
            SalesQuery query = new SalesQuery(null, null, CPF, null, null, true, PAGE_SIZE, null);
            while (query != null) {
                JsonNode page = manager.fetchSales(query);
                for (JsonNode sale : page.path("sales")) {
                    recordedCount++;
                    sum += parseCents(sale.path("amount").asText());
                }
                query = page.path("next").isTextual()
                        ? query.withCursor(page.path("next").asText())
                        : null;
            }
        }
        // If the count is right but the sum is wrong, one sale is missing and another is duplicated.
        long swapped = recordedCount == acknowledged && sum != acknowledgedCents ? 1 : 0;
        CheckResult now = new CheckResult(
                System.currentTimeMillis(),
                acknowledged,
                Math.max(swapped, acknowledged - recordedCount),
                Math.max(swapped, recordedCount - acknowledged));
        synchronized (this) {
            count = now;
        }
    }

    private static long parseCents(String amount) {
        return new BigDecimal(amount).movePointRight(2).longValueExact();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
