package dev.regente.sim.determinism;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.nomination.ClassicBully;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class KernelLintTest {

    private abstract static class Base implements Kernel<String> {
        @Override
        public Value save() {
            return Value.of(0);
        }

        @Override
        public void restore(Value state) {}
    }

    private static final class Clock extends Base {
        @Override
        public void on(Event<String> event, Host<String> host) {
            host.startTimer("T" + System.nanoTime(), 1, 1);
        }
    }

    private static final class Dice {
        private final Random random = new Random();

        int roll() {
            return random.nextInt(6);
        }
    }

    private static final class Gambler extends Base {
        private final Dice dice = new Dice();

        @Override
        public void on(Event<String> event, Host<String> host) {
            host.startTimer("T", dice.roll(), 10);
        }
    }

    private static final class Shared extends Base {
        private static long count;

        @Override
        public void on(Event<String> event, Host<String> host) {
            host.startTimer("T", count, ++count);
        }
    }

    private static final class SharedContents extends Base {
        private static final List<String> SEEN = new ArrayList<>();
        private static final Map<String, Long> VOTES = new TreeMap<>();
        private static final long[] COUNTS = new long[2];

        @Override
        public void on(Event<String> event, Host<String> host) {
            SEEN.add("event " + event);
            SEEN.forEach(each -> VOTES.merge(each, 1L, Long::sum));
            COUNTS[SEEN.size() - 1]++;
        }
    }

    private static final class Tables extends Base {
        private static final Map<String, Long> DELAYS = new TreeMap<>();
        private static final long[] STEPS = {1, 2};
        private final Map<String, Long> delays = new TreeMap<>();
        private final long[] steps = new long[2];

        static {
            define("T");
        }

        private static void define(String timer) {
            DELAYS.put(timer, 5L);
        }

        @Override
        public void on(Event<String> event, Host<String> host) {
            delays.putAll(DELAYS);
            delays.put("U", DELAYS.get("T"));
            (delays.isEmpty() ? delays : new TreeMap<>(DELAYS)).clear();
            steps[0] += STEPS[1];
        }
    }

    private static final class UserOfLibrary extends Base {
        @Override
        public void on(Event<String> event, Host<String> host) {
            LoggerFactory.getLogger("kernel").trace("event");
        }
    }

    private static final class Talker extends Base {
        @Override
        public void on(Event<String> event, Host<String> host) {
            System.out.println(event);
            synchronized (this) {
                Runnable later = Thread::yield;
                later.run();
            }
        }
    }

    private static final class Clean extends Base {
        private final Map<String, Long> counts = new TreeMap<>();

        @Override
        public void on(Event<String> event, Host<String> host) {
            counts.merge("events", 1L, Long::sum);
            counts.forEach((key, value) -> host.startTimer(key, value, value));
        }
    }

    @Test
    void forbiddenCallIsReportedWithItsPlaceAndAReplacement() {
        List<KernelLint.Finding> found = KernelLint.scan(Clock.class);
        assertThat(found).hasSize(1);
        assertThat(found.get(0).toString())
                .contains("KernelLintTest$Clock.on, line ")
                .contains("uses System.nanoTime; use host.now(), or a timer");
    }

    @Test
    void classesThatTheKernelUsesAreCheckedToo() {
        assertThat(KernelLint.scan(Gambler.class))
                .extracting(KernelLint.Finding::what)
                .contains("uses new Random", "uses Random.nextInt");
    }

    @Test
    void sharedStateThreadsLocksAndOutputAreFound() {
        assertThat(KernelLint.scan(Shared.class))
                .anyMatch(finding ->
                        finding.method().equals("count") && finding.what().startsWith("is static"));
        assertThat(KernelLint.scan(Talker.class))
                .extracting(KernelLint.Finding::what)
                .contains("uses System.out", "locks", "uses Thread.yield");
    }

    @Test
    void changeOfAStaticCollectionOrArrayIsFoundButNotAConstantTable() {
        assertThat(KernelLint.scan(SharedContents.class))
                .extracting(KernelLint.Finding::method)
                .containsExactlyInAnyOrder("SEEN", "VOTES", "COUNTS");
        assertThat(KernelLint.scan(Tables.class)).isEmpty();
    }

    @Test
    void staticStateOfALibraryStopsOnlyASearch() {
        UserKernelChecks.requireNoStaticState(UserOfLibrary.class);
        assertThatThrownBy(() -> UserKernelChecks.requireNoStaticStateInAnyClass(UserOfLibrary.class))
                .hasMessageContainingAll("LoggerFactory.", "is static");
        assertThatThrownBy(() -> UserKernelChecks.requireNoStaticState(SharedContents.class))
                .hasMessageContaining("is static");
    }

    @Test
    void iterationOverHashCollectionIsFoundButNotOverSortedOne() {
        assertThat(KernelLint.scan(HashWalk.class))
                .extracting(KernelLint.Finding::what)
                .anyMatch(what -> what.startsWith("iterates with Set.iterator, and new HashSet is used in line"));
        assertThat(KernelLint.scan(Clean.class)).isEmpty();
    }

    @Test
    void libraryKernelsHaveNoFindings() {
        assertThat(KernelLint.scan(ElectionKernel.class)).isEmpty();
        assertThat(KernelLint.scan(BullyNominator.class)).isEmpty();
        assertThat(KernelLint.scan(ClassicBully.class)).isEmpty();
    }
}

/** A top-level class, because the lint checks maps and sets per source file. */
final class HashWalk implements Kernel<String> {
    private final Set<Object> heard = new HashSet<>();
    private final Map<String, Integer> lookedUp = new HashMap<>();

    @Override
    public void on(Event<String> event, Host<String> host) {
        heard.add(event);
        lookedUp.put("a", 1);
        for (Object each : heard) {
            host.startTimer(each.toString(), 1, lookedUp.get("a"));
        }
    }

    @Override
    public Value save() {
        return Value.of(heard.size());
    }

    @Override
    public void restore(Value state) {}
}
