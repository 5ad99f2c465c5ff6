package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.List;
import java.util.TreeSet;

/**
 * The election of Raft, without the log: D. Ongaro, <i>Consensus: Bridging Theory and Practice</i>, 2014, chapters 3
 * and 9. A node that receives nothing from a leader for a random time increments its term, votes for itself and
 * requests the votes of all others. A node grants one vote in a term, to the first candidate that asks, and answers
 * when the vote is durable. A candidate becomes the leader once a majority of all configured nodes has voted for it.
 * This guarantees at most one leader per term, even if messages are delayed, lost or duplicated, or nodes restart.
 *
 * <p>The random time is drawn from [T, 2T], where T is the timeout, or from [T, T + range] if the scenario has the
 * setting {@code range}. The nodes that the scenario selects to start the election become candidates without waiting
 * for the first timeout. If heartbeats are disabled, a leader announces itself once, and a node that knows a leader
 * runs no election timer. If one of n nodes has crashed and the votes are not split between candidates, an election
 * takes 3n-4 messages.
 */
public final class RaftLike extends AlgorithmKernel<RaftLike.Message> {
    private static final String STORE = "vote";
    private static final String ELECTION = "ELECTION";
    private static final String HEARTBEAT = "HEARTBEAT";

    /** The kinds of messages. */
    public enum Kind {
        REQUESTVOTE,
        VOTE,
        APPENDENTRIES,
        HEARTBEAT,
        /** The answer to a leader of an earlier term, with the current term. */
        REJECTED
    }

    /** A message of the election. {@code granted} says whether the vote is granted, and is used only in a VOTE. */
    public record Message(Kind kind, long term, boolean granted) implements CountedMessage {
        @Override
        public String type() {
            return kind.name();
        }

        @Override
        public Purpose purpose() {
            return switch (kind) {
                case REQUESTVOTE, VOTE -> Purpose.ELECTION;
                case APPENDENTRIES -> Purpose.ANNOUNCE;
                case HEARTBEAT, REJECTED -> Purpose.LIVENESS;
            };
        }
    }

    private final List<NodeId> others;
    private final long range;
    private long term;
    private NodeId votedFor;
    private boolean candidate;
    private long ticket;
    private final TreeSet<NodeId> votes = new TreeSet<>();

    /** Creates the state machine of the node that {@code setting} describes. */
    public RaftLike(Setting setting) {
        super(setting, "raft-like");
        others = setting.others();
        setting.only("range");
        range = setting.nanos("range", setting.timeoutNanos());
    }

    @Override
    public void started(Restored restored, long identity, Host<Message> current) {
        restored.last(STORE).ifPresent(value -> {
            term = ((Value.Rec) value).num("term");
            votedFor = ((Value.Rec) value).node("votedFor");
        });
        if (setting.initialLeader() != null) {
            term = initialTerm();
            votedFor = setting.initialLeader(); // all nodes voted for the initial leader, and the votes are on disk
            host.persist(STORE, Value.rec("vote").with("term", term).with("votedFor", votedFor));
        }
        super.started(restored, identity, current);
    }

    @Override
    protected long initialTerm() {
        return 1;
    }

    @Override
    protected void begin() {
        if (setting.starts() && !setting.restarted()) {
            startElection();
        } else if (self.equals(leader())) {
            scheduleHeartbeat();
        } else if (leader() == null || setting.heartbeatNanos() > 0) {
            startElectionTimer();
        }
    }

    private void startElectionTimer() {
        host.startTimer(ELECTION, setting.timeoutNanos(), setting.timeoutNanos() + range);
    }

    private void startElection() {
        follow(null);
        term++;
        candidate = true;
        votes.clear();
        persistVote(self);
        startElectionTimer();
    }

    /** Stores the vote of this term. Messages that depend on the vote are sent when it is durable. */
    private void persistVote(NodeId node) {
        votedFor = node;
        ticket = host.persist(STORE, Value.rec("vote").with("term", term).with("votedFor", node));
    }

    /**
     * Called when a write has reached the disk. Once the newest vote is stored, this node sends it to the candidate or,
     * if it voted for itself, requests the votes of the others.
     */
    @Override
    public void durable(long written, Host<Message> current) {
        if (written != ticket || votedFor == null) {
            return; // a newer vote is being written
        }
        if (!votedFor.equals(self)) {
            host.send(votedFor, new Message(Kind.VOTE, term, true));
        } else if (candidate) {
            votes.add(self);
            broadcast(new Message(Kind.REQUESTVOTE, term, false));
            leadIfMajorityVoted();
        }
    }

    private void leadIfMajorityVoted() {
        if (candidate && votes.size() > setting.size() / 2) {
            candidate = false;
            host.stopTimer(ELECTION);
            lead(term);
            broadcast(new Message(Kind.APPENDENTRIES, term, false));
            scheduleHeartbeat();
        }
    }

    private void scheduleHeartbeat() {
        if (setting.heartbeatNanos() > 0) {
            host.startTimer(HEARTBEAT, setting.heartbeatNanos(), setting.heartbeatNanos());
        }
    }

    private void broadcast(Message message) {
        others.forEach(node -> host.send(node, message));
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        if (message.term() > term) {
            term = message.term();
            votedFor = null;
            candidate = false;
            if (self.equals(leader())) {
                host.stopTimer(HEARTBEAT);
                startElectionTimer();
            }
            follow(null);
        }
        boolean stale = message.term() < term;
        switch (message.kind()) {
            case REQUESTVOTE -> {
                if (stale || (votedFor != null && !votedFor.equals(from)) || leader() != null) {
                    host.send(from, new Message(Kind.VOTE, term, false));
                } else {
                    persistVote(from);
                    startElectionTimer();
                }
            }
            case VOTE -> {
                if (!stale && message.granted() && candidate) {
                    votes.add(from);
                    leadIfMajorityVoted();
                }
            }
            case REJECTED -> {
                if (stale) {
                    ignored("message", message);
                }
            }
            case APPENDENTRIES, HEARTBEAT -> {
                if (stale) {
                    host.send(from, new Message(Kind.REJECTED, term, false));
                    return;
                }
                candidate = false;
                follow(from);
                if (setting.heartbeatNanos() > 0) {
                    startElectionTimer();
                } else {
                    host.stopTimer(ELECTION);
                }
            }
        }
    }

    @Override
    public void timerFired(String timer, Host<Message> current) {
        switch (timer) {
            case ELECTION -> startElection();
            case HEARTBEAT -> {
                broadcast(new Message(Kind.HEARTBEAT, term, false));
                scheduleHeartbeat();
            }
            default -> ignored("timer", timer);
        }
    }

    /** Returns the current term as the number of phases, because each term is one attempt to elect a leader. */
    @Override
    public long phases() {
        return term;
    }

    @Override
    protected void fields(StateFields state) {
        term = state.number("term", term);
        votedFor = state.node("votedFor", votedFor);
        candidate = state.flag("candidate", candidate);
        ticket = state.number("ticket", ticket);
        state.nodes("votes", votes);
    }
}
