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
 * Applies the active faults that affect individual messages: {@code match} faults, slow links, and clogged links, which
 * hold messages back and deliver them later.
 */
final class MessageFaults implements Interceptor {
    /** An active fault, and the messages that it affects. */
    private static final class Rule {
        final int number;
        final MessagePattern messages;
        final int nth;
        final Verdict verdict;
        final long untilNanos;
        int seen;

        Rule(int number, MessagePattern messages, int nth, Verdict verdict, long untilNanos) {
            this.number = number;
            this.messages = messages;
            this.nth = nth;
            this.verdict = verdict;
            this.untilNanos = untilNanos;
        }
    }

    private final Simulation simulation;
    private final LongConsumer onHit;
    private final List<Rule> rules = new ArrayList<>();
    private int lastNumber;

    /**
     * Creates an interceptor without active faults.
     *
     * @param onHit is called with the current time whenever a fault affects a message
     */
    MessageFaults(Simulation simulation, LongConsumer onHit) {
        this.simulation = simulation;
        this.onHit = onHit;
    }

    @Override
    public Verdict sent(NodeId from, NodeId to, String type, Object message) {
        Verdict verdict = Verdict.PASS;
        for (int i = 0; i < rules.size(); i++) {
            Rule rule = rules.get(i);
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
        addRule(new Rule(number, match.messages(), match.nth(), verdict, until));
    }

    /** Ends every {@code hold} fault with exactly the given pattern, and delivers the held messages. */
    void releaseHeldMessages(MessagePattern messages) {
        List<Rule> holds = rules.stream()
                .filter(rule -> rule.verdict.action() == Action.HOLD && rule.messages.equals(messages))
                .toList();
        holds.forEach(this::deactivate);
    }

    /** Holds all messages of the given links back until the returned action runs. */
    Runnable startHoldingMessages(LinkPattern links) {
        int number = ++lastNumber;
        return activate(new Rule(number, new MessagePattern(null, links), 0, Verdict.hold(number), Long.MAX_VALUE));
    }

    /** Delays all messages of the given links until the returned action runs. */
    Runnable startDelayingMessages(LinkPattern links, long byNanos) {
        return activate(
                new Rule(++lastNumber, new MessagePattern(null, links), 0, Verdict.delay(byNanos), Long.MAX_VALUE));
    }

    private Runnable activate(Rule rule) {
        addRule(rule);
        return () -> deactivate(rule);
    }

    private void addRule(Rule rule) {
        rules.add(rule);
        simulation.intercept(this);
    }

    private void deactivate(Rule rule) {
        rules.remove(rule);
        if (rule.verdict.action() == Action.HOLD) {
            simulation.release(rule.number);
        }
        if (rules.isEmpty()) {
            simulation.intercept(null);
        }
    }
}
