package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.MemberList.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The members that vote, with their addresses, in the order of the ring. The list is empty if they are unknown. */
public record Voters(List<Member> members) {
    public static final Voters UNKNOWN = new Voters(List.of());

    /** Keeps only the members that vote. */
    public Voters {
        List<Member> voting = new ArrayList<>();
        for (Member each : members) {
            if (each.votes()) {
                voting.add(
                        each.identity() == 0
                                ? each
                                : new Member(each.id(), each.role(), each.priority(), each.address(), 0));
            }
        }
        members = List.copyOf(voting);
    }

    public boolean isUnknown() {
        return members.isEmpty();
    }

    /** Returns the ids in the order of the ring. */
    public List<NodeId> order() {
        return members.stream().map(Member::id).toList();
    }

    /** Returns the ids as a new sorted set. */
    public Set<NodeId> ids() {
        Set<NodeId> ids = new TreeSet<>();
        members.forEach(each -> ids.add(each.id()));
        return ids;
    }

    public boolean contains(NodeId id) {
        return members.stream().anyMatch(each -> each.id().equals(id));
    }

    public boolean isOnly(NodeId id) {
        return members.size() == 1 && contains(id);
    }

    int quorum() {
        return members.size() / 2 + 1;
    }

    public boolean hasMajorityAmong(Collection<NodeId> ids) {
        return members.stream().filter(each -> ids.contains(each.id())).count() >= quorum();
    }

    boolean canElect() {
        return members.stream().anyMatch(each -> each.role() == Roster.Role.VOTER);
    }

    /** Returns whether {@code others} has all of these voters, and more. */
    boolean isPartOf(Voters others) {
        return !isUnknown()
                && members.size() < others.members.size()
                && others.ids().containsAll(ids());
    }

    /** Returns whether this is a single voter, and {@code others} has it too. */
    boolean isOneOf(Voters others) {
        return members.size() == 1 && others.contains(members.get(0).id());
    }

    /** Returns those of these voters that are among {@code ids}. */
    Voters retain(Collection<NodeId> ids) {
        return new Voters(
                members.stream().filter(each -> ids.contains(each.id())).toList());
    }

    /** Returns the ids of these voters that are not among {@code others}. */
    public Set<NodeId> without(Voters others) {
        Set<NodeId> ids = ids();
        ids.removeAll(others.ids());
        return ids;
    }

    /** Returns these voters with the addresses that {@code settings} gives for them, as far as it lists them. */
    Voters withAddressesOf(List<Member> settings) {
        List<Member> moved = new ArrayList<>();
        for (Member each : members) {
            String address = settings.stream()
                    .filter(listed -> listed.id().equals(each.id()))
                    .map(Member::address)
                    .findFirst()
                    .orElse(each.address());
            moved.add(new Member(each.id(), each.role(), each.priority(), address, 0));
        }
        return new Voters(moved);
    }

    /** Returns a text such as {@code 1/VOTER/0/10.0.0.1:7101,2/WITNESS/0/10.0.0.2:7101}, which is stored and sent. */
    String encode() {
        return members.stream()
                .map(each -> each.id().number() + "/" + each.role() + "/" + each.priority() + "/" + each.address())
                .collect(Collectors.joining(","));
    }

    /**
     * Reads a text of {@link #encode}.
     *
     * @throws IllegalArgumentException if it is no valid list of voters
     */
    static Voters decode(String text) {
        if (text.isEmpty()) {
            return UNKNOWN;
        }
        List<Member> members = new ArrayList<>();
        for (String entry : text.split(",", -1)) {
            String[] parts = entry.split("/", 4);
            if (parts.length < 4) {
                throw new IllegalArgumentException("'" + entry + "' is not a voter");
            }
            NodeId id = NodeId.of(Integer.parseInt(parts[0]));
            members.add(new Member(id, Roster.Role.valueOf(parts[1]), Integer.parseInt(parts[2]), parts[3], 0));
        }
        // A member list checks the size of the list, that no id is repeated, and that some node may lead.
        return new Voters(new MemberList(0, 0, members).members());
    }
}
