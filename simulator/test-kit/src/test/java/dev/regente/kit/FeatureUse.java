package dev.regente.kit;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.Scenario;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Notes the features that really acted in one run, as opposed to those that were merely drawn. */
final class FeatureUse implements Checker {
    final Set<Feature> acted = EnumSet.noneOf(Feature.class);
    /** The numbers of voters between which a change took place. */
    final Set<Integer> voterCounts = new TreeSet<>();

    private final boolean hasTwoLeases;
    private final Map<NodeId, Long> admittedDisks = new HashMap<>();
    private final Map<NodeId, Set<NodeId>> voters = new HashMap<>();

    FeatureUse(Scenario.Cluster cluster) {
        this.hasTwoLeases = cluster.leaseNanos() != cluster.restartLeaseNanos();
    }

    @Override
    public void after(Occurrence o, World world) {
        if (o.event() == null || !(world.kernel(o.node(), LeaderView.PART) instanceof ElectionKernel kernel)) {
            return;
        }
        TermRecord.Disk disk = kernel.termRecord().disk();
        if (disk.admitted()) {
            admittedDisks.putIfAbsent(o.node(), disk.identity());
        }
        noteIf(Feature.LOST_DISK, admittedDisks.getOrDefault(o.node(), disk.identity()) != disk.identity());
        noteIf(Feature.RESTORED_DISK, disk.returned());
        noteIf(
                Feature.ROLES,
                kernel.acknowledgedTerm() > 0
                        && kernel.roster().member(o.node()).role() == Roster.Role.WITNESS);
        noteIf(
                Feature.LEASE_CHANGE,
                hasTwoLeases
                        && o.message() instanceof ElectionMessage message
                        && message.body() instanceof ElectionMessage.HeartbeatAck
                        && (world.incarnation(o.node()) > 1) != (world.incarnation(o.from()) > 1));
        noteIf(
                Feature.SESSIONS,
                o.event() instanceof Event.Asked<?> asked
                        && asked.ask() instanceof ElectionAsk.Session session
                        && world.incarnation(session.peer()) > 1);
        o.notices().forEach(notice -> noteNotice(o.node(), notice));
    }

    private void noteNotice(NodeId node, Notice notice) {
        if (notice instanceof ElectionNotice.Revoked revoked) {
            noteIf(Feature.TRANSFER, revoked.reason() == ElectionNotice.Reason.HANDED_OFF);
        } else if (notice instanceof ElectionNotice.MembersChanged changed) {
            Set<NodeId> now = changed.memberList().voters();
            Set<NodeId> before = voters.put(node, now);
            if (before != null && !before.equals(now)) {
                acted.add(Feature.MEMBER_CHANGE);
                voterCounts.add(before.size());
                voterCounts.add(now.size());
            }
        }
    }

    private void noteIf(Feature feature, boolean hasActed) {
        if (hasActed) {
            acted.add(feature);
        }
    }
}
