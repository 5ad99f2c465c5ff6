package dev.regente.sim.explore.search;

import java.util.Locale;

/** The search strategy of the model checker, which determines the order in which states are visited. */
public enum ExplorationStrategy {
    /** Breadth-first search, which visits all states and finds a shortest counterexample. */
    BFS,
    /**
     * Random walks by probabilistic concurrency testing, which uses random priorities that change only a few times
     * (Burckhardt et al., 2010).
     */
    PCT,
    /** Random walks by partial-order sampling (Yuan et al., 2018). */
    POS,
    /** Random walks that each leave out some kinds of actions and prefer others (Groce et al., 2012). */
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
            case "bfs", "dfs" -> BFS;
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
