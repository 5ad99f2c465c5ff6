package dev.regente.sales.replica;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Invariant;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * One node of a replicated log. An entry that it publishes with {@link ReplicaNotice.Committed} is at that index on
 * every node for ever, despite crashes, delays and network partitions.
 *
 * <p>It leads when an election gives it a token ({@link ReplicaAsk.Lead}), and relies only on each token having one
 * holder. Several nodes may believe that they lead, but a majority follows at most one of them. The host calls it as it
 * calls every kernel; nothing blocks. It needs one store, {@code journal}, of which the host keeps all records.
 *
 * <p>It does not detect repeats: a payload proposed twice is committed twice, and the state machine that applies the
 * entries handles that.
 */
public final class ReplicaKernel implements Kernel<ReplicaMessage>, Event.Handler<ReplicaMessage> {
    private final ReplicaState state;
    private final ReplicaLog log;
    private final ReplicaVoter voter;
    private final Coordinator coordinator;
    private final Learner learner;
    /** The last known learners, with the nonces of their processes. */
    private final TreeMap<NodeId, Long> learners = new TreeMap<>();
    /** A token received before this disk was admitted; 0 if there is none. */
    private long postponedToken;

    /**
     * Creates the replica of a server.
     *
     * @param appliedIndex the last index that this node's application has durably applied: publishing continues after
     *     it
     * @param installed the end of the last snapshot installed from another node; START if there was none
     * @param onNewDisk the status of a disk without any record
     */
    public ReplicaKernel(
            Roster roster,
            NodeId self,
            ReplicaConfig config,
            long appliedIndex,
            Position installed,
            ReplicaStart onNewDisk) {
        this(new ReplicaState(roster, self, config, appliedIndex, installed, Set.of()), onNewDisk);
    }

    /**
     * Creates a replica whose disk votes from the start, for tests and labs.
     *
     * @param removed the rules it breaks: without any one of them it loses entries
     */
    public ReplicaKernel(
            Roster roster,
            NodeId self,
            ReplicaConfig config,
            long appliedIndex,
            Position installed,
            Set<ReplicaRule> removed) {
        this(roster, self, config, appliedIndex, installed, removed, ReplicaStart.VOTES);
    }

    /** Creates a replica that breaks rules, with this status on a disk without any record. */
    public ReplicaKernel(
            Roster roster,
            NodeId self,
            ReplicaConfig config,
            long appliedIndex,
            Position installed,
            Set<ReplicaRule> removed,
            ReplicaStart onNewDisk) {
        this(new ReplicaState(roster, self, config, appliedIndex, installed, removed), onNewDisk);
    }

    private ReplicaKernel(ReplicaState state, ReplicaStart onNewDisk) {
        this.state = state;
        this.log = state.log;
        this.voter = new ReplicaVoter(state);
        this.coordinator = new Coordinator(state);
        this.learner = new Learner(state, onNewDisk);
    }

    /** Whether this record of the journal replaces all before it, so that the host may drop those. */
    public static boolean startsAfresh(Value record) {
        return record instanceof Value.Rec rec && rec.name().equals(ReplicaLog.COMPACTED);
    }

    @Override
    public void on(Event<ReplicaMessage> event, Host<ReplicaMessage> host) {
        state.host = host;
        event.dispatch(this, host);
        state.timeWrites();
    }

    // ---- the process

    @Override
    public void started(Restored restored, long identity, Host<ReplicaMessage> host) {
        log.restart(restored.all(ReplicaLog.STORE));
        boolean isNew = log.isNew();
        state.started();
        learner.started(identity, isNew, restored.copy());
        if (log.promised() > 0) {
            state.reportTermFloor(log.promised());
        }
    }

    @Override
    public void durable(long ticket, Host<ReplicaMessage> host) {
        if (log.durable(ticket)) {
            voter.onDurable();
            coordinator.onDurable();
            state.publishCommitted();
            learner.advance();
        }
    }

    @Override
    public void persistFailed(long ticket, String reason, Host<ReplicaMessage> host) {
        if (!state.isBroken()) {
            coordinator.end("cannot-write");
            state.writeFailed(reason);
        }
    }

    @Override
    public void timerFired(String timer, Host<ReplicaMessage> host) {
        if (state.onWriteTimeout(timer)) {
            if (!coordinator.isIdle()) {
                coordinator.end("disk-slow");
                state.stepDown("disk-slow");
            }
        } else if (voter.lateTerm(timer) > 0) {
            // only in tests and labs without the rule POSITION_AFTER_PROMISE
            promiseLate(voter.lateTerm(timer));
        } else if (!state.onSilence(timer) && !learner.onTimer(timer) && !coordinator.onTimer(timer)) {
            state.explain("ignored-timer", "timer", timer);
        }
    }

    /** Ignored, as a timer resends what is lost. */
    @Override
    public void linkUp(NodeId peer, Host<ReplicaMessage> host) {}

    /** Ignored, see {@link #linkUp}. */
    @Override
    public void linkDown(NodeId peer, Host<ReplicaMessage> host) {}

    // ---- asks

    @Override
    public void asked(Ask ask, Host<ReplicaMessage> host) {
        if (ask instanceof ReplicaAsk.Propose propose) {
            coordinator.propose(List.of(propose));
        } else if (ask instanceof ReplicaAsk.ProposeAll all) {
            coordinator.propose(all.proposals());
        } else if (ask instanceof ReplicaAsk.ConfirmRead read) {
            coordinator.confirmRead(read.request());
        } else if (ask instanceof ReplicaAsk.Lead lead) {
            lead(lead.token());
        } else if (ask instanceof ReplicaAsk.EndLead end) {
            endLead(end.token());
        } else if (ask instanceof ReplicaAsk.PrepareHandOff prepare) {
            coordinator.prepareHandOff(prepare.target());
        } else if (ask instanceof ReplicaAsk.Compact compact) {
            state.compact(compact.index());
        } else if (ask instanceof ReplicaAsk.Installed installed) {
            installed(installed.position());
        } else if (ask instanceof ReplicaAsk.Admitted) {
            admitted();
        } else if (ask instanceof ReplicaAsk.Remind remind) {
            remind(remind.peer(), Math.min(remind.lastIndex(), state.commit()));
        } else if (ask instanceof ReplicaAsk.Returned returned) {
            returned(returned.number());
        } else if (ask instanceof ReplicaAsk.Members change) {
            membersChanged(change);
        } else if (ask instanceof ReplicaAsk.CancelHandOff) {
            coordinator.cancelHandOff();
        } else {
            state.explain("ignored-ask", "ask", ask);
        }
    }

    private void returned(long number) {
        if (!state.isBroken() && !state.isContradicted()) {
            postponedToken = 0;
            coordinator.end("returned-from-copy");
            voter.dropPendingAnswers();
            learner.returned(number);
        }
    }

    private void remind(NodeId peer, long index) {
        if (state.roster.contains(peer) && index > 0) {
            state.host.send(peer, ReplicaMessage.LogEndReply.reminder(index));
        }
    }

    private void membersChanged(ReplicaAsk.Members change) {
        state.setMembers(change.members());
        state.explain("members", "voters", change.members().voters());
        coordinator.membersChanged();
        learner.membersChanged(change.isFirstDisk());
    }

    private void installed(Position position) {
        if (position.index() > state.published() && !log.contains(position)) {
            coordinator.beforeInstall(position);
        }
        if (state.install(position)) {
            voter.installed(position);
            learner.advance();
            coordinator.afterInstall();
        }
    }

    private void admitted() {
        if (learner.admit() && postponedToken > 0) {
            long token = postponedToken;
            postponedToken = 0;
            lead(token);
        }
    }

    private void lead(long token) {
        if (learner.status() == ReplicaStart.WAITS) {
            postponedToken = token;
            state.explain("lead-held", "term", token, "reason", "not-admitted");
            return;
        }
        if (token == coordinator.term()) {
            state.explain("ignored-lead", "term", token, "reason", "leads-already");
            return;
        }
        String refusal = learner.canVote()
                ? coordinator.refusal(token)
                : learner.status().word();
        if (refusal != null) {
            state.explain("lead-refused", "term", token, "promised", log.promised(), "reason", refusal);
            if (refusal.equals("term-too-small")) {
                state.reportTermFloor(log.promised());
            }
            state.host.publish(new ReplicaNotice.NotServing(token, refusal));
            if (!learner.canVote() || state.needsSnapshot()) {
                state.stepDown(refusal);
            }
            return;
        }
        coordinator.end("newer-token");
        raisePromise(token);
        coordinator.begin(token);
    }

    private void endLead(long token) {
        if (token == postponedToken) {
            postponedToken = 0;
            return;
        }
        if (token == coordinator.term()) {
            coordinator.end("token-taken-back");
        } else {
            state.explain("ignored-end-lead", "term", token, "leads", coordinator.term());
        }
    }

    // ---- messages

    @Override
    public void received(NodeId from, ReplicaMessage message, Host<ReplicaMessage> host) {
        if (!state.roster.contains(from) || state.isBroken() || message.term() < 1) {
            ignore(from, message, state.isBroken() ? "journal-broken" : message.term() < 1 ? "no-term" : "no-member");
        } else if (message instanceof ReplicaMessage.LogEndRequest request) {
            answerLearner(from, request);
        } else if (message instanceof ReplicaMessage.LogEndReply reply) {
            if (reply.nonce() == 0) {
                reminded(reply.last());
            } else {
                learner.onLogEndReply(from, reply);
            }
        } else if (state.isContradicted()) {
            ignore(from, message, ReplicaNotice.Eligible.CONTRADICTED);
        } else if (message instanceof ReplicaMessage.Promised end && learner.onEnd(from, end)) {
            // the end of another log, not a promise
            state.explain("log-ends", "of", from, "position", end.position());
        } else if (!learner.canCopy()) {
            ignore(from, message, learner.status().word());
        } else if (message instanceof ReplicaMessage.Append append) {
            if (accepts(from, append)) {
                voter.append(from, append);
                learner.advance();
            }
        } else if (message instanceof ReplicaMessage.Install install) {
            if (accepts(from, install)) {
                voter.install(from, install);
                learner.advance();
            }
        } else if (message instanceof ReplicaMessage.Promise promise && learner.canPromiseTo(from)) {
            promise(from, promise);
        } else if (!learner.canVote()) {
            ignore(from, message, learner.status().word());
        } else if (message instanceof ReplicaMessage.Fetch fetch) {
            voter.fetch(from, fetch);
        } else if (message.term() != coordinator.term()) {
            state.explain("ignored-late-answer", "from", from, "term", message.term(), "leads", coordinator.term());
        } else {
            onAnswer(from, message);
        }
    }

    private void ignore(NodeId from, ReplicaMessage message, String reason) {
        state.explain("ignored-message", "from", from, "term", message.term(), "reason", reason);
    }

    private void answerLearner(NodeId from, ReplicaMessage.LogEndRequest request) {
        if (!Long.valueOf(request.nonce()).equals(learners.put(from, request.nonce()))) {
            state.explain("new-disk", "of", from);
            coordinator.onNewDisk(from);
        }
        if (request.waits()) {
            coordinator.appendForLearner();
        }
        state.host.send(
                from,
                new ReplicaMessage.LogEndReply(request.nonce(), log.lastIndex(), log.promised(), learner.canVote()));
        if (request.nonce() >= ReplicaMessage.LogEndRequest.WANTS_POSITION) {
            state.host.send(from, new ReplicaMessage.Promised(request.nonce(), log.lastPosition()));
        }
    }

    private void reminded(long lastIndex) {
        if (learner.remindedOf(lastIndex)) {
            coordinator.end("returned-from-copy");
        }
    }

    /** Handles an answer to this node as the coordinator of that term. */
    private void onAnswer(NodeId from, ReplicaMessage message) {
        if (message instanceof ReplicaMessage.Refused refused) {
            state.explain("term-refused", "by", from, "term", refused.term(), "promised", refused.promised());
            state.reportTermFloor(refused.promised());
        } else if (message instanceof ReplicaMessage.FetchRefused refused) {
            state.reportTermFloor(refused.promised());
        }
        coordinator.onAnswer(from, message);
    }

    /** Whether this coordinator's term is high enough. If so, this node has promised it from now on. */
    private boolean accepts(NodeId from, ReplicaMessage message) {
        if (message.term() > log.promised()) {
            raisePromise(message.term());
            return true;
        }
        if (message.term() == log.promised()) {
            Invariant.check(
                    message.term() != coordinator.term(),
                    "one-holder-per-term",
                    "term " + message.term() + " of " + state.self + " and of " + from);
            return true;
        }
        if (message instanceof ReplicaMessage.Append && !state.enforces(ReplicaRule.REFUSE_SMALLER_TERM)) {
            return true;
        }
        state.explain("refused-term", "from", from, "term", message.term(), "promised", log.promised());
        state.host.send(from, new ReplicaMessage.Refused(message.term(), log.promised()));
        return false;
    }

    private void promise(NodeId from, ReplicaMessage.Promise m) {
        if (m.term() > log.promised() && !state.enforces(ReplicaRule.POSITION_AFTER_PROMISE)) {
            voter.readEarly(from, m.term());
        } else if (accepts(from, m)) {
            voter.onPromiseRequest(from);
        }
    }

    /** Without the rule POSITION_AFTER_PROMISE: gives the promise whose position was read before. */
    private void promiseLate(long newTerm) {
        if (newTerm > log.promised()) {
            raisePromise(newTerm);
            voter.answerLate();
        }
    }

    /** Promises a term above all earlier ones, and ends an own lead with a smaller one. */
    private void raisePromise(long newTerm) {
        if (coordinator.term() > 0 && state.enforces(ReplicaRule.OWN_PROMISE_BINDS)) {
            coordinator.end("promised-higher");
            state.reportTermFloor(newTerm);
        }
        voter.raisePromise(newTerm);
    }

    // ---- state as a value

    @Override
    public Value save() {
        return StateFields.save("replica", this::fields);
    }

    @Override
    public void restore(Value value) {
        StateFields.restore(value, this::fields);
    }

    private void fields(StateFields fields) {
        fields.part("shared", state::fields);
        fields.part("voter", voter::fields);
        fields.part("coordinator", coordinator::fields);
        fields.part("learner", learner::fields);
        postponedToken = fields.number("heldToken", postponedToken);
        fields.byNode("learners", "nonce", "nonce", learners);
    }

    /**
     * Why the members must stay as they are for now; empty if these can replace them. A majority of the present members must have all
     * that is committed: after two changes in a row, no majority would share a node with the one that committed it.
     */
    public String whyMembersStay(Roster next) {
        return coordinator.whyMembersStay(next);
    }

    // ---- for checkers

    /** The log of this node. */
    public ReplicaLog log() {
        return log;
    }

    /** The last index that this node published as committed. */
    public long published() {
        return state.published();
    }

    /** The commit index that this node knows. */
    public long commit() {
        return state.commit();
    }

    /** Whether it may promise terms and lead: not while its disk catches up. */
    public boolean votes() {
        return learner.canVote();
    }

    /** Whether it serves as the coordinator. */
    public boolean serves() {
        return coordinator.serves();
    }

    /** The term that this node leads or else follows. */
    public long term() {
        return coordinator.term() > 0 ? coordinator.term() : voter.followedTerm();
    }

    @Override
    public String toString() {
        return "replica " + state.self + " promised=" + log.promised() + " leads=" + coordinator.term() + " log="
                + log.lastPosition() + " commit=" + state.commit();
    }
}
