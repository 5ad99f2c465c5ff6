package dev.regente.sales.client.view;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.file.model.ColumnBreakdown;
import dev.regente.sales.table.ImportQuestion;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Formats the questions that the user must answer before an ambiguous sales file can be imported, such as which of two
 * columns holds the amount. Each possible answer is shown with the number of lines and the total amount that it
 * concerns, and with the command-line options that select it.
 */
public record QuestionView(LocalizedMessages texts) {
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w=./-]+");

    /** Matches characters that a shell would expand inside double quotes. */
    private static final Pattern EXPANDED = Pattern.compile("[\"`\\\\!]|\\$[^) ]");

    /** Converts an answer such as {@code skip=Type=Transfer} to its command-line form, {@code --skip Type=Transfer}. */
    public static String formatAsOption(String answer) {
        String[] parts = answer.split("=", 2);
        if (parts.length == 1) {
            return "--" + answer;
        }
        String word = parts[1];
        return "--" + parts[0] + " " + (PLAIN_WORD.matcher(word).matches() ? word : quote(word));
    }

    /** Quotes a word for a shell. It prefers double quotes, because they also work on Windows. */
    static String quote(String word) {
        return EXPANDED.matcher(word).find() ? "'" + word.replace("'", "'\\''") + "'" : '"' + word + '"';
    }

    /** Formats a question and its choices as lines of text. */
    public List<String> formatQuestion(ImportQuestion question) {
        List<String> lines = new ArrayList<>();
        lines.add(texts.formatMessage("import.doubt." + question.kind().lowerCaseName(), question.column()));
        for (ImportQuestion.Choice choice : question.choices()) {
            String name = question.kind() == ImportQuestion.Kind.ORDER
                    ? texts.formatMessage("import.doubt." + choice.text())
                    : formatValueName(choice);
            String options = choice.answers().stream()
                    .map(QuestionView::formatAsOption)
                    .collect(Collectors.joining(" " + texts.formatMessage("import.doubt.or") + " "));
            lines.add("  " + (question.kind() == ImportQuestion.Kind.ENCODING ? name : formatTotal(name, choice)));
            if (!options.isEmpty()) {
                lines.add("      " + options);
            }
        }
        return lines;
    }

    /** Returns the lines that show the total for each value of a column. */
    List<String> formatBreakdown(ColumnBreakdown column) {
        List<String> lines = new ArrayList<>(List.of(texts.formatMessage("import.by-value", column.column())));
        for (ImportQuestion.Choice value : column.values()) {
            lines.add("  " + formatTotal(formatValueName(value), value));
        }
        return lines;
    }

    private String formatValueName(ImportQuestion.Choice value) {
        return value.text().isEmpty() ? texts.formatMessage("import.no-value") : value.text();
    }

    private String formatTotal(String name, ImportQuestion.Choice choice) {
        return texts.formatMessage(
                "import.lines",
                name,
                choice.lines(),
                texts.formatMoney(choice.sum().toPlainString()));
    }

    /** Returns the questions as JSON, in the same form as the server's import preview. */
    public static ArrayNode toJson(List<ImportQuestion> questions) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        for (ImportQuestion question : questions) {
            ArrayNode choices = all.addObject()
                    .put("kind", question.kind().lowerCaseName())
                    .put("column", question.column())
                    .put("stops", question.stops())
                    .putArray("choices");
            for (ImportQuestion.Choice choice : question.choices()) {
                ObjectNode one = choices.addObject()
                        .put("text", choice.text())
                        .put("lines", choice.lines())
                        .put("total", choice.sum().toPlainString());
                choice.answers().forEach(one.putArray("answers")::add);
            }
        }
        return all;
    }
}
