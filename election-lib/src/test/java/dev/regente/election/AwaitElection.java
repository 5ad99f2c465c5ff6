package dev.regente.election;

import static dev.regente.support.Await.await;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.support.NodeView;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Waits for states of real elections. A wait that hangs fails with the explanations of the elections. */
public final class AwaitElection {
    private AwaitElection() {}

    /** Waits for a state of an election; after the timeout, fails with the explanation of the election. */
    public static void awaitState(Election election, Predicate<Election> condition) {
        await(() -> condition.test(election), election::explain);
    }

    /** Waits until these nodes can vote and follow one of them. Returns the number of that leader. */
    public static int awaitVoters(List<Election> nodes) {
        return NodeView.awaitLeader(
                () -> nodes.stream().map(AwaitElection::view).toList());
    }

    static NodeView view(Election node) {
        Explanation state = node.explain();
        Leadership known = node.leadership();
        return new NodeView(
                node.config().self().number(),
                known.leader().map(NodeId::number).orElse(0),
                known.term(),
                node.isLeader(),
                state.detail(Explanation.NON_VOTING).isEmpty() && !state.key().equals(Explanation.DOES_NOT_ANSWER),
                peer -> state.detail("n" + peer).equals(Optional.of("connected")),
                state);
    }

    /** Waits until the leader would accept a transfer to this node, or to any if that is 0. */
    public static void awaitSuccessor(Election leader, int target) {
        awaitState(leader, any -> !refusesTransfer(leader, target));
    }

    static boolean refusesTransfer(Election leader, int target) {
        ElectionDriver driver = leader.local().requireDriver();
        return driver.loop()
                .submit(() -> driver.transferCheck.refusesTransfer(
                        target == 0 ? null : NodeId.of(target),
                        driver.loop().timers().now()))
                .join()
                .orElseThrow();
    }

    /** Waits until the explanation of an election contains these words. */
    public static void awaitExplanation(Election election, String words) {
        awaitState(election, each -> each.explain().toString().contains(words));
    }
}
