package dev.regente.election;

import static org.assertj.core.api.Assertions.fail;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits until a condition holds, in tests over real sockets. The timeout only ends a test that hangs. */
public final class Await {
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private Await() {}

    /** A condition to wait for. */
    @FunctionalInterface
    public interface Condition {
        /** Whether it holds now. */
        boolean holds() throws Exception;
    }

    /** Waits until the condition holds; after the timeout, fails with {@code failureMessage}. */
    public static void await(Condition condition, Supplier<?> failureMessage) throws Exception {
        long start = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - start > TIMEOUT_NANOS) {
                fail("%s", failureMessage.get());
            }
            Thread.sleep(2);
        }
    }

    /** Waits until the condition holds. */
    public static void await(Condition condition) throws Exception {
        await(condition, () -> "what is waited for does not come");
    }

    /** Waits for a state of an election; after the timeout, fails with the explanation of the election. */
    public static void await(Election election, Predicate<Election> condition) throws Exception {
        await(() -> condition.test(election), election::explain);
    }

    /**
     * Waits until these voters are connected to each other, have their votes, and follow the same leader in the same term. To know the
     * leader is not enough before a node is stopped: a new disk that starts late gets its vote only when all others have answered it.
     */
    public static void awaitVoters(List<Election> nodes) throws Exception {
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

    /** Waits until the explanation of an election contains these words. */
    public static void awaitExplanation(Election election, String words) throws Exception {
        await(election, each -> each.explain().toString().contains(words));
    }
}
