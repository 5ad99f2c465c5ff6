package dev.regente.sim.core;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that a kernel's handlers are deterministic and that its saved state is complete. For a sample of events, it
 * restores a second kernel (the twin) from the saved state of the first, gives it the same event, and compares the
 * effects and the final states. This finds fields that {@code save()} omits or {@code restore()} ignores, and anything
 * else that makes equal kernels behave differently.
 *
 * <p>The effects of a {@linkplain Kernel kernel} are its calls of the {@linkplain Host host}.
 */
final class HandlerDeterminismCheck {
    private static final int MAX_TEXT = 300;
    private static final int MAX_PPM = 500_000;

    private final SimulationEngine simulation;
    private final int ppm;
    private final Program program;
    private final List<List<Twin>> twins = new ArrayList<>();
    private final List<Effect> firstEffects = new ArrayList<>();
    private Value stateBefore;
    private long ticketBefore;

    /** A call from a kernel to its host: a description of the call, and its payload or null. */
    record Effect(String what, Object content, boolean isChoice) {
        Effect(String what, Object content) {
            this(what, content, false);
        }

        static Effect ofChoice(String label, int n, int chosen) {
            return new Effect("choose " + label + " of " + n, chosen, true);
        }

        boolean isSameAs(Effect other) {
            return what.equals(other.what) && StableHash.of(content) == StableHash.of(other.content);
        }

        @Override
        public String toString() {
            return content == null ? what : what + " " + content;
        }
    }

    /** A second instance of a kernel, and the state that it had when it was created. */
    private record Twin(Program.Part<?> part, Value fresh) {}

    HandlerDeterminismCheck(SimulationEngine simulation, int ppm, Program program) {
        if (ppm < 0 || ppm > MAX_PPM) {
            throw new IllegalArgumentException(
                    "the share of events that are handled twice to check determinism must be between 0 and " + MAX_PPM
                            + " ppm, not " + ppm);
        }
        this.simulation = simulation;
        this.ppm = ppm;
        this.program = program;
    }

    /** Creates a twin for each kernel of a process that is starting. */
    void createTwinsFor(SimNode node) {
        while (twins.size() <= node.index) {
            twins.add(List.of());
        }
        try {
            List<Twin> made = new ArrayList<>();
            program.parts(node.runsAs)
                    .forEach(part -> made.add(new Twin(part, part.kernel().save())));
            twins.set(node.index, made);
        } catch (RuntimeException e) {
            twins.set(node.index, List.of());
            simulation.reportViolation(
                    "handler-twin",
                    node.id,
                    "cannot check determinism, because creating a second instance of the kernel failed: " + e);
        }
    }

    /**
     * Returns whether the event with the given number is handled twice. The decision is a hash of that number and
     * consumes none of the run's random choices, so the check does not change the run.
     */
    boolean isSampled(long event) {
        return Math.floorMod(SplitMix64.mix(event), 1_000_000L) < ppm;
    }

    /** Saves the state before the handler runs, and makes the kernel's host log the handler's effects. */
    void beforeHandler(SimKernelHost<?> part) {
        stateBefore = part.kernel.save();
        ticketBefore = part.lastWriteTicket();
        firstEffects.clear();
        part.effectLog = firstEffects;
    }

    /** Repeats the event on the twin after the original handler has run, and compares the effects and final states. */
    void afterHandler(SimNode node, SimKernelHost<?> part, Event<?> event, Throwable failure) {
        part.effectLog = null;
        if (failure != null) {
            firstEffects.add(new Effect("throw", failure.toString()));
        }
        for (Twin twin : twins.get(node.index)) {
            if (twin.part().name().equals(part.name)) {
                replayAndCompare(node, part, twin.part().kernel(), twin.fresh(), event);
            }
        }
    }

    private <M> void replayAndCompare(
            SimNode node, SimKernelHost<?> part, Kernel<M> twin, Value fresh, Event<?> event) {
        ReplayHost<M> replay = new ReplayHost<>(firstEffects, part.localNow(), ticketBefore);
        try {
            for (Value state : List.of(fresh, stateBefore)) {
                twin.restore(state);
                Value restored = twin.save();
                if (!restored.equals(state)) {
                    reportDifference(
                            node, event, "save() gave " + state, "after restoring that state, save() gave " + restored);
                    return;
                }
            }
            @SuppressWarnings("unchecked")
            Event<M> own = (Event<M>) event;
            twin.on(own, replay);
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            replay.effects.add(new Effect("throw", e.toString()));
        }
        for (int i = 0; i < Math.max(firstEffects.size(), replay.effects.size()); i++) {
            Effect one = i < firstEffects.size() ? firstEffects.get(i) : new Effect("nothing more", null);
            Effect other = i < replay.effects.size() ? replay.effects.get(i) : new Effect("nothing more", null);
            if (!one.isSameAs(other)) {
                reportDifference(node, event, one.toString(), other.toString());
                return;
            }
        }
        Value after = part.kernel.save();
        Value afterReplay = twin.save();
        if (!after.equals(afterReplay)) {
            reportDifference(node, event, "ends in " + after, "ends in " + afterReplay);
        }
    }

    private void reportDifference(SimNode node, Event<?> event, String one, String other) {
        simulation.reportViolation(
                "handler-twin",
                node.id,
                "the kernel behaved differently when it handled the same event twice from the same saved state; event: "
                        + event + "; first: " + truncate(one) + "; again: " + truncate(other) + "; state: "
                        + truncate(stateBefore.toString()));
    }

    private static String truncate(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...";
    }

    /**
     * The host of the twin. It returns the same time and random choices as the original kernel's host, and logs effects
     * instead of carrying them out.
     */
    private static final class ReplayHost<M> implements Host<M> {
        private final List<Effect> effects = new ArrayList<>();
        private final List<Effect> answers;
        private final long now;
        private long tickets;
        private int asked;

        ReplayHost(List<Effect> first, long now, long lastTicket) {
            answers = first.stream().filter(Effect::isChoice).toList();
            this.now = now;
            tickets = lastTicket;
        }

        @Override
        public long now() {
            return now;
        }

        @Override
        public void send(NodeId to, M message) {
            effects.add(new Effect("send to " + to, message));
        }

        @Override
        public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
            effects.add(new Effect("start timer " + timer + " " + atLeastNanos + ".." + atMostNanos, null));
        }

        @Override
        public void stopTimer(String timer) {
            effects.add(new Effect("stop timer " + timer, null));
        }

        @Override
        public long persist(String store, Value record) {
            effects.add(new Effect("persist in " + store, record));
            return ++tickets;
        }

        @Override
        public int choose(String label, int n) {
            Object answer = asked < answers.size() ? answers.get(asked).content() : Integer.valueOf(0);
            asked++;
            int chosen = Math.min((Integer) answer, n - 1);
            effects.add(Effect.ofChoice(label, n, chosen));
            return chosen;
        }

        @Override
        public void publish(Notice notice) {
            effects.add(new Effect("publish", notice));
        }

        @Override
        public void explain(Explanation explanation) {
            effects.add(new Effect("explain", explanation));
        }
    }
}
