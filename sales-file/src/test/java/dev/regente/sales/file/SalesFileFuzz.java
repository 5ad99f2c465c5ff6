package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ParsedDate;
import dev.regente.sales.table.UnusableFileException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes give sales or a refusal, and never another exception. {@code .ci/fuzz} limits the heap to that of a node. */
@Timeout(60)
class SalesFileFuzz {

    /** Separates the parts of a workbook in one input, since few changes of a compressed file leave it readable. */
    private static final String NEXT_PART = "\f";

    static Stream<byte[]> texts() {
        return Export.all("exports.txt").stream().map(Export::bytes);
    }

    private static Map<String, String> sample() {
        String rows = "<row r='1'><c r='A1' t='s'><v>0</v></c><c r='B1' t='inlineStr'><is><t>data</t></is></c></row>"
                + "<row r='2'><c r='A2' s='2'><f t='shared' si='0' ref='A2:A3'>C2*2</f><v>1.25E1</v></c><c s='1'><v>46055</v></c></row>"
                + "<row><c><f t='shared' si='0'/></c><c t='b'><f t='array' ref='B3:B4'>A1</f><v>1</v></c></row>";
        return Workbooks.parts(rows, "<si><r><t>valor</t></r></si>", Workbooks.STYLES);
    }

    static Stream<byte[]> parts() {
        return Stream.of(String.join(NEXT_PART, sample().values()).getBytes(StandardCharsets.UTF_8));
    }

    static Stream<byte[]> archives() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "test", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Vendas");
            sheet.value(0, 0, "valor");
            sheet.value(1, 0, 12.5);
        }
        return Stream.of(bytes.toByteArray(), Workbooks.zip(sample()));
    }

    static Stream<byte[]> cells() {
        return Export.all("exports.txt").stream()
                .flatMap(export -> Stream.of(export.text().split("[;\"\n]", -1)))
                .filter(cell -> cell.matches(".{0,12}\\d[.,/:-]\\d.{0,20}"))
                .distinct()
                .limit(150)
                .map(cell -> cell.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("texts")
    @FuzzTest(maxDuration = "2m")
    void csv(byte[] file) throws IOException {
        read(file);
    }

    @MethodSource("archives")
    @FuzzTest(maxDuration = "2m")
    void workbookArchive(byte[] file) throws IOException {
        read(file);
    }

    @MethodSource("parts")
    @FuzzTest(maxDuration = "2m")
    void workbookParts(byte[] input) throws IOException {
        Map<String, String> parts = sample();
        List<String> names = new ArrayList<>(parts.keySet());
        String[] texts = text(input).split(NEXT_PART, names.size());
        for (int i = 0; i < texts.length; i++) {
            parts.put(names.get(i), texts[i]);
        }
        read(Workbooks.zip(parts));
    }

    @MethodSource("cells")
    @FuzzTest(maxDuration = "2m")
    void amount(byte[] cell) {
        String text = text(cell);
        for (AmountParser.Decimals decimals : List.of(
                AmountParser.detectDecimalSeparator(text), AmountParser.Decimals.COMMA, AmountParser.Decimals.POINT)) {
            AmountParser.parse(text, decimals).ifPresent(amount -> {
                assertThat(amount.abs()).isLessThan(new BigDecimal("100000000"));
                assertThat(AmountParser.parse(amount.toPlainString(), AmountParser.Decimals.UNKNOWN))
                        .contains(amount);
            });
        }
    }

    @MethodSource("cells")
    @FuzzTest(maxDuration = "2m")
    void date(byte[] cell) {
        ParsedDate.parseCell(text(cell), false, ZoneOffset.ofHours(-3)).ifPresent(days -> {
            assertThat(days.resolve(ParsedDate.Order.DAY_FIRST).or(() -> days.resolve(ParsedDate.Order.MONTH_FIRST)))
                    .hasValueSatisfying(day -> assertThat(day.getYear()).isBetween(1899, 2200));
        });
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    private static void read(byte[] file) throws IOException {
        if (file == null) {
            return;
        }
        try {
            List<String> answers = new ArrayList<>(Upload.check(file, List.of()).offeredAnswers().stream()
                    .limit(1)
                    .toList());
            answers.add(ImportAnswers.GUESS);
            Upload upload = Upload.check(file, answers);
            BigDecimal sum = upload.rows().stream()
                    .map(row -> new BigDecimal(row.amount()))
                    .reduce(BigDecimal.ZERO, BigDecimal::add);
            assertThat(sum)
                    .as("what is recorded is what was shown")
                    .isEqualByComparingTo(upload.summary().overallTotals().total());
        } catch (UnusableFileException e) {
            assertThat(e.reason()).isNotIn("file-too-slow", "file-no-column");
        }
    }
}
