package dev.regente.sim.explore.search;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** Chooses the next action in each step of one random walk through a state space. */
interface RandomWalkScheduler {
    /** Returns one of {@code actions}, which must not be empty. */
    Action chooseAction(List<Action> actions);

    /** Creates a scheduler for a walk of at most {@code length} actions. */
    static RandomWalkScheduler of(ExplorationStrategy strategy, SplittableRandom random, int length) {
        return switch (strategy) {
            case PCT -> new PctScheduler(random, length);
            case POS -> new PosScheduler(random);
            case SWARM -> new SwarmScheduler(random);
            default -> throw new IllegalArgumentException(strategy.optionValue() + " is not a random-walk strategy");
        };
    }

    /**
     * Implements probabilistic concurrency testing (PCT). Each source of actions, such as a link or a timer, gets a
     * random priority, and an action of the source with the highest priority is chosen. At a few randomly chosen steps,
     * the source that currently has the highest priority is given the lowest priority.
     */
    final class PctScheduler implements RandomWalkScheduler {
        private static final int MAX_CHANGES = 5;

        private final SplittableRandom random;
        private final Map<Object, Integer> priorities = new HashMap<>(); // only used for lookups
        private final Set<Integer> changes = new HashSet<>(); // only used for lookups
        private int step;
        private int lowest;

        PctScheduler(SplittableRandom random, int length) {
            this.random = random;
            // Some violations appear only if the priorities change early in the walk. So all changes are placed in the
            // first part of the walk, and the length of that part is random.
            int part = Math.max(2, length >> random.nextInt(6));
            for (int i = random.nextInt(MAX_CHANGES + 1); i > 0; i--) {
                changes.add(random.nextInt(part));
            }
        }

        @Override
        public Action chooseAction(List<Action> actions) {
            Action best = assignPrioritiesAndPickHighest(actions);
            if (changes.contains(step++)) {
                priorities.put(best.source(), --lowest);
                best = assignPrioritiesAndPickHighest(actions);
            }
            return best;
        }

        private Action assignPrioritiesAndPickHighest(List<Action> actions) {
            Action best = actions.get(0);
            int highest = Integer.MIN_VALUE;
            int equal = 0;
            for (Action each : actions) {
                int own = priorities.computeIfAbsent(each.source(), source -> random.nextInt(Integer.MAX_VALUE));
                if (own > highest) {
                    equal = 0;
                }
                if (own >= highest && random.nextInt(++equal) == 0) {
                    best = each;
                    highest = own;
                }
            }
            return best;
        }
    }

    /**
     * Implements partial-order sampling (POS). Each action gets a random priority, and the action with the highest
     * priority is chosen. All actions on the same node as the chosen action then get new random priorities.
     */
    final class PosScheduler implements RandomWalkScheduler {
        private final SplittableRandom random;
        private final Map<Action, Long> priorities = new HashMap<>(); // only used for lookups

        PosScheduler(SplittableRandom random) {
            this.random = random;
        }

        @Override
        public Action chooseAction(List<Action> actions) {
            Action best = null;
            long highest = Long.MIN_VALUE;
            for (Action each : actions) {
                long priority = priorities.computeIfAbsent(each, action -> random.nextLong());
                if (best == null || priority > highest) {
                    best = each;
                    highest = priority;
                }
            }
            for (Action each : actions) {
                if (each.node() == best.node() || each.node() < 0 || best.node() < 0) {
                    priorities.remove(each);
                }
            }
            return best;
        }
    }

    /**
     * Implements swarm testing. Some kinds of actions are disabled, and the other kinds get random weights. In
     * addition, about one in eight sources of actions (links or timers) is made slow, so that its actions are chosen
     * less often.
     */
    final class SwarmScheduler implements RandomWalkScheduler {
        private static final int NORMAL_SPEED = 16;

        private final SplittableRandom random;
        private final Map<Object, Integer> weights = new HashMap<>(); // only used for lookups
        private final Map<Object, Boolean> slow = new HashMap<>(); // only used for lookups

        SwarmScheduler(SplittableRandom random) {
            this.random = random;
        }

        private int getOrAssignWeight(Action action) {
            int weight =
                    weights.computeIfAbsent(action.kind(), kind -> random.nextInt(3) == 0 ? 0 : 1 << random.nextInt(5));
            boolean isSlow = slow.computeIfAbsent(action.source(), source -> random.nextInt(8) == 0);
            return isSlow ? weight : NORMAL_SPEED * weight;
        }

        @Override
        public Action chooseAction(List<Action> actions) {
            int sum = actions.stream().mapToInt(this::getOrAssignWeight).sum();
            if (sum == 0) {
                return actions.get(random.nextInt(actions.size()));
            }
            int drawn = random.nextInt(sum);
            int last = -1;
            while (drawn >= 0) {
                drawn -= getOrAssignWeight(actions.get(++last));
            }
            return actions.get(last);
        }
    }
}
