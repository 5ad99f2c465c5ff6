package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.file.RecordedSales;
import dev.regente.sales.file.text.TextSanitizer;
import dev.regente.sales.table.SaleField;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the recorded sales from the servers, so that an import can find duplicates.
 *
 * @param client a logged-in client, which sends the requests
 * @param progress is called after each page of results with the number of sales on that page
 */
public record RemoteRecordedSales(SalesClient client, IntConsumer progress) implements RecordedSales<SalesException> {
    private static final int PAGE = 500;

    @Override
    public boolean hasSale(String id) throws SalesException {
        return client.findResource("/api/sales/" + id).isPresent();
    }

    @Override
    public Optional<Import> findImport(String id) throws SalesException {
        return client.findResource("/api/imports/" + id).map(RemoteRecordedSales::parseImport);
    }

    private static Import parseImport(JsonNode found) {
        if (found.isEmpty()) {
            return Import.HIDDEN;
        }
        return new Import(
                TextSanitizer.sanitize(found.path("file").asText("")),
                found.path("voided").asBoolean(),
                true,
                found.path("stores")
                        .valueStream()
                        .map(store -> new StoreDays(
                                store.path("id").asText(),
                                LocalDate.parse(store.path("from").asText()),
                                LocalDate.parse(store.path("to").asText())))
                        .toList());
    }

    @Override
    public Optional<String> findImportOfVoidedSale(String id) throws SalesException {
        return client.findResource("/api/sales/" + id)
                .map(sale -> sale.at("/void/import").textValue());
    }

    @Override
    public Optional<StoreDays> findDayOfSale(String id) throws SalesException {
        return client.findResource("/api/sales/" + id)
                .filter(sale -> sale.has("date"))
                .map(sale -> {
                    LocalDate day = LocalDate.parse(sale.path("date").asText());
                    return new StoreDays(sale.path("store").asText(), day, day);
                });
    }

    @Override
    public void forEachSale(String store, LocalDate from, LocalDate to, Predicate<Recorded> each)
            throws SalesException {
        SalesQuery query = new SalesQuery(from.toString(), to.toString(), null, store, null, null, PAGE, null);
        while (query != null) {
            JsonNode page = client.fetchSales(query);
            if (!page.path("sales")
                    .valueStream()
                    .map(RemoteRecordedSales::parseRecordedSale)
                    .allMatch(each)) {
                return;
            }
            progress.accept(page.path("sales").size());
            query = page.hasNonNull("next") ? query.withCursor(page.path("next").asText()) : null;
        }
    }

    private static Recorded parseRecordedSale(JsonNode sale) {
        return new Recorded(
                sale.path("id").asText(),
                sale.path("date").asText(),
                sale.path("store").asText(),
                sale.path("seller").asText(),
                sale.path("amount").asText(),
                !sale.path("voided").asBoolean()
                        ? State.VALID
                        : sale.at("/void/alone").asBoolean() ? State.VOIDED_ALONE : State.VOIDED,
                Stream.of(SaleField.PRODUCT, SaleField.PAYMENT, SaleField.CUSTOMER)
                        .filter(field -> !sale.path(field.name().toLowerCase(Locale.ROOT))
                                .asText("")
                                .isEmpty())
                        .collect(Collectors.toSet()));
    }
}
