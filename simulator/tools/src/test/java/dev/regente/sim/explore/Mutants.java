package dev.regente.sim.explore;

import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.ExplorationStrategy;
import dev.regente.sim.explore.search.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * The deliberately broken kernels of this module. Each comes with the bounds within which the explorer finds its
 * defect, and with the correct kernel for comparison.
 */
final class Mutants {
    /** The first change keeps the voters; all nodes store it, and acknowledge the leader with it. */
    static final List<String> FIRST_CHANGE = List.of(
            "n2 is asked: ChangeMembers",
            "n1 receives MEMBERS",
            "n3 receives MEMBERS",
            "n2 timer HEARTBEAT",
            "n1 receives HEARTBEAT",
            "n2 receives ACK from n1",
            "n3 receives HEARTBEAT",
            "n2 receives ACK from n3");

    private static final String BALLOT = "network=multiset terms=2 crashes=1";

    /**
     * A wrong kernel.
     *
     * @param name the mistake
     * @param where the cluster and the bounds
     * @param wrong the model of the wrong kernel
     * @param right the same model without the mistake
     * @param quickest the strategy that finds it soonest
     */
    record Mutant(
            String name,
            String where,
            Supplier<Model<SystemState>> wrong,
            Supplier<Model<SystemState>> right,
            ExplorationStrategy quickest) {
        @Override
        public String toString() {
            return name;
        }
    }

    private Mutants() {}

    static List<Mutant> all() {
        List<Mutant> all = new ArrayList<>();
        for (Ballot.Mistake mistake : Ballot.Mistake.values()) {
            if (mistake != Ballot.Mistake.NONE) {
                // with three nodes one other voter is enough anyway
                boolean more = mistake == Ballot.Mistake.COUNTS_MESSAGES;
                String bounds = more ? BALLOT + " duplicates=2 nodes=5" : BALLOT;
                all.add(new Mutant(
                        "ballot: " + mistake.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        bounds,
                        () -> BallotCluster.model(mistake, bounds),
                        () -> BallotCluster.model(Ballot.Mistake.NONE, bounds),
                        ExplorationStrategy.PCT));
            }
        }
        all.add(election(
                ExplorationStrategy.PCT,
                "bully",
                "tokens",
                "terms=2 timers=12 slow-disk=0",
                "pre-check",
                "promise-once",
                "one-acked-leader"));
        all.add(election(ExplorationStrategy.POS, "bully", "tokens", "terms=4 slow-disk=0", "", "ack-raises-promise"));
        all.add(election(
                ExplorationStrategy.SWARM,
                "bully",
                "tokens",
                "terms=2 timers=8 slow-disk=0 crashes=1 wipes=1 restarts=1",
                "pre-check",
                "mute-when-new",
                "known-identity"));
        all.add(election(
                ExplorationStrategy.PCT,
                "bully",
                "leased",
                "terms=3 ticks=2 timers=6 slow-disk=0",
                "pre-check",
                "acks-before-active"));
        all.add(election(
                ExplorationStrategy.SWARM,
                "bully",
                "leased",
                "terms=3 ticks=3 slow-disk=0",
                "",
                "barrier-on-vote",
                "barrier-on-ack"));
        all.add(election(
                ExplorationStrategy.SWARM,
                "ring",
                "leased",
                "terms=3 ticks=2 timers=8 slow-disk=0",
                "",
                "barrier-on-vote",
                "barrier-on-ack"));
        all.add(election(
                ExplorationStrategy.SWARM, "bully", "leased", "terms=3 ticks=3 slow-disk=0", "", "computed-answer"));
        all.add(election(
                ExplorationStrategy.POS, "bully", "leased", "terms=4 ticks=3 slow-disk=0", "", "one-lead-term"));

        all.add(election(
                ExplorationStrategy.SWARM, "bully", "leased", "terms=3 ticks=3 slow-disk=0", "", "qth-newest-stamp"));
        all.add(election(
                ExplorationStrategy.PCT,
                "bully",
                "leased",
                "terms=2 timers=6 crashes=1 slow-disk=0",
                "pre-check",
                "quarantine"));
        all.add(election(
                ExplorationStrategy.SWARM,
                "bully",
                "leased",
                "terms=3 ticks=3 asks=2 slow-disk=0",
                "",
                "end-lease-before-handoff"));
        all.add(election(
                ExplorationStrategy.POS,
                "bully",
                "leased",
                "terms=3 ticks=3 asks=2 slow-disk=0",
                "",
                "ended-lead-stays-ended"));
        all.add(election(
                ExplorationStrategy.POS,
                "bully",
                "leased",
                "terms=2 ticks=2 drift-ppm=10000 timers=4 slow-disk=0",
                "pre-check",
                "drift-off-the-lease"));
        all.addAll(behindScripts());
        all.addAll(ofMembers());
        return all;
    }

    /** Mistakes in changes of the members (R14), from the three voters to node 2 alone. */
    private static List<Mutant> ofMembers() {
        List<List<Integer>> exclusivity = List.of(List.of(1, 2, 3), List.of(2));
        List<List<Integer>> inSteps = List.of(List.of(1, 2, 3), List.of(2, 3), List.of(2));
        return List.of(
                members("tokens", "terms=2 asks=2 timers=2 crashes=1", "one-voter-at-a-time", exclusivity),
                members("leased", "terms=3 asks=2 timers=4 ticks=3", "one-voter-at-a-time", exclusivity),
                members("tokens", "terms=2 asks=3 timers=2 crashes=1", "members-stored-before-change", inSteps));
    }

    private static Mutant members(String safety, String bounds, String rule, List<List<Integer>> voters) {
        String all = bounds + " slow-disk=0 network=multiset without=pre-check";
        return new Mutant(
                "members: without " + rule,
                safety + ", " + all + "; behind the first change, which all nodes have stored",
                () -> BehindScript.of(Searches.members(3, safety, all + " without=" + rule, voters), FIRST_CHANGE),
                () -> BehindScript.of(Searches.members(3, safety, all, voters), FIRST_CHANGE),
                ExplorationStrategy.PCT);
    }

    /** Mistakes that take more than twenty steps to show: the search starts after the first of these. */
    private static List<Mutant> behindScripts() {
        return List.of(
                scripted(
                        ExplorationStrategy.PCT,
                        "two stand at once, and who promised one of them crashes",
                        List.of(
                                "n3 timer LEADER-SILENT",
                                "n1 timer LEADER-SILENT",
                                "n1 has written",
                                "n3 has written",
                                "n2 receives VOTE from n3",
                                "n2 crashes, 0 of",
                                "n2 restarts"),
                        "tokens",
                        "terms=2 timers=2 crashes=1",
                        "pre-check",
                        "promise-durable",
                        "one-acked-leader"),
                scripted(
                        ExplorationStrategy.SWARM,
                        "a hand-over, all promises but the heir's durable",
                        List.of(
                                "n2 is asked: HandOff[target=n1]",
                                "n1 receives HANDOFF",
                                "n3 receives RELEASE",
                                "n3 has written",
                                "n2 has written"),
                        "tokens",
                        "terms=2 timers=1 asks=1 crashes=1",
                        "pre-check",
                        "own-promise-first",
                        "above-all-seen"),
                scripted(
                        ExplorationStrategy.POS,
                        "the leader hands over, and leads again before anybody hears of it",
                        List.of(
                                "n2 is asked: HandOff[target=n1]",
                                "n2 timer LEADER-SILENT",
                                "n3 receives VOTE from n2",
                                "n2 receives GRANTED from n3",
                                "n3 receives COORDINATOR",
                                "n2 receives ACK from n3"),
                        "leased",
                        "terms=4 asks=1 timers=4 slow-disk=0",
                        "pre-check",
                        "release-exact-term"),
                scripted(
                        ExplorationStrategy.POS,
                        "an acknowledgement is late, but arrives within the lease",
                        List.of(
                                "the clock jumps",
                                "n2 timer HEARTBEAT",
                                "n1 receives HEARTBEAT",
                                "the clock jumps",
                                "n2 timer HEARTBEAT",
                                "n2 receives ACK from n1",
                                "the clock jumps",
                                "the clock jumps",
                                "n3 timer LEADER-SILENT"),
                        "leased",
                        "terms=2 ticks=4 tick-millis=200 timers=4 slow-disk=0",
                        "pre-check",
                        "lease-from-send"),
                scripted(
                        ExplorationStrategy.SWARM,
                        "one voter keeps the lease alive, forgets in a crash, and is asked by the other one",
                        List.of(
                                "the clock jumps",
                                "n3 timer HEARTBEAT",
                                "n1 receives HEARTBEAT",
                                "n3 receives ACK from n1",
                                "the clock jumps",
                                "n1 crashes",
                                "n1 restarts",
                                "n1 timer START-GRACE",
                                "n2 timer LEADER-SILENT"),
                        "leased",
                        "terms=2 ticks=2 timers=8 crashes=1 slow-disk=0",
                        "",
                        "quarantine"));
    }

    private static Mutant scripted(
            ExplorationStrategy quickest,
            String behind,
            List<String> script,
            String safety,
            String bounds,
            String cover,
            String... rules) {
        Mutant plain = election(quickest, "bully", safety, bounds, cover, rules);
        return new Mutant(
                plain.name(),
                plain.where() + "; behind " + script.size() + " steps: " + behind,
                () -> BehindScript.of(plain.wrong().get(), script),
                () -> BehindScript.of(plain.right().get(), script),
                quickest);
    }

    /** @param cover a rule removed from both models, because it hides the mistake; empty for none */
    private static Mutant election(
            ExplorationStrategy quickest,
            String algorithm,
            String safety,
            String bounds,
            String cover,
            String... rules) {
        String all = bounds + " network=multiset" + (cover.isEmpty() ? "" : " without=" + cover);
        return new Mutant(
                algorithm + ": without " + String.join(" and ", rules),
                safety + ", " + all,
                () -> Searches.election(algorithm, safety, all + " without=" + String.join(" without=", rules)),
                () -> Searches.election(algorithm, safety, all),
                quickest);
    }
}
