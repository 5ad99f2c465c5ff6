package dev.regente.sim.explore.search;

import java.util.Locale;

/** The search strategy of the model checker, which determines the order in which states are visited. */
public enum ExplorationStrategy {
    /** Breadth-first search, which visits all states and finds a shortest counterexample. */
    BFS,
    /**
     * Random walks that use probabilistic concurrency testing (Burckhardt et al., 2010): actions are chosen by random
     * priorities, which change only a few times in a walk.
     */
    PCT,
    /**
     * Random walks that use partial-order sampling (Yuan et al., 2018): actions are chosen by random priorities, which
     * are drawn again after each action on the same node.
     */
    POS,
    /**
     * Random walks that use swarm testing (Groce et al., 2012): each walk leaves out some kinds of actions and prefers
     * others.
     */
    SWARM,
    /** Random walks that use PCT, POS and SWARM in rotation. */
    PORTFOLIO;

    /** Returns the name of this strategy on the command line. */
    public String optionValue() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the strategy with the given command-line name. The obsolete names {@code dfs} and {@code uniform} are
     * mapped to {@link #BFS} and {@link #PORTFOLIO}.
     */
    public static ExplorationStrategy of(String word) {
        return switch (word) {
            case "bfs" -> BFS;
            case "pct" -> PCT;
            case "pos" -> POS;
            case "swarm" -> SWARM;
            case "portfolio", "uniform" -> PORTFOLIO;
            default ->
                throw new IllegalArgumentException(
                        "the strategy must be bfs, pct, pos, swarm or portfolio, not " + word);
        };
    }
}
