package dev.regente.sim.explore.search;

import java.util.Locale;

/** The order in which states are visited. */
public enum Strategy {
    /** Breadth first: all states, the shortest counterexample. */
    BFS,
    /** Random walks by fixed priorities with a few changes (Burckhardt et al., 2010). */
    PCT,
    /** Random walks by partial-order sampling (Yuan et al., 2018). */
    POS,
    /** Random walks that each leave out some kinds of actions and prefer others (Groce et al., 2012). */
    SWARM,
    /** The strategies of random walks in turn. */
    PORTFOLIO;

    /** The name on the command line. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the strategy with this name. The obsolete names {@code dfs} and {@code uniform} are mapped to {@link
     * #BFS} and {@link #PORTFOLIO}.
     */
    public static Strategy of(String word) {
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
