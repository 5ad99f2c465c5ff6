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

/**
 * The state of one peer, and of the connection with it. Used on the event loop only.
 *
 * <p>A target is a resolved socket address of the peer. The greeting is the message in which each side of a new
 * connection introduces itself. It names the sender's data directory ("disk") and its process ("session") by random
 * numbers. A probe is a small frame that the peer must answer, to show that it is alive.
 */
final class Peer {
    private static final int MAX_DUPLICATES = 8;
    private static final long FIRST_BACK_OFF_NANOS = 20_000_000;
    private static final long MAX_BACK_OFF_NANOS = 250_000_000;

    final NodeId id;
    /**
     * The address in the list of members, followed by the configured address if that differs. Empty for a peer that
     * connected before it was listed; such a peer is never dialled.
     */
    final List<PeerAddress> addresses;

    /** Whether this peer has been removed from the list of peers. */
    boolean isForgotten;

    /**
     * Other processes that have claimed to be this peer. The key is the random session number of such a process. The
     * value is the number of liveness probes that had been answered on {@link #link} when that process first connected.
     */
    private final Map<Long, Long> duplicates = new HashMap<>();

    /** Starts the next attempt to connect; null if the peer is the one that dials. */
    LoopTimer redial;

    /** The established connection, or null. */
    Link link;

    /** The connection that this node is establishing, or null. */
    Link attempt;

    /** The socket address that this node dialled last, or null if it has never dialled this peer. */
    InetSocketAddress target;

    /** For how many ticks (periodic checks, about one a second) there has been no connection. The count is capped. */
    long missingTicks;

    /** Whether the peer has answered at {@link #target}, which is then tried first. */
    private boolean hasTargetWorked;

    /** Why there is no connection, in a few words. */
    String problem = "not connected yet";

    /**
     * Whether a failed dial leaves {@link #problem} unchanged. That is so if the peer is the side that should dial,
     * and rejects connections from this node.
     */
    boolean keepsProblem;

    /** The last refusal that was logged. It is logged again only after a successful connection. */
    String loggedRefusal;

    /** The socket addresses that have been tried since this node last began to go through all of them. */
    private final Set<InetSocketAddress> tried = new HashSet<>();

    private long backOffNanos = FIRST_BACK_OFF_NANOS;

    Peer(NodeId id, List<Address> addresses) {
        this.id = id;
        this.addresses = addresses.stream().map(PeerAddress::new).toList();
    }

    /** Returns whether the peer's first address is the given one, which may be null. */
    boolean hasPrimaryAddress(@Nullable Address listed) {
        return !addresses.isEmpty() && addresses.get(0).address.equals(listed);
    }

    boolean isResolving() {
        return addresses.stream().anyMatch(PeerAddress::isResolving);
    }

    List<InetSocketAddress> listTargets() {
        return addresses.stream()
                .flatMap(address -> address.listTargets().stream())
                .distinct()
                .toList();
    }

    /** Returns the address to which one of the {@link #listTargets} belongs. */
    Address findAddressOf(InetSocketAddress known) {
        return addresses.stream()
                .filter(each -> each.listTargets().contains(known))
                .findFirst()
                .orElseThrow()
                .address;
    }

    /**
     * Chooses where to dial: again where the peer has answered, otherwise all targets in turn. Returns null if none is
     * known.
     */
    @Nullable
    InetSocketAddress chooseNextTarget() {
        List<InetSocketAddress> targets = listTargets();
        if (targets.isEmpty()) {
            return null;
        }
        if (!hasTargetWorked || !targets.contains(target)) {
            // Track tried addresses by value and not by index, because a name server may change their order with each
            // answer.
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

    void onConnected(Link established) {
        link = established;
        if (attempt == established) {
            hasTargetWorked = true;
            tried.clear();
            addresses.forEach(address -> address.recordSuccess(target));
        }
        duplicates.clear();
        attempt = attempt == established ? null : attempt;
        backOffNanos = FIRST_BACK_OFF_NANOS;
        loggedRefusal = null;
        keepsProblem = false;
    }

    /**
     * Returns whether this greeting comes from a second process with the same data directory as the connected one, or
     * with a copy of it.
     */
    boolean isDuplicate(Hello hello) {
        return link != null
                && link.hello().identity() == hello.identity()
                && link.hello().session() != hello.session();
    }

    /**
     * Records a second process that claims to be this peer. Returns whether the connected process has answered probes
     * since the second one first greeted, which proves that the second runs beside it on a copy of its data, and is not
     * a restart.
     */
    boolean recordDuplicateAndCheckAlive(Hello duplicate) {
        if (duplicates.size() >= MAX_DUPLICATES && !duplicates.containsKey(duplicate.session())) {
            duplicates.clear();
        }
        long before = duplicates.computeIfAbsent(duplicate.session(), any -> link.answeredProbes());
        // Require two answers, because the first may have been sent before the second process connected.
        return link.answeredProbes() > before + 1;
    }
}
