package dev.regente.sales.http.api;

import de.siegmar.fastcsv.writer.CsvWriter;
import dev.regente.sales.database.SaleFilter;
import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Chain;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.domain.Store;
import dev.regente.sales.domain.User;
import dev.regente.sales.file.text.CsvEscaper;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.node.RouteContext;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/**
 * Sends sales to an HTTP client as a CSV file of any length. It reads and sends 1,000 sales at a time, and no thread is
 * blocked while the client receives them.
 */
final class SalesCsvWriter {
    private static final int PAGE_SIZE = 1000;
    /** The index of the amount column. */
    private static final int AMOUNT_COLUMN = 7;

    private static final String COLUMNS =
            "id,date,store,store_name,chain_name,seller,seller_name,amount,product,note,voided,void_reason"
                    + ",payment,customer,original,currency";

    /** The format of the file. */
    enum Form {
        /** The format for programs, with commas as separators and with decimal points. */
        PROGRAMS("", COLUMNS),
        /**
         * The format for spreadsheets that use decimal commas, as Portuguese ones do. Spreadsheets need a byte order
         * mark to recognize UTF-8.
         */
        SPREADSHEET(
                "\uFEFF",
                "id;data;loja;nome_da_loja;rede;vendedor;nome_do_vendedor;valor;produto;observação;cancelada;motivo"
                        + ";pagamento;cliente;original;moeda");

        private final String byteOrderMark;
        private final String columns;

        Form(String byteOrderMark, String columns) {
            this.byteOrderMark = byteOrderMark;
            this.columns = columns;
        }

        static Form parse(String name) {
            return switch (name) {
                case "programs" -> PROGRAMS;
                case "spreadsheet" -> SPREADSHEET;
                default -> throw Problem.of(400, "bad-for", "the parameter 'for' must be programs or spreadsheet");
            };
        }
    }

    private final ClientExchange exchange;
    private final SalesDataReader data;
    private final String currency;
    private final Form form;
    private final Executor threads;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    // These maps cache names and stores that were read from the database.
    private final Map<Cpf, String> sellers = new HashMap<>();
    private final Map<String, Store> stores = new HashMap<>();
    private final Map<String, String> chains = new HashMap<>();

    private SalesCsvWriter(ClientExchange exchange, RouteContext services, Form form, Executor threads) {
        this.exchange = exchange;
        data = services.database();
        currency = services.currency().getCurrencyCode();
        this.form = form;
        this.threads = threads;
    }

    /**
     * Sends all matching sales. If something fails midway, the connection is aborted, so that the client does not
     * mistake a partial file for a complete one.
     *
     * @param threads runs the database reads
     */
    static CompletableFuture<Void> write(
            ClientExchange exchange, RouteContext services, SaleFilter filter, Form form, Executor threads) {
        exchange.setHeader("Content-Disposition", "attachment; filename=sales.csv")
                .beginResponse(200, "text/csv; charset=utf-8");
        SalesCsvWriter csv = new SalesCsvWriter(exchange, services, form, threads);
        if (exchange.isHead()) {
            exchange.write(true, new byte[0]);
            csv.done.complete(null);
        } else {
            csv.writePage(filter, true);
        }
        return csv.done;
    }

    private void writePage(SaleFilter filter, boolean first) {
        try {
            StringWriter text = new StringWriter().append(first ? form.byteOrderMark + form.columns + "\r\n" : "");
            CsvWriter csv = CsvEscaper.createFormat(form == Form.SPREADSHEET, AMOUNT_COLUMN)
                    .bufferSize(0)
                    .build(text);
            List<SalesView.ListedSale> page = data.read(view -> {
                List<SalesView.ListedSale> found = view.listSales(filter, PAGE_SIZE);
                found.forEach(listed -> csv.writeRecord(createRow(listed.sale(), view)));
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
                                    writePage(filter.forPageAfter(page.get(PAGE_SIZE - 1)), false);
                                }
                            },
                            threads);
        } catch (RuntimeException e) {
            done.completeExceptionally(e);
        }
    }

    private List<String> createRow(Sale sale, SalesView view) {
        Store store =
                stores.computeIfAbsent(sale.store(), id -> view.findStore(id).orElseThrow());
        List<String> fields = List.of(
                sale.id(),
                sale.date().toString(),
                sale.store(),
                store.name(),
                chains.computeIfAbsent(
                        store.chain(), id -> view.findChain(id).map(Chain::name).orElse("")),
                sale.seller().digits(),
                sellers.computeIfAbsent(
                        sale.seller(), cpf -> view.findUser(cpf).map(User::name).orElse("")),
                Cents.format(sale.cents()),
                sale.product(),
                sale.note(),
                sale.voided().isPresent() ? "yes" : "no",
                sale.voided().map(Sale.Voiding::reason).orElse(""),
                sale.details().payment(),
                sale.details().customer(),
                sale.details().original(),
                currency);
        return IntStream.range(0, fields.size())
                .mapToObj(i -> i == AMOUNT_COLUMN
                        ? formatAmount(fields.get(i))
                        : CsvEscaper.escape(fields.get(i), form == Form.SPREADSHEET))
                .toList();
    }

    /**
     * Formats an amount with the file's decimal separator. Other fields are escaped so that spreadsheets do not run
     * them as formulas. An amount needs no escaping, because spreadsheets do not treat a negative number as a formula.
     */
    private String formatAmount(String amount) {
        return form == Form.SPREADSHEET ? amount.replace('.', ',') : amount;
    }
}
