package dev.regente.sales.http;

import dev.regente.sales.database.SaleFilter;
import dev.regente.sales.database.SalesData;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Chain;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.domain.Store;
import dev.regente.sales.domain.User;
import dev.regente.sales.file.CsvLine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Writes sales as a CSV file of any length, page by page. No thread waits for the client. */
final class SalesCsv {
    private static final int PAGE_SIZE = 1000;
    /** The index of the amount column. */
    private static final int AMOUNT_COLUMN = 7;

    private static final String COLUMNS =
            "id,date,store,store_name,chain_name,seller,seller_name,amount,product,note,voided,void_reason";
    private static final String LATER_COLUMNS = ",payment,customer,original";

    /** Spreadsheets need the byte order mark to read accents. */
    private static final String SPREADSHEET_COLUMNS =
            "\uFEFFid;data;loja;nome_da_loja;rede;vendedor;nome_do_vendedor;valor;produto;observação;cancelada;motivo";

    private static final String LATER_SPREADSHEET_COLUMNS = ";pagamento;cliente;original";

    private final Exchange exchange;
    private final SalesData data;
    private final boolean spreadsheet;
    private final Executor threads;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    /** Whether to add the columns that version 0.1 did not have: not while all are empty, for its clients' sake. */
    private boolean laterColumns;

    // caches of what was read from the database
    private final Map<Cpf, String> sellers = new HashMap<>();
    private final Map<String, Store> stores = new HashMap<>();
    private final Map<String, String> chains = new HashMap<>();

    /**
     * @param spreadsheet true for semicolons, decimal commas and Portuguese headings; false for programs: commas and decimal points
     * @param threads runs the database reads
     */
    SalesCsv(Exchange exchange, SalesData data, boolean spreadsheet, Executor threads) {
        this.exchange = exchange;
        this.data = data;
        this.spreadsheet = spreadsheet;
        this.threads = threads;
    }

    /**
     * Sends all matching sales. If something fails midway, it aborts the connection, so that the client does not take a
     * partial file for a complete one.
     */
    CompletableFuture<Void> write(SaleFilter filter) {
        exchange.header("Content-Disposition", "attachment; filename=sales.csv").begin(200, "text/csv; charset=utf-8");
        if (exchange.isHead()) {
            exchange.write(true, new byte[0]);
            done.complete(null);
        } else {
            writePage(filter, true);
        }
        return done;
    }

    private void writePage(SaleFilter filter, boolean first) {
        try {
            StringBuilder text = new StringBuilder();
            List<SalesView.Listed> page = data.read(view -> {
                if (first) {
                    text.append(header(view));
                }
                List<SalesView.Listed> found = view.list(filter, PAGE_SIZE);
                found.forEach(listed -> appendRow(text, listed.sale(), view));
                return found;
            });
            boolean last = page.size() < PAGE_SIZE;
            exchange.write(last, text.toString().getBytes(StandardCharsets.UTF_8))
                    .whenCompleteAsync(
                            (written, failure) -> {
                                if (failure != null) {
                                    done.completeExceptionally(failure);
                                } else if (last) {
                                    done.complete(null);
                                } else {
                                    writePage(filter.after(page.get(PAGE_SIZE - 1)), false);
                                }
                            },
                            threads);
        } catch (RuntimeException e) {
            done.completeExceptionally(e);
        }
    }

    private String header(SalesView view) {
        laterColumns = view.layout() > CommandCodec.VERSION;
        String later = spreadsheet ? LATER_SPREADSHEET_COLUMNS : LATER_COLUMNS;
        return (spreadsheet ? SPREADSHEET_COLUMNS : COLUMNS) + (laterColumns ? later : "") + "\r\n";
    }

    private void appendRow(StringBuilder text, Sale sale, SalesView view) {
        Store store = stores.computeIfAbsent(sale.store(), id -> view.store(id).orElseThrow());
        List<String> fields = new ArrayList<>(List.of(
                sale.id(),
                sale.date().toString(),
                sale.store(),
                store.name(),
                chains.computeIfAbsent(
                        store.chain(), id -> view.chain(id).map(Chain::name).orElse("")),
                sale.seller().digits(),
                sellers.computeIfAbsent(
                        sale.seller(), cpf -> view.user(cpf).map(User::name).orElse("")),
                Cents.format(sale.cents()),
                sale.product(),
                sale.note(),
                sale.voided().isPresent() ? "yes" : "no",
                sale.voided().map(Sale.Voiding::reason).orElse("")));
        if (laterColumns) {
            fields.addAll(List.of(
                    sale.details().payment(),
                    sale.details().customer(),
                    sale.details().original()));
        }
        String separator = spreadsheet ? ";" : ",";
        for (int i = 0; i < fields.size(); i++) {
            text.append(i == 0 ? "" : separator)
                    .append(i == AMOUNT_COLUMN ? amount(fields.get(i)) : field(fields.get(i)));
        }
        text.append("\r\n");
    }

    private String field(String text) {
        return spreadsheet ? CsvLine.spreadsheetField(text) : CsvLine.field(text);
    }

    /** Formats an amount. It is never escaped: a negative one is no formula. */
    private String amount(String amount) {
        return spreadsheet ? amount.replace('.', ',') : amount;
    }
}
