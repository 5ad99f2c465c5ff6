package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.LoopTimer;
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
 * <p>A target is a resolved socket address of the peer. The {@linkplain Hello greeting} contains two random numbers:
 * the identity of the sender's data directory, and the session number of the sender's process.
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

    /** Set if this object stands for the admin requests to a node, and is not in the list of peers. */
    PeerInquiries.@Nullable Inquiry inquiry;

    /** Whether this peer has been removed from the list of peers, or no admin request to it is pending. */
    boolean isForgotten;

    /**
     * Other processes that have claimed to be this peer. The key is the random session number of such a process. The
     * value is the number of liveness probes that had been answered on {@link #link} when that process first connected.
     */
    private final Map<Long, Long> duplicates = new HashMap<>();

    /** The timer that starts the next attempt to connect; null if the peer normally dials this node. */
    LoopTimer redial;

    /** The established connection, or null. */
    Link link;

    /** The connection that this node is establishing, or null. */
    Link attempt;

    /** The socket address that this node dialled last, or null if it has never dialled this peer. */
    InetSocketAddress target;

    /**
     * The number of ticks (periodic checks, about one a second) for which there has been no connection. The count stops
     * at an upper limit.
     */
    long missingTicks;

    /** The number of ticks at which the peer was connected with an unknown data directory, since it last had a known one. */
    long unknownTicks;

    /** Whether the peer has answered at {@link #target}, which is then tried first. */
    private boolean hasTargetWorked;

    /** Why there is no connection, in a few words. */
    String problem = "not connected yet";

    /**
     * Whether a failed attempt to connect leaves {@link #problem} unchanged. This is set if the peer should dial this
     * node and rejects connections from it, so that the failure is expected.
     */
    boolean keepsProblem;

    /**
     * The reason of the last refused connection that was logged. The same reason is logged again only after a
     * successful connection.
     */
    String loggedRefusal;

    /** The targets that have been tried in the current pass through all targets. */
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

    /**
     * Returns the configured or listed address that was resolved to this target, which must be among the {@link
     * #listTargets}.
     */
    Address findAddressOf(InetSocketAddress known) {
        return addresses.stream()
                .filter(each -> each.listTargets().contains(known))
                .findFirst()
                .orElseThrow()
                .address;
    }

    /**
     * Chooses the target for the next attempt to connect. If the last attempt succeeded, its target is chosen again;
     * otherwise all targets are tried in turn. Returns null if no target is known.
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

    /**
     * Returns the delay in nanoseconds before the next attempt to connect, and doubles the following delay up to a
     * limit. The returned delay is shortened by a random amount of up to a quarter.
     */
    long advanceBackOff(RandomGenerator random) {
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
     * Records a second process that claims to be this peer, and returns whether the first, connected process is still
     * alive. The first process counts as alive if it has answered probes since the second process first sent a
     * greeting. In that case the peer has not restarted: two processes run with its id.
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
