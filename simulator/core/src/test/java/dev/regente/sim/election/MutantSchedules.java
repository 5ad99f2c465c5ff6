package dev.regente.sim.election;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.Rule;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Interceptor;
import dev.regente.sim.core.Latency;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.Violation;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.MessagePattern;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Target;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Fault schedules that reveal a removed rule soonest. Each is drawn from the seed. */
public enum MutantSchedules {
    /** Leased; one-way cuts, quick restarts, hand-offs, pauses; messages up to two seconds late. */
    LINKS {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            long lease = 600 * MS + draw.between(0, 2 * S);
            List<Fault> faults = new ArrayList<>();
            for (long at = 500 * MS; at < 7 * S; at += draw.between(10 * MS, 500 * MS)) {
                NodeId one = NodeId.of(1 + draw.choose(3));
                NodeId other = NodeId.of(1 + (one.number() + draw.choose(2)) % 3);
                long lasting = draw.between(100 * MS, 2 * S);
                switch (draw.choose(4)) {
                    case 0 -> faults.add(new Fault.Cut(at, one, other, lasting));
                    case 1 ->
                        faults.add(new Fault.Crash(at, Target.of(one), draw.choose(2) == 0, draw.between(MS, 60 * MS)));
                    case 2 -> {
                        // the leader's last messages still count, but one voter no longer receives them
                        NodeId deaf = NodeId.of(1 + draw.choose(2));
                        cut(faults, at, NodeId.of(3), deaf, lasting);
                    }
                    default -> faults.add(new Fault.Pause(at, Target.of(one), lasting / 2));
                }
            }
            return cluster(name, 3, "leased", lease, 500 * MS)
                    .with(new Scenario.Workload("commands", 1, 1, true))
                    .with(late(draw, 2 * S), SLOW_CLOCKS, Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(9 * S);
        }
    },
    /** Tokens; the highest node is the hub, has a slow disk at times, crashes silently and restarts at once. */
    SLOW_DISK {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = new ArrayList<>();
            NodeId hub = NodeId.of(3);
            cut(faults, 0, NodeId.of(1), NodeId.of(2), 9 * S);
            for (long at = 500 * MS; at < 7 * S; at += 2 * S) {
                long slow = draw.between(100 * MS, 400 * MS);
                long until = at + draw.between(400 * MS, 1_200 * MS);
                faults.add(new Fault.SlowDisk(at, Target.of(hub), slow, until - at));
                faults.add(new Fault.Crash(at, Target.of(hub), true, 5 * MS));
                faults.add(new Fault.Crash(until, Target.of(hub), true, 5 * MS));
            }
            return cluster(name, 3, "tokens", 500 * MS, 500 * MS)
                    .with(late(draw, 2 * S), SLOW_CLOCKS, Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(9 * S);
        }
    },
    /** Tokens; five nodes, of which 3 and 4 cannot reach each other, so that both are candidates whenever 5 is down. */
    TWO_CANDIDATES {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = new ArrayList<>();
            cut(faults, 0, NodeId.of(3), NodeId.of(4), 0);
            for (long at = 1 * S; at < 8 * S; at += draw.between(500 * MS, 1_500 * MS)) {
                faults.add(new Fault.Crash(at, Target.Then.LEADER, draw.choose(2) == 0, 400 * MS));
                if (draw.choose(2) == 0) {
                    NodeId voter = NodeId.of(1 + draw.choose(2));
                    faults.add(new Fault.SlowDisk(at, Target.of(voter), draw.between(5 * MS, 100 * MS), 300 * MS));
                    long crash = at + draw.between(MS, 400 * MS);
                    faults.add(new Fault.Crash(crash, Target.of(voter), true, 2 * MS));
                }
            }
            return cluster(name, 5, "tokens", 500 * MS, 500 * MS)
                    .with(
                            new Conditions.Network(new Latency.Uniform(200_000, 4 * MS), 0, 0, 0, S, true),
                            SLOW_CLOCKS,
                            Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(10 * S);
        }
    },
    /** Tokens; 2 and 3 cannot reach each other; 1, which both need, crashes, restarts with a slow disk, and crashes again. */
    FORGETFUL_VOTER {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = new ArrayList<>();
            Target voter = Target.of(NodeId.of(1));
            cut(faults, 0, NodeId.of(2), NodeId.of(3), 0);
            for (long at = 1 * S; at < 12 * S; at += 3 * S) {
                long back = at + 1 * S;
                long again = back + draw.between(40 * MS, 250 * MS);
                faults.add(new Fault.Crash(at, voter, true, 1 * S));
                faults.add(new Fault.SlowDisk(back + 10 * MS, voter, 300 * MS, again - back - 9 * MS));
                faults.add(new Fault.Crash(again, voter, true, 2 * MS));
            }
            return cluster(name, 3, "tokens", 500 * MS, 0)
                    .with(
                            new Conditions.Network(new Latency.Uniform(200_000, 30 * MS), 0, 0, 0, S, true),
                            SLOW_CLOCKS,
                            Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(14 * S);
        }
    },
    /** Tokens; 2 and 3 elect in a new term while 1 is cut off; then 2 is wiped, or had not written, and continues with 1. */
    LOST_DISK {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = new ArrayList<>();
            Target voter = Target.of(NodeId.of(2));
            boolean wipe = draw.choose(2) == 0;
            cut(faults, 1 * S, NodeId.of(1), NodeId.of(2), 3 * S);
            cut(faults, 1 * S, NodeId.of(1), NodeId.of(3), 0);
            if (!wipe) {
                faults.add(new Fault.FailDisk(1_100 * MS, voter));
            }
            faults.add(new Fault.Crash(1_200 * MS, Target.of(NodeId.of(3)), false, 100 * MS));
            long end = 2_500 * MS + draw.between(0, S);
            faults.add(new Fault.Crash(end, voter, true, 0));
            if (wipe) {
                faults.add(new Fault.Wipe(end + MS, voter));
            }
            faults.add(new Fault.Restart(end + 10 * MS, voter));
            cut(faults, end, NodeId.of(2), NodeId.of(3), 0);
            faults.add(new Fault.Heal(7 * S));
            return cluster(name, 3, "tokens", 500 * MS, 0)
                    .with(Conditions.Network.CALM, SLOW_CLOCKS, Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(15 * S);
        }
    },
    /** Tokens; 2 is new, and 1, which does not know it, is cut off; 2 elects 3, is wiped, and continues with 1. */
    NEWCOMER {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = new ArrayList<>();
            Target newcomer = Target.of(NodeId.of(2));
            faults.add(new Fault.Crash(0, newcomer, true, 0));
            cut(faults, 0, NodeId.of(1), NodeId.of(2), 4 * S);
            cut(faults, 1 * S, NodeId.of(1), NodeId.of(3), 0);
            faults.add(new Fault.Wipe(500 * MS, newcomer));
            faults.add(new Fault.Restart(1_200 * MS, newcomer));
            faults.add(new Fault.Crash(1_500 * MS, Target.of(NodeId.of(3)), false, 100 * MS));
            long end = 3 * S + draw.between(0, S / 2);
            faults.add(new Fault.Crash(end, newcomer, true, 0));
            faults.add(new Fault.Wipe(end + MS, newcomer));
            faults.add(new Fault.Restart(end + 10 * MS, newcomer));
            cut(faults, end, NodeId.of(2), NodeId.of(3), 0);
            faults.add(new Fault.Heal(7 * S));
            return cluster(name, 3, "tokens", 500 * MS, 0)
                    .with(Conditions.Network.CALM, SLOW_CLOCKS, Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(15 * S);
        }
    },
    /** Tokens; 2 and 3 elect in a new term while 1 is cut off; then the disk of 2 returns from a copy, and 2 continues with 1. */
    RETURNED_DISK {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = new ArrayList<>(electionWithoutOne());
            long end = 2_500 * MS + draw.between(0, S);
            faults.add(new Fault.Restore(end, Target.of(NodeId.of(2)), end - 1 * S, false));
            cut(faults, end, NodeId.of(2), NodeId.of(3), 0);
            faults.add(new Fault.Heal(7 * S));
            return cluster(name, 3, "tokens", 500 * MS, 0)
                    .with(Conditions.Network.CALM, SLOW_CLOCKS, Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(15 * S);
        }
    },
    /**
     * Tokens; 3 leads in a new term with the vote of 2 while 1 is cut off, and loses 2. The disk of 2 returns from a copy of before
     * this vote, and nothing shows it. 2 can reach 3 for a moment, and then only 1, which asks for its vote.
     */
    HIDDEN_RETURN {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            return cluster(name, 3, "tokens", 500 * MS, 0)
                    .with(Conditions.Network.CALM, SLOW_CLOCKS, Conditions.Storage.NORMAL)
                    .withFaults(List.of())
                    .until(12 * S);
        }

        @Override
        List<Violation> run(Set<Rule> removed, long seed) {
            Scenario scenario = scenario(seed);
            SystemRun opened = new ElectionSystem(removed).withoutEarlyChecks().open(scenario);
            Simulation run = new Simulation(scenario.conditions(), opened.program(), Choices.seeded(seed));
            opened.checkers().forEach(run::watch);
            run.keepDiskHistory();
            NodeId one = NodeId.of(1);
            NodeId two = NodeId.of(2);
            NodeId three = NodeId.of(3);
            ElectionAsk onlyVotes = new ElectionAsk.Eligible(false, "only votes");
            List<List<NodeId>> withoutOne = List.of(List.of(one), List.of(two, three));
            run.at(100 * MS, s -> s.ask(two, ElectionProgram.PART, onlyVotes));
            run.at(1 * S, s -> s.partition(withoutOne));
            run.at(1_200 * MS, s -> s.crash(three, false));
            run.at(1_300 * MS, s -> s.restart(three));
            run.at(3 * S, s -> s.crash(two, false));
            run.at(5 * S, s -> {
                s.returnDisk(two, 4 * S, true);
                s.restart(two);
                s.ask(two, ElectionProgram.PART, onlyVotes);
            });
            run.at(5 * S + 40 * MS, s -> {
                s.partition(List.of(List.of(three), List.of(one, two)));
                s.healPartition(withoutOne);
            });
            run.run(scenario.untilNanos());
            return run.violations();
        }
    },
    /** Leased; the leader can send but never receives again. */
    DEAF_LEADER {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            int n = 3 + 2 * draw.choose(2);
            List<Fault> faults = new ArrayList<>();
            for (int i = 1; i < n; i++) {
                faults.add(new Fault.Cut(2 * S, NodeId.of(i), NodeId.of(n), 0));
            }
            return cluster(name, n, "leased", 500 * MS, 0).withFaults(faults).until(15 * S);
        }
    },
    /** Leased; one follower is cut off for a long time and then reconnected. */
    CUT_OFF {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            int n = 3 + 2 * draw.choose(2);
            NodeId alone = NodeId.of(1 + draw.choose(n - 1));
            List<NodeId> others = new ArrayList<>(Scenario.Cluster.ids(n));
            others.remove(alone);
            List<Fault> faults = List.of(new Fault.Partition(2 * S, List.of(List.of(alone), others), 20 * S));
            return cluster(name, n, "leased", 500 * MS, 0).withFaults(faults).until(30 * S);
        }
    },
    /** Leased; only the lowest of five nodes reaches a majority: two have crashed, and the two highest reach only it. */
    HUB {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = new ArrayList<>();
            long at = draw.between(1 * S, 3 * S);
            faults.add(new Fault.Crash(at, Target.of(NodeId.of(2)), draw.choose(2) == 0, 0));
            faults.add(new Fault.Crash(at, Target.of(NodeId.of(3)), draw.choose(2) == 0, 0));
            cut(faults, at, NodeId.of(4), NodeId.of(5), 0);
            return cluster(name, 5, "leased", 500 * MS, 0).withFaults(faults).until(20 * S);
        }
    },
    /** Leased; a candidate of a high term crashes, and its VOTEs arrive many seconds later; there is no other fault. */
    ABANDONED_VOTE {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            return lonelyCandidate(name);
        }

        @Override
        List<Violation> run(Set<Rule> removed, long seed) {
            return lonelyCandidate(removed, scenario(seed), Interceptor.Verdict.delay(20 * S), 60 * S);
        }
    },
    /** Leased; a candidate of a high term crashes before a VOTE arrives, and restarts when another node leads. */
    HIGHER_PROMISE {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            return lonelyCandidate(name);
        }

        @Override
        List<Violation> run(Set<Rule> removed, long seed) {
            return lonelyCandidate(removed, scenario(seed), Interceptor.Verdict.DROP, 10 * S);
        }
    },
    /** Leased; a fast network, long leases, clocks that drift almost as much as allowed, and leaders that are cut off. */
    DRIFT {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = new ArrayList<>();
            for (long at = 1 * S; at < 20 * S; at += 6 * S) {
                NodeId cutOff = NodeId.of(1 + draw.choose(3));
                List<NodeId> others = new ArrayList<>(Scenario.Cluster.ids(3));
                others.remove(cutOff);
                faults.add(new Fault.Partition(at, List.of(List.of(cutOff), others), at + 5 * S));
            }
            return cluster(name, 3, "leased", 3 * S, 0)
                    .with(
                            new Conditions.Network(new Latency.Uniform(100_000, 300_000), 0, 0, 0, S, true),
                            new Conditions.Clocks(9_900_000, S),
                            Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(20 * S);
        }
    },
    /**
     * Leased; each node restarts with a shorter or a longer lease. The leader 3 loses 1, and then 2, which restarts at about that
     * time.
     */
    ROLLING_LEASE {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            boolean shrinks = draw.choose(3) > 0;
            long shorter = 400 * MS + draw.between(0, 200 * MS);
            long longer = 1_500 * MS + draw.between(0, S);
            List<Fault> faults = new ArrayList<>();
            cut(faults, 1 * S, NodeId.of(1), NodeId.of(3), 9 * S);
            long restart = 4 * S + draw.between(0, 100 * MS);
            faults.add(new Fault.Crash(restart, Target.of(NodeId.of(2)), false, 5 * MS));
            long lost = restart + draw.between(0, draw.choose(2) == 0 ? 300 * MS : 3 * S);
            cut(faults, lost, NodeId.of(2), NodeId.of(3), 3 * S);
            for (int node = 1; node <= 3; node++) {
                faults.add(new Fault.Crash(draw.between(9 * S, 14 * S), Target.of(NodeId.of(node)), false, 50 * MS));
            }
            Scenario scenario = cluster(name, 3, "leased", shrinks ? longer : shorter, 0);
            return scenario.with(scenario.cluster().withRestartLease(shrinks ? shorter : longer))
                    .with(late(draw, 200 * MS), SLOW_CLOCKS, Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(26 * S);
        }
    },
    /** Leased; frequent hand-offs, late messages and cut links. */
    HAND_OFFS {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = new ArrayList<>();
            for (long at = 500 * MS; at < 12 * S; at += draw.between(100 * MS, 900 * MS)) {
                NodeId one = NodeId.of(1 + draw.choose(3));
                NodeId other = NodeId.of(1 + (one.number() + draw.choose(2)) % 3);
                cut(faults, at, one, other, draw.between(200 * MS, 3 * S));
            }
            return cluster(name, 3, "leased", 600 * MS + draw.between(0, 1 * S), 500 * MS)
                    .with(new Scenario.Workload("commands", 1, 4, true))
                    .with(
                            new Conditions.Network(
                                    new Latency.Uniform(200_000, 10 * MS), 0, 50_000, 150_000, 3 * S, true),
                            SLOW_CLOCKS,
                            Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(14 * S);
        }
    },
    /** Leased; three or four of five nodes vote at first; an operator wants others again and again, while the network splits. */
    OTHER_MEMBERS {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<NodeId> nodes = Scenario.Cluster.ids(5);
            List<Fault> faults = new ArrayList<>();
            faults.add(new Fault.Members(0, nodes.subList(0, 3 + draw.choose(2))));
            for (long at = 500 * MS; at < 14 * S; at += draw.between(400 * MS, 2 * S)) {
                List<NodeId> voters = new ArrayList<>(nodes);
                int size = 2 + draw.choose(4);
                while (voters.size() > size) {
                    voters.remove(draw.choose(voters.size()));
                }
                faults.add(new Fault.Members(at, voters));
                List<NodeId> one = new ArrayList<>();
                List<NodeId> other = new ArrayList<>();
                nodes.forEach(id -> (draw.choose(2) == 0 ? one : other).add(id));
                long cut = at - 150 * MS + draw.between(0, 400 * MS);
                faults.add(new Fault.Partition(cut, List.of(one, other), cut + draw.between(700 * MS, 2_500 * MS)));
            }
            return cluster(name, 5, "leased", 500 * MS, 0).withFaults(faults).until(16 * S);
        }
    },
    /** Leased; 3 is cut off while 4 and 5 join; then 3 and 1 lose the others, and 1 cannot tell 3 who has joined. */
    OLDER_MEMBERS {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = List.of(
                    new Fault.Members(0, ids(1, 2, 3)),
                    new Fault.Partition(1 * S, List.of(ids(3), ids(1, 2, 4, 5)), 0),
                    new Fault.Members(3 * S, ids(1, 2, 3, 4, 5)),
                    new Fault.Match(5 * S, MessagePattern.parse("MEMBERS any->3"), 0, Fault.Action.DROP, 0, 0),
                    new Fault.Heal(6 * S),
                    new Fault.Partition(6 * S, List.of(ids(1, 3), ids(2, 4, 5)), 0));
            return cluster(name, 5, "leased", 500 * MS, 0).withFaults(faults).until(10 * S);
        }
    },
    /** One voter grows to three or five, and comes back with an old or empty disk while it cannot reach the others. */
    STALE_DISK {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            int nodes = 3 + 2 * draw.choose(2);
            Scenario cluster = cluster(name, nodes, draw.choose(2) == 0 ? "leased" : "tokens", 500 * MS, 0);
            List<NodeId> all = cluster.cluster().ids();
            NodeId first = all.get(draw.choose(nodes));
            List<NodeId> others =
                    all.stream().filter(each -> !each.equals(first)).toList();
            List<Fault> faults = new ArrayList<>(List.of(
                    new Fault.Members(0, List.of(first)),
                    new Fault.Members(1 * S, all),
                    new Fault.Partition(4 * S, List.of(List.of(first), others), 0)));
            if (draw.choose(4) == 0) {
                faults.add(new Fault.Crash(4 * S, Target.of(first), false, 100 * MS));
                faults.add(new Fault.Wipe(4 * S + 50 * MS, Target.of(first)));
            } else {
                // from before the first change, or from one of its steps
                long ago = 3 * S - draw.between(-10 * MS, 150 * MS);
                faults.add(new Fault.Restore(4 * S, Target.of(first), ago, draw.choose(2) == 0));
            }
            faults.add(new Fault.Heal(4 * S + draw.between(200 * MS, 3 * S)));
            return cluster.with(late(draw, 200 * MS), SLOW_CLOCKS, Conditions.Storage.NORMAL)
                    .withFaults(faults)
                    .until(15 * S);
        }
    },
    /**
     * Leased; the fault of changes one at a time as first published for Raft. 4 leads and adds 5, but loses 1, 2 and 3 before they hear of
     * it. These elect 3, which removes 4, but loses 1 before it hears of that. Now 4, 5 and 1 are a majority, and so are 3 and 2.
     */
    TWO_CHANGES {
        @Override
        Scenario draw(String name, long seed, Choices.Stream draw) {
            List<Fault> faults = List.of(
                    new Fault.Members(0, ids(1, 2, 3, 4)),
                    new Fault.Members(1 * S, ids(1, 2, 3, 4, 5)),
                    new Fault.Partition(1 * S + draw.between(0, 400 * MS), List.of(ids(4, 5), ids(1, 2, 3)), 0),
                    new Fault.Members(1_450 * MS, ids(1, 2, 3, 4)),
                    new Fault.Heal(4 * S),
                    new Fault.Partition(4 * S, List.of(ids(1, 4, 5), ids(2, 3)), 0),
                    new Fault.Members(4 * S + 20 * MS, ids(1, 2, 3)));
            return cluster(name, 5, "leased", 500 * MS, 0).withFaults(faults).until(10 * S);
        }
    };

    private static final long MS = 1_000_000L;
    private static final long S = 1_000 * MS;
    private static final Conditions.Clocks SLOW_CLOCKS = new Conditions.Clocks(5_000_000, S);

    abstract Scenario draw(String name, long seed, Choices.Stream draw);

    /** Returns the violations of a cluster without these rules under the schedule of this seed. */
    List<Violation> run(Set<Rule> removed, long seed) {
        return new ScenarioRun(new ElectionSystem(removed).withoutEarlyChecks(), scenario(seed))
                .run()
                .violations();
    }

    /** Returns the schedule of this seed. */
    public final Scenario scenario(long seed) {
        return draw("mutant " + this + " " + seed, seed, Choices.seeded(seed).stream("mutants"))
                .withSeed(seed);
    }

    /** Cuts 1 off, and restarts the leader 3, so that 2 and 3 elect in a new term. */
    private static List<Fault> electionWithoutOne() {
        List<Fault> faults = new ArrayList<>();
        cut(faults, 1 * S, NodeId.of(1), NodeId.of(2), 1_400 * MS);
        cut(faults, 1 * S, NodeId.of(1), NodeId.of(3), 0);
        faults.add(new Fault.Crash(1_200 * MS, Target.of(NodeId.of(3)), false, 100 * MS));
        return faults;
    }

    private static Scenario lonelyCandidate(String name) {
        return cluster(name, 5, "leased", 500 * MS, 0)
                .withFaults(List.of(new Fault.Crash(1 * S, Target.of(NodeId.of(5)), false, 0)))
                .until(40 * S);
    }

    /** After 5 has crashed, 4 is a candidate for a high term, and crashes at its first VOTE; {@code votes} delays or drops these. */
    private static List<Violation> lonelyCandidate(
            Set<Rule> removed, Scenario scenario, Interceptor.Verdict votes, long backNanos) {
        SystemRun opened = new ElectionSystem(removed).withoutEarlyChecks().open(scenario);
        Simulation simulation =
                new Simulation(scenario.conditions(), opened.program(), Choices.seeded(scenario.seed()));
        opened.checkers().forEach(simulation::watch);
        NodeId candidate = NodeId.of(4);
        simulation.at(900 * MS, s -> s.ask(candidate, ElectionProgram.PART, new ElectionAsk.TermFloor(30)));
        simulation.at(1 * S, s -> s.crash(NodeId.of(5), false));
        simulation.intercept((from, to, type, message) -> {
            if (!from.equals(candidate) || !type.equals("VOTE") || simulation.now() > 5 * S) {
                return Interceptor.Verdict.PASS;
            }
            simulation.at(simulation.now(), s -> s.crash(candidate, false));
            return votes;
        });
        simulation.at(backNanos, s -> s.restart(candidate));
        simulation.run(scenario.untilNanos());
        return simulation.violations();
    }

    private static Scenario cluster(String name, int nodes, String safety, long lease, long holdDown) {
        return Scenario.of(name, "election")
                .with(Scenario.Cluster.DEFAULT
                        .withNodes(nodes)
                        .with("bully", safety)
                        .withTimes(100 * MS, 300 * MS, lease)
                        .withPreemption(holdDown == 0 ? "sticky" : "after-stable", holdDown));
    }

    private static Conditions.Network late(Choices.Stream draw, long most) {
        return new Conditions.Network(
                new Latency.Uniform(200_000, 1 * MS + draw.between(0, 60 * MS)), 0, 20_000, 20_000, most, true);
    }

    private static List<NodeId> ids(int... numbers) {
        return Arrays.stream(numbers).mapToObj(NodeId::of).toList();
    }

    private static void cut(List<Fault> faults, long at, NodeId one, NodeId other, long lasting) {
        faults.add(new Fault.Cut(at, one, other, lasting));
        faults.add(new Fault.Cut(at, other, one, lasting));
    }
}
