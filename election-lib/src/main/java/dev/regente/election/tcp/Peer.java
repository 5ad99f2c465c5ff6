package dev.regente.election.tcp;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.loop.LoopTimer;
import dev.regente.election.wire.Hello;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The state of one peer, and of the connection with it. Used on the event loop only. */
final class Peer {
    private static final int MOST_RIVALS = 8;
    private static final long FIRST_BACK_OFF_NANOS = 20_000_000;
    private static final long MAX_BACK_OFF_NANOS = 250_000_000;

    final NodeId id;
    /**
     * The listed address, then the one of the settings if that differs. Empty for a peer that has connected before it was listed, which is not
     * dialled.
     */
    final List<PeerAddress> addresses;

    /** Whether this is no peer any more. */
    boolean isForgotten;

    /** By session, other processes that have greeted as this peer, and how many probes {@link #link} had answered by then. */
    private final Map<Long, Long> rivals = new HashMap<>();

    /** Starts the next attempt to connect; null if the peer is the one that dials. */
    LoopTimer redial;

    /** The established connection, or null. */
    Link link;

    /** The connection that this node is establishing, or null. */
    Link attempt;

    /** Where this node has dialled last; null if it never has. */
    InetSocketAddress target;

    /** For how many ticks there has been no connection, up to a limit. */
    long missingTicks;

    /** Whether the peer has answered at {@link #target}, which is then tried first. */
    private boolean hasTargetWorked;

    /** Why there is no connection, in a few words. */
    String problem = "not connected yet";

    /** Whether a failed call leaves {@link #problem} as it is, because the peer should call and accepts no call. */
    boolean keepsProblem;

    /** The last refusal that was logged. It is logged again only after a successful connection. */
    String loggedRefusal;

    /** The targets that were tried in this round. */
    private final Set<InetSocketAddress> tried = new HashSet<>();

    private long backOffNanos = FIRST_BACK_OFF_NANOS;

    Peer(NodeId id, List<Address> addresses) {
        this.id = id;
        this.addresses = addresses.stream().map(PeerAddress::new).toList();
    }

    /** Whether this is the peer's address; null if it has none. */
    boolean isAt(@Nullable Address listed) {
        return !addresses.isEmpty() && addresses.get(0).address.equals(listed);
    }

    boolean isResolving() {
        return addresses.stream().anyMatch(PeerAddress::isResolving);
    }

    List<InetSocketAddress> targets() {
        return addresses.stream()
                .flatMap(address -> address.targets().stream())
                .distinct()
                .toList();
    }

    /** Returns the address to which one of the {@link #targets} belongs. */
    Address addressOf(InetSocketAddress known) {
        return addresses.stream()
                .filter(each -> each.targets().contains(known))
                .findFirst()
                .orElseThrow()
                .address;
    }

    /** Chooses where to dial: again where the peer has answered, otherwise all targets in turn. Returns null if none is known. */
    @Nullable
    InetSocketAddress nextTarget() {
        List<InetSocketAddress> targets = targets();
        if (targets.isEmpty()) {
            return null;
        }
        if (!hasTargetWorked || !targets.contains(target)) {
            // not by position: a name server may change the order with each answer
            if (tried.containsAll(targets)) {
                tried.clear();
            }
            tried.retainAll(targets);
            target = targets.stream()
                    .filter(each -> !tried.contains(each))
                    .findFirst()
                    .orElseThrow();
        }
        tried.add(target);
        hasTargetWorked = false;
        return target;
    }

    /** Returns the back-off before the next attempt: doubles up to a limit, minus a random part of up to a quarter. */
    long nextBackOff(RandomGenerator random) {
        long backOff = backOffNanos;
        backOffNanos = Math.min(MAX_BACK_OFF_NANOS, 2 * backOff);
        return backOff - random.nextLong(backOff / 4 + 1);
    }

    void connected(Link established) {
        link = established;
        if (attempt == established) {
            hasTargetWorked = true;
            tried.clear();
            addresses.forEach(address -> address.worked(target));
        }
        rivals.clear();
        attempt = attempt == established ? null : attempt;
        backOffNanos = FIRST_BACK_OFF_NANOS;
        loggedRefusal = null;
        keepsProblem = false;
    }

    /** Whether this greeting is of another process than the connected one, with the same disk or a copy of it. */
    boolean isRival(Hello hello) {
        return link != null
                && link.hello().identity() == hello.identity()
                && link.hello().session() != hello.session();
    }

    /** Notes a rival. Returns whether the connected process has run since that first greeted, so that the rival is no restart of it. */
    boolean hasOutlived(Hello rival) {
        if (rivals.size() >= MOST_RIVALS && !rivals.containsKey(rival.session())) {
            rivals.clear();
        }
        long before = rivals.computeIfAbsent(rival.session(), any -> link.answeredProbes());
        // the first answer may have been on its way already
        return link.answeredProbes() > before + 1;
    }
}
