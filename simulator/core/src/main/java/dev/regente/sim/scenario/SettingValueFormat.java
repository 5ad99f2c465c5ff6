package dev.regente.sim.scenario;

/**
 * Reads and writes a value in {@code cluster.settings}. The value is kept as text, for the simulated algorithm to
 * convert: either a scalar as written in the scenario, or a list of scalars on one line.
 */
final class SettingValueFormat {
    static final ValueFormat<String> FORM = new ValueFormat<>(
            "5ms",
            SettingValueFormat::read,
            text -> isList(text) ? text : YamlTree.quote(text),
            ValueFormat.anyOfSchemas(
                    ValueFormats.TEXT.schema(), ValueFormats.TEXT.toListFormat().schema()));

    private SettingValueFormat() {}

    private static String read(YamlTree tree) {
        if (tree.isMap() || (tree.isList() && tree.items().stream().anyMatch(each -> each.isMap() || each.isList()))) {
            throw tree.createError("a setting must be a number, a duration, true or false, a text, or a list of these");
        }
        return tree.isList() ? tree.toFlowStyle() : tree.text();
    }

    private static boolean isList(String text) {
        try {
            return text.startsWith("[")
                    && read(YamlTree.parseCommandLineValue("", text, null)).equals(text);
        } catch (ScenarioException e) {
            return false; // not a list, only a string that begins with a bracket
        }
    }
}
