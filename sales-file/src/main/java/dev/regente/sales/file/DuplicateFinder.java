package dev.regente.sales.file;

import dev.regente.sales.table.Cache;
import dev.regente.sales.table.UnusableFile;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds the sales of a file that the servers have already: the same sales by their ids, and similar ones, with equal day, store, seller
 * and amount, which come from a file with another order or format.
 */
public final class DuplicateFinder {
    /** The result for one line. */
    private enum Finding {
        /** The servers have no such sale. */
        NEW,
        /** The servers have this sale, from an earlier import of the same file. */
        SAME,
        /** The servers have another sale that looks the same. */
        ALIKE,
        /** This sale was recorded and then voided. */
        VOIDED
    }

    private final LocalDate today;
    private final boolean manager;
    private final HashedTexts contents = new HashedTexts();
    private final HashedTexts ids = new HashedTexts();
    private final Cache<LocalDate> days = new Cache<>(LocalDate::parse);
    private final BitSet recorded = new BitSet();
    private final BitSet voided = new BitSet();

    /** Sales recorded without payment and customer, because the first release did not import these fields. */
    private final BitSet withoutDetails = new BitSet();

    /** The number of similar recorded sales not yet matched to a line, by the first index of their content in {@link #contents}. */
    private int[] similar;

    /** Whether the servers have any sale of these stores and days. Until then, the lists of hashes are neither complete nor sorted. */
    private boolean hasRecorded;

    /** Whether this file was imported before. */
    private boolean imported;
    /** A recorded sale's id that the file has, too, and that another till may have given. */
    private String usedId;

    private int sameCount;
    private int similarCount;
    private int voidedCount;
    private int changedCount;

    DuplicateFinder(LocalDate today, boolean manager) {
        this.today = today;
        this.manager = manager;
    }

    /** Adds a sale of the file and returns its date. */
    LocalDate add(SalesFile.Row row) {
        contents.add(content(row));
        if (row.id() != null) {
            ids.add(row.id());
        }
        return row.date() == null ? today : days.apply(row.date());
    }

    private String content(SalesFile.Row row) {
        String day = row.date() == null ? today.toString() : row.date();
        return content(day, row.store(), row.seller(), row.amount());
    }

    /** Returns the text by which sales are compared. The seller is left out for sellers, who see only their own sales. */
    private String content(String day, String store, String seller, String amount) {
        return day + '\n' + store + '\n' + (manager ? Objects.requireNonNullElse(seller, "") : "") + '\n' + amount;
    }

    /**
     * Compares the file with the recorded sales of the same stores and days.
     *
     * @param name the file name to show to users
     * @param sameIds whether an id in the file always means the same sale, even if that came from another file
     * @throws UnusableFile if {@code sameIds} is false and the ids belong to sales from elsewhere
     */
    public <E extends Exception> void compare(
            RecordedSales<E> recordedSales,
            SalesFile file,
            String name,
            Map<String, FileSummary.Sum> stores,
            boolean sameIds)
            throws E, UnusableFile {
        imported = file.chooseIds(recordedSales, name);
        similar = new int[contents.size()];
        int[] sameCounts = new int[contents.size()];
        int[] voidedCounts = new int[contents.size()];
        for (Map.Entry<String, FileSummary.Sum> store : stores.entrySet()) {
            FileSummary.Sum sum = store.getValue();
            recordedSales.forEach(store.getKey(), sum.from(), sum.to(), sale -> {
                if (!hasRecorded) {
                    hasRecorded = true;
                    file.forEachId(ids::add);
                    ids.sort();
                    contents.sort();
                }
                count(sale, sameCounts, voidedCounts);
            });
        }
        if (!imported && !sameIds) {
            file.checkIds(recordedSales, usedId);
        }
        for (int place = 0; place < similar.length; place++) {
            if (imported && sameCounts[place] > 1) {
                changedCount += Math.max(0, sameCounts[place] - contents.count(place));
            }
            if (similar[place] + voidedCounts[place] > 0) {
                int left = Math.max(0, contents.count(place) - sameCounts[place]);
                similar[place] = Math.min(similar[place], left);
                similarCount += similar[place];
                voidedCount += Math.min(voidedCounts[place], left - similar[place]);
            }
        }
    }

    private void count(RecordedSales.Recorded sale, int[] sameCounts, int[] voidedCounts) {
        int id = ids.indexOf(sale.id());
        int content = contents.indexOf(content(sale.date(), sale.store(), sale.seller(), sale.amount()));
        if (sale.voided()) {
            if (id >= 0 && content >= 0) {
                voided.set(id);
                voidedCounts[content]++;
            } else if (id >= 0 && FileIdentity.isGenerated(sale.id())) {
                // the same line, read with other answers
                voided.set(id);
                voidedCount++;
            }
        } else if (id >= 0) {
            recorded.set(id);
            usedId = OwnIds.isCounter(sale.id()) ? sale.id() : usedId;
            withoutDetails.set(id, !sale.hasDetails());
            sameCount++;
            if (content >= 0) {
                sameCounts[content]++;
            } else if (imported) {
                changedCount++;
            }
        } else if (content >= 0) {
            similar[content]++;
        }
    }

    /** Returns the id of the import: a new one if sales were voided, because those that are recorded again belong to a new import. */
    public UUID importId(SalesFile file) {
        return voidedCount > 0 ? UUID.randomUUID() : file.id();
    }

    /**
     * Returns the sale to record for a line, or nothing if it is there already. Each recorded sale matches only one line, so call this once
     * for each line, in order.
     *
     * @param alsoAlike whether to record sales that look like others
     */
    public Optional<SalesFile.Row> toRecord(SalesFile.Row row, boolean alsoAlike) {
        if (!hasRecorded) {
            return Optional.of(row);
        }
        Finding finding = find(row);
        // a generated id depends on the content; for an id from another file, the server compares the content
        boolean recordedBefore = finding == Finding.SAME && (imported || FileIdentity.isGenerated(row.id()));
        if (recordedBefore || (finding == Finding.ALIKE && !alsoAlike)) {
            return Optional.empty();
        }
        // a voided sale stays voided: this one is recorded with a new id
        SalesFile.Row one =
                finding == Finding.VOIDED ? row.withId(UUID.randomUUID().toString()) : row;
        int id = ids.indexOf(row.id());
        return Optional.of(id >= 0 && withoutDetails.get(id) ? one.withoutDetails() : one);
    }

    /** Whether the servers have a sale with the id of this row. */
    public boolean isRecorded(SalesFile.Row row) {
        int id = hasRecorded ? ids.indexOf(row.id()) : -1;
        return id >= 0 && recorded.get(id);
    }

    private Finding find(SalesFile.Row row) {
        if (isRecorded(row)) {
            return Finding.SAME;
        }
        int id = ids.indexOf(row.id());
        int content = contents.indexOf(content(row));
        if (content >= 0 && similar[content] > 0) {
            similar[content]--;
            return Finding.ALIKE;
        }
        return id >= 0 && voided.get(id) ? Finding.VOIDED : Finding.NEW;
    }

    /** Returns the number of recorded sales with an id of this file. */
    public int sameCount() {
        return sameCount;
    }

    /** Returns the number of sales that an earlier import of this file recorded, and that it now gives with other content or not at all. */
    public int changedCount() {
        return changedCount;
    }

    /** Returns the number of lines that look like other recorded sales. */
    public int similarCount() {
        return similarCount;
    }

    /** Returns the number of sales of this file that were recorded and then voided. */
    public int voidedCount() {
        return voidedCount;
    }
}
