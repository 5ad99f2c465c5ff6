package dev.regente.sales.client.controller;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.client.model.ExportMerger;
import dev.regente.sales.client.model.FailureOutcome;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.file.SalesExportReader;
import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.file.text.TextSanitizer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Implements {@code regente sales import --by-id}, which reads a file written by {@code export} and records those of
 * its sales whose ids are missing on the servers.
 */
final class ImportByIdAction {
    private static final int MAX_IN_JSON = 10_000;

    private final SalesAction command;
    private final Path file;
    private final List<BadLine> differences = new ArrayList<>();
    private int differenceCount;
    private ExportMerger merge;

    ImportByIdAction(SalesAction command, Path file) {
        this.command = command;
        this.file = file;
    }

    /**
     * Validates the file, then records its missing sales and prints the result.
     *
     * @param dryRun whether to only count the missing sales, without recording them
     * @param skipBad whether to succeed even if some lines conflict with recorded sales or are rejected
     */
    void importMissingSales(boolean dryRun, boolean skipBad) throws SalesException {
        String name = TextSanitizer.sanitize(String.valueOf(file.getFileName()));
        SalesClient client = command.options().createLoggedInClient();
        merge = new ExportMerger(client, name, dryRun, this::reportConflictingLine);
        try {
            checkFormat(client);
            recordMissingSales();
        } catch (SalesExportReader.NotAnExportException e) {
            throw SalesException.notDone(
                    SalesException.Kind.FILE,
                    file.toString(),
                    command.texts().formatMessage("merge.no-export", e.line()));
        } catch (IOException e) {
            throw SalesException.unusableFile(file, e);
        }
        String counts = command.texts()
                .formatMessage(
                        dryRun ? "merge.dry-run" : "import.done",
                        merge.recordedCount(),
                        merge.alreadyRecordedCount(),
                        merge.skippedVoidedCount() + differenceCount);
        if (differenceCount > 0 && !skipBad) {
            SalesAction.printLine(command.err(), counts);
            throw SalesException.notDone(SalesException.Kind.LINES_DIFFER, String.valueOf(differenceCount));
        }
        ObjectNode result = SalesAction.newJsonObject();
        addJsonFields(result);
        command.print(result, counts);
    }

    /**
     * Checks that the whole file is in the export format and the shop's currency. This is done before any sale is sent, so that nothing is
     * recorded from a damaged file.
     */
    private void checkFormat(SalesClient client) throws IOException, SalesException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(command.texts().formatMessage("merge.no-file"));
        }
        String shop = null;
        try (SalesExportReader sales = new SalesExportReader(file)) {
            // Reading throws for a line that is not in the export format.
            for (var each = sales.readNextSale(); each.isPresent(); each = sales.readNextSale()) {
                String named = each.get().currency();
                shop = shop == null && named != null ? client.fetchCurrency().getCurrencyCode() : shop;
                if (named != null && !named.equals(shop)) {
                    throw SalesException.notDone(
                            SalesException.Kind.FILE,
                            file.toString(),
                            command.texts()
                                    .formatMessage("problem.file-currency", TextSanitizer.sanitize(named), shop));
                }
            }
        }
    }

    private void recordMissingSales() throws IOException, SalesException {
        try (SalesExportReader sales = new SalesExportReader(file)) {
            for (Optional<SalesExportReader.Entry> each = sales.readNextSale();
                    each.isPresent();
                    each = sales.readNextSale()) {
                merge.add(each.get());
            }
            merge.flush();
        } catch (SalesException e) {
            throw new SalesException(
                    SalesException.Kind.IMPORT_STOPPED,
                    merge.recordedCount() > 0 ? FailureOutcome.UNKNOWN : e.outcome(),
                    e.status(),
                    String.valueOf(merge.recordedCount()),
                    command.texts().formatReason(e));
        }
    }

    /**
     * Prints a line that conflicts with a recorded sale or that the server rejected, and keeps the line for the JSON
     * result.
     */
    private void reportConflictingLine(BadLine line) {
        if (differenceCount++ < MAX_IN_JSON) {
            differences.add(line);
        }
        String why = line.value() + ": "
                + TextSanitizer.sanitize(command.texts().translateProblem(line.reason(), line.detail()));
        SalesAction.printLine(command.err(), command.texts().formatMessage("import.line", line.line(), why));
    }

    /** Adds the counts and the conflicting lines to a JSON result, with the same field names as an ordinary import. */
    void addJsonFields(ObjectNode result) {
        result.put("recorded", merge == null ? 0 : merge.recordedCount());
        result.put("repeated", merge == null ? 0 : merge.alreadyRecordedCount());
        ArrayNode lines = result.putArray("bad");
        differences.forEach(line -> lines.addObject()
                .put("line", line.line())
                .put("id", line.value())
                .put("reason", line.reason())
                .put("detail", line.detail()));
    }
}
