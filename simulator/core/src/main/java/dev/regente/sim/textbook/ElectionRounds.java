package dev.regente.sim.textbook;

import java.util.List;

/**
 * A simulated election divided into rounds, as textbooks present it.
 *
 * @param name the name of the scenario
 * @param isRing whether the algorithm passes its messages around a ring
 * @param start the state of the nodes before the first round
 * @param all the recorded rounds, in order
 * @param cutShort whether the run has more rounds than were recorded
 * @param answer the result of the whole run: the leader, the message counts and the duration
 * @param laps the same election with one entry for each lap of a message; empty unless the messages go round a ring in
 *     one direction and the algorithm has no phases
 */
public record ElectionRounds(
        String name,
        boolean isRing,
        Round start,
        List<Round> all,
        boolean cutShort,
        ExerciseResult answer,
        List<Round> laps) {

    /**
     * Returns the rounds from {@code first} to {@code last}, inclusive, or fewer if the run ends earlier.
     *
     * @throws IllegalArgumentException if the range is invalid or the run ends before round {@code first}
     */
    public List<Round> selectRounds(int first, int last) {
        return select("round", all, first, last);
    }

    /** Like {@link #selectRounds}, for the laps. */
    public List<Round> selectLaps(int first, int last) {
        if (laps.isEmpty()) {
            throw new IllegalArgumentException(
                    "this election has no laps, because no message goes round a ring; select rounds instead");
        }
        return select("lap", laps, first, last);
    }

    private static List<Round> select(String kind, List<Round> parts, int first, int last) {
        if (first < 1 || last < first || first > Math.max(1, parts.size())) {
            throw new IllegalArgumentException(
                    "there is no " + kind + " " + first + "; the last " + kind + " of this run is " + parts.size());
        }
        return parts.subList(first - 1, Math.min(last, parts.size()));
    }
}
