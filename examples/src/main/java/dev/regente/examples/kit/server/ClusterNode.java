package dev.regente.examples.kit.server;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionStartException;
import dev.regente.election.Lead;
import dev.regente.election.Leadership;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.kernel.Roster;
import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;

/**
 * One node of a cluster in which only the elected leader, called the coordinator, is active and serves requests. A
 * service reads and writes through this class, which handles everything related to the election. Thread-safe.
 */
public final class ClusterNode implements AutoCloseable {
    private static final int HEARTBEATS_PER_LEASE = 5;

    private final int self;
    private final Map<Integer, HostPort> addresses;
    private final SharedStore store;
    private final OperationLog log;
    private final Election election;
    /** Allows one write at a time, so that a service need not handle concurrent writes. */
    private final Object writeLock = new Object();

    private Service service;
    /** This node's leadership, set once its first transaction has committed; null if this node is not active. */
    private volatile Lead activeLead;

    private volatile Runnable beforeWrite = () -> {};

    /**
     * Creates a node that does not take part in the election yet.
     *
     * @param election the settings of the election: its name, nodes and data directory
     * @param lease how long the other nodes wait for a silent coordinator before they elect another
     * @param self the number of this node
     * @param addresses the address at which each node serves clients
     * @throws IllegalArgumentException if the settings of the election contradict each other
     */
    public ClusterNode(
            ElectionBuilder election,
            Duration lease,
            int self,
            Map<Integer, HostPort> addresses,
            SharedStore store,
            OperationLog log) {
        this.self = self;
        this.addresses = addresses;
        this.store = store;
        this.log = log;
        this.election = election.node(self)
                .heartbeat(lease.dividedBy(HEARTBEATS_PER_LEASE))
                .timeout(lease)
                .lease(lease)
                .whileLeader(this::coordinate)
                .onRevoked((lead, reason) -> log.writeMessage("log.revoked", reason, lead.token()))
                .build();
    }

    /** Starts to take part in the election. */
    public ClusterNode start(Service newService) throws ElectionStartException {
        service = newService;
        logWaitingForPeers();
        election.start();
        return this;
    }

    /**
     * Logs that this node needs a majority, so that the user knows why a node that was started alone serves no
     * requests.
     */
    private void logWaitingForPeers() {
        Roster roster = election.config().roster();
        if (roster.quorum() > 1) {
            log.writeMessage("log.waiting", roster.quorum(), roster.voters().size());
        }
    }

    /**
     * Keeps this node active for as long as it leads. The node first commits a transaction that stores its fencing
     * token in the database, so that former leaders can no longer write. Only then does it serve requests. If the
     * transaction fails, the node gives up the leadership.
     */
    private void coordinate(Lead lead) throws InterruptedException {
        store.write(lead.token(), db -> {
            service.prepareDatabase(db);
            return true;
        });
        activeLead = lead;
        try {
            log.writeMessage("log.elected", lead.token());
            CountDownLatch stopped = new CountDownLatch(1);
            lead.onStop(stopped::countDown);
            stopped.await(); // the threads of the clients do the work
        } finally {
            activeLead = null;
        }
    }

    private Lead requireLead() {
        Lead lead = activeLead;
        if (lead != null && lead.isValid()) {
            return lead;
        }
        throw createNotActiveRefusal();
    }

    private Refusal createNotActiveRefusal() {
        String address = findCoordinatorAddress();
        return address.isEmpty() || address.equals(addresses.get(self).toString())
                ? new Refusal("503", "no-coordinator")
                : new Refusal("307", "redirect", address);
    }

    /** Returns the address at which the coordinator serves clients, or an empty string if no coordinator is known. */
    private String findCoordinatorAddress() {
        return election.leadership()
                .leader()
                .map(leader -> addresses.get(leader.number()).toString())
                .orElse("");
    }

    /** Returns this node's current view of the leadership. */
    public Leadership leadership() {
        return election.leadership();
    }

    /** Returns whether this node can vote. A new node that started late gets its vote only while all others run. */
    public boolean canVote() {
        return election.whyMute().isEmpty();
    }

    /**
     * Changes data in one transaction, with this node's fencing token.
     *
     * @throws Refusal if {@code work} throws one, or with code 307 or 503 if this node is not active or has been
     *     replaced in the meantime
     */
    public <T> T write(Function<Sql, T> work) {
        Lead lead = requireLead();
        beforeWrite.run(); // any process may be paused here, between the check and the write
        synchronized (writeLock) {
            try {
                return store.write(lead.token(), work);
            } catch (StaleTokenException e) {
                log.writeMessage("log.refused", e.getMessage());
                throw createNotActiveRefusal();
            } catch (Sql.Failure e) {
                log.writeMessage("log.store-failed", e.getMessage());
                throw Refusal.unknownOutcome();
            }
        }
    }

    /**
     * Reads current data. Checks afterwards that this node still leads, so that no other node can have written
     * meanwhile.
     *
     * @throws Refusal with code 307 or 503 if this node is not active
     */
    public <T> T read(Function<Sql, T> work) {
        Lead before = requireLead();
        T answer = readMaybeOutdated(work);
        Refusal.unless(requireLead() == before, "503", "no-coordinator");
        return answer;
    }

    /** Reads from the shared database on any node; the result may be outdated. */
    public <T> T readMaybeOutdated(Function<Sql, T> work) {
        try {
            return store.read(work);
        } catch (Sql.Failure e) {
            log.writeMessage("log.store-failed", e.getMessage());
            throw new Refusal("503", "no-store");
        }
    }

    /** Returns this node's log, which the service also writes to. */
    public OperationLog log() {
        return log;
    }

    /**
     * Answers a client's request. Every node answers the command {@code NOS} (Portuguese for "nodes"), which lists the
     * nodes. Any other request is passed to the session if this node is active, or if the session can answer it on an
     * inactive node. Otherwise the request is refused.
     */
    public Line answer(Session session, Line request) {
        if (request.verb().equals("NOS")) {
            return listNodes();
        }
        if (!session.answersWhenInactive(request)) {
            requireLead();
        }
        return session.answer(request);
    }

    /** Returns {@code ["OK", this node, coordinator or "", all nodes...]}. */
    private Line listNodes() {
        List<Object> elements = new ArrayList<>(List.of(addresses.get(self).toString(), findCoordinatorAddress()));
        addresses.values().forEach(address -> elements.add(address.toString()));
        return Line.ok(elements.toArray());
    }

    /**
     * Sets an action for demonstrations and tests, which runs in every write between the leadership check and the
     * transaction. If the node loses the leadership at that point, only the fencing token prevents its write.
     */
    public void setBeforeWriteHook(Runnable action) {
        beforeWrite = action;
    }

    /** Disconnects this node from its peers, or reconnects it. This is meant for demonstrations and tests. */
    public void isolate(boolean isolated) {
        election.control().isolate(isolated);
    }

    /** Transfers leadership, if this node has it, and leaves the election. */
    @Override
    public void close() {
        activeLead = null;
        election.close();
    }
}
