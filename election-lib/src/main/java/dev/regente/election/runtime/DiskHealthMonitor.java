package dev.regente.election.runtime;

import dev.regente.election.net.MeshConfig;
import dev.regente.election.platform.Log;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Detects two disk problems that cause no write error: a write that hangs, and a data directory that was deleted while
 * the node runs. Used on the event loop only.
 */
final class DiskHealthMonitor {
    private static final Log LOG = Log.of(DiskThread.class).alwaysQueued();
    private static final int MIN_TICKS_UNTIL_HUNG = 5;

    /**
     * A write counts as hung after this many election timeouts. Elections succeed even if a write takes half of the
     * election timeout, so a disk that is merely slow stays far below this limit.
     */
    private static final int TIMEOUTS_UNTIL_HUNG = 4;

    private final String logName;
    private final DiskThread disk;
    private final Consumer<String> onChange;
    private final long ticksUntilHung;
    private final long hungNanos;
    private final String hung;

    /**
     * The sequence number of the write or file check that the disk thread was running at the last call of {@link
     * #checkDisk}; 0 if the thread was idle.
     */
    private long operation;

    /**
     * The number of ticks for which {@link #operation} has been running. Ticks are counted instead of time, so that a
     * pause of the whole process is not mistaken for a hanging disk.
     */
    private long ticks;

    private String problem = "";

    /** @param onChange receives a description of each new problem, and an empty text when the problem is over */
    DiskHealthMonitor(MeshConfig config, DiskThread disk, Consumer<String> onChange) {
        MeshConfig.Times times = config.times();
        this.logName = config.logName();
        this.disk = disk;
        this.onChange = onChange;
        this.ticksUntilHung =
                Math.max(MIN_TICKS_UNTIL_HUNG, TIMEOUTS_UNTIL_HUNG * times.answerNanos() / times.tickNanos());
        this.hungNanos = ticksUntilHung * times.tickNanos();
        this.hung = "a write to its data directory has not returned for more than " + hungNanos / 1_000_000_000
                + " s: check the disk";
    }

    boolean countsAsHung(long writeNanos) {
        return writeNanos >= hungNanos;
    }

    Optional<String> currentProblem() {
        return problem.isEmpty() ? Optional.empty() : Optional.of(problem);
    }

    /**
     * Checks the disk, and reports a problem that has begun, changed or ended since the last call. Called about once a
     * second; each call is one <em>tick</em>.
     */
    void checkDisk() {
        long running = disk.runningOperation();
        ticks = running != 0 && running == operation ? ticks + 1 : 0;
        operation = running;
        if (running == 0) {
            disk.scheduleFileCheck();
        }
        String found = findProblem();
        if (!found.equals(problem)) {
            problem = found;
            onChange.accept(found);
            if (found.isEmpty()) {
                LOG.info("{}: writes to the data directory succeed again", logName);
            } else {
                LOG.error("{} cannot vote or acknowledge writes: {}", logName, found);
            }
        }
    }

    private String findProblem() {
        Optional<Path> deleted = disk.deletedFile();
        if (deleted.isPresent()) {
            return "its data directory was deleted, moved or overwritten while it ran (" + deleted.get()
                    + " is gone). Do not just restart it: with an empty directory it could issue the same "
                    + "fencing token twice. Stop it, then put"
                    + " the directory back. If you cannot, see \"A lost disk\" in docs/library/operations.md";
        }
        if (!problem.isEmpty() && disk.hasFailed()) {
            return "a write to its data directory hung and then failed: fix the disk, and restart the node";
        }
        return ticks >= ticksUntilHung ? hung : "";
    }
}
