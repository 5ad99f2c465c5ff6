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
 */
public record ElectionRounds(
        String name, boolean isRing, Round start, List<Round> all, boolean cutShort, ExerciseResult answer) {

    /**
     * Returns the rounds from {@code first} to {@code last}, inclusive, or fewer if the run ends earlier.
     *
     * @throws IllegalArgumentException if the range is invalid or the run ends before round {@code first}
     */
    public List<Round> selectRounds(int first, int last) {
        if (first < 1 || last < first || first > Math.max(1, all.size())) {
            throw new IllegalArgumentException(
                    "there is no round " + first + "; the last round of this run is " + all.size());
        }
        return all.subList(first - 1, Math.min(last, all.size()));
    }
}
