package dev.regente.sales.file;

import dev.regente.sales.file.RecordedSales.Recorded;
import dev.regente.sales.file.RecordedSales.StoreDays;
import dev.regente.sales.file.id.SuccessorId;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Reads the recorded sales that can match a file, at a cost that follows the file and not the shop. On a day without a
 * line of its store, a sale can match only by its id. Such days are read until that has cost as much as asking for each
 * id of the file. From then on, only the days of the lines and of their ids are read.
 */
final class RecordedSalesSearch {
    /** About how many sales can be listed in the time of one request for an id. */
    private static final int SALES_PER_LOOKUP = 100;

    private final Map<String, Set<LocalDate>> daysByStore = new HashMap<>();

    /** How many more sales of other days may be read. */
    private long budget;

    /** The day on which the budget ran out in the period that is being read; null while it lasts. */
    private LocalDate stoppedAt;

    void addLine(String store, LocalDate day) {
        daysByStore.computeIfAbsent(store, key -> new HashSet<>()).add(day);
        budget += SALES_PER_LOOKUP;
    }

    /**
     * Passes to {@code each} at least those sales of the periods that have the day or the id of a line. A sale on a day
     * without a line may be passed twice.
     */
    <E extends Exception> void read(
            RecordedSales<E> recorded, SalesFile file, Collection<StoreDays> periods, Consumer<Recorded> each)
            throws E, IOException {
        List<StoreDays> unread = new ArrayList<>();
        for (StoreDays period : periods) {
            if (budget < 0) {
                unread.add(period);
                continue;
            }
            Set<String> own = new HashSet<>();
            daysOf(period.store()).forEach(day -> own.add(day.toString()));
            recorded.forEachSale(period.store(), period.from(), period.to(), sale -> {
                if (!own.contains(sale.date()) && --budget < 0) {
                    stoppedAt = LocalDate.parse(sale.date());
                    return false;
                }
                each.accept(sale);
                return true;
            });
            if (stoppedAt != null) {
                unread.add(new StoreDays(period.store(), period.from(), stoppedAt));
            }
        }
        if (!unread.isEmpty()) {
            addDaysOfIds(recorded, file);
            for (StoreDays period : unread) {
                readKnownDays(recorded, period, each);
            }
        }
    }

    private Set<LocalDate> daysOf(String store) {
        return daysByStore.getOrDefault(store, Set.of());
    }

    private <E extends Exception> void addDaysOfIds(RecordedSales<E> recorded, SalesFile file) throws E, IOException {
        List<String> ids = new ArrayList<>();
        file.<RuntimeException>readSales(row -> ids.add(row.id()));
        for (String line : ids) {
            for (int generation = 0; generation < ImportHistory.MAX_IMPORTS; generation++) {
                String id = SuccessorId.ofLine(line, generation);
                if (!recorded.hasSale(id)) {
                    break;
                }
                recorded.findDayOfSale(id)
                        .ifPresent(day -> daysByStore
                                .computeIfAbsent(day.store(), key -> new HashSet<>())
                                .add(day.from()));
            }
        }
    }

    /** Reads adjacent days with one request. */
    private <E extends Exception> void readKnownDays(
            RecordedSales<E> recorded, StoreDays period, Consumer<Recorded> each) throws E {
        NavigableSet<LocalDate> days =
                new TreeSet<>(daysOf(period.store())).subSet(period.from(), true, period.to(), true);
        while (!days.isEmpty()) {
            LocalDate to = days.pollLast();
            LocalDate from = to;
            while (days.remove(from.minusDays(1))) {
                from = from.minusDays(1);
            }
            recorded.forEachSale(period.store(), from, to, sale -> {
                each.accept(sale);
                return true;
            });
        }
    }
}
