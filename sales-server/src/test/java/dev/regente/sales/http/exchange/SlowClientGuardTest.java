package dev.regente.sales.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.ByteArrayEndPoint;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.eclipse.jetty.util.thread.Scheduler;
import org.junit.jupiter.api.Test;

/** Slow clients are disconnected; if all together use too much memory, the oldest first. Time is virtual. */
class SlowClientGuardTest {
    private final Timers timers = new Timers();
    private final List<String> dropped = new ArrayList<>();
    private final SlowClientGuard slowClients = new SlowClientGuard(100_000, timers, dropped::add);

    /** Runs due tasks when a test lets time pass. */
    private static final class Timers extends AbstractLifeCycle implements Scheduler {
        private record Due(long millis, Runnable task) {}

        private final List<Due> due = new ArrayList<>();

        @Override
        public Task schedule(Runnable task, long delay, TimeUnit units) {
            Due one = new Due(units.toMillis(delay), task);
            due.add(one);
            return () -> due.remove(one);
        }

        void pass(long millis) {
            List.copyOf(due).stream()
                    .filter(one -> one.millis() <= millis)
                    .forEach(one -> one.task().run());
        }
    }

    @Test
    void timeLimitGrowsWithResponseSize() {
        ByteArrayEndPoint small = new ByteArrayEndPoint();
        ByteArrayEndPoint large = new ByteArrayEndPoint();
        ByteArrayEndPoint quick = new ByteArrayEndPoint();
        slowClients.beginTransfer(small, 16);
        slowClients.beginTransfer(large, 80_000);
        slowClients.beginTransfer(quick, 16).end();
        timers.pass(5_001);
        assertThat(small.isOpen()).isFalse();
        assertThat(large.isOpen()).isTrue();
        timers.pass(10_000);
        assertThat(large.isOpen()).isFalse();
        assertThat(quick.isOpen()).isTrue();
        assertThat(dropped).containsExactly("slow", "slow");
    }

    @Test
    void oldestClientsAreDroppedAboveMemoryLimit() {
        List<ByteArrayEndPoint> clients = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            clients.add(new ByteArrayEndPoint());
            slowClients.beginTransfer(clients.get(i), 40_000);
        }
        assertThat(clients).extracting(ByteArrayEndPoint::isOpen).containsExactly(false, false, false, true, true);
        assertThat(dropped).containsExactly("memory", "memory", "memory");
        assertThat(timers.due).as("timers that are left").hasSize(2);
    }
}
