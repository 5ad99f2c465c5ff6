package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A randomized ring election that proceeds in rounds: each node draws a number and sends it around the ring, and knows
 * all numbers of a round before the next round begins. One of two rules selects the winner.
 *
 * <ul>
 *   <li>{@link Rule#LARGEST_UNIQUE}: the synchronous form of Itai and Rodeh's algorithm that comes with the model
 * checker PRISM. All nodes draw a number between 1 and a fixed limit; the largest number that only one node drew wins.
 * If there is no such number, all draw again. The expected number of rounds is 1 divided by the probability that some
 * number is unique.
 *   <li>{@link Rule#VOLUNTEER}: C. Lavault, G. Louchard, <i>Asymptotic analysis of a leader election algorithm</i>,
 * Theoretical Computer Science 359, 2006. Each of the m remaining nodes volunteers with probability 1/m. If there are
 * volunteers, only they remain, and a single volunteer wins. In a large ring, the expected number of rounds tends to
 * 2.4417.
 * </ul>
 *
 * <p>The algorithm assumes FIFO links and no failures. All n nodes take part, even if the scenario lets only some of
 * them start the election. Each round takes n(n-1) messages.
 */
public final class SynchronousRing extends AlgorithmKernel<RingMessage> {

    /** The rule that selects the winner. */
    public enum Rule {
        LARGEST_UNIQUE,
        VOLUNTEER
    }

    private final Rule rule;
    private final int numbers;
    private final int[] drawn; // drawn[i] is the number of the node i hops behind this one; 0 is this node
    private final boolean[] left; // left[i] is whether the node i hops behind this one still competes
    private int seen; // how many numbers of this round are known
    private int round;
    private boolean over;

    /**
     * Creates the state machine of a node that draws from 1 to {@code numbers}. The rule {@code VOLUNTEER} ignores
     * {@code numbers}.
     */
    public SynchronousRing(Setting setting, Rule rule, int numbers) {
        super(setting, "synchronous-ring");
        this.rule = rule;
        this.numbers = numbers;
        drawn = new int[setting.size()];
        left = new boolean[setting.size()];
        Arrays.fill(left, true);
    }

    @Override
    protected void begin() {
        if (!setting.restarted()) {
            startNextRound();
        }
    }

    private int countRemainingCandidates() {
        int count = 0;
        for (boolean each : left) {
            count += each ? 1 : 0;
        }
        return count;
    }

    private void startNextRound() {
        round++;
        seen = 1;
        if (rule == Rule.LARGEST_UNIQUE) {
            drawn[0] = 1 + host.choose("number", numbers);
        } else {
            // nodes that no longer compete do not draw
            drawn[0] = left[0] && host.choose("volunteer", countRemainingCandidates()) == 0 ? 1 : 0;
        }
        if (setting.size() > 1) {
            host.send(setting.ahead(1), new RingMessage.Drawn(round, drawn[0], 1, true));
        } else {
            decideRound();
        }
    }

    @Override
    public void received(NodeId from, RingMessage message, Host<RingMessage> current) {
        RingMessage.Drawn token = (RingMessage.Drawn) message;
        drawn[token.hop()] = token.drawn();
        seen++;
        if (token.hop() < setting.size() - 1) {
            host.send(
                    setting.ahead(1),
                    new RingMessage.Drawn(token.round(), token.drawn(), token.hop() + 1, token.unique()));
        }
        if (seen == setting.size()) {
            decideRound();
        }
    }

    private void decideRound() {
        int winner = rule == Rule.LARGEST_UNIQUE ? findLargestUniqueDraw() : eliminateAndFindSoleVolunteer();
        if (winner < 0) {
            startNextRound();
        } else {
            over = true;
            decide(setting.ahead(-winner).number());
        }
    }

    /** Returns how many hops behind this node the winner is, or -1 if no number is unique. */
    private int findLargestUniqueDraw() {
        int winner = -1;
        for (int i = 0; i < drawn.length; i++) {
            int same = 0;
            for (int other : drawn) {
                same += other == drawn[i] ? 1 : 0;
            }
            if (same == 1 && (winner < 0 || drawn[i] > drawn[winner])) {
                winner = i;
            }
        }
        return winner;
    }

    /**
     * If any node volunteered, eliminates all that did not. Returns how many hops behind this node the only volunteer
     * is, or -1 if there is not exactly one.
     */
    private int eliminateAndFindSoleVolunteer() {
        int volunteers = Arrays.stream(drawn).sum();
        int winner = -1;
        for (int i = 0; i < drawn.length && volunteers > 0; i++) {
            left[i] = drawn[i] == 1;
            winner = left[i] ? i : winner;
        }
        return volunteers == 1 ? winner : -1;
    }

    /** Returns the number of rounds. */
    @Override
    public long phases() {
        return round;
    }

    @Override
    protected void fields(StateFields state) {
        List<Integer> numbers = saveOrRestoreNumbers(
                state, "drawn", Arrays.stream(drawn).boxed().toList());
        List<Integer> remaining = saveOrRestoreNumbers(
                state,
                "left",
                IntStream.range(0, left.length).mapToObj(i -> left[i] ? 1 : 0).toList());
        for (int i = 0; i < drawn.length; i++) {
            drawn[i] = numbers.get(i);
            left[i] = remaining.get(i) == 1;
        }
        seen = state.integer("seen", seen);
        round = state.integer("round", round);
        over = state.flag("over", over);
    }
}
