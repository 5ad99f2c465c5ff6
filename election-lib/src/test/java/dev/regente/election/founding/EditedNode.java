package dev.regente.election.founding;

import static dev.regente.election.founding.EditedCluster.MILLI;
import static dev.regente.election.founding.EditedCluster.SECOND;

import dev.regente.election.bully.BullyNominator;
import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.founding.EditedCluster.Disk;
import dev.regente.election.founding.Plan.Hold;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.Configuration;
import dev.regente.election.protocol.Configuration.Member;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.SafetyLevel;
import dev.regente.election.ring.RingNominator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One process of an {@link EditedCluster}: a founding kernel and an election kernel, connected as in the library. */
final class EditedNode {
    final int machine;
    final NodeId id;
    final FoundingSettings settings;
    final ElectionKernel election;
    final FoundingKernel founding;
    final Disk disk;
    final Map<NodeId, EditedNode> links = new TreeMap<>();
    Decision decision;
    /** Since when this process has reported that it is not new. */
    long memberSince = Long.MAX_VALUE;

    private final EditedCluster cluster;
    private final Part<ElectionMessage> electionPart;
    private final Part<NodeReport> foundingPart;
    private final ArrayDeque<Runnable> events = new ArrayDeque<>();
    /** The events that have arrived during a pause. */
    private final ArrayDeque<Runnable> delayed = new ArrayDeque<>();
    /** For each peer that is being asked: the report on its way, and the latest one that waits for its turn. */
    private final Map<NodeId, List<NodeReport>> inquiries = new TreeMap<>();

    private List<Member> members;
    private Lineage lineage = Lineage.UNKNOWN;
    private Ask progress;
    private long firstTerm;
    private long lastWriteEnd;
    private long pauseEnd;
    private boolean isHandlingEvents;

    EditedNode(EditedCluster cluster, int machine, List<Integer> peers, boolean joins) {
        this.cluster = cluster;
        this.machine = machine;
        id = EditedCluster.toId(machine);
        disk = cluster.disks.get(machine);
        members = peers.stream()
                .map(each -> EditedCluster.member(each, Roster.Role.VOTER))
                .toList();
        ElectionSettings usual = ElectionSettings.of(id, roster(), SafetyLevel.LEASED);
        election = new ElectionKernel(
                new ElectionSettings(
                        id, roster(), usual.safety(), usual.times(), usual.preemption(), false, disk.identity < 0),
                cluster.isRing ? RingNominator::new : BullyNominator::new);
        settings = new FoundingSettings(
                id,
                members,
                cluster.isRing,
                cluster.kind.changes,
                cluster.kind.hasLog,
                disk.declared,
                joins,
                cluster.foundsOnlyWithAll,
                2 * SECOND,
                usual.barrierNanos());
        founding = new FoundingKernel(settings);
        electionPart = new Part<>(election) {
            @Override
            public void send(NodeId to, ElectionMessage message) {
                EditedNode peer = links.get(to);
                cluster.after(MILLI, () -> {
                    if (peer != null && links.get(to) == peer) {
                        peer.electionPart.deliver(new Event.Received<>(id, message));
                    }
                });
            }
        };
        foundingPart = new Part<>(founding) {
            @Override
            public void send(NodeId to, NodeReport report) {
                if (inquiries
                                .merge(to, List.of(report), (before, any) -> List.of(before.get(0), report))
                                .size()
                        == 1) {
                    String address = founding.listPeers().get(to);
                    cluster.after(drawDelay(), () -> inquire(to, address, report));
                }
            }
        };
    }

    Plan plan() {
        return decision.plan();
    }

    boolean leads() {
        return election.isLeader(cluster.now);
    }

    boolean isReady() {
        return election.leader() != null && election.findObstacle() == null;
    }

    boolean isUnderTest() {
        return machine < 10;
    }

    boolean hasStoredAll() {
        return cluster.now > lastWriteEnd;
    }

    boolean isPaused() {
        return cluster.now < pauseEnd;
    }

    List<Member> listMembers() {
        return election.configuration() == null
                ? members
                : election.configuration().members();
    }

    private Roster roster() {
        return new Configuration(0, 0, members).toRoster(id);
    }

    private boolean isRunning() {
        return cluster.running.get(machine) == this;
    }

    @Override
    public String toString() {
        return founding.report().encode().replace('\n', ' ').replace("/VOTER/0/host", "") + ": "
                + election.explainState(cluster.now);
    }

    // --- the event loop

    void start() {
        if (disk.declared == FoundingSettings.Disk.RESTORED) {
            ask(new ElectionAsk.NewCluster());
        } else if (disk.declared == FoundingSettings.Disk.REPLACEMENT) {
            ask(new ElectionAsk.Replace(false));
        }
        electionPart.start(TermRecord.STORE);
        firstTerm = election.termRecord().promisedTerm();
        if (firstTerm > 0) {
            Set<NodeId> met = new HashSet<>(election.termRecord().disk().peers().listNodes());
            foundingPart.deliver(new Event.Asked<>(new FoundingAsk.VotedBefore(met)));
        }
        foundingPart.start(FoundingKernel.STORE);
    }

    void pause(long nanos) {
        pauseEnd = cluster.now + nanos;
        cluster.after(nanos, () -> {
            while (!isPaused() && !delayed.isEmpty()) {
                enqueue(delayed.poll());
            }
        });
    }

    void ask(Ask ask) {
        electionPart.deliver(new Event.Asked<>(ask));
    }

    private void enqueue(Runnable event) {
        (isPaused() ? delayed : events).add(event);
        if (isRunning() && !isHandlingEvents) {
            isHandlingEvents = true;
            while (!events.isEmpty()) {
                events.poll().run();
            }
            isHandlingEvents = false;
        }
    }

    private void refreshProgress() {
        long term = election.termRecord().promisedTerm();
        Configuration current = election.configuration();
        Ask next = new FoundingAsk.Progress(
                election.leader(),
                term > firstTerm,
                current == null ? Voters.UNKNOWN : new Voters(current.members()),
                term);
        if (!next.equals(progress)) {
            progress = next;
            founding.on(new Event.Asked<>(next), foundingPart);
        }
    }

    // --- the network

    private long drawDelay() {
        return cluster.random.nextLong(1, 20) * MILLI;
    }

    private void inquire(NodeId to, String address, NodeReport report) {
        EditedNode peer = cluster.reach(machine, address);
        if (!isRunning()) {
            return;
        } else if (peer == null || peer.isPaused()) {
            cluster.after(
                    peer == null ? 0 : 2 * SECOND, () -> endInquiry(to, new FoundingAsk.NoAnswer(to, peer != null)));
            return;
        }
        cluster.reports++;
        peer.foundingPart.deliver(new Event.Received<>(id, report));
        NodeReport answer = peer.founding.report();
        if (cluster.random.nextInt(50) == 0) {
            FoundingKernel twin = new FoundingKernel(peer.settings);
            twin.restore(peer.founding.save());
            cluster.check(twin.report().equals(answer), "the saved state is complete");
            cluster.check(NodeReport.decode(answer.encode()).equals(answer), "a report survives its encoding");
        }
        cluster.after(drawDelay(), () -> endInquiry(to, new FoundingAsk.Answer(answer)));
    }

    private void endInquiry(NodeId to, FoundingAsk outcome) {
        List<NodeReport> ended = inquiries.remove(to);
        if (ended.size() > 1 && founding.listPeers().containsKey(to)) {
            foundingPart.send(to, ended.get(1));
        }
        foundingPart.deliver(new Event.Asked<>(outcome));
    }

    void dialPeers() {
        for (Member each : listMembers()) {
            EditedNode peer = links.containsKey(each.id()) ? null : cluster.reach(machine, each.address());
            if (peer != null && !peer.id.equals(id) && !peer.isPaused() && peer.acceptsGreetingOf(this)) {
                links.put(peer.id, peer);
                peer.links.put(id, this);
                onLinkUp(peer);
                peer.onLinkUp(this);
            }
        }
    }

    private boolean acceptsGreetingOf(EditedNode peer) {
        List<NodeId> own = plan().voters().order();
        List<NodeId> theirs = peer.plan().voters().order();
        boolean agree = cluster.isRing ? own.equals(theirs) : Set.copyOf(own).equals(Set.copyOf(theirs));
        boolean isChanged = election.configuration() != null || peer.election.configuration() != null;
        return !links.containsKey(peer.id)
                && (isChanged
                        || (agree && members.stream().anyMatch(each -> each.id().equals(peer.id))))
                && !lineage.differsFrom(peer.lineage)
                && lineage.isForced() == peer.lineage.isForced()
                && mayConnect()
                && peer.mayConnect();
    }

    private boolean mayConnect() {
        return settings.mayConnectWith(plan().voters()) && !plan().isStoppedForGood();
    }

    private void onLinkUp(EditedNode peer) {
        if (election.configuration() != null) {
            ask(new ElectionAsk.TellMembers(peer.id));
        }
        electionPart.deliver(new Event.LinkUp<>(peer.id));
        cluster.after(0, () -> foundingPart.deliver(new Event.LinkUp<>(peer.id)));
    }

    void disconnect(EditedNode peer) {
        links.remove(peer.id);
        peer.links.remove(id);
        onLinkDown(peer);
        peer.onLinkDown(this);
    }

    private void onLinkDown(EditedNode peer) {
        electionPart.deliver(new Event.LinkDown<>(peer.id));
        cluster.after(0, () -> foundingPart.deliver(new Event.LinkDown<>(peer.id)));
    }

    // --- the driver

    void pursueChange() {
        Decision.Edit edit = decision.edit();
        boolean wasRemoved = election.configuration() != null
                && election.configuration().history().removed().contains(id);
        if (edit.join() == Decision.Join.INVITED || (edit.join() == Decision.Join.UNLESS_REMOVED && !wasRemoved)) {
            cluster.reached.add("join " + edit.join());
            cluster.advanceChange(machine, edit.voters(), machine, true);
        }
        edit.toRemove().stream().findFirst().ifPresent(gone -> {
            cluster.reached.add("removal");
            cluster.advanceChange(machine, edit.voters(), gone.number(), false);
        });
    }

    private void onDecision(Decision next) {
        Plan plan = next.plan();
        Decision previous = decision;
        decision = next;
        if (previous == null || !previous.plan().equals(plan)) {
            cluster.note(machine + " plans " + plan.voters().order() + " " + plan.basis() + " " + plan.hold());
        }
        cluster.reached.addAll(List.of(plan.hold().name(), plan.basis().name()));
        boolean hasOtherVoters = !roster().voters().equals(plan.voters().order()) && !next.hasChangedMembers();
        boolean hasOtherLineage = lineage.differsFrom(next.greetedLineage())
                || (next.greetedLineage().isForced() && lineage.isUnknown());
        if (hasOtherVoters || hasOtherLineage || plan.isStoppedForGood()) {
            List.copyOf(links.values()).forEach(this::disconnect);
        }
        lineage = next.greetedLineage();
        if (hasOtherVoters) {
            members = new ArrayList<>(plan.voters().members());
            if (!plan.voters().contains(id)) {
                members.add(EditedCluster.member(machine, Roster.Role.OBSERVER));
            }
            long promised = election.termRecord().promisedTerm();
            enqueue(() -> cluster.check(
                    election.termRecord().promisedTerm() == promised, "a node casts no vote under a past plan"));
        }
        if (next.termFloor() > (previous == null ? 0 : previous.termFloor())) {
            ask(new ElectionAsk.TermFloor(next.termFloor()));
        }
        boolean isFree = plan.hold() == Hold.NONE;
        ask(new ElectionAsk.Participate(
                roster().members(),
                isFree && !next.edit().awaitsVote() ? "" : "held",
                isFree && plan.basis() != Plan.Basis.SEEN));
        cluster.invariants.onDecision(this);
    }

    /** Hosts one kernel of this node. */
    private abstract class Part<M> implements Host<M> {
        private final Kernel<M> kernel;
        private final Map<String, Object> timers = new HashMap<>();
        private long tickets;

        Part(Kernel<M> kernel) {
            this.kernel = kernel;
        }

        void start(String store) {
            Value last = disk.stores.get(store);
            deliver(new Event.Started<>(
                    new Restored(last == null ? Map.of() : Map.of(store, List.of(last))), disk.identity));
        }

        void deliver(Event<M> event) {
            enqueue(() -> handle(event));
        }

        private void handle(Event<M> event) {
            if (kernel instanceof FoundingKernel) {
                refreshProgress();
            }
            kernel.on(event, this);
        }

        @Override
        public long now() {
            return cluster.now;
        }

        @Override
        public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
            Object started = new Object();
            timers.put(timer, started);
            long least = Math.max(0, atLeastNanos);
            cluster.after(
                    cluster.random.nextLong(least, Math.max(least, atMostNanos) + 1),
                    () -> enqueue(() -> {
                        if (timers.remove(timer, started)) {
                            handle(new Event.TimerFired<>(timer));
                        }
                    }));
        }

        @Override
        public void stopTimer(String timer) {
            timers.remove(timer);
        }

        /** A node's writes end in their order, and a crash loses those that have not ended. */
        @Override
        public long persist(String store, Value record) {
            long ticket = ++tickets;
            lastWriteEnd = Math.max(lastWriteEnd, cluster.now + disk.writeNanos);
            cluster.after(lastWriteEnd - cluster.now, () -> {
                if (isRunning()) {
                    disk.stores.put(store, record);
                    deliver(new Event.Durable<>(ticket));
                }
            });
            return ticket;
        }

        @Override
        public int choose(String label, int n) {
            return cluster.random.nextInt(n);
        }

        @Override
        public void publish(Notice notice) {
            if (notice instanceof Decision it) {
                onDecision(it);
            } else if (decision != null) {
                if (notice instanceof ElectionNotice.Elected) {
                    cluster.invariants.onElected(EditedNode.this);
                }
                cluster.after(0, () -> enqueue(EditedNode.this::refreshProgress));
            }
        }

        @Override
        public void explain(Explanation explanation) {}
    }
}
