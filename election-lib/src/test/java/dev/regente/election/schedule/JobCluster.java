package dev.regente.election.schedule;

import dev.regente.election.Lead;
import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.fencing.MemoryGuard;
import dev.regente.election.fencing.StaleTokenException;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Three nodes with one job, on one thread. The test sets the leader, the time, and which nodes look for due work. */
final class JobCluster {
    final Store store;
    private final SlotStore slots;
    final Map<Integer, ScheduledJob> jobs = new HashMap<>();
    final List<String> ran = new ArrayList<>();
    boolean fail;
    /** Whether a guard refuses the work. */
    boolean refuses;

    int secondsOfWork;
    /** What the election says about the clock of the leader. */
    Duration clockAhead = Duration.ZERO;

    private int nodeToInterrupt;
    private int leader;
    private long token;
    private Instant now = Instant.EPOCH;

    JobCluster(Duration period) {
        this(period, new Store());
    }

    JobCluster(Duration period, SlotStore slots) {
        this.store = slots instanceof Store inMemory ? inMemory : new Store();
        this.slots = slots;
        for (int id = 1; id <= 3; id++) {
            deploy(id, Schedule.every(period));
        }
    }

    /** Starts a node anew, with this schedule. Its first poll comes at once, and reads nothing. */
    JobCluster deploy(int node, Schedule schedule) {
        deployWithoutPoll(node, schedule);
        jobs.get(node).runsWhile(() -> false).runDue(new LeadOnly(Optional::empty));
        jobs.get(node).runsWhile(() -> true);
        return this;
    }

    JobCluster deployWithoutPoll(int node, Schedule schedule) {
        jobs.put(
                node,
                new ScheduledJob(
                        "job", schedule, slots, SlotWorkRunner.createPlain((slot, with) -> work(node, slot)), clock()));
        return this;
    }

    private void work(int node, Instant slot) throws Exception {
        String line = "n" + node + " " + slot.getEpochSecond();
        now = now.plusSeconds(secondsOfWork);
        if (node == nodeToInterrupt) {
            nodeToInterrupt = 0;
            ran.add(line + " cut off");
            throw new InterruptedException("killed");
        }
        if (refuses) {
            ran.add(line + " refused");
            FencingGuard guard = new MemoryGuard("orders");
            guard.seal(token + 1);
            try {
                guard.seal(token);
            } catch (StaleTokenException e) {
                throw new IllegalStateException("a framework wraps it", e);
            }
        }
        ran.add(fail ? line + " failed" : line);
        if (fail) {
            throw new IllegalStateException("no paper");
        }
    }

    /** Makes this node the leader; 0 for none. */
    void lead(int node, long with) {
        leader = node;
        token = with;
    }

    JobCluster at(long seconds) {
        now = Instant.ofEpochSecond(seconds);
        return this;
    }

    /** Interrupts the next work of this node, as if its process ended. */
    JobCluster interruptWork(int node) {
        nodeToInterrupt = node;
        return this;
    }

    void poll(int... ids) {
        for (int id : ids) {
            jobs.get(id)
                    .runDue(new LeadOnly(
                            () -> id == leader ? Optional.of(Lead.of(token, () -> true)) : Optional.empty(),
                            Optional.of(clockAhead),
                            leader != 0));
            // the interrupt stands for the end of a process, and must not stay set on this thread
            Thread.interrupted();
        }
    }

    Clock clock() {
        return new Clock() {
            @Override
            public Instant instant() {
                return now;
            }

            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }
        };
    }

    /** Keeps the slots in memory. */
    static final class Store implements SlotStore {
        final Map<String, Slot> rows = new HashMap<>();
        /** The errors of the next writes of the last slot; null for success. */
        List<IOException> writeErrors = new ArrayList<>();

        /** So many of the next writes of the last slot are carried out, and then throw. */
        int answersToLose;

        int reads;

        @Override
        public Optional<Slot> read(String job) {
            reads++;
            return Optional.ofNullable(rows.get(job));
        }

        @Override
        public boolean replace(String job, Slot expected, Slot slot) throws IOException {
            IOException error = writeErrors.isEmpty() || !job.equals("job") ? null : writeErrors.remove(0);
            if (error != null) {
                throw error;
            }
            boolean same = Objects.equals(rows.get(job), expected);
            if (same) {
                rows.put(job, slot);
            }
            if (job.equals("job") && answersToLose > 0) {
                answersToLose--;
                throw new IOException("the connection broke");
            }
            return same;
        }
    }
}
