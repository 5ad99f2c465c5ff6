package dev.regente.election.platform;

import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A table of named rows in one write-ahead log ({@link Journal}). Each row is a {@link Store} that keeps only its last
 * record, such as a node's votes in one election. Simultaneous writes of many rows need only one fsync. The guarantees
 * are those of the journal: a record is never lost after its fsync, a partial write is dropped, and damage is refused.
 *
 * <p>When the file is several times larger than its rows, all rows are written as one snapshot to a new file. A row is
 * never deleted, because it holds an election's votes, which are binding for as long as the directory exists.
 *
 * <p>Only one thread may write; {@link #openRow} is thread-safe.
 */
public final class RecordTable implements Store {
    /** The maximum number of rows. */
    public static final int MAX_ROWS = 65_536;

    /** The maximum length of a record in bytes. */
    public static final int MAX_BYTES = 4076;

    private static final int MAX_NAME_CHARS = 64;
    private static final String ROW = "row";
    private static final String ALL = "all-rows";
    /**
     * The file is compacted when it has at least this many bytes, and is at least {@link #GROWTH_FACTOR} times as large
     * as its current rows.
     */
    private static final long MIN_GROWTH = 1024 * 1024;

    private static final int GROWTH_FACTOR = 4;

    private final Journal journal;
    private final long minGrowth;
    /** For each row name, the last durable entry, which holds the name and the encoded record. */
    private final Map<String, Value.Rec> rows = new ConcurrentSkipListMap<>();

    /** The estimated size of the file. */
    private long estimatedBytes;

    private RecordTable(Journal journal, long minGrowth) {
        this.journal = journal;
        this.minGrowth = minGrowth;
    }

    /** Returns whether this record of the journal is a snapshot of all rows. */
    static boolean isSnapshot(Value value) {
        return value instanceof Value.Rec rec && rec.name().equals(ALL);
    }

    /** Reads a table from a journal, which the table will close. */
    static RecordTable fromJournal(Journal journal) throws StorageException {
        return fromJournal(journal, MIN_GROWTH);
    }

    static RecordTable fromJournal(Journal journal, long minGrowth) throws StorageException {
        RecordTable table = new RecordTable(journal, minGrowth);
        for (Value value : journal.takeRestored()) {
            table.restoreRows(value);
        }
        return table;
    }

    private void restoreRows(Value value) throws StorageException {
        try {
            Value.Rec rec = (Value.Rec) value;
            for (Value entry : isSnapshot(rec) ? rec.seq("rows") : List.of(rec)) {
                estimatedBytes += estimateBytes(List.of((Value.Rec) entry));
                // Decode the record, so that an unreadable one is refused now and not when the row is opened.
                decodeRecord((Value.Rec) entry);
                rows.put(((Value.Rec) entry).text("name"), (Value.Rec) entry);
            }
        } catch (ClassCastException | IllegalArgumentException e) {
            throw new StorageException(
                    "the shared record file of the elections contains a record that this version cannot read: "
                            + e.getMessage());
        }
    }

    private static Value decodeRecord(Value.Rec entry) {
        return ValueCodec.decode((Value.Bytes) entry.get("record"));
    }

    /** Estimates the size of these entries in the file, including their names and their share of the batch overhead. */
    private static long estimateBytes(Collection<Value.Rec> entries) {
        return entries.stream()
                .mapToLong(entry -> ((Value.Bytes) entry.get("record")).length() + 64L)
                .sum();
    }

    /**
     * Returns a row as a store that keeps only its last record. Closing it does nothing, because the table owns the
     * file.
     *
     * @param name the name of the row, of 1 to 64 characters
     * @throws IllegalArgumentException if the name is empty or too long
     * @throws StorageException if the row is new and the table is full
     */
    public Store openRow(String name) throws StorageException {
        if (name.isEmpty() || name.length() > MAX_NAME_CHARS) {
            throw new IllegalArgumentException("the name of an election in the shared record file must have 1 to "
                    + MAX_NAME_CHARS + " characters, not " + name.length());
        }
        if (rows.size() >= MAX_ROWS && !rows.containsKey(name)) {
            throw new StorageException("the shared record file of the elections has at most " + MAX_ROWS
                    + " rows, and rows are never deleted: there is no room for '" + name + "'");
        }
        return new Row(name);
    }

    List<Store> listRows() {
        return rows.keySet().stream().<Store>map(Row::new).toList();
    }

    /** Returns all rows that were ever written, sorted by name. */
    @Override
    public List<Value> takeRestored() {
        return List.copyOf(rows.values());
    }

    /**
     * Writes new records for one or more rows with one fsync. Each entry holds a row's name and its record, as {@link
     * Store#toFileEntry} creates it. If several entries belong to the same row, only the last is written.
     */
    @Override
    public void append(List<Value> entries) throws StorageException {
        Map<String, Value.Rec> last = new LinkedHashMap<>();
        for (Value each : entries) {
            Value.Rec entry = (Value.Rec) each;
            int bytes = ((Value.Bytes) entry.get("record")).length();
            if (bytes > MAX_BYTES) {
                throw new StorageException("a record of " + bytes + " bytes for '" + entry.text("name")
                        + "' is too large: the limit is " + MAX_BYTES);
            }
            last.put(entry.text("name"), entry);
        }
        journal.append(List.copyOf(last.values()));
        rows.putAll(last);
        estimatedBytes += JournalBatch.roundUpToSector(JournalBatch.HEADER + estimateBytes(last.values()));
        if (estimatedBytes >= minGrowth) {
            compactIfMostlyObsolete();
        }
    }

    private void compactIfMostlyObsolete() throws StorageException {
        long needed = estimateBytes(rows.values());
        if (estimatedBytes >= GROWTH_FACTOR * needed) {
            journal.append(List.of(Value.rec(ALL).with("rows", Value.seq(rows.values(), entry -> entry))));
            estimatedBytes = needed;
        }
    }

    @Override
    public long copyId() {
        return journal.copyId();
    }

    @Override
    public void close() {
        journal.close();
    }

    private final class Row implements Store {
        private final String name;

        Row(String name) {
            this.name = name;
        }

        @Override
        public Store fileStore() {
            return RecordTable.this;
        }

        @Override
        public Value toFileEntry(Value record) {
            return Value.rec(ROW).with("name", name).with("record", Value.of(ValueCodec.encode(record)));
        }

        @Override
        public List<Value> takeRestored() {
            Value.Rec entry = rows.get(name);
            return entry == null ? List.of() : List.of(decodeRecord(entry));
        }

        @Override
        public void append(List<Value> records) throws StorageException {
            RecordTable.this.append(records.stream().map(this::toFileEntry).toList());
        }

        @Override
        public long copyId() {
            return journal.copyId();
        }

        @Override
        public void close() {}
    }
}
