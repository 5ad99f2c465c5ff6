package dev.regente.drill;

import static dev.regente.support.Await.await;

import dev.regente.drill.BillingDatabase.Invoice;
import dev.regente.drill.BillingDatabase.OpenRun;
import dev.regente.drill.Result.Hit;
import dev.regente.drill.Result.Traffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.util.FileSystemUtils;

/**
 * A fault-injection experiment: two instances run a billing job with one {@link Tool}, and are killed, paused or
 * redeployed. Their logs stay in {@code target/drill}.
 */
final class Drill implements AutoCloseable {
    private static final int INSTANCES = 2;
    private static final Duration SHORT_PAUSE = Duration.ofMillis(500);
    /** Longer than each limit of each tool. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(8);

    private final Tool tool;
    private final Duration period;
    private final Path logs;
    private final BillingDatabase database;
    private final List<Instance> instances = new ArrayList<>();
    private int started;

    /** Prepares a drill whose job is due once in each period, which must divide a minute. */
    Drill(Tool tool, Duration period) throws IOException {
        this.tool = tool;
        this.period = period;
        this.logs = Path.of("target", "drill", tool.profile());
        FileSystemUtils.deleteRecursively(logs);
        this.database = new BillingDatabase(tool);
    }

    /** Starts the instances, counts the statements of some undisturbed periods, does the faults, and reads the billing table. */
    Result run(int calmPeriods, List<Fault> faults) throws IOException, InterruptedException {
        for (int i = 0; i < INSTANCES; i++) {
            start();
        }
        instances.forEach(Instance::awaitStart);
        // the first run of a cold JVM is late, which could cost ShedLock the second one
        await("two invoices", () -> database.invoices().size() >= 2);
        Instant first = nextDue();
        Traffic traffic = countStatements(first, calmPeriods);
        List<Hit> hits = new ArrayList<>();
        for (Fault fault : faults) {
            awaitRecovery();
            if (fault.kind().isInRun) {
                hits.add(hitRun(fault));
            } else {
                hitBetweenRuns(fault);
            }
        }
        Instant last = nextDue();
        await("an invoice after the faults", () -> database.invoices().stream()
                .anyMatch(invoice -> !invoice.due().isBefore(last)));
        for (Instance instance : instances) {
            instance.stop();
        }
        return new Result(tool, Tally.of(database.invoices(), first, last, period), traffic, hits);
    }

    /**
     * Counts the statements in each half of some periods. A run lies in the first half, so the second one shows the idle traffic, and the
     * difference is the cost of the run.
     */
    private Traffic countStatements(Instant first, int periods) throws InterruptedException {
        Duration half = period.dividedBy(2);
        long[] counts = new long[2];
        long before = 0;
        for (int i = 0; i <= 2 * periods && periods > 0; i++) {
            sleep(Duration.between(
                    Instant.now(), first.plus(half.multipliedBy(i)).minusMillis(250)));
            long now = database.statements();
            if (i > 0) {
                counts[(i - 1) % 2] += now - before;
            }
            before = now;
        }
        return new Traffic((counts[0] - counts[1]) / (double) periods, counts[1] * 1000.0 / half.toMillis() / periods);
    }

    /** Waits until the present period is billed, so that no tool meets a fault while it still recovers from the one before. */
    private void awaitRecovery() {
        await("the job is up to date", () -> lastInvoice().due().plus(period).isAfter(Instant.now()));
    }

    private Hit hitRun(Fault fault) throws IOException, InterruptedException {
        OpenRun run = pauseInRun(fault.moment());
        apply(fault.kind(), named(run.instance()));
        await("the transaction ends", () -> !database.statusOf(run).equals("in progress"));
        return new Hit(fault.kind(), database.statusOf(run).equals("committed"));
    }

    /**
     * Pauses an instance in the middle of a run. The server must show the run's transaction as open after the signal; otherwise the
     * signal came too late, and the next run is tried. So a fault hits a run however slow the machine is.
     */
    private OpenRun pauseInRun(double moment) throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(Duration.ofMinutes(5));
        while (Instant.now().isBefore(deadline)) {
            Optional<OpenRun> run = database.openRun();
            if (run.isPresent()) {
                sleep(part(BillingApplication.WORK, moment / 2));
                Instance instance = named(run.get().instance());
                instance.pause();
                // a statement that was sent before the signal reaches the server meanwhile
                sleep(Duration.ofMillis(50));
                if (database.openRun().equals(run)) {
                    return run.get();
                }
                instance.resume();
            }
            sleep(Duration.ofMillis(40));
        }
        throw new AssertionError("no run was in progress for five minutes; see " + logs);
    }

    private void hitBetweenRuns(Fault fault) throws IOException, InterruptedException {
        Duration offset = part(period, 0.3 + fault.moment() / 2);
        if (lastInvoice().due().plus(offset).isBefore(Instant.now())) {
            Instant due = lastInvoice().due();
            await("the next invoice", () -> lastInvoice().due().isAfter(due));
        }
        sleep(Duration.between(Instant.now(), lastInvoice().due().plus(offset)));
        Instance instance = named(lastInvoice().instance());
        instance.pause();
        apply(fault.kind(), instance);
    }

    /** Does a fault to an instance that has just been paused, and returns when all instances are up again. */
    private void apply(Fault.Kind kind, Instance instance) throws IOException, InterruptedException {
        System.out.println(Instant.now() + " " + tool.title + ", " + instance.name + ": " + kind.title);
        switch (kind) {
            case KILL_IN_RUN, KILL_BETWEEN_RUNS -> {
                instance.close();
                replace(instance);
            }
            case SHORT_PAUSE_IN_RUN -> {
                sleep(SHORT_PAUSE);
                instance.resume();
            }
            case LONG_PAUSE_IN_RUN, LONG_PAUSE_BETWEEN_RUNS -> {
                sleep(LONG_PAUSE);
                await(
                        "another instance commits",
                        () -> !lastInvoice().instance().equals(instance.name));
                instance.resume();
            }
            case DEPLOYMENT -> {
                List<Instance> old = new ArrayList<>(instances);
                old.remove(instance);
                old.add(0, instance);
                for (Instance each : old) {
                    each.stop();
                    replace(each);
                }
            }
        }
    }

    private void replace(Instance exited) throws IOException {
        instances.remove(exited);
        start().awaitStart();
    }

    private Instance start() throws IOException {
        String name = "instance-" + ++started;
        Instance instance = new Instance(
                name,
                logs,
                List.of(
                        "--spring.profiles.active=" + tool.profile(),
                        "--spring.datasource.url=" + database.urlFor(name),
                        "--billing.period-seconds=" + period.toSeconds()));
        instances.add(instance);
        return instance;
    }

    private Instance named(String name) {
        return instances.stream()
                .filter(instance -> instance.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Invoice lastInvoice() {
        List<Invoice> invoices = database.invoices();
        return invoices.get(invoices.size() - 1);
    }

    /** Returns the next time at which the job is due, at least half a second from now. */
    private Instant nextDue() {
        long millis = period.toMillis();
        return Instant.ofEpochMilli(((System.currentTimeMillis() + 500) / millis + 1) * millis);
    }

    private static Duration part(Duration whole, double fraction) {
        return Duration.ofMillis((long) (whole.toMillis() * fraction));
    }

    private static void sleep(Duration time) throws InterruptedException {
        Thread.sleep(Math.max(0, time.toMillis()));
    }

    @Override
    public void close() throws IOException {
        instances.forEach(Instance::close);
        database.close();
    }
}
