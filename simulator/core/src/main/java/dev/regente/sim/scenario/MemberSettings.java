package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import java.util.List;
import java.util.Locale;

/** Reads the entries of {@code cluster.settings} that have one value for each node. */
final class MemberSettings {
    static final ValueFormat<Roster.Role> ROLE = ValueFormat.textMatching(
                    "voter", "voter|witness|observer", "\"{}\" is not a role; write voter, witness or observer")
            .convertedWith(
                    text -> Roster.Role.valueOf(text.toUpperCase(Locale.ROOT)),
                    role -> role.name().toLowerCase(Locale.ROOT));
    static final ValueFormat<Integer> PRIORITY =
            ValueFormat.of("0", MemberSettings::parsePriority, Object::toString, "{'type': 'integer'}");

    private MemberSettings() {}

    static Roster.Member read(Scenario.Cluster cluster, NodeId node) {
        return new Roster.Member(
                node,
                read(cluster, node, LibrarySettings.ROLES, ROLE, Roster.Role.VOTER),
                read(cluster, node, LibrarySettings.PRIORITIES, PRIORITY, 0));
    }

    private static <T> T read(Scenario.Cluster cluster, NodeId node, String name, ValueFormat<T> format, T usual) {
        String text = cluster.settings().get(name);
        if (text == null || !LibrarySettings.usesMajority(cluster)) {
            return usual;
        }
        String key = "cluster.settings." + name;
        YamlTree values = YamlTree.parseCommandLineValue(key, text, null);
        List<NodeId> ids = cluster.ids();
        if (!values.isList() || values.items().size() != ids.size()) {
            throw new ScenarioException(
                    key + " must be a list with one value for each of the " + ids.size() + " nodes, not " + text);
        }
        return ids.contains(node) ? format.read().apply(values.items().get(ids.indexOf(node))) : usual;
    }

    private static int parsePriority(String text) {
        if (!text.matches("-?[0-9]{1,9}")) {
            throw new ScenarioException(
                    "\"" + text + "\" is not a priority; write a whole number of at most nine digits."
                            + " A node that never leads gets the role witness");
        }
        return Integer.parseInt(text);
    }
}
