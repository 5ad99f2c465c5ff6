package dev.regente.sales.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.FileReadLimits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Small files that would cost much memory or time. Without its limit, each fills the heap, runs for hours, or gives another result. */
@Tag("slow")
class LimitsTest {
    private static final String LONG = "<si><t>" + "x".repeat(30_000) + "</t></si>";
    private static final String SHARED = "<c t='s'><v>0</v></c>";

    private static byte[] book(String rows, String strings) {
        return Workbooks.zip(Workbooks.parts(Workbooks.HEADINGS + rows, strings, Workbooks.STYLES));
    }

    private static byte[] row(String cells) {
        return book("<row>" + cells + "</row>", LONG);
    }

    private static byte[] changed(Consumer<Map<String, String>> change) {
        Map<String, String> parts = Workbooks.parts(Workbooks.HEADINGS, "", "");
        change.accept(parts);
        return Workbooks.zip(parts);
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String numbered(int count, String pattern) {
        return IntStream.range(0, count)
                .mapToObj(i -> pattern.replace("#", "" + i))
                .collect(Collectors.joining());
    }

    static Stream<Arguments> files() {
        return Stream.of(
                arguments("1 sales, 5.00", row("<c><v>5</v></c>" + SHARED)),
                arguments("line 2 bad-amount", row("<c><v>1E999999999</v></c>")),
                arguments("line 2 bad-amount", row("<c s='2'><v>1E-999999999</v></c>")),
                arguments("line 2 bad-amount", row("<c s='1'><v>0E-999999999</v></c>")),
                arguments("file-too-large digits", row("<c><v>" + "9".repeat(30_000) + "</v></c>")),
                arguments("file-too-large columns", row("<c r='ZZZZZZ2'><v>5</v></c>")),
                arguments("file-too-large columns", row("<c/>".repeat(20_000))),
                arguments("file-too-large cells", book("<row><c r='XFD1'/></row>".repeat(400), "")),
                arguments("file-workbook", row("<c t='s'><v>2000000000</v></c>")),
                arguments("file-workbook", row("<c t='s'><x><v>2000000000</v></x></c>")),
                arguments("file-workbook", row("<c><row/></c>")),
                arguments("file-too-large row", row(SHARED.repeat(300))),
                arguments(
                        "file-too-large row",
                        row("<c><f t='shared' si='0' ref='A2'>" + "1+".repeat(4_000) + "</f></c>"
                                + "<c><f t='shared' si='0'/></c>".repeat(16_000))),
                arguments(
                        "file-too-large formulas",
                        book("<row><c><f t='array' ref='A1'>1</f></c></row>".repeat(20_001), "")),
                arguments("file-too-large text", book("", "<si>" + "<r><t>xxxxxxxx</t></r>".repeat(5_000) + "</si>")),
                arguments("file-too-large kept", book("", "<si/>".repeat(600_000))),
                arguments("file-too-large unpacked", book(("<row><c/>" + SHARED + "</row>").repeat(1_200), LONG)),
                arguments("file-too-large tag", row("<c x='" + "x".repeat(600_000) + "'/>")),
                arguments("file-too-large depth", row("<x>".repeat(100_000))),
                arguments("file-too-large attributes", row(numbered(300, "<x xmlns:p#='a'/>"))),
                arguments(
                        "file-too-large sheets",
                        changed(parts ->
                                parts.put("xl/workbook.xml", "<w>" + numbered(2_000, "<sheet name='#'/>") + "</w>"))),
                arguments(
                        "file-too-large name",
                        changed(parts ->
                                parts.put("xl/styles.xml", "<numFmt formatCode='" + "[".repeat(9_000) + "'/>"))),
                arguments(
                        "file-too-large directory",
                        changed(parts -> IntStream.range(0, 400).forEach(i -> parts.put(i + "x".repeat(3_000), "")))),
                arguments("file-workbook", changed(parts -> parts.put("XL/SHEET.XML", "<x/>"))),
                arguments("file-too-long", book("<row/>".repeat(20_001), "")),
                arguments("file-too-long", text("\n".repeat(20_001) + "valor\n1\n")),
                arguments("line 2 bad-amount", text("valor;x\n1" + " ".repeat(1_900) + "x;\n")),
                arguments("line 2 bad-amount", text("valor;x\n\"" + ",".repeat(1_900) + "\n1\";\n")),
                arguments("line 2 bad-date", text("valor;data\n1;1" + " ".repeat(70) + "x\n")),
                arguments("1 sales, 1.00", text("valor;" + "d c ".repeat(490) + "\n1;c\n")));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("files")
    void costlyFileIsRefusedWithItsCause(String expected, byte[] file) throws Exception {
        assertThat(Upload.result(file, List.of())).isEqualTo(expected);
    }

    @Test
    void readingEndsAtItsDeadline() {
        for (byte[] file : List.of(text("valor\n1\n"), row("<c><v>5</v></c>"))) {
            FileContent content = FileContent.of(file, FileReadLimits.forUpload(Duration.ZERO));

            assertThatThrownBy(() -> SalesFile.open(content, Upload.HINTS, Upload.STORES))
                    .hasMessageContaining("file-too-slow");
        }
    }
}
