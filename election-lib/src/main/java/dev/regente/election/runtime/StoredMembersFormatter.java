package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.MemberList.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes the member list that a node has stored on its disk. This list takes precedence over the node's
 * settings, so the class also warns where the two differ.
 */
public final class StoredMembersFormatter {
    private StoredMembersFormatter() {}

    /** Returns the members in the form of the setting {@code peers}. */
    public static String formatAsPeers(List<Member> stored) {
        List<String> peers = new ArrayList<>();
        for (Member each : stored) {
            String role = each.role() == Roster.Role.VOTER ? "" : "/" + MemberCodec.formatRole(each.role());
            String priority = each.priority() == 0 ? "" : "/priority=" + each.priority();
            peers.add(each.id().number() + "=" + each.address() + role + priority);
        }
        return String.join(",", peers);
    }

    /**
     * Compares a node's settings with the stored member list, and returns a warning if the list overrides its role or
     * its priority.
     *
     * @param settings the node's configured number, role, priority and address
     */
    public static List<String> describeOverriddenSettings(Member settings, List<Member> stored) {
        NodeId self = settings.id();
        Optional<Member> own =
                stored.stream().filter(each -> each.id().equals(self)).findFirst();
        List<String> warnings = new ArrayList<>();
        String addAgain = "remove the node and add it again; see \"Add, remove or move a machine\" in"
                + " docs/library/operations.md";
        Member listed = own.orElse(settings);
        if (listed.role() == Roster.Role.WITNESS && settings.role() == Roster.Role.VOTER) {
            warnings.add("the stored list of members makes this node a witness, although its settings make it a voter."
                    + " Mark it as /witness in its peers. Or, to let it lead, " + addAgain);
        } else if (listed.role() == Roster.Role.VOTER
                && settings.role() != Roster.Role.WITNESS
                && listed.priority() != 0
                && settings.priority() == 0) {
            warnings.add("the stored list of members gives this node the priority " + listed.priority()
                    + ", which counts because its own is 0. Give it another priority in its settings. Or, to return"
                    + " to 0, " + addAgain);
        }
        return warnings;
    }
}
