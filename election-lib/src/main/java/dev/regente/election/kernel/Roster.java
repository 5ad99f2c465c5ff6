package dev.regente.election.kernel;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster, each with its role and priority.
 *
 * @param members the members in their configured order, which is also their order in the Ring algorithm; at least one
 *     must have the role {@code VOTER}
 */
public record Roster(List<Member> members) {

    /** The role of a member: what it may do. */
    public enum Role {
        /** Votes and may lead. */
        VOTER,
        /** Votes and never leads. */
        WITNESS,
        /** Does not vote; only learns which node leads. */
        OBSERVER
    }

    /**
     * One configured node.
     *
     * @param priority the preference for this node as leader. A higher priority wins, and a higher id breaks ties, but
     *     a voter never refuses a candidate because of its priority
     */
    public record Member(NodeId id, Role role, int priority) {}

    /** Copies the list, and refuses one with a repeated id or without a node that may lead. */
    public Roster {
        members = List.copyOf(members);
        List<NodeId> seen = new ArrayList<>();
        for (Member member : members) {
            if (seen.contains(member.id())) {
                throw new IllegalArgumentException("node " + member.id() + " is listed twice");
            }
            seen.add(member.id());
        }
        if (members.stream().noneMatch(member -> member.role() == Role.VOTER)) {
            throw new IllegalArgumentException("a cluster needs at least one voter");
        }
    }

    /** Creates a roster of the voters 1 to {@code n}, all with priority 0. */
    public static Roster of(int n) {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= n; i++) {
            members.add(new Member(NodeId.of(i), Role.VOTER, 0));
        }
        return new Roster(members);
    }

    /** Returns the ids of the nodes that vote: voters and witnesses, in configured order. */
    public List<NodeId> voters() {
        List<NodeId> ids = new ArrayList<>();
        for (Member member : members) {
            if (member.role() != Role.OBSERVER) {
                ids.add(member.id());
            }
        }
        return ids;
    }

    /** Returns all members' ids, in configured order. */
    public List<NodeId> ids() {
        List<NodeId> ids = new ArrayList<>();
        members.forEach(member -> ids.add(member.id()));
        return ids;
    }

    /**
     * Returns the size of a majority: more than half of the voters. It is always computed, and cannot be configured.
     */
    public int quorum() {
        int voters = 0;
        for (Member member : members) {
            if (member.role() != Role.OBSERVER) {
                voters++;
            }
        }
        return voters / 2 + 1;
    }

    /** Returns whether the given node is a member. */
    public boolean contains(NodeId id) {
        return find(id) != null;
    }

    /** Returns whether the given node has a vote. */
    public boolean votes(NodeId id) {
        Member member = find(id);
        return member != null && member.role() != Role.OBSERVER;
    }

    /** Returns the member with this id. */
    public Member member(NodeId id) {
        Member member = find(id);
        if (member == null) {
            throw new IllegalArgumentException("node " + id + " is not in the list of the cluster's members");
        }
        return member;
    }

    /**
     * Finds a member, or returns null. This runs for every message, so it first tries a shortcut: members are usually
     * numbered 1 to n in order, which puts node k at index k - 1.
     */
    private @Nullable Member find(NodeId id) {
        long usual = id.number() - 1L;
        if (usual >= 0 && usual < members.size()) {
            Member member = members.get((int) usual);
            if (member.id().equals(id)) {
                return member;
            }
        }
        for (Member member : members) {
            if (member.id().equals(id)) {
                return member;
            }
        }
        return null;
    }

    /** Returns a copy of this roster in which {@code changed} replaces the member with the same id. */
    public Roster with(Member changed) {
        List<Member> all = new ArrayList<>();
        for (Member member : members) {
            all.add(member.id().equals(changed.id()) ? changed : member);
        }
        return new Roster(all);
    }

    /**
     * Returns whether the roster would still have a node that may lead if {@code changed} replaced the member with the
     * same id.
     */
    public boolean couldBeLedWith(Member changed) {
        return changed.role() == Role.VOTER
                || members.stream()
                        .anyMatch(
                                each -> each.role() == Role.VOTER && !each.id().equals(changed.id()));
    }

    /** Returns this roster as plain data, for a protocol's saved state. */
    public Value toValue() {
        return Value.seq(
                members,
                member -> Value.rec("member")
                        .with("node", member.id())
                        .with("role", member.role().name())
                        .with("priority", member.priority()));
    }

    /** Reads a roster from the plain data of {@link #toValue}. */
    public static Roster fromValue(Value value) {
        List<Member> members = new ArrayList<>();
        for (Value each : ((Value.Seq) value).items()) {
            Value.Rec member = (Value.Rec) each;
            members.add(new Member(
                    member.node("node"), Role.valueOf(member.text("role")), Math.toIntExact(member.num("priority"))));
        }
        return new Roster(members);
    }

    /**
     * Returns whether {@code a} is preferred to {@code b} as leader: the higher priority wins, and then the higher id.
     * A node that is not a member ranks below all members.
     */
    public boolean outranks(NodeId a, NodeId b) {
        Member one = find(a);
        Member other = find(b);
        if (one == null || other == null) {
            return one != null;
        }
        return one.priority() == other.priority() ? a.compareTo(b) > 0 : one.priority() > other.priority();
    }
}
