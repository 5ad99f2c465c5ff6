package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Doubt;
import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.Limits;
import dev.regente.sales.table.UnusableFile;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** A file that was checked within the limits of an upload. Lines without a store are of the store "centro". */
record Upload(SalesFile file, FileSummary summary) {
    static final Catalog STORES =
            Catalog.of(List.of(new Place("centro", "Loja do Centro"), new Place("sul", "Praça Sul")), List.of());

    static final SalesFile.Hints HINTS = new SalesFile.Hints(null, null, null, "centro", null);

    static Upload check(byte[] bytes, List<String> answers) throws IOException {
        return check(bytes, HINTS.with(Answers.NONE.and(answers)));
    }

    /** The deadline only ends a test that hangs. */
    static Upload check(byte[] bytes, SalesFile.Hints hints) throws IOException {
        SalesFile file = SalesFile.open(FileContent.of(bytes, Limits.ofUpload(Duration.ofMinutes(5))), hints, STORES);
        return new Upload(file, file.check(() -> new FileSummary(LocalDate.of(2026, 3, 31), false, lines -> {})));
    }

    /** Returns the first bad line, the first question, the number and sum of the sales, or the reason of a refusal. */
    static String result(byte[] bytes, List<String> answers) throws IOException {
        try {
            return check(bytes, answers).result();
        } catch (UnusableFile e) {
            return e.reason().equals("file-too-large")
                    ? e.reason() + " " + e.arguments().get(0)
                    : e.reason();
        }
    }

    String result() {
        if (!summary.bad().isEmpty()) {
            return "line " + summary.bad().get(0).line() + " "
                    + summary.bad().get(0).reason();
        }
        if (!file.doubts().isEmpty()) {
            Doubt first = file.doubts().get(0);
            return ((first.stops() ? "asks " : "mentions ") + first.kind().word() + " " + first.column()).strip();
        }
        return summary.all().count() + " sales, " + summary.all().total();
    }

    List<String> offeredAnswers() {
        return file.doubts().stream()
                .flatMap(doubt -> doubt.choices().stream())
                .flatMap(choice -> choice.answers().stream())
                .toList();
    }

    List<SalesFile.Row> rows() throws IOException {
        List<SalesFile.Row> rows = new ArrayList<>();
        file.<RuntimeException>read(rows::add);
        return rows;
    }
}
