package dev.regente.election;

import dev.regente.election.platform.Durations;
import java.time.Duration;

/**
 * The policy that decides whether a node of higher rank (priority, then node number) replaces a leader of lower rank.
 */
public final class Preemption {
    private final dev.regente.election.protocol.PreemptionPolicy policy;
    private final String text;

    private Preemption(dev.regente.election.protocol.PreemptionPolicy inside, String text) {
        this.policy = inside;
        this.text = text;
    }

    /** Returns the policy under which a node of higher rank never replaces a healthy leader. */
    public static Preemption sticky() {
        return new Preemption(dev.regente.election.protocol.PreemptionPolicy.sticky(), "sticky");
    }

    /**
     * Returns the policy under which a node of higher rank asks for the leadership after it has been a follower with a
     * stable connection for {@code holdDown}.
     */
    public static Preemption afterStable(Duration holdDown) {
        long nanos = Durations.toClampedNanos(holdDown);
        return new Preemption(
                dev.regente.election.protocol.PreemptionPolicy.afterStable(nanos),
                "after-stable:" + nanos / 1_000_000 + "ms");
    }

    /**
     * Returns the policy under which a node of higher rank replaces the leader only on request:
     * {@link Election#handOff(int)}.
     */
    public static Preemption manual() {
        return new Preemption(dev.regente.election.protocol.PreemptionPolicy.manual(), "manual");
    }

    dev.regente.election.protocol.PreemptionPolicy toProtocol() {
        return policy;
    }

    @Override
    public String toString() {
        return text;
    }
}
