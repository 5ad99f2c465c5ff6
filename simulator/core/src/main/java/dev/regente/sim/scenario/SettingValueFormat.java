package dev.regente.sim.scenario;

/**
 * Reads and writes the value of a custom setting in the {@code cluster.settings} section of a scenario file. The value
 * is either a single YAML value or a list of such values on one line. It is kept as text, because the simulated
 * algorithm converts it to the type that it needs.
 */
final class SettingValueFormat {
    static final ValueFormat<String> FORM = new ValueFormat<>(
            "5ms",
            SettingValueFormat::read,
            text -> isList(text) ? text : YamlTree.quote(text),
            ValueFormat.anyOfSchemas(
                    ValueFormats.TEXT.toJsonSchema(),
                    ValueFormats.TEXT.toListFormat().toJsonSchema()));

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
