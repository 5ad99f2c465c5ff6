package dev.regente.election;

import static dev.regente.support.Await.await;

import dev.regente.election.kernel.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Waits for states of real elections. A wait that hangs fails with the explanations of the elections. */
public final class AwaitElection {
    private AwaitElection() {}

    /** Waits for a state of an election; after the timeout, fails with the explanation of the election. */
    public static void awaitState(Election election, Predicate<Election> condition) {
        await(() -> condition.test(election), election::explain);
    }

    /**
     * Waits until these voters are connected to each other, have their votes, and follow the same leader in the same term. To know the
     * leader is not enough before a node is stopped: a new disk that starts late gets its vote only when all others have answered it.
     */
    public static void awaitVoters(List<Election> nodes) {
        await(
                () -> nodes.stream().allMatch(node -> votes(node, nodes)),
                () -> nodes.stream().map(Election::explain).toList());
    }

    private static boolean votes(Election node, List<Election> all) {
        Map<String, String> details = new HashMap<>();
        node.explain().details().forEach(detail -> details.put(detail.name(), detail.value()));
        Leadership known = node.leadership();
        return known.leader().isPresent()
                && !details.containsKey("mute")
                && all.stream()
                        .filter(other -> other != node)
                        .allMatch(other -> "connected"
                                        .equals(details.get(
                                                other.config().self().toString()))
                                && other.leadership().leader().equals(known.leader())
                                && other.leadership().term() == known.term());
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
