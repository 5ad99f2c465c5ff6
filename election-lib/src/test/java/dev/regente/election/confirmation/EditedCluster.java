package dev.regente.election.confirmation;

import dev.regente.election.confirmation.FoundingSettings.Changes;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.MemberList.Member;
import dev.regente.election.runtime.StoredVotes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Machines in virtual time, whose settings an operator edits while the network, the processes and the disks fail.
 * Machines 1 to 9 are the cluster under test. Machines 11 to 19 have the same node numbers, and form a second cluster.
 */
final class EditedCluster {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1000 * MILLI;

    /** The kinds of nodes for which the founding rules differ. */
    enum Kind {
        PLAIN(Changes.BY_LEADER, false, FoundingSettings.Disk.ORDINARY),
        WITH_LOG(Changes.BY_LEADER, true, FoundingSettings.Disk.ORDINARY),
        RESTORED(Changes.BY_LEADER, true, FoundingSettings.Disk.RESTORED),
        NAMED_ELECTIONS(Changes.AT_FULL_STOP, false, FoundingSettings.Disk.ORDINARY),
        FIXED_ATTACHMENT(Changes.SETTINGS_ONLY, true, FoundingSettings.Disk.ORDINARY),
        DISKLESS(Changes.AT_FULL_STOP, false, FoundingSettings.Disk.NONE);

        final Changes changes;
        final boolean hasLog;
        final FoundingSettings.Disk disk;

        Kind(Changes changes, boolean hasLog, FoundingSettings.Disk disk) {
            this.changes = changes;
            this.hasLog = hasLog;
            this.disk = disk;
        }
    }

    private record Due(long nanos, long order, Runnable action) {}

    /** What a machine keeps across restarts. */
    static final class Disk {
        final long identity;
        final Map<String, Value> stores = new TreeMap<>();
        FoundingSettings.Disk declared;
        long writeNanos = 3 * MILLI;
        /** The end of the application's log; null if that is empty. */
        FoundingInvariants.Entry last;
        /** Whether a restore has begun a new cluster since this disk was created. */
        boolean predatesRestore;

        Disk(long identity, FoundingSettings.Disk declared) {
            this.identity = identity;
            this.declared = declared;
        }

        StoredVotes readVotes(NodeId id) {
            Map<String, Value> elections = new TreeMap<>(stores);
            Value voters = elections.remove(FoundingKernel.STORE);
            return new StoredVotes(
                    id,
                    voters == null ? FoundingRecord.NEW : FoundingRecord.fromValue(voters),
                    elections.values().stream().map(TermRecord::fromValue).toList());
        }
    }

    final Kind kind;
    final boolean isRing;
    final SplittableRandom random;
    final Map<Integer, EditedNode> running = new TreeMap<>();
    final Map<Integer, Disk> disks = new TreeMap<>();
    /** The machines that have lost a disk. */
    final Set<Integer> wiped = new TreeSet<>();
    /** The machines that have raised the alarm of another cluster. */
    final Set<Integer> alarmed = new TreeSet<>();
    /** What has happened at least once, for a test to count. */
    final Set<String> reached = new TreeSet<>();

    FoundingInvariants invariants = new FoundingInvariants(this);
    /** The machines whose settings declare each new disk a replacement, even if they have lost nothing. */
    Set<Integer> declaresReplacement = Set.of();
    /** The machines that all lists of peers name as observers. */
    Set<Integer> observers = Set.of();
    /** How many reports have arrived. */
    long reports;

    long now;
    /** When the last partition or pause has ended, or will end. */
    long calmSince;

    private final PriorityQueue<Due> queue =
            new PriorityQueue<>(Comparator.comparingLong(Due::nanos).thenComparingLong(Due::order));
    private final List<String> story = new ArrayList<>();
    private Set<Integer> cutOff = Set.of();
    private long order;

    EditedCluster(Kind kind, boolean isRing, long seed) {
        this.kind = kind;
        this.isRing = isRing;
        this.random = new SplittableRandom(seed);
        story.add((isRing ? "ring " : "bully ") + kind + ", seed " + seed);
        repeat();
    }

    // --- the operator

    /** Starts or restarts a machine, with these machines as its peers. */
    void start(int machine, List<Integer> peers, boolean joins) {
        stop(machine);
        note("start " + machine + " with " + peers + (joins ? " --join" : ""));
        if (kind == Kind.DISKLESS) {
            disks.put(machine, new Disk(-random.nextLong(1, Long.MAX_VALUE), kind.disk));
        }
        disks.computeIfAbsent(
                machine, any -> new Disk(random.nextLong(2, Long.MAX_VALUE), declareDisk(machine, peers)));
        EditedNode node = new EditedNode(this, machine, peers, joins);
        running.put(machine, node);
        node.start();
        if (kind == Kind.NAMED_ELECTIONS) {
            after(random.nextBoolean() ? 0 : random.nextLong(3 * SECOND), node::openSecondElection);
        }
    }

    /** Only the first machines of a restored cluster have the backup, and a replacement never founds a cluster alone. */
    private FoundingSettings.Disk declareDisk(int machine, List<Integer> peers) {
        if (now == 0 && kind.disk != FoundingSettings.Disk.ORDINARY) {
            return kind.disk;
        } else if (!declaresReplacement.contains(machine) || peers.size() == 1) {
            return FoundingSettings.Disk.ORDINARY;
        }
        note(machine + " declares a replacement");
        if (now > 0 && !wiped.contains(machine)) {
            reached.add("added as a replacement");
        }
        return FoundingSettings.Disk.REPLACEMENT;
    }

    void stop(int machine) {
        EditedNode node = running.get(machine);
        if (node != null) {
            invariants.beforeStop(node);
            running.remove(machine);
            note("stop " + machine);
            List.copyOf(node.links.values()).forEach(node::disconnect);
            invariants.onStopped();
        }
    }

    void stopAll() {
        nodes().forEach(each -> stop(each.machine));
    }

    /** Writes what {@code regente node force-alone} writes. */
    void forceAlone(int machine) {
        stop(machine);
        note("force " + machine);
        reached.add("force");
        Disk disk = disks.get(machine);
        StoredVotes votes = disk.readVotes(toId(machine));
        check(votes.hasTakenPart(), "the command accepts this node");
        FoundingRecord forced = votes.forceAlone(member(machine, Roster.Role.VOTER));
        disk.stores.replaceAll((file, stored) -> file.equals(FoundingKernel.STORE)
                ? forced.toValue()
                : TermRecord.fromValue(stored).forceAlone(forced.termFloor(), 0).toValue());
        invariants.onForced(toId(machine), disk, votes, forced.lineage());
    }

    /** From now on the promises are those of a new cluster, and the present disks are no part of it. */
    void beginRestore() {
        disks.values().forEach(disk -> disk.predatesRestore = true);
        invariants = new FoundingInvariants(this);
    }

    /** Gives a machine a new disk with a backup. */
    void restore(int machine) {
        stop(machine);
        note("restore " + machine);
        disks.put(machine, new Disk(random.nextLong(2, Long.MAX_VALUE), FoundingSettings.Disk.RESTORED));
    }

    /** Takes one step of {@code node add} or {@code node remove} at the leader that these voters know. */
    void advanceChange(int asker, Voters voters, int machine, boolean adds) {
        EditedNode leader = voters.members().stream()
                .map(each -> reach(asker, each.address()))
                .filter(each -> each != null && each.election.leader() != null)
                .map(each -> each.leads() ? each : each.links.get(each.election.leader()))
                .filter(each -> each != null && each.leads())
                .findFirst()
                .orElse(null);
        if (leader == null || !invariants.commitEntry(leader)) {
            return;
        }
        NodeId id = toId(machine);
        boolean isStored = leader.election.memberList() != null;
        List<Member> members = new ArrayList<>(leader.listMembers());
        Member present =
                members.stream().filter(each -> each.id().equals(id)).findAny().orElse(null);
        if (isStored && adds && present == null) {
            members.add(member(machine, Roster.Role.OBSERVER));
        } else if (isStored && adds && !present.votes() && leader.links.containsKey(id)) {
            long disk = wiped.contains(machine) ? disks.get(machine).identity : 0;
            members.set(members.indexOf(present), new Member(id, Roster.Role.VOTER, 0, present.address(), disk));
        } else if (isStored && !adds && id.equals(leader.id)) {
            leader.ask(new ElectionAsk.OfferHandOff());
            return;
        } else if (isStored && (adds || !members.remove(present))) {
            return;
        }
        leader.ask(new ElectionAsk.ChangeMembers(members));
    }

    // --- faults

    /** Cuts these machines off from the others; the empty set heals. */
    void partition(Set<Integer> machines) {
        note("partition " + new TreeSet<>(machines));
        calmSince = !machines.isEmpty() ? Long.MAX_VALUE : cutOff.isEmpty() ? calmSince : now;
        cutOff = machines;
        for (EditedNode one : running.values()) {
            List.copyOf(one.links.values()).stream()
                    .filter(other -> isCut(one.machine, other.machine))
                    .forEach(one::disconnect);
        }
    }

    void pause(int machine, long nanos) {
        if (running.containsKey(machine)) {
            note("pause " + machine + " for " + nanos / MILLI + " ms");
            reached.add("pause");
            calmSince = Math.max(calmSince, now + nanos);
            running.get(machine).pause(nanos);
        }
    }

    void wipe(int machine) {
        stop(machine);
        note("wipe " + machine);
        if (disks.remove(machine) != null) {
            wiped.add(machine);
        }
    }

    // --- time and the network

    void run(long nanos) {
        long end = now + nanos;
        while (queue.peek().nanos() <= end) {
            Due due = queue.poll();
            now = due.nanos();
            due.action().run();
        }
        now = end;
    }

    void after(long nanos, Runnable action) {
        queue.add(new Due(now + nanos, order++, action));
    }

    private void repeat() {
        for (EditedNode one : running.values()) {
            if (!one.isPaused()) {
                one.dialPeers();
                one.pursueChange();
                invariants.commitEntry(one);
            }
        }
        after(random.nextLong(20, 200) * MILLI, this::repeat);
    }

    /** Returns the process that accepts a machine's connection to this address; null if none does. */
    EditedNode reach(int from, String address) {
        int machine = Integer.parseInt(address.substring("host:".length()));
        return isCut(from, machine) ? null : running.get(machine);
    }

    private boolean isCut(int one, int other) {
        return cutOff.contains(one) != cutOff.contains(other);
    }

    static NodeId toId(int machine) {
        return NodeId.of(machine % 10);
    }

    static Member member(int machine, Roster.Role role) {
        return new Member(toId(machine), role, 0, "host:" + machine, 0);
    }

    // --- queries

    /** Returns the running nodes of the cluster under test. */
    List<EditedNode> nodes() {
        return running.values().stream().filter(EditedNode::isUnderTest).toList();
    }

    List<EditedNode> leaders() {
        return nodes().stream().filter(EditedNode::leads).toList();
    }

    /** Returns whether these machines run, know a leader, vote, and know no other voters. */
    boolean areReadyVoters(List<Integer> machines) {
        Set<NodeId> ids =
                new TreeSet<>(machines.stream().map(EditedCluster::toId).toList());
        return machines.stream()
                .map(running::get)
                .allMatch(each -> each != null
                        && each.isReady()
                        && each.plan().voters().ids().equals(ids));
    }

    void note(String line) {
        story.add(now / MILLI + " ms: " + line);
    }

    void check(boolean holds, String invariant) {
        if (!holds) {
            throw new AssertionError(invariant + "\n" + this);
        }
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(story);
        running.values().forEach(each -> lines.add(each.toString()));
        return String.join("\n", lines);
    }
}
