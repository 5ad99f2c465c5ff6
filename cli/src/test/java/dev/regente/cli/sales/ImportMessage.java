package dev.regente.cli.sales;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every message of an import that {@link ImportingManager} knows, with its advice word for word. A {@code *} stands for a value. If
 * you change a text, check that the manager still does what it says.
 */
enum ImportMessage {
    ID_USED("Nothing was imported from *: the id * in the column id already belongs to a recorded sale. If ids restart"
            + " each day or on each till, use --column \"ignore=id\". If equal ids mean the same sale, use --again. If the"
            + " file corrects an earlier import, void that first, and ignore the column. Delete the lines of sales that"
            + " must stay voided"),
    IDS_REPEATED(
            "Nothing was imported from *: the column id has duplicate ids, such as *. Use --column \"ignore=id\" to"
                    + " ignore it, or --column \"order=id\" if it holds order numbers"),
    ID_TAKEN(
            "Not done: * invalid line(s), so nothing was imported. Fix the file, or use --skip-bad to import only the valid"
                    + " lines." + Texts.ID_TAKEN,
            "Not done: the import stopped after * sales because some lines are invalid. Fix them and import the file again"
                    + " with --again, which skips the sales already recorded." + Texts.ID_TAKEN),
    CHANGED("* imported from this file with different options or by an earlier release, and will not be updated. To"
            + " correct this, have a manager void the earlier import (void --import), then import the file again."),
    ELSEWHERE(
            "Nothing was imported from *: this file is already recorded for another store or with other dates. If that"
                    + " was wrong, have a manager void that import (void --import), and repeat this command. If these are other"
                    + " sales, add a column that names their store"),
    VOIDED("Not done: nothing was imported, because * sale(s) of this file were imported earlier and then voided. Use"
            + " --again to record them again, along with the other *"),
    VOIDED_ALONE("Not done: nothing was imported, because * line(s) look like sales that were voided one by one. Use"
            + " --again to leave them out and import only the other *, or --all to record them too"),
    STAYS_VOIDED("* left out. Only --all records such lines."),
    COMES_BACK("* by itself. With --all, such lines are recorded again."),
    RESTORE("if the earlier import was voided by mistake, restore it instead: sales restore --import * --reason TEXT"),

    AFTER_VOID(
            "* of the import * voided. To undo that: sales restore --import * --reason TEXT\n"
                    + "If you import the file again, and its ids restart each day or on each till, add --column \"ignore=HEADING\"."),
    QUESTION("Were these very sales typed or imported before, and not voided?"),
    CHOOSE("  All: use --again, which leaves them out.\n"
            + "  None (the recorded sales are of another till or other hours, and not in this file): use --all.\n"
            + "  Some: delete every recorded sale from the file, and use --all.\n"
            + "If the file corrects an earlier import, void that first. Delete the lines of sales that must stay voided, or"
            + " that were typed under another seller."),
    NEW_IDS("Warning: --again leaves out * not recorded. Were these very sales typed or imported before? Only if none"
            + " was, use --all."),
    NEW_IDS_DELETE("Warning: --again leaves out * not recorded. Were these very sales typed or imported before? Only if"
            + " none was, delete every recorded sale from the file, and use --all."),
    LEFT_OUT("  All: nothing is left to do.\n  None: repeat the command with --all, and without --again.\n  Some:"),
    LEFT_OUT_REDO("  All: nothing is left to do.\n  None or some:"),
    RECORDED("  None: nothing is left to do.\n  All or some:"),
    VOID(" have a manager run \"sales void --import * --reason TEXT\", then"),
    REDO(" import the file again, without --again or --all."),
    REDO_WITHOUT_IDS(" import the file again with --column \"ignore=id\", without --again or --all."),

    /** Facts, and advice that repeats one of the above. */
    OTHER(
            "*: * sale*, R$ *\n",
            "Dates were read as MM/DD/YYYY.",
            "* recorded, * were there already, * left out.",
            "* there already, from an earlier import of this file.",
            "* there already: same day, store, seller and amount.",
            "* recorded before and then voided.",
            "Lines that look like recorded sales:",
            "By Transaction ID:",
            "  ch_*: 1 line, R$ *\n",
            "  and * more",
            "line *: sale * was already recorded with other content; use a new id for a new sale",
            "Columns that are not used: *. To import one, give it a role, as in --column \"product=HEADING\".",
            "The column * is not counted. Its sum over the imported lines is R$ *\n",
            "The option * changed nothing: the file gives the same sales without it.",
            "Not done: nothing was imported, because * line(s) look like sales that are already recorded. If they all are,"
                    + " use --again to import only the other *",
            "* not recorded. Were these very sales typed or imported before? Only if none was, use --all"),
    EXAMPLE("  line *: *\n");

    private static final class Texts {
        static final String ID_TAKEN = " If the file corrects an earlier import, void that first. If the file is right,"
                + " import it instead with --column \"ignore=id\", without --again or --all";
    }

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
    private final List<Pattern> forms;

    ImportMessage(String... texts) {
        forms = Stream.of(texts).map(ImportMessage::compile).toList();
    }

    /** A value at the end of a text is a number, and no value spans two sentences. */
    private static Pattern compile(String text) {
        String pattern =
                Stream.of(text.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining("((?:(?![.;] ).)*?)"));
        return Pattern.compile(pattern + (text.endsWith("*") ? "\\d+" : "") + "(?:\n|; )?");
    }

    /** Returns the messages of an output, each with the first value of each occurrence. Fails at any other text. */
    static Map<ImportMessage, List<String>> read(String output) {
        Map<ImportMessage, List<String>> found = new EnumMap<>(ImportMessage.class);
        String rest = output.replace("\r\n", "\n");
        while (!rest.isEmpty()) {
            rest = readNext(rest, found);
        }
        return found;
    }

    private static String readNext(String text, Map<ImportMessage, List<String>> found) {
        for (ImportMessage message : values()) {
            for (Pattern form : message.forms) {
                Matcher match = form.matcher(text);
                if (match.lookingAt()) {
                    found.computeIfAbsent(message, key -> new ArrayList<>())
                            .add(match.groupCount() > 0 ? match.group(1) : "");
                    return text.substring(match.end());
                }
            }
        }
        throw new AssertionError("The manager does not know this message: " + text);
    }
}
