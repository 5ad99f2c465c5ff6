package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Conditions.Clocks;
import dev.regente.sim.core.Conditions.Network;
import dev.regente.sim.core.Conditions.Storage;
import dev.regente.sim.scenario.Scenario.Cluster;
import dev.regente.sim.scenario.Scenario.Preemption;
import dev.regente.sim.scenario.Scenario.Starters;
import dev.regente.sim.scenario.Scenario.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The format of scenario files. Declares each key once, in the order of the canonical text. Reading, writing, messages
 * about mistakes and the JSON Schema for editors follow from it. A released key stays, in its place.
 */
public final class ScenarioFormat {
    private static final Key<Preemption, Long> STABLE =
            Key.needed("afterStable", Forms.DURATION, Preemption::holdDownNanos);
    private static final Form<Preemption> PREEMPTION = new Block<>(
                    "preemption", v -> new Preemption("after-stable", v.next()), List.of(STABLE))
            .inBraces()
            .or("sticky", new Preemption("sticky", 0))
            .or("manual", new Preemption("manual", 0))
            .orSay("preemption must be sticky, manual or { afterStable: 3s }; not \"{}\"");

    private static final Key<Detector, Long> EVENTUALLY =
            Key.needed("eventually-perfect", Forms.DURATION, Detector::accurateFromNanos);
    private static final Form<Detector> DETECTOR = new Block<>(
                    "detector", v -> Detector.eventuallyPerfect(v.next()), List.of(EVENTUALLY))
            .inBraces()
            .or("timeout", Detector.TIMEOUT)
            .or("perfect", Detector.PERFECT)
            .orSay(
                    "detector must be timeout, perfect or { eventually-perfect: 10s } (never wrong after 10s); not \"{}\"");

    private static final Form<Starters> STARTERS = Forms.IDS
            .as(Starters::of, Starters::ids)
            .or("all", Starters.ALL)
            .orSay("starters must be a list of ids, like [2], or all; not \"{}\"");

    private static final Form<String> LEVEL =
            Form.text("leased", "classic|tokens|leased", "safety must be one of classic, tokens, leased; not \"{}\"");
    private static final Form<String> SETTING = Form.text(
            "range",
            "[A-Za-z][A-Za-z0-9-]{0,63}",
            "\"{}\" is not a valid setting name; use up to 64 letters, digits and hyphens, starting with a letter");
    private static final Form<List<Map.Entry<String, String>>> SETTINGS =
            Form.entries(SETTING, SettingValue.FORM, Map::entry, Map.Entry::getKey, Map.Entry::getValue);
    private static final Form<Integer> RATE = Form.text(
                    "20/s", "[0-9]{1,6}/s", "\"{}\" is not a valid rate; write it like 20/s")
            .as(text -> Integer.valueOf(text.replace("/s", "")), rate -> rate + "/s");
    private static final Form<String> SEEDS = Form.text(
            "0..999", "[0-9]{1,18}\\.\\.[0-9]{1,18}", "\"{}\" is not a valid range of seeds; write it like 0..999");

    private static final Cluster THREE = Cluster.DEFAULT;
    static final Block<Cluster> CLUSTER = new Block<>(
            "cluster",
            ScenarioFormat::cluster,
            List.of(
                    Key.of("algorithm", Forms.TEXT, THREE, Cluster::algorithm),
                    Key.of("safety", LEVEL, THREE, Cluster::safety),
                    Key.optional("nodes", Form.number("nodes", 1, Scenario.MAX_NODES), null, ScenarioFormat::count),
                    Key.optional("ids", Forms.IDS, null, cluster -> count(cluster) == null ? cluster.ids() : null),
                    Key.optional("shuffle", Forms.YES_OR_NO, false, Cluster::shuffled),
                    Key.of("down", Forms.IDS, THREE, Cluster::down),
                    Key.of("heartbeat", Forms.DURATION.or("off", 0L), THREE, Cluster::heartbeatNanos),
                    Key.of("timeout", Forms.DURATION, THREE, Cluster::timeoutNanos),
                    Key.of("lease", Forms.DURATION, THREE, Cluster::leaseNanos),
                    Key.of("preemption", PREEMPTION, THREE, it -> new Preemption(it.preemption(), it.holdDownNanos())),
                    Key.optional("starters", STARTERS, Starters.AS_IT_COMES, Cluster::starters),
                    Key.optional("initial-leader", Forms.ID, null, Cluster::initialLeader),
                    Key.optional("without", Forms.TEXT.list(), List.of(), Cluster::without),
                    Key.optional("detector", DETECTOR, Detector.TIMEOUT, Cluster::detector),
                    Key.optional(
                            "settings",
                            SETTINGS,
                            List.of(),
                            it -> List.copyOf(it.settings().entrySet())),
                    Key.optional("stagger", Forms.YES_OR_NO, true, Cluster::staggers),
                    Key.optional("fixed-resend", Forms.YES_OR_NO, false, Cluster::fixedResend),
                    Key.optional("from-zero", Forms.YES_OR_NO, false, Cluster::fromZero),
                    Key.optional("legacy-textbook", Forms.YES_OR_NO, false, Cluster::legacyTextbook)));

    private static final Block<Network> NETWORK = NetworkFormat.NETWORK;

    private static final Block<Clocks> CLOCKS = Block.of(
            "clocks",
            Clocks::new,
            Key.of("drift", Forms.SHARE, Clocks.PERFECT, Clocks::driftPpb),
            Key.of("skew", Forms.TIME, Clocks.PERFECT, Clocks::skewNanos));

    private static final Block<Storage> STORAGE = Block.of(
            "storage",
            Storage::new,
            Key.of("sync", Forms.LATENCY, Storage.NORMAL, Storage::sync),
            Key.of("lose-unsynced", Forms.YES_OR_NO, Storage.NORMAL, Storage::loseUnsynced),
            Key.of("torn-writes", Forms.YES_OR_NO, Storage.NORMAL, Storage::tornWrites),
            Key.of("in-place", Forms.YES_OR_NO, Storage.NORMAL, Storage::inPlace));

    private static final Block<Workload> WORKLOAD = Block.of(
            "workload",
            Workload::new,
            Key.written("app", Forms.TEXT, "none", Workload::app),
            Key.written("clients", Form.number("clients", 0, 10_000), 1, Workload::clients),
            Key.written("rate", RATE, 10, Workload::perSecond),
            Key.written("fencing", Forms.YES_OR_NO, true, Workload::fencing));

    private static final Form<Sweep> SWEEP = new Form<>(
            "{ nodes: [3, 5] }",
            ScenarioFormat::sweep,
            ScenarioFormat::text,
            "{'type': 'object', 'properties': {'seeds': " + SEEDS.schema()
                    + "}, 'additionalProperties': {'type': ['array', 'object']}}");

    private static final Scenario MINUTE = Scenario.of("unnamed", "election");
    static final Block<Scenario> SCENARIO = new Block<>(
            "scenario",
            v -> new Scenario(
                    v.next(), v.next(), v.next(), v.next(), v.next(), v.next(), v.next(), v.next(), v.next(), v.next(),
                    v.next(), v.next(), v.next()),
            List.of(
                    Key.of("name", Forms.TEXT, MINUTE, Scenario::name),
                    Key.of("system", Forms.TEXT, MINUTE, Scenario::system),
                    Key.of(
                            "seed",
                            Form.of("1", Long::valueOf, Object::toString, "{'type': 'integer'}"),
                            MINUTE,
                            Scenario::seed),
                    Key.of("until", Forms.DURATION, MINUTE, Scenario::untilNanos),
                    Key.optional("warm-up", Forms.TIME, 0L, Scenario::warmUpNanos),
                    Key.of("cluster", CLUSTER.inLines(), MINUTE, Scenario::cluster),
                    Key.of("network", NETWORK.inBraces(), MINUTE, Scenario::network),
                    Key.of("clocks", CLOCKS.inBraces(), MINUTE, Scenario::clocks),
                    Key.of("storage", STORAGE.inBraces(), MINUTE, Scenario::storage),
                    Key.of("faults", FaultFormat.FAULT.lines(), MINUTE, Scenario::faults),
                    Key.of("workload", WORKLOAD.inBraces(), MINUTE, Scenario::workload),
                    Key.optional("expect", ExpectFormat.EXPECT, Expect.NOTHING, Scenario::expect),
                    Key.optional("sweep", SWEEP, Sweep.NONE, Scenario::sweep)));

    private ScenarioFormat() {}

    /** Formats a scenario canonically: equal scenarios have equal texts. */
    public static String write(Scenario scenario) {
        String text = SCENARIO.write(scenario, "\n") + "\n";
        if (!scenario.cluster().fromZero()) {
            return text;
        }
        YamlTree labelled = NodeLabels.FROM_ZERO.toLabels(YamlTree.parse("the scenario", text));
        return labelled.keys().stream()
                .map(key -> key + ": " + labelled.get(key).flow() + "\n")
                .collect(Collectors.joining());
    }

    /** Reads a scenario. Every value of a sweep must give a valid scenario by itself. */
    public static Scenario read(YamlTree root) {
        YamlTree cluster = root.get("cluster");
        if (cluster != null && cluster.has("nodes") && cluster.has("ids")) {
            throw cluster.get("ids").error("give either cluster.nodes or cluster.ids, not both");
        }
        Scenario scenario = readLabelled(root);
        if (!scenario.sweep().axes().isEmpty()) {
            // whether named nodes exist in a cluster of another size is checked when that point of the grid is run
            YamlTree base = root.part(
                            key -> !Set.of("sweep", "faults", "expect").contains(key))
                    .without(List.of("cluster", "down"))
                    .without(List.of("cluster", "starters"))
                    .without(List.of("cluster", "initial-leader"));
            YamlTree axes = root.get("sweep").part(key -> !key.equals("seeds"));
            YamlTree whole = root.part(key -> !key.equals("sweep"));
            for (String key : axes.keys()) {
                YamlTree changed = key.startsWith("faults.") || key.startsWith("expect.") ? whole : base;
                values(axes.get(key)).forEach(value -> check(with(changed, key, value)));
            }
        }
        return scenario;
    }

    /** Reads a scenario whose nodes may be counted from 0. */
    private static Scenario readLabelled(YamlTree root) {
        if (!countsFromZero(root.get("cluster"))) {
            return SCENARIO.read(root);
        }
        YamlTree links = root;
        for (String key : List.of("network", "topology", "links")) {
            links = links != null && links.isMap() ? links.get(key) : null;
        }
        if (links != null && !links.isList()) {
            throw links.error("with ids from 0, list the links here instead of naming a file");
        }
        YamlTree marked = root.with(List.of("cluster", "from-zero"), YamlTree.setting("from-zero", "true", null));
        try {
            return SCENARIO.read(NodeLabels.FROM_ZERO.toIds(marked));
        } catch (UnreadFileException e) {
            throw e;
        } catch (ScenarioException e) {
            throw new ScenarioException(NodeLabels.FROM_ZERO.mistake(e.getMessage()), e.path());
        }
    }

    private static boolean countsFromZero(YamlTree cluster) {
        if (cluster == null) {
            return false;
        }
        YamlTree ids = cluster.get("ids");
        return (cluster.has("from-zero") && Forms.YES_OR_NO.read().apply(cluster.get("from-zero")))
                || (ids != null && ids.isList() && ids.items().stream().anyMatch(id -> id.is("0")));
    }

    private static void check(YamlTree point) {
        try {
            readLabelled(point);
        } catch (UnreadFileException e) {
            // a recorded run contains the files of its own point only, and needs no others
        }
    }

    /** Replaces a value in the text of a scenario. The key may be given by its last part alone. */
    public static YamlTree with(YamlTree root, String key, YamlTree value) {
        List<String> path = value.place(() -> path(key));
        List<String> other = path.equals(List.of("cluster", "nodes"))
                ? List.of("cluster", "ids")
                : path.equals(List.of("cluster", "ids")) ? List.of("cluster", "nodes") : path;
        return root.without(other).with(path, value);
    }

    /** The value of a key as canonical YAML on one line, with the content of files. */
    public static String value(Scenario scenario, String key) {
        YamlTree value = YamlTree.parse("the scenario", write(scenario));
        for (String part : path(key)) {
            value = value.isList() ? value.items().get(Integer.parseInt(part)) : value.get(part);
        }
        return value.flow();
    }

    /** Returns those of these keys, such as {@code cluster.down}, whose values differ from their defaults. */
    public static List<String> given(Scenario scenario, List<String> keys) {
        return keys.stream()
                .filter(key -> key.startsWith("cluster.")
                        ? differs(CLUSTER, key.substring("cluster.".length()), scenario.cluster(), THREE)
                        : differs(SCENARIO, key, scenario, MINUTE))
                .toList();
    }

    private static <T> boolean differs(Block<T> block, String name, T one, T other) {
        Key<? super T, ?> key = block.keys().get(block.names().indexOf(name));
        return !Objects.equals(key.get().apply(one), key.get().apply(other));
    }

    /** The full path of a key, which may be given by its last part alone. */
    static List<String> path(String key) {
        List<String> path = List.of(key.split("\\.", -1));
        if (SCENARIO.names().contains(path.get(0))) {
            return path;
        }
        List<String> all = new ArrayList<>(SCENARIO.names());
        for (Block<?> block : List.of(CLOCKS, CLUSTER, NETWORK, STORAGE, WORKLOAD)) {
            if (block.names().contains(key)) {
                return List.of(block.what(), key);
            }
            all.addAll(block.names());
            block.names().forEach(each -> all.add(block.what() + "." + each));
        }
        throw new ScenarioException("unknown key \"" + key + "\"" + SimilarWord.hint(key, all));
    }

    /** The JSON Schema of scenario files. */
    public static String schema() {
        String definitions = Form.DEFINITIONS.entrySet().stream()
                .map(each -> "'" + each.getKey() + "': " + each.getValue().get())
                .collect(Collectors.joining(", "));
        return ("{'$schema': 'https://json-schema.org/draft/2020-12/schema', 'title': 'Regente scenario', '$defs': {"
                        + definitions + "}, " + Block.schema(SCENARIO.keys()).substring(1))
                .replace('\'', '"');
    }

    /** The number of nodes, if their ids are 1 to that number. */
    private static Integer count(Cluster cluster) {
        int size = cluster.ids().size();
        return cluster.ids().equals(Cluster.ids(size)) ? size : null;
    }

    private static Cluster cluster(Block.Values v) {
        String algorithm = v.next();
        String safety = v.next();
        Integer nodes = v.next();
        List<NodeId> given = v.next();
        List<NodeId> ids = given != null ? given : nodes != null ? Cluster.ids(nodes) : THREE.ids();
        boolean shuffled = v.next();
        List<NodeId> down = v.next();
        long heartbeat = v.next();
        long timeout = v.next();
        long lease = v.next();
        Preemption preemption = v.next();
        String policy = preemption.policy();
        long holdDown = preemption.holdDownNanos();
        Starters starters = v.next();
        NodeId leader = v.next();
        List<String> without = v.next();
        Detector detector = v.next();
        Map<String, String> settings = new TreeMap<>();
        v.<List<Map.Entry<String, String>>>next().forEach(each -> settings.put(each.getKey(), each.getValue()));
        return new Cluster(
                algorithm, safety, ids, down, heartbeat, timeout, lease, policy, holdDown, starters, leader, without,
                detector, shuffled, settings, v.next(), v.next(), v.next(), v.next());
    }

    /** The values of an axis: a list, or a map with a name for each. */
    private static List<YamlTree> values(YamlTree axis) {
        return axis.isMap() ? axis.keys().stream().map(axis::get).toList() : axis.items();
    }

    private static Sweep sweep(YamlTree tree) {
        List<Sweep.Axis> axes = new ArrayList<>();
        for (String key : tree.part(each -> !each.equals("seeds")).keys()) {
            String path = String.join(".", tree.key(key).as(ScenarioFormat::path));
            List<String> values =
                    values(tree.get(key)).stream().map(YamlTree::flow).toList();
            axes.add(new Sweep.Axis(
                    path, values, tree.get(key).isMap() ? tree.get(key).keys() : values));
        }
        if (!tree.has("seeds")) {
            return new Sweep(axes, Sweep.NONE.firstSeed(), Sweep.NONE.lastSeed());
        }
        String[] seeds = SEEDS.read().apply(tree.get("seeds")).split("\\.\\.");
        return new Sweep(axes, Long.parseLong(seeds[0]), Long.parseLong(seeds[1]));
    }

    private static String text(Sweep sweep) {
        return sweep.axes().stream()
                .map(axis -> "\n" + axis.key() + ": " + text(axis))
                .collect(Collectors.joining("", "", "\nseeds: " + sweep.firstSeed() + ".." + sweep.lastSeed()));
    }

    private static String text(Sweep.Axis axis) {
        if (axis.names().equals(axis.values())) {
            return "[" + String.join(", ", axis.values()) + "]";
        }
        return IntStream.range(0, axis.values().size())
                .mapToObj(i -> YamlTree.quote(axis.names().get(i)) + ": "
                        + axis.values().get(i))
                .collect(Collectors.joining(", ", "{ ", " }"));
    }
}
