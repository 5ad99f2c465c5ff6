package dev.regente.sim.scenario;

/** A value in {@code cluster.settings}: a text as it stands in the scenario, or a list of such texts on one line. */
final class SettingValue {
    static final Form<String> FORM = new Form<>(
            "5ms",
            SettingValue::read,
            text -> isList(text) ? text : YamlTree.quote(text),
            Form.anyOf(Forms.TEXT.schema(), Forms.TEXT.list().schema()));

    private SettingValue() {}

    private static String read(YamlTree tree) {
        if (tree.isMap() || (tree.isList() && tree.items().stream().anyMatch(each -> each.isMap() || each.isList()))) {
            throw tree.error("a setting must be a number, a duration, true or false, a text, or a list of these");
        }
        return tree.isList() ? tree.flow() : tree.text();
    }

    private static boolean isList(String text) {
        try {
            return text.startsWith("[")
                    && read(YamlTree.setting("", text, null)).equals(text);
        } catch (ScenarioException e) {
            return false; // a text that begins with a bracket
        }
    }
}
