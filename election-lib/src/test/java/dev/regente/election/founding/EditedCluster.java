package dev.regente.election.founding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.bully.BullyNominator;
import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.founding.FoundingSettings.Changes;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Nodes with a founding kernel and an election kernel in virtual time, whose settings an operator edits. Connections
 * follow the rules of the greetings. All running nodes can reach each other. The invariants are checked as it runs.
 */
final class EditedCluster {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1000 * MILLI;
    private static final long WRITE = 3 * MILLI;

    private record Due(long nanos, long order, Runnable action) {}

    /** What a node keeps across restarts. */
    static final class Disk {
        final long identity;
        final Map<String, Value> stores = new TreeMap<>();
        /** Stands for an application's log: the number of the cluster from which this disk has data; 0 if it has none. */
        int data;

        Disk(long identity) {
            this.identity = identity;
        }
    }

    final Map<NodeId, Node> running = new TreeMap<>();
    final Map<NodeId, Disk> disks = new TreeMap<>();
    /** What has happened at least once, for a test to count. */
    final Set<String> reached = new TreeSet<>();

    private final boolean isRing;
    private final Changes changes;
    private final boolean hasLog;
    private final SplittableRandom random;
    private final PriorityQueue<Due> queue =
            new PriorityQueue<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::order));
    private final List<String> story = new ArrayList<>();
    private final Map<Lineage, Long> lastTokens = new HashMap<>();
    /** The settings of the node that first planned each lineage. */
    private final Map<Lineage, FoundingSettings> firstPlanners = new HashMap<>();

    /** The lineages with which a node has voted or known a leader. */
    private final Set<Lineage> usedLineages = new HashSet<>();

    private long now;
    private long order;
    private int clusters;
    private Lineage lastToLead = Lineage.UNKNOWN;
    private boolean hasDiverged;

    EditedCluster(boolean isRing, Changes changes, boolean hasLog, long seed) {
        this.isRing = isRing;
        this.changes = changes;
        this.hasLog = hasLog;
        this.random = new SplittableRandom(seed);
        story.add((isRing ? "ring " : "bully ") + changes + (hasLog ? " with a log" : "") + ", seed " + seed);
        repeat();
    }

    // --- the operator

    void start(int id, List<Integer> voters, boolean joins) {
        stop(id);
        note("start " + id + " with " + voters + (joins ? " --join" : ""));
        Node node = new Node(NodeId.of(id), voters, joins);
        running.put(node.id, node);
        node.start();
    }

    void stop(int id) {
        Node node = running.remove(NodeId.of(id));
        if (node != null) {
            note("stop " + id);
            List.copyOf(node.links).forEach(node::disconnect);
        }
    }

    void run(long nanos) {
        long end = now + nanos;
        while (queue.peek().nanos() <= end) {
            Due due = queue.poll();
            now = due.nanos();
            due.action().run();
        }
        now = end;
    }

    /** Takes one step of {@code node add} or {@code node remove} at the leader of this node's cluster. */
    void advanceChange(Node asker, NodeId id, boolean adds) {
        Node leader = running.values().stream()
                .filter(each -> each.leads() && asker.plan().voters().contains(each.id))
                .findFirst()
                .orElse(null);
        if (leader == null) {
            return;
        }
        Configuration current = leader.election.configuration();
        List<Member> members = new ArrayList<>(current == null ? leader.members : current.members());
        Member present =
                members.stream().filter(each -> each.id().equals(id)).findAny().orElse(null);
        if (current != null && adds && present == null) {
            members.add(member(id, Roster.Role.OBSERVER));
        } else if (current != null && adds && !present.votes() && leader.links.contains(running.get(id))) {
            members.set(members.indexOf(present), member(id, Roster.Role.VOTER));
        } else if (current != null && !adds && id.equals(leader.id)) {
            leader.ask(new ElectionAsk.OfferHandOff());
            return;
        } else if (current != null && (adds || !members.remove(present))) {
            return;
        }
        leader.ask(new ElectionAsk.ChangeMembers(members));
    }

    List<Node> leaders() {
        return running.values().stream().filter(Node::leads).toList();
    }

    /** Returns how many clusters have been founded. */
    int clusters() {
        return clusters;
    }

    /** Returns whether two groups were founded apart, or one has led beside or after its successor. */
    boolean hasDiverged() {
        return hasDiverged
                || usedLineages.stream().anyMatch(one -> usedLineages.stream().anyMatch(one::isForeignTo));
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(story);
        running.values()
                .forEach(each -> lines.add(
                        each.founding.report().encode().replace('\n', ' ') + ": " + each.election.explainState(now)));
        return String.join("\n", lines);
    }

    private void note(String line) {
        story.add(now / MILLI + " ms: " + line);
    }

    private void check(boolean holds, String invariant) {
        assertThat(holds).as(() -> invariant + "\n" + this).isTrue();
    }

    private static Member member(NodeId id, Roster.Role role) {
        return new Member(id, role, 0, "host:" + id.number(), 0);
    }

    // --- the machines

    private void after(long nanos, Runnable action) {
        queue.add(new Due(now + nanos, order++, action));
    }

    private void repeat() {
        for (Node one : running.values()) {
            running.values().forEach(other -> connectIfAccepted(one, other));
            if (one.decision.join() != Decision.Join.NO && !one.wasRemoved()) {
                reached.add("join " + one.decision.join());
                advanceChange(one, one.id, true);
            }
            one.decision.toRemove().stream().findFirst().ifPresent(id -> {
                reached.add("removal");
                advanceChange(one, id, false);
            });
        }
        after(random.nextLong(20, 200) * MILLI, this::repeat);
    }

    private void connectIfAccepted(Node one, Node other) {
        if (one == other || one.links.contains(other)) {
            return;
        }
        boolean isChanged = one.election.configuration() != null || other.election.configuration() != null;
        List<NodeId> own = one.plan().voters().order();
        List<NodeId> theirs = other.plan().voters().order();
        boolean agree = isRing ? own.equals(theirs) : Set.copyOf(own).equals(Set.copyOf(theirs));
        if (!one.settings.mayConnectWith(one.plan().voters())
                || !other.settings.mayConnectWith(other.plan().voters())
                || !one.lists(other.id)
                || !(isChanged || (agree && other.lists(one.id)))
                || one.greetedLineage().differsFrom(other.greetedLineage())) {
            return;
        }
        one.links.add(other);
        other.links.add(one);
        one.onLinkUp(other);
        other.onLinkUp(one);
    }

    /** One process. Its parts are connected as in the library. */
    final class Node {
        final NodeId id;
        final FoundingSettings settings;
        final ElectionKernel election;
        final FoundingKernel founding;
        final Disk disk;
        Decision decision;
        /** Whether it has learned that it is among earlier voters, with which it never ran. */
        boolean hasMissedAnEdit;

        private final Set<Node> links = new TreeSet<>(Comparator.comparing(each -> each.id));
        private final Part<ElectionMessage> electionPart;
        private final Part<NodeReport> foundingPart;
        private final ArrayDeque<Runnable> events = new ArrayDeque<>();
        private List<Member> members;
        private Lineage lineage = Lineage.UNKNOWN;
        private Ask progress;
        private NodeReport lastSent;
        /** The last lineage that this node has taken over from a peer. */
        private Lineage seenLineage;

        private long firstTerm;
        /** Since when this node has been a running member of a cluster; negative if it is none. */
        private long memberSince = -1;

        Node(NodeId id, List<Integer> voters, boolean joins) {
            this.id = id;
            members = voters.stream()
                    .map(each -> member(NodeId.of(each), Roster.Role.VOTER))
                    .toList();
            settings = new FoundingSettings(
                    id, members, isRing, changes, hasLog, FoundingSettings.Disk.ORDINARY, joins, 2 * SECOND);
            election = new ElectionKernel(
                    ElectionSettings.of(id, roster(), SafetyLevel.LEASED),
                    isRing ? RingNominator::new : BullyNominator::new);
            founding = new FoundingKernel(settings);
            disk = disks.computeIfAbsent(id, any -> new Disk(random.nextLong(1, Long.MAX_VALUE)));
            electionPart = new Part<>(election) {
                @Override
                public void send(NodeId to, ElectionMessage message) {
                    Node peer = running.get(to);
                    after(MILLI, () -> {
                        if (peer != null && links.contains(peer) && peer.links.contains(Node.this)) {
                            peer.electionPart.deliver(new Event.Received<>(id, message));
                        }
                    });
                }
            };
            foundingPart = new Part<>(founding) {
                @Override
                public void send(NodeId to, NodeReport report) {
                    if (!report.equals(lastSent)) {
                        check(NodeReport.decode(report.encode()).equals(report), "a report survives its encoding");
                        lastSent = report;
                    }
                    after(random.nextLong(1, 30) * MILLI, () -> exchangeReports(to, report));
                }
            };
        }

        Plan plan() {
            return decision.plan();
        }

        boolean leads() {
            return election.isLeader(now);
        }

        boolean isReady() {
            return election.leader() != null && election.findNonVotingReason() == null;
        }

        private boolean wasRemoved() {
            Configuration current = election.configuration();
            return decision.join() == Decision.Join.UNLESS_REMOVED
                    && current != null
                    && current.history().removed().contains(id);
        }

        private Roster roster() {
            return new Configuration(0, 0, members).toRoster(id);
        }

        private boolean lists(NodeId peer) {
            Configuration current = election.configuration();
            return (current == null ? members : current.members())
                    .stream().anyMatch(each -> each.id().equals(peer));
        }

        private Lineage greetedLineage() {
            return election.configuration() == null && plan().voters().members().size() == 1
                    ? Lineage.UNKNOWN
                    : plan().lineage();
        }

        private void start() {
            electionPart.start(TermRecord.STORE);
            firstTerm = election.termRecord().promisedTerm();
            if (firstTerm > 0) {
                Set<NodeId> met =
                        new HashSet<>(election.termRecord().disk().peers().listNodes());
                foundingPart.deliver(new Event.Asked<>(new FoundingAsk.VotedBefore(met)));
            }
            refreshProgress();
            foundingPart.start(FoundingKernel.STORE);
        }

        private void ask(Ask ask) {
            electionPart.deliver(new Event.Asked<>(ask));
        }

        private void tellFounding(Event<NodeReport> event) {
            refreshProgress();
            foundingPart.deliver(event);
        }

        private void refreshProgress() {
            Configuration current = election.configuration();
            Ask next = new FoundingAsk.Progress(
                    election.leader(),
                    election.termRecord().promisedTerm() > firstTerm,
                    current == null ? Voters.UNKNOWN : new Voters(current.members()));
            if (!next.equals(progress)) {
                progress = next;
                foundingPart.deliver(new Event.Asked<>(next));
            }
        }

        private void exchangeReports(NodeId to, NodeReport report) {
            Node peer = running.get(to);
            if (running.get(id) != this) {
                return;
            } else if (peer == null) {
                tellFounding(new Event.Asked<>(new FoundingAsk.NoAnswer(to, false)));
                return;
            }
            peer.tellFounding(new Event.Received<>(id, report));
            if (random.nextInt(50) == 0) {
                FoundingKernel twin = new FoundingKernel(settings);
                twin.restore(founding.save());
                check(twin.report().equals(founding.report()), "the saved state is complete");
            }
            tellFounding(new Event.Received<>(to, peer.founding.report()));
        }

        private void onLinkUp(Node peer) {
            if (election.configuration() != null) {
                ask(new ElectionAsk.TellMembers(peer.id));
            }
            electionPart.deliver(new Event.LinkUp<>(peer.id));
            after(0, () -> tellFounding(new Event.LinkUp<>(peer.id)));
        }

        private void disconnect(Node peer) {
            links.remove(peer);
            peer.links.remove(this);
            for (List<Node> pair : List.of(List.of(this, peer), List.of(peer, this))) {
                pair.get(0).electionPart.deliver(new Event.LinkDown<>(pair.get(1).id));
                after(0, () -> pair.get(0).tellFounding(new Event.LinkDown<>(pair.get(1).id)));
            }
        }

        private void onDecision(Decision next) {
            if (decision == null || !decision.plan().equals(next.plan())) {
                note(id + " plans " + next.plan().voters().order() + " "
                        + next.plan().basis() + " " + next.plan().hold());
            }
            decision = next;
            firstPlanners.putIfAbsent(plan().lineage(), settings);
            if (plan().basis() == Plan.Basis.SEEN) {
                seenLineage = plan().lineage();
                hasMissedAnEdit |= plan().voters().contains(id) && !settings.hasVoters(plan().voters());
            }
            reached.add(plan().hold().toString());
            if (!next.foreign().isEmpty()) {
                reached.add("alarm");
            }
            reached.add(plan().basis().toString());
            boolean hasOtherVoters = !roster().voters().equals(plan().voters().order()) && !next.hasChangedMembers();
            if (hasOtherVoters || lineage.differsFrom(greetedLineage())) {
                long promised = election.termRecord().promisedTerm();
                List.copyOf(links).forEach(this::disconnect);
                events.add(() -> check(
                        election.termRecord().promisedTerm() == promised, "a node casts no vote under a past plan"));
            }
            lineage = greetedLineage();
            if (hasOtherVoters) {
                members = new ArrayList<>(plan().voters().members());
                if (!plan().voters().contains(id)) {
                    members.add(member(id, Roster.Role.OBSERVER));
                }
            }
            String held = plan().hold() == Plan.Hold.NONE && !next.awaitsVote() ? "" : "held";
            ask(new ElectionAsk.Participate(
                    roster().members(), held, plan().hold() == Plan.Hold.NONE && plan().basis() != Plan.Basis.SEEN));
            NodeReport report = founding.report();
            usedLineages.add(report.ranAs());
            boolean isMember = report.stage() == NodeReport.Stage.RUNNING;
            memberSince = !isMember ? -1 : memberSince < 0 ? now : memberSince;
        }

        private void onElectionNotice(Notice notice) {
            if (notice instanceof ElectionNotice.Elected) {
                checkNewLeader();
            }
            Node leader = election.leader() == null ? null : running.get(election.leader());
            if (leader != null && links.contains(leader) && leader.disk.data != 0) {
                // The log is on the disk after a round trip and a write.
                check(disk.data == 0 || disk.data == leader.disk.data, "the logs of two clusters never mix");
                int data = leader.disk.data;
                after(2 * MILLI + WRITE, () -> disk.data = running.get(id) == this ? data : disk.data);
            }
            after(0, this::refreshProgress);
        }

        private void checkNewLeader() {
            long token = election.token();
            note(id + " leads with token " + token);
            links.stream()
                    .filter(peer -> disk.data == 0 && peer.disk.data != 0)
                    .forEach(peer -> disk.data = peer.disk.data);
            boolean isNewGroup = !lastTokens.containsKey(plan().lineage());
            // Only the node that has formed the group can have looked for others before.
            FoundingSettings founder = plan().lineage().equals(seenLineage) ? firstPlanners.get(seenLineage) : settings;
            for (Node other : running.values()) {
                boolean wasReachable = other.memberSince >= 0
                        && now - other.memberSince > 1500 * MILLI
                        && founder.voters().contains(other.id)
                        && !links.contains(other)
                        && other.plan().lineage().differsFrom(plan().lineage());
                check(!(isNewGroup && wasReachable && other.leads()), "no second group forms beside " + other.id);
                check(
                        other == this
                                || !other.leads()
                                || !other.plan().lineage().equals(plan().lineage()),
                        "a group has one leader");
            }
            hasDiverged |= leaders().size() > 1
                    || (plan().lineage().differsFrom(lastToLead)
                            && !plan().lineage().descendsFrom(lastToLead));
            lastToLead = plan().lineage();
            Long before = lastTokens.put(plan().lineage(), token);
            check(before == null || before < token, "a group's tokens grow");
            disk.data = disk.data == 0 ? ++clusters : disk.data;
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
                if (running.get(id) != Node.this) {
                    return;
                }
                events.add(() -> kernel.on(event, this));
                if (events.size() == 1) {
                    for (; !events.isEmpty(); events.poll()) {
                        events.peek().run();
                    }
                }
            }

            @Override
            public long now() {
                return now;
            }

            @Override
            public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
                Object started = new Object();
                timers.put(timer, started);
                long least = Math.max(0, atLeastNanos);
                after(random.nextLong(least, Math.max(least, atMostNanos) + 1), () -> {
                    if (timers.remove(timer, started)) {
                        refreshProgress();
                        deliver(new Event.TimerFired<>(timer));
                    }
                });
            }

            @Override
            public void stopTimer(String timer) {
                timers.remove(timer);
            }

            @Override
            public long persist(String store, Value record) {
                long ticket = ++tickets;
                after(WRITE, () -> {
                    if (running.get(id) == Node.this) {
                        disk.stores.put(store, record);
                        deliver(new Event.Durable<>(ticket));
                    }
                });
                return ticket;
            }

            @Override
            public int choose(String label, int n) {
                return random.nextInt(n);
            }

            @Override
            public void publish(Notice notice) {
                if (notice instanceof Decision it) {
                    onDecision(it);
                } else if (decision != null) {
                    onElectionNotice(notice);
                }
            }

            @Override
            public void explain(Explanation explanation) {}
        }
    }
}
