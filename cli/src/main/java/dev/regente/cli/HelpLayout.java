package dev.regente.cli;

import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Formats the text of {@code --help}. It wraps sentences to the terminal's width, but never wraps examples, so that
 * they can be pasted into a shell.
 */
final class HelpLayout {
    private HelpLayout() {}

    /** Installs this layout on a command and all of its subcommands. */
    static void installOn(CommandLine line) {
        Map<String, IHelpSectionRenderer> sections = line.getHelpSectionMap();
        // Hide picocli's header, which is only the one-line summary for the parent's list of commands. The command's
        // own help shows the description instead.
        sections.put(UsageMessageSpec.SECTION_KEY_HEADER, help -> "");
        sections.put(
                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                help -> render(help, help.commandSpec().usageMessage().description()));
        sections.put(
                UsageMessageSpec.SECTION_KEY_FOOTER,
                help -> render(help, help.commandSpec().usageMessage().footer()));
        line.getSubcommands().values().forEach(HelpLayout::installOn);
    }

    private static String render(Help help, String[] lines) {
        StringBuilder text = new StringBuilder();
        String sentence = "";
        for (String line : lines) {
            boolean isExample = line.startsWith(" ") || (line.contains("regente ") && line.contains(" --"));
            if (isExample || line.isEmpty()) {
                appendWrapped(help, sentence, text);
                sentence = "";
                text.append(unescape(line)).append(System.lineSeparator());
            } else if (line.endsWith(".") || line.endsWith(":")) {
                appendWrapped(help, sentence + line, text);
                sentence = "";
            } else {
                sentence += line + " ";
            }
        }
        appendWrapped(help, sentence, text);
        return text.toString();
    }

    /** Appends a sentence to the text, wrapped at spaces and at its existing line breaks. */
    private static void appendWrapped(Help help, String sentence, StringBuilder text) {
        int width = help.commandSpec().usageMessage().width();
        for (String paragraph : unescape(sentence).lines().toList()) {
            String rest = paragraph.stripTrailing();
            while (rest.length() >= width && rest.lastIndexOf(' ', width - 1) > 0) {
                int end = rest.lastIndexOf(' ', width - 1);
                text.append(rest, 0, end).append(System.lineSeparator());
                rest = rest.substring(end + 1);
            }
            text.append(rest).append(System.lineSeparator());
        }
    }

    /** Expands {@code %n} and {@code %%}, because picocli's help texts are format strings. */
    private static String unescape(String text) {
        return text.replace("%n", System.lineSeparator()).replace("%%", "%");
    }
}
