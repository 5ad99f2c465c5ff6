package dev.regente.election.runtime;

import dev.regente.election.confirmation.FoundingKernel;
import dev.regente.election.confirmation.FoundingRecord;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.platform.DataDirectory;
import dev.regente.election.platform.NodeStorage;
import dev.regente.election.platform.StorageException;
import dev.regente.election.platform.Store;
import dev.regente.election.protocol.MemberList.Member;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The data directory of a stopped node, opened to make that node the only voter (rule F5 in {@code
 * docs/internals/protocol/founding.md}). The node cannot start until this is closed. All methods block.
 */
public final class StoppedNode implements AutoCloseable {
    private final DataDirectory.Owner owner;
    private final NodeStorage storage;
    private final Map<Store, TermRecord> elections = new LinkedHashMap<>();
    private Optional<Store> voters = Optional.empty();
    private FoundingRecord record = FoundingRecord.NEW;

    /** Opens the directory, or throws if it is no node's data directory, is damaged, or is in use. */
    public StoppedNode(Path data) throws StorageException {
        owner = DataDirectory.readOwner(data);
        storage = NodeStorage.open(Optional.of(data), owner.cluster(), owner.node());
        try {
            readStores();
        } catch (StorageException | RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    private void readStores() throws StorageException {
        List<Store> stores = new ArrayList<>();
        if (storage.hasStore(TermRecord.SINGLE_ELECTION_FILE)) {
            stores.add(storage.openRecordStore(TermRecord.SINGLE_ELECTION_FILE));
        }
        if (storage.hasStore(TermRecord.NAMED_ELECTIONS_FILE)) {
            storage.openTable(TermRecord.NAMED_ELECTIONS_FILE);
            stores.addAll(storage.listRows());
        }
        stores.forEach(
                store -> store.takeRestored().forEach(value -> elections.put(store, TermRecord.fromValue(value))));
        // The absence of this store marks a directory of release 0.6, so only a change may create it.
        if (storage.hasStore(FoundingKernel.STORE)) {
            voters = Optional.of(openVoters());
            voters.get().takeRestored().forEach(value -> record = FoundingRecord.fromValue(value));
        }
    }

    private Store openVoters() throws StorageException {
        return storage.openJournal(FoundingKernel.STORE, value -> false);
    }

    public String cluster() {
        return owner.cluster();
    }

    public NodeId id() {
        return owner.node();
    }

    /** Returns the records as they were when the directory was opened. */
    public StoredVotes votes() {
        return new StoredVotes(id(), record, List.copyOf(elections.values()));
    }

    public boolean hasNamedElections() {
        return storage.hasStore(TermRecord.NAMED_ELECTIONS_FILE);
    }

    /**
     * Makes this node the only voter, and returns the term above which it leads. The voters are written first: from
     * then on the dropped ones cannot connect, so an interrupted call does no harm, and can be repeated.
     */
    public long forceAlone(Member self) throws StorageException {
        FoundingRecord forced = votes().forceAlone(self);
        long floor = forced.termFloor();
        Store store = voters.isPresent() ? voters.get() : openVoters();
        store.append(List.of(forced.toValue()));
        rewriteElections((each, votes) -> votes.forceAlone(floor, each.copyId()));
        return floor;
    }

    /**
     * Makes the directory {@linkplain StoredVotes#isUnusedReplacement unused} until its node follows a leader, even if the
     * process that has replaced the disk happened to acknowledge one. That acknowledgement stays binding (R3, R5).
     */
    public void markUnusedReplacement() throws StorageException {
        rewriteElections((each, votes) -> votes.withoutRepeatableVote());
    }

    private void rewriteElections(BiFunction<Store, TermRecord, TermRecord> change) throws StorageException {
        Map<Store, List<Value>> byFile = new LinkedHashMap<>();
        elections.forEach((each, votes) -> byFile.computeIfAbsent(each.fileStore(), any -> new ArrayList<>())
                .add(each.toFileEntry(change.apply(each, votes).toValue())));
        for (var file : byFile.entrySet()) {
            file.getKey().append(file.getValue());
        }
    }

    @Override
    public void close() {
        storage.close();
    }
}
