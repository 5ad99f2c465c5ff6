package dev.regente.sales.http.api;

import dev.regente.sales.database.SaleFilter;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Period;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.file.RecordedSales;
import dev.regente.sales.http.exchange.AuthenticatedUser;
import dev.regente.sales.table.FileReadLimits;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.UnusableFileException;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The recorded sales that a user may see, for finding duplicates in an imported file: sellers see their own, managers
 * all.
 */
record VisibleSales(SalesView view, AuthenticatedUser caller, FileReadLimits limits)
        implements RecordedSales<UnusableFileException> {
    private static final int PAGE = 500;

    @Override
    public boolean hasSale(String id) {
        return view.findSale(id).isPresent();
    }

    @Override
    public Optional<Import> findImport(String id) {
        return view.findImport(id)
                .map(found -> caller.isManager() || found.by().equals(caller.cpf())
                        ? new Import(found.file(), found.voided().isPresent(), true, listDays(found.id()))
                        : Import.HIDDEN);
    }

    private List<StoreDays> listDays(String importId) {
        return view.listImportStores(importId).stream()
                .map(store -> new StoreDays(
                        store.id(), store.period().from(), store.period().to()))
                .toList();
    }

    @Override
    public Optional<String> findImportOfVoidedSale(String id) {
        return view.findImportOfVoidedSale(id)
                .filter(found -> caller.isManager()
                        || view.findSale(id).orElseThrow().seller().equals(caller.cpf()));
    }

    @Override
    public Optional<StoreDays> findDayOfSale(String id) {
        return view.findSale(id)
                .filter(sale -> caller.isManager() || sale.seller().equals(caller.cpf()))
                .map(sale -> new StoreDays(sale.store(), sale.date(), sale.date()));
    }

    @Override
    public void forEachSale(String store, LocalDate from, LocalDate to, Predicate<Recorded> each)
            throws UnusableFileException {
        Optional<Cpf> seller = caller.isManager() ? Optional.empty() : Optional.of(caller.cpf());
        SaleFilter filter = new SaleFilter(
                new Period(from, to), seller, Optional.of(store), Optional.empty(), Optional.empty(), Optional.empty());
        List<SalesView.ListedSale> page = view.listSales(filter, PAGE);
        while (!page.isEmpty()) {
            limits.checkDeadline();
            Set<String> voidedAlone = view.findVoidedAlone(page);
            if (!page.stream()
                    .map(listed -> toRecorded(listed.sale(), voidedAlone))
                    .allMatch(each)) {
                return;
            }
            page = page.size() < PAGE ? List.of() : view.listSales(filter.forPageAfter(page.get(PAGE - 1)), PAGE);
        }
    }

    private static Recorded toRecorded(Sale sale, Set<String> voidedAlone) {
        Map<SaleField, String> texts = new EnumMap<>(Map.of(
                SaleField.PRODUCT, sale.product(),
                SaleField.PAYMENT, sale.details().payment(),
                SaleField.CUSTOMER, sale.details().customer()));
        texts.values().removeIf(String::isEmpty);
        return new Recorded(
                sale.id(),
                sale.date().toString(),
                sale.store(),
                sale.seller().digits(),
                Cents.format(sale.cents()),
                sale.voided().isEmpty()
                        ? State.VALID
                        : voidedAlone.contains(sale.id()) ? State.VOIDED_ALONE : State.VOIDED,
                texts.keySet());
    }
}
