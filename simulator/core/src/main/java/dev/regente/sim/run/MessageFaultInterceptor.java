package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Interceptor;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.LinkPattern;
import dev.regente.sim.scenario.MessagePattern;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Applies the currently active faults to each message that is sent in a simulated run. There are three kinds of such
 * faults: a {@code match} fault drops, delays, duplicates, corrupts or holds the messages that match a pattern; a slow
 * link delays all its messages; and a clogged link holds all its messages back until the fault ends.
 */
final class MessageFaultInterceptor implements Interceptor {
    /** An active fault, and the messages that it affects. */
    private static final class ActiveFault {
        final int number;
        final MessagePattern messages;
        final int nth;
        final Verdict verdict;
        final long untilNanos;
        int seen;

        ActiveFault(int number, MessagePattern messages, int nth, Verdict verdict, long untilNanos) {
            this.number = number;
            this.messages = messages;
            this.nth = nth;
            this.verdict = verdict;
            this.untilNanos = untilNanos;
        }
    }

    private final Simulation simulation;
    private final LongConsumer onHit;
    private final List<ActiveFault> rules = new ArrayList<>();
    private int lastNumber;

    /**
     * Creates an interceptor without active faults.
     *
     * @param onHit is called with the current time whenever a fault affects a message
     */
    MessageFaultInterceptor(Simulation simulation, LongConsumer onHit) {
        this.simulation = simulation;
        this.onHit = onHit;
    }

    @Override
    public Verdict sent(NodeId from, NodeId to, String type, Object message) {
        Verdict verdict = Verdict.PASS;
        for (int i = 0; i < rules.size(); i++) {
            ActiveFault rule = rules.get(i);
            if (simulation.now() <= rule.untilNanos && rule.messages.matches(from, to, type)) {
                rule.seen++;
                if (verdict.equals(Verdict.PASS) && (rule.nth == 0 || rule.nth == rule.seen)) {
                    verdict = rule.verdict;
                    onHit.accept(simulation.now());
                }
            }
        }
        return verdict;
    }

    /** Activates the given fault now. */
    void activateMatchFault(Fault.Match match) {
        int number = ++lastNumber;
        Verdict verdict =
                switch (match.action()) {
                    case DROP -> Verdict.DROP;
                    case DELAY -> Verdict.delay(match.byNanos());
                    case DUPLICATE -> Verdict.DUPLICATE;
                    case CORRUPT -> Verdict.CORRUPT;
                    case HOLD -> Verdict.hold(number);
                };
        long until = match.forNanos() == 0 ? Long.MAX_VALUE : simulation.now() + match.forNanos();
        addRule(new ActiveFault(number, match.messages(), match.nth(), verdict, until));
    }

    /**
     * Ends every fault that holds messages back and has exactly the given message pattern, and delivers the messages
     * that those faults held.
     */
    void releaseHeldMessages(MessagePattern messages) {
        List<ActiveFault> holds = rules.stream()
                .filter(rule -> rule.verdict.action() == Action.HOLD && rule.messages.equals(messages))
                .toList();
        holds.forEach(this::deactivate);
    }

    /**
     * Starts to hold back all messages on the given links. Returns an action that ends the fault and delivers the
     * messages.
     */
    Runnable startHoldingMessages(LinkPattern links) {
        int number = ++lastNumber;
        return activate(
                new ActiveFault(number, new MessagePattern(null, links), 0, Verdict.hold(number), Long.MAX_VALUE));
    }

    /** Starts to delay all messages on the given links by {@code byNanos}. Returns an action that ends the fault. */
    Runnable startDelayingMessages(LinkPattern links, long byNanos) {
        return activate(new ActiveFault(
                ++lastNumber, new MessagePattern(null, links), 0, Verdict.delay(byNanos), Long.MAX_VALUE));
    }

    private Runnable activate(ActiveFault rule) {
        addRule(rule);
        return () -> deactivate(rule);
    }

    private void addRule(ActiveFault rule) {
        rules.add(rule);
        simulation.intercept(this);
    }

    private void deactivate(ActiveFault rule) {
        rules.remove(rule);
        if (rule.verdict.action() == Action.HOLD) {
            simulation.release(rule.number);
        }
        if (rules.isEmpty()) {
            simulation.intercept(null);
        }
    }
}
