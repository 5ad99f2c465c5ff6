package dev.regente.election.runtime;

import dev.regente.election.confirmation.FoundingKernel;
import dev.regente.election.confirmation.FoundingRecord;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.confirmation.Voters;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.platform.Journal;
import dev.regente.election.platform.RecordStore;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.MemberList.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The records of a {@link StoppedNode}, and what follows from them. */
public record StoredVotes(NodeId id, FoundingRecord founding, List<TermRecord> elections) {

    /**
     * Reads the voters of a single election from a directory in which other files may be damaged. Returns empty if the
     * directory does not tell. The node must not be running in this process.
     */
    static Optional<Voters> readVoters(Path data) {
        try {
            List<Value> votes =
                    RecordStore.readWithoutLocking(data.resolve(TermRecord.SINGLE_ELECTION_FILE + ".record"));
            if (votes.isEmpty()) {
                return Optional.empty();
            }
            MemberList changed = TermRecord.fromValue(votes.get(0)).memberList();
            if (changed != null) {
                return Optional.of(new Voters(changed.members()));
            }
            return Journal.read(data.resolve(FoundingKernel.STORE + ".journal")).stream()
                    .reduce((earlier, later) -> later)
                    .map(record -> FoundingRecord.fromValue(record).voters())
                    .filter(voters -> !voters.isUnknown());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the directory has voted, or has observed a cluster. A voter that was wiped learns the members from any
     * peer, but neither its votes nor the data.
     */
    public boolean hasTakenPart() {
        boolean isObserver = findChangedMembers()
                .map(changed -> changed.member(id).filter(self -> !self.votes()).isPresent())
                .orElse(!founding.voters().contains(id));
        return findVotedTerm() > 0 || (founding.isFormerMember() && (isObserver || wasForced()));
    }

    private boolean wasForced() {
        return founding.lineage().isForced() && founding.voters().isOnly(id);
    }

    /**
     * Returns whether the directory has replaced a lost one, and has only taken over the other voters' term since. A
     * directory that has returned from a copy does that too, but has raised its boot number.
     */
    public boolean isUnusedReplacement() {
        return findVotedTerm() > 0
                && !wasForced()
                && elections.stream().allMatch(each -> each.promisedTo() == null && each.boot() < TermRecord.Disk.LEAP);
    }

    /** Returns whether any election of this node may vote with the directory. */
    public boolean isAdmitted() {
        return elections.stream().anyMatch(each -> each.disk().admitted());
    }

    /** Returns the highest term in which any election of this node has voted. */
    public long findVotedTerm() {
        return elections.stream().mapToLong(TermRecord::promisedTerm).max().orElse(0);
    }

    /** Returns the members that this node last knew; empty if its release did not store them. */
    public List<Member> listMembers() {
        return findChangedMembers()
                .map(MemberList::members)
                .orElse(founding.voters().members());
    }

    private Optional<MemberList> findChangedMembers() {
        return elections.stream()
                .map(TermRecord::memberList)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns the record that makes this node the only voter. Each election must go on from its term floor. */
    public FoundingRecord forceAlone(Member self) {
        long floor = Math.max(findVotedTerm(), founding.termFloor()) + TermRecord.Disk.LEAP;
        List<NodeId> members = listMembers().stream().map(Member::id).toList();
        List<Long> droppedDisks = elections.stream()
                .flatMap(each -> each.listPeerDisks(peer -> members.isEmpty() || members.contains(peer)).stream())
                .distinct()
                .toList();
        return founding.forceAlone(self, droppedDisks, floor);
    }
}
