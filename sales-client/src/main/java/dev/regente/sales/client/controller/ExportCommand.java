package dev.regente.sales.client.controller;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.SalesQuery;
import dev.regente.sales.client.view.SalesExportWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code regente sales export}, which writes sales to a file that {@code regente sales import} can read.
 * Sales are fetched page by page, so a failover only delays the export.
 */
@Command(
        name = "export",
        header = "Write sales to a CSV file or an Excel workbook.",
        description = "Write sales to a CSV file, or to an Excel workbook if its name ends in .xlsx.")
public final class ExportCommand extends SalesAction {
    private static final int PAGE = 500;

    @Mixin
    private QueryCommands.ListFilterOptions filter;

    /** The kind of program that will read the file. */
    enum Audience {
        PROGRAMS,
        SPREADSHEET;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = "--for",
            paramLabel = "programs|spreadsheet",
            description =
                    "The CSV format: 'spreadsheet' uses semicolons and decimal commas, 'programs' uses commas and decimal points (default: programs).")
    private Audience reader = Audience.PROGRAMS;

    @Parameters(paramLabel = "FILE", description = "The file to write.")
    private Path file;

    @Override
    protected void run() throws SalesException {
        SalesClient client = options().createLoggedInClient();
        long written;
        try {
            written = writeSales(client);
        } catch (IOException e) {
            throw SalesException.unusableFile(file, e);
        }
        print(
                newJsonObject().put("sales", written).put("file", file.toString()),
                texts().formatMessage("export.done", written, file));
    }

    /**
     * Exports the sales to the file that the user named, and returns their number. The sales are written to a temporary
     * file first, so that a failure neither destroys an earlier file nor leaves an incomplete one.
     */
    private long writeSales(SalesClient client) throws IOException, SalesException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            // The target is a pipe or a terminal, which cannot be replaced by a file.
            Path whole = Files.createTempFile("sales", "");
            try {
                long written = writeSales(client, whole);
                try (OutputStream out = Files.newOutputStream(file)) {
                    Files.copy(whole, out);
                }
                return written;
            } finally {
                Files.delete(whole);
            }
        }
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path part = target.resolveSibling(target.getFileName() + ".part");
        try {
            long written = writeSales(client, part);
            Files.move(part, target, StandardCopyOption.REPLACE_EXISTING);
            return written;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Writes the sales to the file {@code to}, and returns their number. */
    private long writeSales(SalesClient client, Path to) throws IOException, SalesException {
        long written = 0;
        try (SalesExportWriter out = SalesExportWriter.open(to, chooseFormat(), texts())) {
            SalesQuery query = filter.toQuery(PAGE, null);
            while (query != null) {
                JsonNode page = client.fetchSales(query);
                for (JsonNode sale : page.path("sales")) {
                    out.add(sale, client.currency());
                    written++;
                }
                query = page.hasNonNull("next")
                        ? query.withCursor(page.path("next").asText())
                        : null;
            }
        }
        return written;
    }

    private SalesExportWriter.Form chooseFormat() {
        if (file.toString().toLowerCase(Locale.ROOT).endsWith(".xlsx")) {
            return SalesExportWriter.Form.WORKBOOK;
        }
        return reader == Audience.SPREADSHEET ? SalesExportWriter.Form.SPREADSHEET : SalesExportWriter.Form.PROGRAMS;
    }
}
