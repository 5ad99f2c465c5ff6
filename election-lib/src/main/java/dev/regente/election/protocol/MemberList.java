package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Roster.Role;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One version of a cluster's member list, as set by a leader's membership change (rule R14). Before the first change
 * none is stored, and the members come from the settings.
 *
 * <p>The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 *
 * @param term the term of the leader that set this member list
 * @param version a number that grows by one with each change
 * @param members the members, in the order of the ring
 * @param history the earlier versions and the removed members
 */
public record MemberList(long term, long version, List<Member> members, History history) {
    /** The maximum number of members. */
    public static final int MOST_MEMBERS = 64;
    /** The maximum length of a member's address. */
    public static final int MOST_ADDRESS_CHARS = 300;

    /** Copies the list, and refuses one without a node that may lead. */
    public MemberList {
        members = List.copyOf(members);
        ElectionMessage.checkTerm(term);
        if (version < 0 || members.size() > MOST_MEMBERS) {
            throw new IllegalArgumentException("a configuration needs a version of 0 or more and at most "
                    + MOST_MEMBERS + " members, but has version " + version + " and " + members.size() + " members");
        }
        toRoster(members); // Creating the roster also rejects a repeated id.
    }

    /** Creates a member list of which no history is known. */
    public MemberList(long term, long version, List<Member> members) {
        this(term, version, members, History.NONE);
    }

    /**
     * One node of the cluster.
     *
     * @param address the address at which the node listens for other nodes
     * @param identity the random number of the data directory with which the node may vote at once, without the usual
     *     checks for a new directory (rule R13); 0 if no directory is named
     */
    public record Member(NodeId id, Role role, int priority, String address, long identity) {
        /** Refuses an address that is too long. */
        public Member {
            if (address.length() > MOST_ADDRESS_CHARS) {
                throw new IllegalArgumentException("an address may have at most " + MOST_ADDRESS_CHARS
                        + " characters, but has " + address.length());
            }
        }

        /** Returns whether this node has a vote. */
        public boolean votes() {
            return role != Role.OBSERVER;
        }

        /** Returns this voter with the role and priority that it has in {@code election}, and any other member as it is. */
        public Roster.Member findIn(Roster election) {
            return votes() && election.votes(id) ? election.member(id) : new Roster.Member(id, role, priority);
        }
    }

    /** Identifies a member list. Ids are ordered by term, then by version. */
    public record Id(long term, long version) implements Comparable<Id> {
        /** The id of the initial member list, which comes from the settings. */
        public static final Id FIRST = new Id(0, 0);

        /**
         * Returns the number of changes so far. The first change only stores the members of the settings, as version 0.
         */
        public long changeCount() {
            return equals(FIRST) ? 0 : version + 1;
        }

        @Override
        public int compareTo(Id other) {
            return term == other.term ? Long.compare(version, other.version) : Long.compare(term, other.term);
        }
    }

    /** Returns the id of this member list. */
    public Id id() {
        return new Id(term, version);
    }

    /** Returns this member list with the term of a new leader. */
    public MemberList withTerm(long newTerm) {
        return new MemberList(newTerm, version, members, history);
    }

    /** Returns this member list with another history. */
    public MemberList with(History other) {
        return new MemberList(term, version, members, other);
    }

    /**
     * Returns the next version of this member list, with the present version added to its history.
     *
     * @param leadTerm the term of the leader that makes the change
     * @param changed all members after the change
     * @param earlier the ids of nodes that were members at some time, and may be missing from the history
     */
    public MemberList createNextVersion(long leadTerm, List<Member> changed, Collection<NodeId> earlier) {
        List<NodeId> known = new ArrayList<>(earlier);
        known.addAll(extractIds(members));
        return new MemberList(
                leadTerm, version + 1, changed, history.append(createHistoryStep(), known, extractIds(changed)));
    }

    private static List<NodeId> extractIds(List<Member> members) {
        return members.stream().map(Member::id).toList();
    }

    /** Returns the member with this id; empty if there is none. */
    public Optional<Member> member(NodeId id) {
        return members.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /**
     * Returns the history entry for {@code ofVersion}, the current version or an earlier one; null if the entry is not
     * known.
     */
    History.@Nullable Step findHistoryStep(long ofVersion) {
        long back = version - ofVersion;
        List<History.Step> steps = history.steps();
        if (back == 0) {
            return createHistoryStep();
        }
        return back < 0 || back > steps.size() ? null : steps.get(steps.size() - (int) back);
    }

    /**
     * Creates the history entry for this version. Its digest is stored and sent to peers, so the formula must not
     * change.
     */
    private History.Step createHistoryStep() {
        StringBuilder text = new StringBuilder();
        for (Member each : members) {
            text.append(each.id().number() + " " + each.role().name() + " " + each.address() + " " + each.identity());
            text.append('\n');
        }
        Set<NodeId> voters = voters();
        return new History.Step(
                text.toString().hashCode(),
                voters.size() == 1 ? voters.iterator().next() : null);
    }

    /**
     * Returns the members as a roster, for use on the node {@code self}. If that node is no longer a member, it is
     * added as an observer.
     */
    public Roster toRoster(NodeId self) {
        List<Member> all = new ArrayList<>(members);
        if (member(self).isEmpty()) {
            all.add(new Member(self, Role.OBSERVER, 0, "", 0));
        }
        return toRoster(all);
    }

    private static Roster toRoster(List<Member> members) {
        return new Roster(members.stream()
                .map(each -> new Roster.Member(each.id(), each.role(), each.priority()))
                .toList());
    }

    /** Returns the ids of the nodes that vote. */
    public Set<NodeId> voters() {
        Set<NodeId> voters = new TreeSet<>();
        members.stream().filter(Member::votes).forEach(each -> voters.add(each.id()));
        return voters;
    }

    /**
     * Returns true if the two sets of voters differ in at most one voter. That guarantees that every majority of {@code
     * some} shares a voter with every majority of {@code others}.
     */
    public static boolean majoritiesOverlap(Set<NodeId> some, Set<NodeId> others) {
        long alone = some.stream().filter(each -> !others.contains(each)).count();
        return alone + others.stream().filter(each -> !some.contains(each)).count() <= 1;
    }

    /** Returns this member list as plain data. */
    public Value.Rec toValue() {
        Value.Rec rec = Value.rec("configuration")
                .with("term", term)
                .with("version", version)
                .with(
                        "members",
                        Value.seq(
                                members,
                                each -> Value.rec("member")
                                        .with("node", each.id())
                                        .with("role", each.role().name())
                                        .with("priority", each.priority())
                                        .with("address", each.address())
                                        .with("identity", each.identity())));
        return history.equals(History.NONE) ? rec : rec.with("history", history.toValue());
    }

    /** Reads a member list from the plain data of {@link #toValue}. */
    public static MemberList fromValue(Value.Rec rec) {
        List<Member> members = new ArrayList<>();
        for (Value each : rec.seq("members")) {
            Value.Rec member = (Value.Rec) each;
            members.add(new Member(
                    member.node("node"),
                    Role.valueOf(member.text("role")),
                    member.integer("priority"),
                    member.text("address"),
                    member.num("identity")));
        }
        History history = rec.has("history") ? History.fromValue(rec.rec("history")) : History.NONE;
        return new MemberList(rec.num("term"), rec.num("version"), members, history);
    }

    /** Returns a text without the history, which would make the lines of a trace too long. */
    @Override
    public String toString() {
        return "MemberList[term=" + term + ", version=" + version + ", members=" + members + "]";
    }
}
