package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.ValueCodec;
import dev.regente.election.protocol.History;
import dev.regente.election.protocol.MemberList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Keeps a {@link TermRecord} within the size of its store, however many nodes have come and gone. The disk of a former
 * member may be forgotten, because its votes count again only after a change of members that names its disk anew.
 */
final class TermRecordLimits {
    /** The size of the largest record that a data directory can store. */
    static final int MAX_BYTES = 4076;

    /** The room for what differs between nodes, or grows without a change of members: terms, boots and flags. */
    private static final int RESERVE_BYTES = 96;

    /** The room that a list must leave while it has only grown, so that its members can be replaced at any age. */
    private static final int HISTORY_BYTES = 800;

    /** The identity with the longest encoding. */
    private static final long LONGEST_IDENTITY = Long.MAX_VALUE;

    private TermRecordLimits() {}

    /**
     * Returns the record with the disks of the members and of the last {@link History#MOST_REMOVED} removed nodes. It
     * keeps fewer of the latter if the members need the room.
     *
     * @param roster the members if the record has no member list
     */
    static TermRecord forgetOldDisks(TermRecord record, Roster roster) {
        MemberList memberList = record.memberList();
        List<NodeId> removed =
                memberList == null ? List.of() : memberList.history().removed();
        // The oldest come first. A node that the history lacks is older than all that it has.
        List<NodeId> former = record.disk().peers().listNodes().stream()
                .filter(id -> memberList == null
                        ? !roster.contains(id)
                        : memberList.member(id).isEmpty())
                .sorted(Comparator.comparingInt(removed::indexOf))
                .toList();
        TermRecord smaller = record;
        for (int i = 0; i < former.size(); i++) {
            boolean isTooOld = former.size() - i > History.MOST_REMOVED
                    || (removed.size() == History.MOST_REMOVED && !removed.contains(former.get(i)));
            if (!isTooOld && fits(smaller, 0)) {
                break;
            }
            smaller = smaller.with(smaller.disk().withoutPeer(former.get(i)));
        }
        return smaller;
    }

    /** Returns whether a node with this record can store {@code next} and the disks of all its members. */
    static boolean hasRoomFor(TermRecord record, MemberList next) {
        MemberList now = record.memberList();
        if (now != null && next.members().size() < now.members().size()) {
            // A removal frees more than its step of the history takes.
            return true;
        }
        TermRecord.Disk disk = record.disk();
        for (NodeId each : disk.peers().listNodes()) {
            disk = disk.withoutPeer(each);
        }
        List<MemberList.Member> members = new ArrayList<>();
        for (MemberList.Member each : next.members()) {
            if (!each.id().equals(disk.self())) {
                disk = disk.withPeer(
                        each.id(), LONGEST_IDENTITY, record.disk().peers().findRestoredBoot(each.id()));
            }
            // The list names the disk of a member only from the change that gives it a vote.
            boolean isNew = now != null && now.member(each.id()).isEmpty();
            long identity = isNew || each.identity() != 0 ? LONGEST_IDENTITY : 0;
            members.add(new MemberList.Member(each.id(), each.role(), each.priority(), each.address(), identity));
        }
        MemberList largest = new MemberList(next.term(), next.version(), members);
        // After a removal, an addition can be a return to the earlier size, so it may use all the room.
        boolean hasOnlyGrown = now != null
                && next.members().size() > now.members().size()
                && now.history().removed().isEmpty();
        return hasOnlyGrown
                ? fits(record.with(disk).with(largest), HISTORY_BYTES)
                : fits(record.with(disk).with(largest.with(next.history())), 0);
    }

    private static boolean fits(TermRecord record, int extraBytes) {
        return ValueCodec.encode(record.toValue()).length + extraBytes + RESERVE_BYTES <= MAX_BYTES;
    }
}
