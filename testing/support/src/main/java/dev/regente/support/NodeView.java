package dev.regente.support;

import static dev.regente.support.Await.await;

import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;

/**
 * What a real node says about its election at one moment.
 *
 * @param leader the number of the leader that it knows, or 0
 * @param leads whether it acts as the leader
 * @param reaches whether it is connected to the node with a given number
 * @param explanation its own words, for the message of a wait that hangs
 */
public record NodeView(
        int id, int leader, long term, boolean leads, boolean canVote, IntPredicate reaches, Object explanation) {

    /**
     * Waits until these nodes can vote, reach each other, and follow one of them in the same term. Returns the number of
     * that leader.
     *
     * <p>To know the leader is not enough before a node is stopped: a new disk that starts late gets its vote only when
     * all others have answered it.
     */
    public static int awaitLeader(Callable<List<NodeView>> nodes) {
        AtomicReference<List<NodeView>> last = new AtomicReference<>();
        await(
                () -> {
                    last.set(nodes.call());
                    return findAgreedLeader(last.get()).isPresent();
                },
                () -> "all nodes vote for one leader: " + last.get());
        return findAgreedLeader(last.get()).orElseThrow();
    }

    static OptionalInt findAgreedLeader(List<NodeView> nodes) {
        return nodes.stream()
                .filter(NodeView::leads)
                .filter(leader -> nodes.stream().allMatch(node -> node.supports(leader) && node.reachesAll(nodes)))
                .mapToInt(NodeView::id)
                .findFirst();
    }

    private boolean supports(NodeView other) {
        return canVote && leader == other.id && term == other.term;
    }

    private boolean reachesAll(List<NodeView> nodes) {
        return nodes.stream().allMatch(other -> other.id == id || reaches.test(other.id));
    }

    @Override
    public String toString() {
        return "n" + id + ": " + explanation;
    }
}
