package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.fencing.FileGuard;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.net.SharedKeyFile;
import dev.regente.election.schedule.SlotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each class that promises durability counts upwards on a {@link VolatileDisk}, and is killed at each of its calls.
 * After a power failure its files open, and hold the last number that was acknowledged, or one that was being written.
 */
@Tag("slow")
class PowerFailureTest {
    private static final int NEVER = Integer.MAX_VALUE;
    private static final int STEPS = 4;
    private static final int RANDOM_LOSSES = 3;

    enum Counter {
        VOTE {
            @Override
            void count(Path home, int steps, LongConsumer stored) throws StorageException {
                try (DataDirectory data = open(home);
                        Store store = data.openRecordStore("term")) {
                    countIn(store, steps, stored);
                }
            }
        },
        LOG_WITH_SNAPSHOTS {
            @Override
            void count(Path home, int steps, LongConsumer stored) throws StorageException {
                try (DataDirectory data = open(home);
                        Store store = data.openJournal("log", record -> numberOf(record) % 3 == 0)) {
                    countIn(store, steps, stored);
                }
            }
        },
        VOTE_IN_A_TABLE_THAT_IS_COMPACTED {
            @Override
            void count(Path home, int steps, LongConsumer stored) throws StorageException {
                try (DataDirectory data = open(home);
                        RecordTable table =
                                RecordTable.fromJournal(data.openJournal("votes", RecordTable::isSnapshot), 1)) {
                    countIn(table.openRow("orders"), steps, stored);
                }
            }
        },
        FENCING_TOKEN {
            @Override
            void count(Path home, int steps, LongConsumer stored) {
                FileGuard guard = FileGuard.open(home.resolve("guard"));
                long first = guard.highest();
                for (long token = first; token <= first + steps; token++) {
                    long accepted = token;
                    if (token == 0) {
                        stored.accept(0);
                    } else {
                        guard.run(token, () -> stored.accept(accepted));
                    }
                }
            }
        },
        SCHEDULED_RUN {
            @Override
            void count(Path home, int steps, LongConsumer stored) throws Exception {
                SlotStore store = SlotStore.inFiles(home);
                SlotStore.Slot last = store.read("billing").orElse(null);
                long first = last == null ? 0 : last.token();
                if (steps == 0) {
                    stored.accept(first);
                }
                for (long token = first + 1; token <= first + steps; token++) {
                    SlotStore.Slot next = new SlotStore.Slot(Instant.ofEpochSecond(token), token, true);
                    assertThat(store.replace("billing", last, next)).isTrue();
                    stored.accept(token);
                    last = next;
                }
            }
        };

        /** Opens the files, and stores the next numbers. Reports each number on which a caller may now rely. */
        abstract void count(Path home, int steps, LongConsumer stored) throws Exception;
    }

    private static DataDirectory open(Path home) throws StorageException {
        return DataDirectory.open(home, "test", NodeId.of(1));
    }

    private static long numberOf(Value record) {
        return ((Value.Rec) record).num("number");
    }

    private static void countIn(Store store, int steps, LongConsumer stored) throws StorageException {
        assertThat(store.copyId())
                .as("a power failure does not make the directory a copy")
                .isZero();
        List<Long> restored =
                store.takeRestored().stream().map(PowerFailureTest::numberOf).toList();
        long last = restored.isEmpty() ? 0 : restored.get(restored.size() - 1);
        if (store instanceof Journal) {
            assertThat(restored)
                    .isEqualTo(LongStream.rangeClosed(Math.max(1, last - last % 3), last)
                            .boxed()
                            .toList());
        }
        stored.accept(last);
        for (long number = last + 1; number <= last + steps; number++) {
            // The record spans several sectors, so that a write can be torn.
            store.append(
                    List.of(Value.rec("count").with("number", number).with("padding", ("" + number).repeat(1_200))));
            stored.accept(number);
        }
    }

    /** One counter on a disk of its own, in directories that do not exist yet. */
    private static final class Machine implements AutoCloseable {
        final VolatileDisk disk;
        final Counter counter;
        long acknowledged;
        /** The process is killed directly after it has reported this many more numbers. */
        int reportsLeft = NEVER;

        Machine(Counter counter) throws IOException {
            this.disk = new VolatileDisk();
            this.counter = counter;
        }

        /** Returns false if the process was killed. */
        boolean run(int calls, int steps) throws Exception {
            Path home = disk.startProcess(calls).resolve("srv/shop/data");
            try {
                counter.count(home, steps, number -> {
                    assertThat(number).as("killed at call %d", calls).isBetween(acknowledged, acknowledged + 2);
                    acknowledged = number;
                    if (--reportsLeft == 0) {
                        ((ProcessFileSystem) home.getFileSystem()).kill();
                    }
                });
                return true;
            } catch (ProcessFileSystem.Killed e) {
                return false;
            }
        }

        @Override
        public void close() throws IOException {
            disk.close();
        }
    }

    /** Loses all that was not synced, only contents, only names, only the first name, or a random part of both. */
    private static void losePower(VolatileDisk disk, int loss, Random random) throws IOException {
        AtomicInteger names = new AtomicInteger();
        switch (loss) {
            case 0, 1, 2 -> disk.losePower(() -> loss == 1, () -> loss == 2);
            case 3 -> disk.losePower(() -> names.getAndIncrement() > 0, () -> true);
            default -> disk.losePower(random::nextBoolean, random::nextBoolean);
        }
    }

    @ParameterizedTest
    @EnumSource
    void powerFailureAtAnyCallLosesNothingThatWasAcknowledged(Counter counter) throws Exception {
        Random random = new Random(1);
        boolean finished = false;
        int calls = 0;
        for (; !finished; calls++) {
            for (int loss = 0; loss < 4 + RANDOM_LOSSES; loss++) {
                try (Machine machine = new Machine(counter)) {
                    finished = machine.run(calls, STEPS);
                    losePower(machine.disk, loss, random);
                    assertThat(machine.run(NEVER, 0)).isTrue();
                    assertThat(machine.run(NEVER, 1)).isTrue();
                }
            }
        }
        assertThat(calls).isGreaterThan(4 * STEPS);
    }

    /** The next process sees what the killed one had not synced, and must not rely on it. */
    @ParameterizedTest
    @EnumSource
    void powerFailureAfterACrashAtAnyCallLosesNothingThatWasAcknowledged(Counter counter) throws Exception {
        boolean finished = false;
        for (int calls = 0; !finished; calls++) {
            for (int reports = 1; reports <= 2; reports++) {
                try (Machine machine = new Machine(counter)) {
                    finished = machine.run(calls, 3);
                    machine.reportsLeft = reports;
                    machine.run(NEVER, 1);
                    machine.reportsLeft = NEVER;
                    machine.disk.losePower(() -> false, () -> false);
                    assertThat(machine.run(NEVER, 0)).isTrue();
                }
            }
        }
    }

    @Test
    void keyFileIsWholeAfterAPowerFailureAtAnyCall() throws Exception {
        Random random = new Random(1);
        int acknowledged = 0;
        for (int calls = 0; acknowledged < 2; calls++) {
            for (int loss = 0; loss < 4 + RANDOM_LOSSES; loss++) {
                try (VolatileDisk disk = new VolatileDisk()) {
                    acknowledged = createAndAdd(disk.startProcess(calls).resolve("key"));
                    losePower(disk, loss, random);
                    Path file = disk.startProcess(NEVER).resolve("key");
                    if (acknowledged > 0 || Files.exists(file)) {
                        assertThat(Files.readAllLines(file))
                                .hasSizeBetween(Math.max(1, acknowledged), acknowledged + 1);
                    }
                }
            }
        }
    }

    /** Returns how many keys were acknowledged. */
    private static int createAndAdd(Path file) throws Exception {
        int keys = 0;
        try {
            new SharedKeyFile(file).create();
            keys++;
            new SharedKeyFile(file).add();
            keys++;
            return keys;
        } catch (ProcessFileSystem.Killed e) {
            return keys;
        }
    }
}
