package dev.regente.labs.grading;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.text.LocalizedTexts;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Writes the HTML page that shows a student the result of each test. The page contains no scripts. */
final class FeedbackPage {
    private static final String STYLE =
            "body{font:16px/1.5 system-ui,sans-serif;max-width:50em;margin:2em auto;padding:0 1em}"
                    + "table{border-collapse:collapse;width:100%}td,th{padding:.4em;border-bottom:1px solid #bbb;text-align:left;"
                    + "vertical-align:top}.ok{color:#175c2c}.no{color:#a11}pre{white-space:pre-wrap}";

    private FeedbackPage() {}

    static void write(Path file, Lab lab, Grade grade, LocalizedTexts texts) throws IOException {
        String title = lab.title().inLanguage(texts.portuguese());
        String name = grade.submission().name();
        StringBuilder page = new StringBuilder(formatHtml(
                """
                <!DOCTYPE html>
                <html lang="%s"><meta charset="utf-8"><meta name="viewport" content="width=device-width">\
                <title>%s</title><style>%s</style>
                <h1>%s</h1>
                <p>%s</p>
                """,
                texts.portuguese() ? "pt-BR" : "en",
                title,
                STYLE,
                title,
                grade.submission().late() ? name + " (" + texts.format("late") + ")" : name));
        if (grade.problem() != null) {
            page.append(formatHtml("<pre>%s</pre>\n", grade.formatRemark(texts)));
        }
        for (boolean hidden : new boolean[] {false, true}) {
            List<LabTestRunner.Verdict> verdicts = grade.verdicts().stream()
                    .filter(verdict -> verdict.test().hidden() == hidden)
                    .toList();
            if (!verdicts.isEmpty()) {
                page.append(renderTable(verdicts, texts.format(hidden ? "hidden-tests" : "known-tests"), texts));
            }
        }
        grade.warnings().forEach(warning -> page.append(formatHtml("<p>%s</p>\n", warning)));
        if (grade.graded()) {
            String points = grade.formatFinalPoints(BigDecimal.valueOf(lab.totalPoints()), lab.totalPoints());
            int penalty = grade.submission().penalty();
            page.append(formatHtml(
                    "<p><strong>%s</strong> %s</p>\n",
                    texts.format("total", points, lab.totalPoints()),
                    penalty == 0 ? "" : texts.format("penalty", penalty)));
        }
        ResultCache.replaceFile(file, page.append("</html>\n").toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String renderTable(List<LabTestRunner.Verdict> verdicts, String title, LocalizedTexts texts) {
        StringBuilder table = new StringBuilder(formatHtml(
                "<h2>%s</h2>\n<table><tr><th>%s<th>%s<th>%s\n",
                title, texts.format("test"), texts.format("points"), texts.format("what")));
        verdicts.forEach(verdict -> table.append(renderRow(verdict, texts)));
        int maxPoints =
                verdicts.stream().mapToInt(verdict -> verdict.test().points()).sum();
        return table + formatHtml("</table>\n<p>%s</p>\n", texts.format("total", Grade.sumPoints(verdicts), maxPoints));
    }

    private static String renderRow(LabTestRunner.Verdict verdict, LocalizedTexts texts) {
        Lab.Test test = verdict.test();
        String why = "";
        if (!verdict.passed()) {
            String hint = verdict.findHint(texts);
            why = formatHtml(hint.isEmpty() ? "%s" : "%s<br>%s", texts.translate(verdict.reason()), hint);
            String seed = Long.toString(verdict.seed());
            why += test.hidden() ? "" : formatHtml("<br>%s", texts.format("try-it", test.number(), seed));
        }
        return formatHtml(
                        "<tr class=\"%s\"><td>%s. %s<td>%s&nbsp;/&nbsp;%s<td>",
                        verdict.passed() ? "ok" : "no",
                        test.number(),
                        test.name().inLanguage(texts.portuguese()),
                        verdict.points(),
                        test.points())
                + why
                + "\n";
    }

    /** Escapes the values and inserts them into an HTML template. */
    private static String formatHtml(String template, Object... values) {
        return template.formatted(
                Stream.of(values).map(text -> escape(text.toString())).toArray());
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
