package dev.regente.election.confirmation;

import static dev.regente.election.confirmation.EditedCluster.MILLI;
import static dev.regente.election.confirmation.EditedCluster.SECOND;

import dev.regente.election.confirmation.EditedCluster.Disk;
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
import dev.regente.election.net.SimulatedConnections;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.nomination.RingNominator;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.MemberList.Member;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** One process of an {@link EditedCluster}: a founding kernel and its elections, connected as in the library. */
final class EditedNode {
    final int machine;
    final NodeId id;
    final FoundingSettings settings;
    /** The only election, or the named one that is always open. */
    final ElectionKernel election;

    final FoundingKernel founding;
    final Disk disk;
    final Map<NodeId, EditedNode> links = new TreeMap<>();
    Decision decision;
    /** Since when this process has reported that it is not new. */
    long memberSince = Long.MAX_VALUE;

    private final EditedCluster cluster;
    private final List<ElectionPart> elections = new ArrayList<>();
    private final ElectionSettings electionSettings;
    private final SimulatedConnections connections;
    private final DecisionApplier applier;
    private final Part<NodeReport> foundingPart;
    private final ArrayDeque<Runnable> events = new ArrayDeque<>();
    /** The events that have arrived during a pause. */
    private final ArrayDeque<Runnable> delayed = new ArrayDeque<>();
    /** For each peer that is being asked: the report on its way, and the latest one that waits for its turn. */
    private final Map<NodeId, List<NodeReport>> inquiries = new TreeMap<>();

    private Ask progress;
    private long highestTerm;
    private long lastWriteEnd;
    private long pauseEnd;
    private long connectsFrom;
    private boolean isHandlingEvents;

    EditedNode(EditedCluster cluster, int machine, List<Integer> peers, boolean joins) {
        this.cluster = cluster;
        this.machine = machine;
        id = EditedCluster.toId(machine);
        disk = cluster.disks.get(machine);
        List<Member> members = peers.stream()
                .map(each -> EditedCluster.member(
                        each, cluster.observers.contains(each) ? Roster.Role.OBSERVER : Roster.Role.VOTER))
                .toList();
        Roster roster = new MemberList(0, 0, members).toRoster(id);
        ElectionSettings usual = RoundTimes.settings(id, roster, SafetyLevel.LEASED);
        electionSettings = new ElectionSettings(
                id, roster, usual.safety(), usual.times(), usual.preemption(), false, disk.identity < 0);
        election = addElection().kernel;
        settings = new FoundingSettings(
                id,
                members,
                cluster.isRing,
                cluster.kind.changes,
                cluster.kind.hasLog,
                disk.declared,
                joins,
                2 * SECOND,
                usual.barrierNanos());
        founding = new FoundingKernel(settings);
        connections = new SimulatedConnections(
                settings, peer -> Optional.ofNullable(links.get(peer)).ifPresent(this::disconnect));
        applier = new DecisionApplier(settings, false, connections);
        foundingPart = new Part<>(founding, FoundingKernel.STORE) {
            @Override
            public void publish(Notice notice) {
                onDecision((Decision) notice);
            }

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

    private ElectionPart addElection() {
        ElectionPart added = new ElectionPart(
                new ElectionKernel(electionSettings, cluster.isRing ? RingNominator::new : BullyNominator::new),
                elections.size());
        elections.add(added);
        return added;
    }

    /** Opens the second named election, which an application may do at any time. */
    void openSecondElection() {
        enqueue(() -> {
            ElectionPart second = addElection();
            second.start(TermRecord.STORE);
            second.follow(decision);
            for (EditedNode peer : links.values()) {
                if (peer.elections.size() > 1) {
                    second.deliver(new Event.LinkUp<>(peer.id));
                    peer.elections.get(1).deliver(new Event.LinkUp<>(id));
                }
            }
        });
    }

    List<ElectionKernel> listElections() {
        return elections.stream().map(each -> each.kernel).toList();
    }

    boolean leadsElection(int index) {
        return index < elections.size() && elections.get(index).kernel.isLeader(cluster.now);
    }

    Plan plan() {
        return decision.plan();
    }

    boolean leads() {
        return election.isLeader(cluster.now);
    }

    boolean isReady() {
        return elections.stream().allMatch(each -> each.kernel.leader() != null && each.kernel.findObstacle() == null);
    }

    boolean isUnderTest() {
        return machine < 10 && !disk.predatesRestore;
    }

    boolean hasStoredAll() {
        return cluster.now > lastWriteEnd;
    }

    boolean isPaused() {
        return cluster.now < pauseEnd;
    }

    List<Member> listMembers() {
        return election.memberList() == null
                ? applier.members()
                : election.memberList().members();
    }

    private Roster roster() {
        return new MemberList(0, 0, applier.members()).toRoster(id);
    }

    private boolean isRunning() {
        return cluster.running.get(machine) == this;
    }

    @Override
    public String toString() {
        return founding.report().encode().replace('\n', ' ').replace("/VOTER/0/host", "") + ": "
                + elections.stream()
                        .map(each -> each.kernel.explainState(cluster.now))
                        .toList();
    }

    // --- the event loop

    void start() {
        if (disk.declared == FoundingSettings.Disk.RESTORED) {
            ask(new ElectionAsk.NewCluster());
        } else if (disk.declared == FoundingSettings.Disk.REPLACEMENT) {
            ask(new ElectionAsk.Replace(false));
        }
        elections.get(0).start(TermRecord.STORE);
        highestTerm = disk.readVotes(id).findVotedTerm();
        if (highestTerm > 0) {
            Set<NodeId> met = cluster.kind == EditedCluster.Kind.NAMED_ELECTIONS
                    ? Set.of()
                    : new HashSet<>(election.termRecord().disk().peers().listNodes());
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
        elections.forEach(each -> each.deliver(new Event.Asked<>(ask)));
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
        elections.forEach(each ->
                highestTerm = Math.max(highestTerm, each.kernel.termRecord().promisedTerm()));
        Ask next = FoundingAsk.Progress.ofAll(elections, ElectionPart::readProgress, highestTerm);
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

    /** Makes no new connection for so long, like a dialler that backs off. Reports are still answered. */
    void delayConnections(long nanos) {
        cluster.note(machine + " connects in " + nanos / MILLI + " ms");
        connectsFrom = cluster.now + nanos;
    }

    void dialPeers() {
        connections.peers().forEach((to, address) -> {
            EditedNode peer = links.containsKey(to) ? null : cluster.reach(machine, address);
            if (peer != null
                    && !peer.isPaused()
                    && cluster.now >= Math.max(connectsFrom, peer.connectsFrom)
                    && !peer.links.containsKey(id)
                    && connections.connectTo(peer.connections)) {
                links.put(peer.id, peer);
                peer.links.put(id, this);
                onLinkUp(peer);
                peer.onLinkUp(this);
            }
        });
    }

    private void onLinkUp(EditedNode peer) {
        if (election.memberList() != null) {
            ask(new ElectionAsk.TellMembers(peer.id));
        }
        elections.stream().limit(peer.elections.size()).forEach(each -> each.deliver(new Event.LinkUp<>(peer.id)));
        cluster.after(0, () -> foundingPart.deliver(new Event.LinkUp<>(peer.id)));
    }

    void disconnect(EditedNode peer) {
        links.remove(peer.id);
        peer.links.remove(id);
        onLinkDown(peer);
        peer.onLinkDown(this);
    }

    private void onLinkDown(EditedNode peer) {
        elections.forEach(each -> each.deliver(new Event.LinkDown<>(peer.id)));
        cluster.after(0, () -> foundingPart.deliver(new Event.LinkDown<>(peer.id)));
    }

    // --- the driver

    void pursueChange() {
        Decision.Edit edit = decision.edit();
        if (decision.asksToJoin(election.termRecord().wasRemoved())) {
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
        List<Member> before = applier.members();
        applier.apply(next);
        if (!before.equals(applier.members())) {
            long promised = election.termRecord().promisedTerm();
            enqueue(() -> cluster.check(
                    election.termRecord().promisedTerm() == promised, "a node casts no vote under a past plan"));
        }
        elections.forEach(each -> each.follow(next));
        cluster.invariants.onDecision(this);
    }

    private final class ElectionPart extends Part<ElectionMessage> {
        private final ElectionKernel kernel;
        private final int index;
        private final long firstTerm;
        private long termFloor;

        ElectionPart(ElectionKernel kernel, int index) {
            super(kernel, TermRecord.STORE + index);
            this.kernel = kernel;
            this.index = index;
            Value stored = disk.stores.get(file);
            firstTerm = stored == null ? 0 : TermRecord.fromValue(stored).promisedTerm();
        }

        void follow(Decision next) {
            if (next.termFloor() > termFloor) {
                termFloor = next.termFloor();
                deliver(new Event.Asked<>(new ElectionAsk.TermFloor(termFloor)));
            }
            deliver(new Event.Asked<>(
                    new ElectionAsk.Participate(roster().members(), next.isHeld() ? "held" : "", next.mayFound())));
        }

        FoundingAsk.Progress readProgress() {
            MemberList current = kernel.memberList();
            return new FoundingAsk.Progress(
                    kernel.leader(),
                    kernel.termRecord().promisedTerm() > firstTerm,
                    current == null ? Voters.UNKNOWN : new Voters(current.members()),
                    highestTerm);
        }

        @Override
        public void send(NodeId to, ElectionMessage message) {
            EditedNode peer = links.get(to);
            cluster.after(MILLI, () -> {
                if (peer != null && links.get(to) == peer && index < peer.elections.size()) {
                    peer.elections.get(index).deliver(new Event.Received<>(id, message));
                }
            });
        }

        @Override
        public void publish(Notice notice) {
            if (notice instanceof ElectionNotice.MembersChanged it) {
                connections.changeMembers(applier.selectPeers(it.memberList().members()));
            } else if (notice instanceof ElectionNotice.Elected) {
                cluster.invariants.onElected(EditedNode.this, index);
            }
            cluster.after(0, () -> enqueue(EditedNode.this::refreshProgress));
        }
    }

    /** Hosts one kernel of this node. */
    private abstract class Part<M> implements Host<M> {
        final String file;
        private final Kernel<M> kernel;
        private final Map<String, Object> timers = new HashMap<>();
        private long tickets;

        Part(Kernel<M> kernel, String file) {
            this.file = file;
            this.kernel = kernel;
        }

        void start(String store) {
            Value last = disk.stores.get(file);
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
                    disk.stores.put(file, record);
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
        public void explain(Explanation explanation) {}
    }
}
