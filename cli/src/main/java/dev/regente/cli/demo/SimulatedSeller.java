package dev.regente.cli.demo;

import dev.regente.sales.client.model.FailureOutcome;
import dev.regente.sales.client.model.Receipt;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A simulated seller who records sales at a fixed rate until stopped. If the outcome of a sale is unknown, the sale is
 * retried with the same id for up to a minute.
 *
 * @param client a client that is logged in as this seller
 * @param cpf the seller's login, a CPF
 * @param stop the latch that stops this seller when it reaches zero
 */
record SimulatedSeller(
        SalesClient client, String cpf, List<String> stores, Schedule schedule, SaleLedger ledger, CountDownLatch stop)
        implements Runnable {
    private static final Duration RETRY_TIME = Duration.ofSeconds(60);

    /**
     * The times at which a seller records sales. After a failover, each seller resumes its original schedule. Otherwise
     * all sellers would sell at the same moment, and the pauses between these bursts would look like outages.
     *
     * @param offset the delay before the first sale
     * @param pace the interval between the starts of two consecutive sales
     */
    record Schedule(Duration offset, Duration pace) {
        /**
         * Returns the time of the next sale after the sale that was due at {@code dueNanos}. Scheduled times that have
         * already passed are skipped.
         */
        long nextDueTime(long dueNanos, long nowNanos) {
            long missed = Math.max(0, (nowNanos - dueNanos) / pace.toNanos());
            return dueNanos + (missed + 1) * pace.toNanos();
        }
    }

    @Override
    public void run() {
        try {
            long next = System.nanoTime() + schedule.offset().toNanos();
            while (!stop.await(Math.max(0, next - System.nanoTime()), TimeUnit.NANOSECONDS)) {
                recordRandomSale();
                next = schedule.nextDueTime(next, System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void recordRandomSale() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long cents = random.nextLong(1, 100_00);
        String store = stores.get(random.nextInt(stores.size()));
        Sale sale = Sale.datedToday(
                UUID.randomUUID(), store, BigDecimal.valueOf(cents, 2).toPlainString());
        long sent = System.nanoTime();
        while (true) {
            try {
                Receipt receipt = client.recordSale(sale);
                long answered = System.nanoTime();
                // The first entry of the client's node list is the node that answered most recently.
                String node = client.nodes().get(0).toString();
                ledger.addAcknowledged(
                        new SaleLedger.Acknowledged(sale.id(), cpf, cents, sent, answered, receipt.repeated(), node));
                return;
            } catch (SalesException e) {
                boolean waiting = e.kind() == SalesException.Kind.DEADLINE || e.kind() == SalesException.Kind.NO_NODE;
                if (waiting && System.nanoTime() - sent < RETRY_TIME.toNanos()) {
                    continue;
                }
                if (e.outcome() == FailureOutcome.UNKNOWN) {
                    ledger.addUnresolved(sale.id());
                } else {
                    ledger.addRefused(sale.id(), e.getMessage());
                }
                return;
            }
        }
    }
}
