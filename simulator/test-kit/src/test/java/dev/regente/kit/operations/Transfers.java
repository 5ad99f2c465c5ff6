package dev.regente.kit.operations;

import dev.regente.election.kernel.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Checks that a transfer reports success only once its target has led. Thread-safe. */
final class Transfers {
    private static final String PROMISE = "a transfer that is done has made its target the leader";

    private record Candidate(String election, int number) {}

    private final Judge judge;
    private final Map<Candidate, Long> newestTokens = new ConcurrentHashMap<>();

    Transfers(Judge judge) {
        this.judge = judge;
    }

    /** Called on the new leader's event loop, so before any other node can hear of its leadership. */
    void onElected(String election, int number, long token) {
        newestTokens.merge(new Candidate(election, number), token, Math::max);
    }

    /** Checks a result that is done. {@code asked} is 0 if the leader chose the target. */
    void checkSuccess(Application from, int asked, long tokenBefore, NodeId target) {
        if (asked != 0 && asked != target.number()) {
            judge.fail(PROMISE, from + " asked for node " + asked + ", and was told of " + target);
        } else if (newestTokens.getOrDefault(new Candidate(from.name, target.number()), 0L) <= tokenBefore) {
            judge.fail(PROMISE, target + " has not led since " + from + " had the token " + tokenBefore);
        }
    }
}
