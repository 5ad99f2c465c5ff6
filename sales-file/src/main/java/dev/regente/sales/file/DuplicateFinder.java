package dev.regente.sales.file;

import dev.regente.sales.file.id.SaleIdGenerator;
import dev.regente.sales.file.id.SuppliedIdTracker;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.text.HashedTextList;
import dev.regente.sales.table.CellValueCache;
import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the sales of a file that the servers have already recorded. The date, store, seller and amount of a sale are
 * called its <em>content</em> here. A line of the file is the <em>same</em> as a recorded sale if their ids match. It
 * is <em>similar</em> if only their content matches, as happens when a file is exported again in another order or
 * format.
 *
 * <p>A line with {@linkplain SaleRow#otherDates other dates} is called <em>shifted</em>, and has a content for each
 * date. Its id is sought on all of them.
 *
 * <p>First pass every sale of the file to {@link #add}, then call {@link #compareWithRecordedSales}, and finally call
 * {@link #selectSaleToRecord} for each line.
 */
public final class DuplicateFinder {
    /** How a line of the file relates to the recorded sales. */
    private enum Match {
        /** The servers have no such sale. */
        NEW,
        /** The servers have this sale, from an earlier import of the same file. */
        SAME,
        /** The servers have another sale that looks the same. */
        SIMILAR,
        /** This sale was recorded and then voided. */
        VOIDED
    }

    private final LocalDate today;
    private final boolean manager;
    private final Consumer<FileSummary.Note> notes;
    private final HashedTextList contents = new HashedTextList();
    private final HashedTextList ids = new HashedTextList();
    private final CellValueCache<LocalDate> days = new CellValueCache<>(LocalDate::parse);
    private final BitSet recorded = new BitSet();
    private final BitSet voided = new BitSet();

    /**
     * Marks the sales that were recorded without payment method and customer. The first release did not import
     * these fields. The bits are indexed like {@link #ids}.
     */
    private final BitSet withoutDetails = new BitSet();

    /**
     * For each content, the number of similar recorded sales that no line has matched yet. The index is that of the
     * content's first occurrence in {@link #contents}.
     */
    private int[] similar;

    /**
     * Whether the servers have any sale for the stores and days of the file. Without such a sale there is nothing to
     * search for. So the first one triggers the costly preparation: the generated ids are added to {@link #ids}, and
     * both lists are sorted.
     */
    private boolean serverHasSales;

    /** Whether the file was imported before. */
    private boolean wasImported;
    /**
     * An id that occurs both in the file and on the servers, but may belong to two different sales, because it looks
     * like a receipt number and another cash register may use the same numbers. Null if there is no such id.
     */
    private String conflictingId;

    /** The largest number of days by which a line is shifted. */
    private long maxShiftDays;

    /** For each id, the index of its recorded sale's content, or -1. Null if no line is shifted. */
    private int[] recordedContents;

    /** The numbers of the shifted lines that are similar to a recorded sale. */
    private final BitSet similarLines = new BitSet();

    /** A shifted line whose id is not recorded, with the index of its own content, and those of all its dates in order. */
    private record ShiftedLine(
            int number, LocalDate lastDay, int ownContent, List<Integer> allContents, boolean wasVoided) {}

    private int lineCount;
    private int sameCount;
    private int similarCount;
    private int voidedCount;
    private int changedCount;

    DuplicateFinder(LocalDate today, boolean manager, Consumer<FileSummary.Note> notes) {
        this.today = today;
        this.manager = manager;
        this.notes = notes;
    }

    /** Adds a sale of the file and returns its date. */
    LocalDate add(SaleRow row) {
        contents.add(contentKey(row));
        lineCount++;
        for (String date : row.otherDates()) {
            contents.add(contentKey(row.withDate(date)));
            long shift = ChronoUnit.DAYS.between(days.apply(row.date()), days.apply(date));
            maxShiftDays = Math.max(maxShiftDays, Math.abs(shift));
        }
        if (row.id() != null) {
            ids.add(row.id());
        }
        return row.date() == null ? today : days.apply(row.date());
    }

    private String contentKey(SaleRow row) {
        String day = row.date() == null ? today.toString() : row.date();
        return contentKey(day, row.store(), row.seller(), row.amount());
    }

    /**
     * Returns the key by which sales are compared. Unless the user is a manager, the key omits the seller, because
     * sellers see only their own sales.
     */
    private String contentKey(String day, String store, String seller, String amount) {
        return day + '\n' + store + '\n' + (manager ? Objects.requireNonNullElse(seller, "") : "") + '\n' + amount;
    }

    /**
     * Compares the file with the recorded sales of the same stores and days, and counts the matches.
     *
     * @param name the file name to show to users
     * @param stores the totals of the file by store id, which tell the period to search for each store
     * @param idsAreGlobal whether an id in the file always means the same sale, even if that sale was imported from
     *     another file
     * @throws UnusableFileException if {@code idsAreGlobal} is false and the file's ids already belong to sales from
     *     another source
     */
    public <E extends Exception> void compareWithRecordedSales(
            RecordedSales<E> recordedSales,
            SalesFile file,
            String name,
            Map<String, FileSummary.Sum> stores,
            boolean idsAreGlobal)
            throws E, IOException {
        wasImported = file.chooseIdSchemeAndDetectReimport(recordedSales, name);
        similar = new int[contents.size()];
        int[] sameCounts = new int[contents.size()];
        int[] voidedCounts = new int[contents.size()];
        for (Map.Entry<String, FileSummary.Sum> store : stores.entrySet()) {
            FileSummary.Sum sum = store.getValue();
            recordedSales.forEachSale(
                    store.getKey(), sum.from().minusDays(maxShiftDays), sum.to().plusDays(maxShiftDays), sale -> {
                        if (!serverHasSales) {
                            serverHasSales = true;
                            file.forEachGeneratedId(ids::add);
                            ids.sort();
                            contents.sort();
                            recordedContents = maxShiftDays == 0 ? null : new int[ids.size()];
                        }
                        countMatch(sale, sameCounts, voidedCounts);
                    });
        }
        if (!wasImported && !idsAreGlobal) {
            file.rejectConflictingIds(recordedSales, conflictingId);
        }
        int[] shiftedCounts = new int[contents.size()];
        List<ShiftedLine> shifted = recordedContents == null
                ? List.of()
                : separateShiftedLines(file, shiftedCounts, sameCounts, voidedCounts);
        int[] unclaimed = similar.clone();
        for (int index = 0; index < similar.length; index++) {
            if (sameCounts[index] + similar[index] + voidedCounts[index] > 0) {
                int lines = contents.countOccurrences(index) - shiftedCounts[index];
                changedCount += wasImported ? Math.max(0, sameCounts[index] - lines) : 0;
                int unmatched = Math.max(0, lines - sameCounts[index]);
                similar[index] = Math.min(similar[index], unmatched);
                unclaimed[index] -= similar[index];
                similarCount += similar[index];
                voidedCount += Math.min(voidedCounts[index], unmatched - similar[index]);
            }
        }
        matchShiftedLines(shifted, unclaimed);
    }

    /**
     * Counts the contents of the shifted lines in {@code shiftedCounts}, and takes these lines out of the other
     * counts. Returns those that are not recorded, the earliest first. The file is read again, because its generated
     * ids were not known when its sales were added.
     */
    private List<ShiftedLine> separateShiftedLines(
            SalesFile file, int[] shiftedCounts, int[] sameCounts, int[] voidedCounts) throws IOException {
        List<ShiftedLine> lines = new ArrayList<>();
        file.<RuntimeException>readSales(row -> {
            if (row.otherDates().isEmpty()) {
                return;
            }
            List<String> dates = Stream.concat(Stream.of(row.date()), row.otherDates().stream())
                    .sorted()
                    .toList();
            List<Integer> all =
                    dates.stream().map(date -> findContent(row, date)).toList();
            if (all.contains(-1)) {
                return;
            }
            all.forEach(each -> shiftedCounts[each]++);
            int id = ids.indexOf(row.id());
            int content = id >= 0 && (recorded.get(id) || voided.get(id)) ? recordedContents[id] : -1;
            boolean isKnown = all.contains(content);
            if (isKnown) {
                int[] counts = recorded.get(id) ? sameCounts : voidedCounts;
                counts[content] = Math.max(0, counts[content] - 1);
            }
            if (!isRecorded(row)) {
                int own = findContent(row, row.date());
                LocalDate lastDay = days.apply(dates.get(dates.size() - 1));
                lines.add(new ShiftedLine(row.line(), lastDay, own, content == own ? List.of(own) : all, isKnown));
            }
        });
        lines.sort(Comparator.comparing(ShiftedLine::lastDay));
        return lines;
    }

    private int findContent(SaleRow row, String date) {
        return contents.indexOf(contentKey(row.withDate(date)));
    }

    /**
     * Matches the shifted lines with similar sales of their own day. A similar sale of another day only causes a note,
     * with one exception: if this file was imported before and nothing else of it is missing, an earlier release has left
     * the line out as a duplicate, and repeating the import must not record it.
     */
    private void matchShiftedLines(List<ShiftedLine> lines, int[] unclaimed) {
        BitSet onOwnDay = claimSales(lines, line -> List.of(line.ownContent()), unclaimed.clone());
        // Voided lines match on another day only if all of them seem to have been recorded again.
        boolean isComplete = voidedCount == 0
                && claimSales(lines, ShiftedLine::allContents, unclaimed.clone())
                                .cardinality()
                        == lines.size();
        BitSet onAnyDay = claimSales(
                lines,
                line -> line.wasVoided() && !isComplete ? List.of(line.ownContent()) : line.allContents(),
                unclaimed);
        int onOtherDays = onAnyDay.cardinality() - onOwnDay.cardinality();
        boolean wereLeftOut = wasImported
                && onOtherDays > 0
                && sameCount + similarCount + voidedCount + lines.size() >= lineCount
                && lines.stream().allMatch(line -> line.wasVoided() || onAnyDay.get(line.number()));
        similarLines.or(wereLeftOut ? onAnyDay : onOwnDay);
        similarCount += similarLines.cardinality();
        lines.forEach(line -> voidedCount += line.wasVoided() && !similarLines.get(line.number()) ? 1 : 0);
        if (onOtherDays > 0) {
            onAnyDay.andNot(onOwnDay);
            notes.accept(new FileSummary.Note(
                    wereLeftOut ? "other-day-left-out" : "other-day", List.of(onOtherDays, onAnyDay.nextSetBit(0))));
        }
    }

    /** Returns the numbers of the lines that find a sale. Each takes the earliest, as later lines may need the others. */
    private static BitSet claimSales(
            List<ShiftedLine> lines, Function<ShiftedLine, List<Integer>> candidates, int[] unclaimed) {
        BitSet matched = new BitSet();
        for (ShiftedLine line : lines) {
            for (int content : candidates.apply(line)) {
                if (unclaimed[content] > 0) {
                    unclaimed[content]--;
                    matched.set(line.number());
                    break;
                }
            }
        }
        return matched;
    }

    private void countMatch(RecordedSales.Recorded sale, int[] sameCounts, int[] voidedCounts) {
        int id = ids.indexOf(sale.id());
        int content = contents.indexOf(contentKey(sale.date(), sale.store(), sale.seller(), sale.amount()));
        if (id >= 0 && recordedContents != null) {
            recordedContents[id] = content;
        }
        if (sale.voided()) {
            if (id >= 0 && content >= 0) {
                voided.set(id);
                voidedCounts[content]++;
            } else if (id >= 0 && SaleIdGenerator.isGenerated(sale.id())) {
                // The id matches but the content does not, so an earlier import read this line with different import
                // options.
                voided.set(id);
                voidedCount++;
            }
        } else if (id >= 0) {
            recorded.set(id);
            conflictingId = SuppliedIdTracker.mayBeReceiptNumber(sale.id()) ? sale.id() : conflictingId;
            withoutDetails.set(id, !sale.hasDetails());
            sameCount++;
            if (content >= 0) {
                sameCounts[content]++;
            } else if (wasImported) {
                changedCount++;
            }
        } else if (content >= 0) {
            similar[content]++;
        }
    }

    /**
     * Returns the id under which the servers record the import of {@code file}. This is normally the file's own id. If
     * sales of the file were voided, it is a new random id, because recording those sales again is a new import.
     */
    public UUID chooseImportId(SalesFile file) {
        return voidedCount > 0 ? UUID.randomUUID() : file.importId();
    }

    /**
     * Returns the sale to record for a line, or empty if the sale is already recorded. Call this method exactly once
     * for each line, in order: a recorded sale can match only one line, so each match is consumed.
     *
     * @param includeSimilar whether to record a sale even if it is similar to a recorded one
     */
    public Optional<SaleRow> selectSaleToRecord(SaleRow row, boolean includeSimilar) {
        if (!serverHasSales) {
            return Optional.of(row);
        }
        Match match = classifyAndConsumeMatch(row);
        // A sale with a recorded id is skipped if this file was imported before, or if the id was generated. A
        // generated id is derived from the content, so an equal id means an equal sale. In all other cases the recorded
        // sale may come from another file, so the line is sent anyway, and the server compares the content.
        boolean recordedBefore = match == Match.SAME && (wasImported || SaleIdGenerator.isGenerated(row.id()));
        if (recordedBefore || (match == Match.SIMILAR && !includeSimilar)) {
            return Optional.empty();
        }
        // A voided sale stays voided, so the line is recorded under a new id.
        SaleRow one = match == Match.VOIDED ? row.withId(UUID.randomUUID().toString()) : row;
        int id = ids.indexOf(row.id());
        for (String date : row.otherDates()) {
            if (match == Match.SAME && recordedContents[id] == findContent(row, date)) {
                // The server would refuse the same id with another date.
                one = one.withDate(date);
            }
        }
        return Optional.of(id >= 0 && withoutDetails.get(id) ? one.withoutPaymentAndCustomer() : one);
    }

    /** Returns whether the servers have a sale with the id of {@code row}. */
    public boolean isRecorded(SaleRow row) {
        int id = serverHasSales ? ids.indexOf(row.id()) : -1;
        return id >= 0 && recorded.get(id);
    }

    /** Classifies a line. If it matches a similar recorded sale, that sale is consumed and cannot match again. */
    private Match classifyAndConsumeMatch(SaleRow row) {
        if (isRecorded(row)) {
            return Match.SAME;
        }
        int id = ids.indexOf(row.id());
        int content = contents.indexOf(contentKey(row));
        if (similarLines.get(row.line())) {
            return Match.SIMILAR;
        }
        if (row.otherDates().isEmpty() && content >= 0 && similar[content] > 0) {
            similar[content]--;
            return Match.SIMILAR;
        }
        return id >= 0 && voided.get(id) ? Match.VOIDED : Match.NEW;
    }

    /** Returns the number of recorded sales whose ids also occur in the file. */
    public int sameCount() {
        return sameCount;
    }

    /**
     * Returns the number of sales from an earlier import of the file that the current import options would change or
     * omit.
     */
    public int changedCount() {
        return changedCount;
    }

    /** Returns the number of lines that look like other recorded sales. */
    public int similarCount() {
        return similarCount;
    }

    /** Returns the number of sales in the file that were recorded earlier and then voided. */
    public int voidedCount() {
        return voidedCount;
    }
}
