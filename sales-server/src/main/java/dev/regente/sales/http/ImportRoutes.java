package dev.regente.sales.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Role;
import dev.regente.sales.domain.Texts;
import dev.regente.sales.file.Catalog;
import dev.regente.sales.file.FileSummary;
import dev.regente.sales.file.Place;
import dev.regente.sales.file.SalesFile;
import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Days;
import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.Limits;
import dev.regente.sales.table.Money;
import dev.regente.sales.table.UnusableFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Reads an uploaded file for the import on the pages, with the rules of the {@code import} command. Records nothing and keeps nothing: the
 * page sends the batches of the answer to {@code POST /api/batches}.
 */
final class ImportRoutes {
    /** The largest file. */
    static final long MAX_FILE_BYTES = 4L << 20;

    static final String PATH = "/api/import-preview";

    /** How long one file may occupy the reader. */
    static final Duration DEADLINE = Duration.ofSeconds(10);

    private static final int MAX_NEW_NAMES = 50;

    private final Services services;
    private final Api api;
    private final Executor workers;

    /** Reading takes up to some seconds of a processor and a part of the memory, so there is one reader. */
    private final Semaphore readers = new Semaphore(1);

    ImportRoutes(Services services, Api api, Executor workers) {
        this.workers = workers;
        this.services = services;
        this.api = api;
    }

    /** What the user says about a file. */
    record Question(SalesFile.Hints hints, String file, boolean alsoAlike, boolean sameIds, BigDecimal total) {}

    /** A file and what was found in it. */
    record Found(Catalog catalog, SalesFile file, FileSummary summary) {}

    /**
     * {@code POST /api/import-preview?file=&sheet=&encoding=&order=&store=&seller=&zone=&columns=&answers=&alike=&ids=&total=} with the file as body.
     * {@code columns} is a JSON object with other names for headings, and an empty name for a column to ignore.
     * {@code answers} is a JSON array of {@link Answers}.
     * {@code ids=same} says that an id of the file means the same sale as in other files.
     * {@code total} is the sum that the file must have.
     */
    CompletionStage<Reply> preview(Exchange exchange) {
        Question question = question(Query.of(
                exchange,
                "file",
                "sheet",
                "encoding",
                "order",
                "store",
                "seller",
                "zone",
                "columns",
                "answers",
                "alike",
                "ids",
                "total"));
        CompletionStage<Reader> reader = api.read(exchange, ImportRoutes::reader);
        // at once, so that no file waits in memory
        if (!readers.tryAcquire()) {
            throw Problem.retryLater(429, "busy", 2, "another file is being read; try again in a moment");
        }
        return reader.thenCompose(known -> preview(exchange, question, known))
                .whenComplete((any, failure) -> readers.release());
    }

    /** The stores and sellers that a user's files may name. */
    private record Reader(Catalog catalog, boolean isManager) {}

    private static Reader reader(SalesView view, Caller caller) {
        List<Place> stores = view.stores().stream()
                .map(store -> new Place(store.id(), store.name()))
                .toList();
        List<Place> sellers = !caller.isManager()
                ? List.of()
                : view.users(Role.SELLER).stream()
                        .filter(user -> !user.isClosed())
                        .map(user -> new Place(user.cpf().digits(), user.name()))
                        .toList();
        return new Reader(Catalog.of(stores, sellers), caller.isManager());
    }

    /** Runs on workers, and holds a connection to the database only while it compares. */
    private CompletionStage<Reply> preview(Exchange exchange, Question question, Reader reader) {
        Limits limits = Limits.ofUpload(DEADLINE);
        return CompletableFuture.supplyAsync(
                        () -> unchecked(() -> read(FileContent.of(exchange.body(), limits), question, reader)), workers)
                .thenCompose(found -> api.read(
                        exchange,
                        (view, caller) ->
                                unchecked(() -> compare(found, question, new VisibleSales(view, caller, limits)))))
                .thenApplyAsync(found -> Reply.ok(unchecked(() -> ImportPreview.describe(found, question))), workers)
                .exceptionally(failure -> {
                    if (Problem.cause(failure) instanceof UnusableFile unusable) {
                        return Reply.ok(ImportPreview.describe(unusable));
                    }
                    throw new CompletionException(Problem.cause(failure));
                });
    }

    private interface Reading<T> {
        T run() throws IOException;
    }

    private static <T> T unchecked(Reading<T> step) {
        try {
            return step.run();
        } catch (UnusableFile e) {
            throw new CompletionException(e);
        } catch (IOException e) {
            throw new CompletionException(new UnusableFile("file-workbook"));
        }
    }

    private Question question(Query query) {
        Map<String, String> newNames = new HashMap<>();
        query.optional("columns").ifPresent(text -> {
            JsonNode names = Body.parse(text.getBytes(StandardCharsets.UTF_8));
            names.properties()
                    .forEach(name -> newNames.put(name.getKey(), name.getValue().asText()));
        });
        if (newNames.size() > MAX_NEW_NAMES) {
            throw Problem.of(400, "bad-columns", "columns names at most " + MAX_NEW_NAMES + " columns");
        }
        Answers answers = query.optional("answers").map(ImportRoutes::answers).orElse(Answers.NONE);
        try {
            return new Question(
                    new SalesFile.Hints(
                            query.optional("sheet").orElse(null),
                            query.optional("encoding").map(Charset::forName).orElse(null),
                            query.either("order", "day-first", "month-first")
                                    .map(dayFirst -> dayFirst ? Days.Order.DAY_FIRST : Days.Order.MONTH_FIRST)
                                    .orElse(null),
                            query.id("store").orElse(null),
                            query.optional("seller")
                                    .map(cpf -> Cpf.parse(cpf).digits())
                                    .orElse(null),
                            query.optional("zone").map(ZoneId::of).orElse(services.zone()),
                            newNames,
                            answers),
                    Texts.optional("file", query.optional("file").orElse(""), Texts.MAX_NAME),
                    query.optional("alike").filter("true"::equals).isPresent(),
                    query.optional("ids").filter("same"::equals).isPresent(),
                    query.optional("total").map(ImportRoutes::total).orElse(null));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw Problem.of(400, "bad-parameter", "the encoding or the time zone is unknown");
        }
    }

    private static BigDecimal total(String text) {
        return Money.parse(text, Money.Decimals.UNKNOWN)
                .orElseThrow(() -> Problem.of(400, "bad-amount", "the parameter total is an amount like 1234.50"));
    }

    private static Answers answers(String text) {
        try {
            List<String> texts = new ArrayList<>();
            JsonNode list = Body.JSON.readTree(text);
            if (!list.isArray()) {
                throw new IllegalArgumentException("it is no array");
            }
            list.forEach(answer -> texts.add(answer.asText()));
            return Answers.NONE.and(texts);
        } catch (IOException e) {
            throw Problem.of(400, "bad-answers", "the parameter answers is not JSON");
        } catch (IllegalArgumentException e) {
            throw Problem.of(400, "bad-answers", "the parameter answers is a JSON array of answers: " + e.getMessage());
        }
    }

    private Found read(FileContent content, Question question, Reader reader) throws IOException {
        SalesFile file = SalesFile.open(content, question.hints(), reader.catalog());
        FileSummary summary = file.check(() -> new FileSummary(services.today(), reader.isManager(), lines -> {}));
        file.requireCertain();
        file.requireTotal(question.total());
        return new Found(reader.catalog(), file, summary);
    }

    private static Found compare(Found found, Question question, VisibleSales recorded) throws UnusableFile {
        FileSummary summary = found.summary();
        summary.duplicates().compare(recorded, found.file(), question.file(), summary.stores(), question.sameIds());
        return found;
    }
}
