package dev.regente.sales.client.view;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.file.SalesFile;
import dev.regente.sales.table.Doubt;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats the questions about a file, each with the counts and sums that it is about, and the options that answer it. */
public record DoubtView(Texts texts) {
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w=./-]+");

    /** What a shell would expand between double quotes. */
    private static final Pattern EXPANDED = Pattern.compile("[\"`\\\\!]|\\$[^) ]");

    /** Returns an answer as it is typed on a command line. */
    public static String option(String answer) {
        String[] parts = answer.split("=", 2);
        if (parts.length == 1) {
            return "--" + answer;
        }
        String word = parts[1];
        // double quotes also work on Windows
        String quoted = EXPANDED.matcher(word).find() ? "'" + word.replace("'", "'\\''") + "'" : '"' + word + '"';
        return "--" + parts[0] + " " + (PLAIN_WORD.matcher(word).matches() ? word : quoted);
    }

    /** Returns the lines of a question. */
    public List<String> question(Doubt doubt) {
        List<String> lines = new ArrayList<>();
        String kind =
                doubt.column().isEmpty() ? "stated-currency" : doubt.kind().word();
        lines.add(texts.text("import.doubt." + kind, doubt.column()));
        for (Doubt.Choice choice : doubt.choices()) {
            String name =
                    doubt.kind() == Doubt.Kind.ORDER ? texts.text("import.doubt." + choice.text()) : valueName(choice);
            String options = choice.answers().stream()
                    .map(DoubtView::option)
                    .collect(Collectors.joining(" " + texts.text("import.doubt.or") + " "));
            lines.add("  " + sum(name, choice));
            if (!options.isEmpty()) {
                lines.add("      " + options);
            }
        }
        return lines;
    }

    /** Returns the lines with the sums by the values of a column. */
    List<String> breakdown(SalesFile.Breakdown column) {
        List<String> lines = new ArrayList<>(List.of(texts.text("import.by-value", column.column())));
        for (Doubt.Choice value : column.values()) {
            lines.add("  " + sum(valueName(value), value));
        }
        return lines;
    }

    private String valueName(Doubt.Choice value) {
        return value.text().isEmpty() ? texts.text("import.no-value") : value.text();
    }

    private String sum(String name, Doubt.Choice choice) {
        return texts.text(
                "import.lines", name, choice.lines(), texts.money(choice.sum().toPlainString()));
    }

    /** Returns the questions for programs, in the form of the server's preview. */
    public static ArrayNode json(List<Doubt> doubts) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        for (Doubt doubt : doubts) {
            ArrayNode choices = all.addObject()
                    .put("kind", doubt.kind().word())
                    .put("column", doubt.column())
                    .put("stops", doubt.stops())
                    .putArray("choices");
            for (Doubt.Choice choice : doubt.choices()) {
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
