package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Roster.Member;
import dev.regente.election.kernel.Roster.Role;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.LocalNode;
import dev.regente.election.protocol.MemberList;
import java.util.List;
import java.util.TreeMap;

/**
 * Combines the list of members with each node's own settings, which a peer reports when it connects. The list decides who
 * votes. A node's settings decide its priority, and can make it a witness. The result is {@link LocalNode#roster}, and is
 * never stored.
 *
 * <p>A list that a change of members has stored also keeps its witnesses, and its priorities for nodes whose own is 0. If
 * all of its possible leaders are witnesses by their settings, they may lead, because only a leader can add another node.
 */
final class MemberRoles {
    /** The priority of an observer that becomes a witness when it gets a vote. */
    private static final int NEVER = Integer.MIN_VALUE;

    private final LocalNode node;
    private final Voter voter;
    private final TreeMap<NodeId, Member> reports = new TreeMap<>();

    MemberRoles(LocalNode node, Voter voter) {
        this.node = node;
        this.voter = voter;
    }

    /** Switches to a list that no change of members has stored. */
    void useFirstList(Roster listed) {
        node.setMembers(listed);
        reports.values().forEach(this::applyToFirstList);
    }

    void useStoredList(MemberList stored) {
        List<Member> listed = stored.toRoster(node.self()).members();
        boolean hasCandidate = listed.stream().anyMatch(each -> combine(each).role() == Role.VOTER);
        node.setMembers(
                hasCandidate ? new Roster(listed.stream().map(this::combine).toList()) : new Roster(listed));
    }

    /** Applies what a peer says of itself, now and to later lists. */
    void recordReport(Member peer) {
        reports.keySet()
                .removeIf(id ->
                        !node.roster().contains(id) && !node.connectedPeers().contains(id));
        reports.put(peer.id(), peer);
        MemberList stored = voter.termRecord().memberList();
        if (stored == null) {
            applyToFirstList(peer);
        } else {
            useStoredList(stored);
        }
    }

    private void applyToFirstList(Member peer) {
        Roster roster = node.roster();
        if (!roster.contains(peer.id()) || (peer.role() == Role.OBSERVER) == roster.votes(peer.id())) {
            node.explain("ignored-member", "peer", peer);
        } else if (!roster.couldBeLedWith(peer)) {
            node.explain("ignored-member", "peer", peer, "reason", "nobody-could-lead");
        } else {
            node.updateMember(peer);
        }
    }

    private Member combine(Member listed) {
        NodeId id = listed.id();
        Member own = id.equals(node.self()) ? node.settings().roster().member(id) : reports.getOrDefault(id, listed);
        boolean neverLeads = own.role() == Role.WITNESS || own.priority() == NEVER;
        return new Member(
                id,
                neverLeads && listed.role() == Role.VOTER ? Role.WITNESS : listed.role(),
                own.priority() == 0 || own.priority() == NEVER ? listed.priority() : own.priority());
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        if (state.optional("reports", !reports.isEmpty())) {
            state.byNode(
                    "reports",
                    "of",
                    reports,
                    (rec, peer) -> rec.with("role", peer.role().name()).with("priority", peer.priority()),
                    rec -> new Member(rec.node("node"), Role.valueOf(rec.text("role")), rec.integer("priority")));
        } else {
            reports.clear();
        }
    }
}
