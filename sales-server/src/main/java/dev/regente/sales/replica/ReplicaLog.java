package dev.regente.sales.replica;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Invariant;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One node's copy of the replicated log: its entries, its promised term, and how much of both is already durable on
 * disk. The node refuses leaders whose term is lower than the promised term.
 *
 * <p>Entries and promises are written to one store, the journal, so that their writes stay in order. Each write gets a
 * ticket, which the {@linkplain Host host} later uses to report that the write is durable. A change takes effect in
 * memory at once, but the node tells other nodes about it only after it is durable.
 */
public final class ReplicaLog {
    /** The name of the store on disk. */
    public static final String STORE = "journal";

    /**
     * The name of the journal record that a compaction writes, and that replaces all earlier records. It holds the
     * position before the first remaining entry (the base), the promised term and the remaining entries.
     */
    public static final String COMPACTED = "compacted";

    /**
     * The maximum number of entries that are included when the simulator saves a replica's state. For a longer log only
     * a hash is saved, which can be compared but not restored.
     */
    static final int SAVED_ENTRIES = 256;

    private static final String STATUS = "standing";

    private static final long RESTORED = -1;

    /** The position just before the first entry: START, or the last (committed) entry that a compaction dropped. */
    private Position base = Position.START;

    private long baseHash;
    private long bytes;
    private final List<Entry> entries = new ArrayList<>();
    /**
     * The write ticket of each entry. The parallel array {@link #hashes} holds the hash of the log up to each entry.
     */
    private long[] tickets = new long[16];

    private long[] hashes = new long[16];
    private long lastTicket = RESTORED;
    private long durableTicket = RESTORED;
    private long durableIndex;
    private long promised;
    private long promiseTicket = RESTORED;
    private VotingStatus status;
    /**
     * Identifies the last time that the data directory was found to have been restored from a backup or other copy; 0
     * if that never happened. See {@link dev.regente.election.kernel.Restored#copy}.
     */
    private long copy;

    private boolean onlyBackup;

    /** Rebuilds a log from the records of a journal, to read it outside a running node. */
    public static ReplicaLog fromJournal(List<Value> records) {
        ReplicaLog log = new ReplicaLog();
        log.recover(records);
        return log;
    }

    // ---- reading

    /** Returns whether this log begins at a restored backup, and has never stored an entry. */
    boolean isOnlyBackup() {
        return onlyBackup;
    }

    /** Returns the index of the last entry. If the log holds no entries, returns the index of {@link #base}. */
    public long lastIndex() {
        return base.index() + entries.size();
    }

    /** Returns the position before the first entry: START, or that of the last entry that a compaction dropped. */
    public Position base() {
        return base;
    }

    /** Returns the term at this index, which must not be below the base; 0 at index 0. */
    long termAt(long index) {
        return index == base.index() ? base.term() : entry(index).term();
    }

    /** Returns the entry at this index, which must be above the base. */
    public Entry entry(long index) {
        return entries.get(toOffset(index));
    }

    /** Converts a log index to an offset in {@link #entries} and the parallel arrays. */
    private int toOffset(long index) {
        return Math.toIntExact(index - base.index() - 1);
    }

    Position positionAt(long index) {
        return index == base.index() ? base : new Position(termAt(index), index);
    }

    Position lastPosition() {
        return positionAt(lastIndex());
    }

    /** Returns the index up to which the current entries are on disk. */
    long durableIndex() {
        return durableIndex;
    }

    /**
     * Returns whether the log has an entry with this index and term. If two logs have such an entry in common, all
     * their entries up to it are equal too.
     */
    boolean contains(Position position) {
        return position.index() >= base.index()
                && position.index() <= lastIndex()
                && termAt(position.index()) == position.term();
    }

    /**
     * Returns the first index at which another node's log conflicts with an entry that this node has committed, or 0 if
     * there is no conflict.
     *
     * @param previous the position in the other log that the entries follow; it is checked too
     * @param following the entries of the other log
     * @param commit this node's commit index
     */
    long findFirstConflict(Position previous, List<Entry> following, long commit) {
        if (previous.index() <= commit && !containsOrHasCompacted(previous)) {
            return previous.index();
        }
        long index = previous.index();
        for (Entry entry : following) {
            index++;
            if (index > commit) {
                break;
            }
            if (index > base.index() && index <= lastIndex() && termAt(index) != entry.term()) {
                return index;
            }
        }
        return 0;
    }

    /**
     * Returns whether the log has an entry at {@code position}, or has compacted that index. A compacted entry is
     * committed, so every leader that this node may still follow has the same entry.
     */
    public boolean containsOrHasCompacted(Position position) {
        return position.index() < base.index() || contains(position);
    }

    /**
     * Returns the last position whose index and term do not exceed the given ones, or the base if there is none. A
     * binary search works because terms never decrease along a log.
     */
    Position findLastPositionAtMost(long index, long term) {
        long low = base.index();
        long high = Math.min(Math.max(index, 0), lastIndex());
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (termAt(middle) <= term) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return positionAt(low);
    }

    /**
     * Returns the entries from {@code from} to at most {@code upTo} that fit into one message. The first entry is
     * included even if it alone exceeds the size limit.
     */
    List<Entry> sliceForMessage(long from, long upTo, ReplicaConfig.Limits limits) {
        List<Entry> batch = new ArrayList<>();
        long bytes = 0;
        for (long index = from; index <= upTo && batch.size() < limits.entries(); index++) {
            Entry entry = entry(index);
            bytes += entry.sizeBytes();
            if (!batch.isEmpty() && bytes > limits.bytes()) {
                break;
            }
            batch.add(entry);
        }
        return batch;
    }

    long promisedTerm() {
        return promised;
    }

    boolean isPromiseDurable() {
        return promiseTicket <= durableTicket;
    }

    boolean isAllDurable() {
        return lastTicket <= durableTicket;
    }

    long lastTicket() {
        return lastTicket;
    }

    long durableTicket() {
        return durableTicket;
    }

    /**
     * Returns the stored voting status; null for a new journal, or for a journal from a release that did not store it.
     */
    VotingStatus votingStatus() {
        return status;
    }

    /**
     * Returns the stored value of {@link dev.regente.election.kernel.Restored#copy}; 0 if the data directory was never
     * restored from a copy.
     */
    long restoredCopyId() {
        return copy;
    }

    /**
     * Remembers that the data directory was detected to be a restored copy. The next {@link #writeStatus} makes that
     * durable.
     */
    void setRestoredCopyId(long newest) {
        copy = newest;
    }

    /** Returns whether nothing was ever written to this journal. */
    boolean isNew() {
        return base.index() == 0 && entries.isEmpty() && promised == 0;
    }

    // ---- writing

    void writeStatus(VotingStatus now, Host<ReplicaMessage> host) {
        status = now;
        lastTicket = host.persist(STORE, withRestoredCopyId(Value.rec(STATUS).with("standing", now.name())));
    }

    /**
     * Adds the field {@code copy} to a journal record if the data directory was ever restored from a copy. Otherwise
     * the field is left out, so that the format of the records stays unchanged.
     */
    private Value.Rec withRestoredCopyId(Value.Rec rec) {
        return copy == 0 ? rec : rec.with("copy", copy);
    }

    void writePromise(long term, Host<ReplicaMessage> host) {
        lastTicket = host.persist(STORE, Value.rec("promise").with("term", term));
        promiseTicket = lastTicket;
        promised = term;
    }

    void append(Entry entry, Host<ReplicaMessage> host) {
        long index = lastIndex() + 1;
        lastTicket = host.persist(
                STORE,
                Value.rec("append")
                        .with("index", index)
                        .with("payload", entry.payload())
                        .with("term", entry.term()));
        addEntryInMemory(entry, lastTicket);
    }

    /**
     * Stores entries from a leader's log after {@code previousIndex}. Entries that are already present stay. The log is
     * truncated only at the first entry whose term differs.
     *
     * @param commit this node's commit index; nothing at or below it is ever truncated
     * @param keepEqual whether entries that are already present are kept. It is false only if a test switches off
     *     {@link ReplicaRule#CUT_AT_FIRST_DIFFERENCE}
     */
    void storeEntries(
            long previousIndex, List<Entry> batch, long commit, boolean keepEqual, Host<ReplicaMessage> host) {
        long index = previousIndex;
        boolean equal = keepEqual;
        for (Entry entry : batch) {
            index++;
            if (index <= base.index()) {
                continue;
            }
            if (equal && index <= lastIndex() && termAt(index) == entry.term()) {
                continue;
            }
            equal = false;
            if (index <= lastIndex()) {
                Invariant.check(
                        index > commit,
                        "not-truncated",
                        "cannot truncate the log from entry " + index + ", because entries up to " + commit
                                + " are committed");
                truncate(index);
                lastTicket = host.persist(STORE, Value.rec("truncate").with("from", index));
            }
            append(entry, host);
        }
    }

    /** Marks all writes up to this ticket as durable. Returns false if they were already marked. */
    boolean markDurable(long ticket) {
        if (ticket <= durableTicket) {
            return false;
        }
        durableTicket = ticket;
        while (durableIndex < lastIndex() && tickets[toOffset(durableIndex + 1)] <= ticket) {
            durableIndex++;
        }
        return true;
    }

    private void addEntryInMemory(Entry entry, long ticket) {
        int at = entries.size();
        Invariant.check(
                entry.term() >= termAt(lastIndex()),
                "terms-grow",
                "entry " + (lastIndex() + 1) + " has term " + entry.term()
                        + ", but follows an entry of the higher term " + termAt(lastIndex()));
        if (at == tickets.length) {
            tickets = Arrays.copyOf(tickets, 2 * at);
            hashes = Arrays.copyOf(hashes, 2 * at);
        }
        entries.add(entry);
        onlyBackup = false;
        tickets[at] = ticket;
        hashes[at] = mixIntoHash(
                mixIntoHash(at == 0 ? baseHash : hashes[at - 1], entry.term()), hashPayload(entry.payload()));
        bytes += entry.sizeBytes();
    }

    private void truncate(long from) {
        List<Entry> removed = entries.subList(toOffset(from), entries.size());
        removed.forEach(entry -> bytes -= entry.sizeBytes());
        removed.clear();
        durableIndex = Math.min(durableIndex, from - 1);
    }

    // ---- compaction

    /**
     * Returns the index up to which a compaction may drop entries. The result is at most {@code upTo}, and is low
     * enough to keep the number and size of recent entries that {@code limits} specifies.
     */
    long findCompactableIndex(long upTo, ReplicaConfig.Limits limits) {
        long index = lastIndex();
        long kept = 0;
        while (index > base.index()
                && lastIndex() - index < limits.keptEntries()
                && kept + entry(index).sizeBytes() <= limits.keptBytes()) {
            kept += entry(index).sizeBytes();
            index--;
        }
        return Math.min(index, upTo);
    }

    /** Drops the entries up to this index, and writes one journal record that replaces all earlier records. */
    void compact(long index, boolean keepTerm, Host<ReplicaMessage> host) {
        int cut = toOffset(index) + 1;
        baseHash = hashes[cut - 1];
        base = keepTerm ? positionAt(index) : new Position(0, index);
        List<Entry> removed = entries.subList(0, cut);
        removed.forEach(entry -> bytes -= entry.sizeBytes());
        removed.clear();
        // Allocate new arrays, because the old ones are as large as the log has ever been.
        int size = Math.max(16, 2 * entries.size());
        tickets = Arrays.copyOf(Arrays.copyOfRange(tickets, cut, cut + entries.size()), size);
        hashes = Arrays.copyOf(Arrays.copyOfRange(hashes, cut, cut + entries.size()), size);
        writeCompactedRecord(host);
    }

    /**
     * Discards all entries and continues after a snapshot that the application has durably installed. The discarded
     * entries are either covered by the snapshot or conflict with it.
     *
     * @param isBackup whether the snapshot is a restored backup, and not from another node
     */
    void resetToSnapshot(Position position, boolean isBackup, Host<ReplicaMessage> host) {
        onlyBackup = isBackup;
        entries.clear();
        bytes = 0;
        base = position;
        baseHash = mixIntoHash(position.term(), position.index());
        durableIndex = position.index();
        writeCompactedRecord(host);
    }

    private void writeCompactedRecord(Host<ReplicaMessage> host) {
        Value.Rec rec = onlyBackup ? Value.rec(COMPACTED).with("backup", true) : Value.rec(COMPACTED);
        lastTicket = host.persist(
                STORE,
                withRestoredCopyId(rec.with("base", base.toValue())
                        .with("promised", promised)
                        .with("standing", status == null ? "" : status.name())
                        .with("entries", Value.seq(entries, Entry::toValue))));
    }

    /** Returns the approximate size of the entries. */
    public long sizeBytes() {
        return bytes;
    }

    // ---- restart

    /** Rebuilds the log from the journal after a restart. An inconsistent journal is corrupt and stops the node. */
    void recover(List<Value> records) {
        for (Value record : records) {
            Invariant.check(record instanceof Value.Rec, "journal-readable", record);
            Value.Rec rec = (Value.Rec) record;
            switch (rec.name()) {
                case COMPACTED -> {
                    entries.clear();
                    bytes = 0;
                    base = Position.fromValue(rec.get("base"));
                    onlyBackup = rec.has("backup");
                    baseHash = mixIntoHash(base.term(), base.index());
                    durableIndex = base.index();
                    rec.seq("entries").forEach(entry -> addEntryInMemory(Entry.fromValue(entry), RESTORED));
                    promised = Math.max(promised, rec.num("promised"));
                    readStatus(rec);
                }
                case STATUS -> readStatus(rec);
                case "append" -> {
                    Invariant.check(rec.num("index") == lastIndex() + 1, "journal-in-order", rec);
                    addEntryInMemory(new Entry(rec.num("term"), (Value.Bytes) rec.get("payload")), RESTORED);
                }
                case "truncate" -> {
                    long from = rec.num("from");
                    Invariant.check(from > base.index() && from <= lastIndex(), "journal-in-order", rec);
                    truncate(from);
                }
                case "promise" -> {
                    Invariant.check(rec.num("term") >= promised, "journal-in-order", rec);
                    promised = rec.num("term");
                }
                default -> Invariant.check(false, "journal-readable", rec);
            }
        }
        durableIndex = lastIndex();
    }

    private void readStatus(Value.Rec rec) {
        String name = rec.text("standing");
        status = name.isEmpty() ? null : VotingStatus.valueOf(name);
        copy = rec.has("copy") ? rec.num("copy") : 0;
    }

    // ---- saving and restoring the state

    void saveOrRestoreFields(StateFields fields) {
        base = fields.value("base", base, Position::toValue, Position::fromValue);
        promised = fields.number("promised", promised);
        promiseTicket = fields.number("promiseTicket", isPromiseDurable() ? RESTORED : promiseTicket);
        lastTicket = fields.number("lastTicket", lastTicket);
        durableTicket = fields.number("durableTicket", durableTicket);
        String saved = fields.text("standing", status == null ? "" : status.name());
        status = saved.isEmpty() ? null : VotingStatus.valueOf(saved);
        copy = fields.optional("copy", copy != 0) ? fields.number("copy", copy) : 0;
        onlyBackup = fields.optional("backup", onlyBackup) && fields.flag("backup", true);
        if (fields.saving() && entries.size() > SAVED_ENTRIES) {
            fields.value("last", lastPosition(), Position::toValue, Position::fromValue);
            fields.number("hash", hashes[entries.size() - 1]);
            return;
        }
        if (!fields.saving() && !fields.has("entries")) {
            throw new IllegalArgumentException("Cannot restore this state: a log of more than " + SAVED_ENTRIES
                    + " entries is saved only as a hash");
        }
        List<Entry> all = new ArrayList<>(entries);
        fields.items("entries", all, Entry::toValue, Entry::fromValue);
        List<Long> late = new ArrayList<>();
        for (long index = durableIndex + 1; fields.saving() && index <= lastIndex(); index++) {
            late.add(tickets[toOffset(index)]);
        }
        ReplicaState.saveOrRestoreNumbers(fields, "undurable", late);
        if (!fields.saving()) {
            restoreEntries(all, late);
        }
    }

    /**
     * Replaces all entries with those of a saved state.
     *
     * @param late the write tickets of the last entries, which are not durable yet
     */
    private void restoreEntries(List<Entry> all, List<Long> late) {
        entries.clear();
        bytes = 0;
        baseHash = mixIntoHash(base.term(), base.index());
        int durable = all.size() - late.size();
        for (int i = 0; i < all.size(); i++) {
            addEntryInMemory(all.get(i), i < durable ? RESTORED : late.get(i - durable));
        }
        durableIndex = base.index() + durable;
    }

    private static long hashPayload(Value.Bytes payload) {
        long hash = payload.length();
        for (byte b : payload.toArray()) {
            hash = (hash ^ (b & 0xFF)) * 0x100000001B3L;
        }
        return hash;
    }

    private static long mixIntoHash(long hash, long value) {
        long z = (hash ^ value) * 0xBF58476D1CE4E5B9L + 0x9E3779B97F4A7C15L;
        return (z ^ (z >>> 29)) * 0x94D049BB133111EBL;
    }
}
