package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Latency;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of faults. A fault is a map on one line: its moment, its kind with what it hits, and options. */
final class FaultFormat {
    private static final Latency SOME_SECONDS = new Latency.Uniform(100_000_000, 3_000_000_000L);

    /** Words that textbooks and other tools use for an action, each with the key to suggest in the error message. */
    private static final Map<String, String> SYNONYMS =
            Map.of("recover", "restart", "revive", "restart", "kill", "crash", "stop", "crash");

    private static final Form<Target> TARGET = Forms.ID
            .oneOrMore()
            .<Target>as(Target.Ids::new, target -> ((Target.Ids) target).ids())
            .writtenAs(Target::toString)
            .or("leader", Target.Then.LEADER)
            .or("random", Target.Then.RANDOM)
            .or("all", Target.Then.ALL)
            .orSay("the target of a fault must be a node id, a list of ids, leader, random or all; not \"{}\"")
            .named("target");
    private static final Form<LinkPattern> LINK = Form.of(
                    "3->4",
                    LinkPattern::parse,
                    LinkPattern::toString,
                    "{'type': 'string', 'pattern': '^([0-9]+|any) *(->|--) *([0-9]+|any)$'}")
            .named("link");
    private static final Form<MessagePattern> MESSAGE = Form.of(
                    "COORDINATOR 5->2",
                    MessagePattern::parse,
                    MessagePattern::toString,
                    "{'type': 'string', 'pattern': '^[A-Za-z][A-Za-z0-9-]*( +([0-9]+|any) *(->|--) *([0-9]+|any))?$'}")
            .named("message");
    /** A link or nodes. */
    private static final Form<Object> FLAPPING = new Form<>(
            "3->4",
            tree -> (!tree.isList() && tree.text().contains("-") ? LINK : TARGET)
                    .read()
                    .apply(tree),
            Object::toString,
            () -> Form.anyOf(LINK.schema(), TARGET.schema()));

    private static final Form<Long> AGE = Form.text(
                    "30s ago",
                    "[0-9.]+(ns|us|ms|s|m|h) +ago",
                    "the age of the restored copy must be written like 30s ago, not \"{}\"")
            .as(text -> Forms.positiveNanos(text.split(" ")[0]), nanos -> Units.duration(nanos) + " ago");
    private static final Form<Long> RATE = Form.text(
                    "-5%", "-?[0-9.]+(%|ppm|ppb)|0", "the clock drift must be between -50% and 50%, not \"{}\"")
            .as(FaultFormat::rate, ppb -> (ppb < 0 ? "-" : "") + Units.share(Math.abs(ppb)));
    private static final Form<String> TREATMENT = Form.text(
            "drop",
            "drop|duplicate|corrupt|hold|delay +[0-9.]+(ns|us|ms|s|m|h)",
            "\"do\" must be drop, duplicate, corrupt, hold or a delay like delay 50ms; not \"{}\"");
    private static final Form<String> EVERYTHING = Form.text(
            "all",
            "all",
            "as a fault of its own, heal accepts only \"all\", which ends every partition and cut; to end a single one, add a duration like for: 5s to that fault");

    private static final String CHAOS_KINDS =
            Stream.of(Fault.Chaos.values()).map(Object::toString).collect(Collectors.joining("|"));
    private static final Form<Fault.Chaos> CHAOS = Form.text(
                    "crash-restart",
                    CHAOS_KINDS,
                    "unknown key \"{}\" (known here: " + CHAOS_KINDS.replace("|", ", ") + ")")
            .as(text -> Fault.Chaos.valueOf(constant(text)), Object::toString);
    private static final Form<SortedMap<Fault.Chaos, Integer>> WEIGHTS = Form.entries(
                    CHAOS, Forms.COUNT, Map::entry, Map.Entry::getKey, Map.Entry::getValue)
            .as(FaultFormat::weights, weights -> List.copyOf(weights.entrySet()));
    private static final Form<SortedMap<Fault.Chaos, Integer>> PICK = WEIGHTS.or(
                    "all",
                    weights(Stream.of(Fault.Chaos.values())
                            .map(kind -> Map.entry(kind, 1))
                            .toList()))
            .writtenAs(WEIGHTS.write())
            .orSay("pick must be all, or fault kinds with weights like { crash-restart: 3, isolate-one: 1 }");

    private static final Key<Fault, Long> AT = Key.written("at", Forms.TIME, 0L, Fault::atNanos);
    private static final Key<Fault, Long> FOR = Key.optional("for", Forms.DURATION, 0L, Fault::forNanos);
    private static final Key<Fault, Long> FOR_NEEDED = Key.needed("for", Forms.DURATION, Fault::forNanos);

    /** A kind of fault. Its second key, after the moment, names it and says what it hits. */
    private record Kind<F extends Fault>(Class<F> type, Block<F> block) {
        String name() {
            return block.names().get(1);
        }

        String write(Fault fault, String... except) {
            return block.write(type.cast(fault), ", ", except);
        }
    }

    private static final List<Kind<?>> KINDS = List.of(
            kind(Fault.Crash.class, Fault.Crash::new, nodes("crash"), silent(Fault.Crash::silent), FOR),
            kind(
                    Fault.Restart.class,
                    FaultFormat::restart,
                    nodes("restart"),
                    Key.optional("as", Forms.ID, null, Fault.Restart::as)),
            kind(Fault.Elect.class, Fault.Elect::new, nodes("elect")),
            kind(Fault.Wipe.class, Fault.Wipe::new, nodes("wipe")),
            kind(
                    Fault.Restore.class,
                    Fault.Restore::new,
                    nodes("restore"),
                    Key.needed("to", AGE, Fault.Restore::agoNanos),
                    silent(Fault.Restore::silent)),
            kind(Fault.Pause.class, Fault.Pause::new, nodes("pause"), FOR_NEEDED),
            kind(Fault.Suspend.class, Fault.Suspend::new, nodes("suspend"), FOR_NEEDED),
            kind(Fault.SlowNode.class, Fault.SlowNode::new, nodes("slow-node"), by(Fault.SlowNode::byNanos), FOR),
            new Kind<>(
                    Fault.Partition.class,
                    new Block<Fault.Partition>(
                            "fault",
                            v -> partition(v.next(), v.next(), v.next(), v.next(), v.next()),
                            List.of(
                                    AT,
                                    Key.needed("partition", Forms.IDS.list(), Fault.Partition::groups),
                                    Key.<Fault.Partition, Long>optional(
                                            "heal", Forms.TIME, 0L, it -> it.forNanos() == 0 ? 0 : it.healNanos()),
                                    FOR,
                                    silent(Fault.Partition::silent)))),
            kind(
                    Fault.Cut.class,
                    (at, links, lasting, silent) -> new Fault.Cut(at, links, lasting, silent),
                    links("cut"),
                    FOR,
                    silent(Fault.Cut::silent)),
            kind(Fault.Members.class, Fault.Members::new, Key.needed("members", Forms.IDS, Fault.Members::voters)),
            kind(Fault.Heal.class, (at, all) -> new Fault.Heal(at), Key.needed("heal", EVERYTHING, heal -> "all")),
            kind(Fault.Clog.class, Fault.Clog::new, links("clog"), FOR_NEEDED),
            kind(Fault.SlowLink.class, Fault.SlowLink::new, links("slow-link"), by(Fault.SlowLink::byNanos), FOR),
            new Kind<>(
                    Fault.Flap.class,
                    new Block<>(
                            "fault",
                            FaultFormat::flap,
                            List.of(
                                    AT,
                                    Key.needed("flap", FLAPPING, it -> it.links() == null ? it.target() : it.links()),
                                    Key.needed("up", Forms.DURATION, Fault.Flap::upNanos),
                                    Key.needed("down", Forms.DURATION, Fault.Flap::downNanos),
                                    FOR_NEEDED))),
            kind(Fault.SlowDisk.class, Fault.SlowDisk::new, nodes("slow-disk"), by(Fault.SlowDisk::byNanos), FOR),
            kind(Fault.FailDisk.class, Fault.FailDisk::new, nodes("fail-disk")),
            kind(Fault.DeleteRecord.class, Fault.DeleteRecord::new, nodes("delete-record")),
            kind(Fault.JumpClock.class, Fault.JumpClock::new, nodes("jump-clock"), by(Fault.JumpClock::byNanos)),
            kind(
                    Fault.DriftClock.class,
                    Fault.DriftClock::new,
                    nodes("drift-clock"),
                    Key.needed("by", RATE, Fault.DriftClock::byPpb)),
            new Kind<>(
                    Fault.Match.class,
                    new Block<>(
                            "fault",
                            FaultFormat::match,
                            List.of(
                                    AT,
                                    Key.needed("match", MESSAGE, Fault.Match::messages),
                                    Key.optional("nth", Forms.COUNT, 0, Fault.Match::nth),
                                    Key.needed("do", TREATMENT, FaultFormat::treatment),
                                    FOR))),
            kind(Fault.Release.class, Fault.Release::new, Key.needed("release", MESSAGE, Fault.Release::messages)),
            new Kind<>(
                    Fault.Every.class,
                    new Block<>(
                            "fault",
                            FaultFormat::every,
                            List.of(
                                    AT,
                                    Key.needed("every", Forms.LATENCY, Fault.Every::interval),
                                    Key.needed("pick", PICK, Fault.Every::pick),
                                    Key.written("lasting", Forms.LATENCY, SOME_SECONDS, Fault.Every::lasting),
                                    Key.optional("swarm", Forms.YES_OR_NO, false, Fault.Every::swarm),
                                    Key.needed("until", Forms.DURATION, Fault.Every::untilNanos)))));

    /** The keys of the condition of a fault. */
    private static final Block<Fault.When> WHEN = Block.of(
            "fault",
            (what, times, after) -> new Fault.When(what, times, new Fault.Heal(after)),
            Key.needed("when", Forms.PROPERTY, Fault.When::what),
            Key.optional("times", Forms.COUNT, 1, Fault.When::nth),
            Key.optional("after", Forms.TIME, 0L, when -> when.then().atNanos()));

    private static final Key<Fault.Drawn, Latency> DRAWN =
            Key.needed("at", Forms.LATENCY, drawn -> new Latency.Uniform(drawn.fromNanos(), drawn.toNanos()));

    static final Form<Fault> FAULT =
            new Form<>("{ at: 5s, crash: leader }", FaultFormat::read, FaultFormat::write, () -> Block.schema(keys()));

    private FaultFormat() {}

    private static <F extends Fault, A> Kind<F> kind(
            Class<F> type, BiFunction<Long, A, F> create, Key<? super F, A> a) {
        return new Kind<>(type, Block.of("fault", create, AT, a));
    }

    private static <F extends Fault, A, B> Kind<F> kind(
            Class<F> type, Block.Three<Long, A, B, F> create, Key<? super F, A> a, Key<? super F, B> b) {
        return new Kind<>(type, Block.of("fault", create, AT, a, b));
    }

    private static <F extends Fault, A, B, C> Kind<F> kind(
            Class<F> type,
            Block.Four<Long, A, B, C, F> create,
            Key<? super F, A> a,
            Key<? super F, B> b,
            Key<? super F, C> c) {
        return new Kind<>(type, Block.of("fault", create, AT, a, b, c));
    }

    private static Key<Fault, Target> nodes(String name) {
        return Key.needed(name, TARGET, Fault::target);
    }

    private static Key<Fault, LinkPattern> links(String name) {
        return Key.needed(name, LINK, Fault::links);
    }

    private static <F extends Fault> Key<F, Long> by(Function<F, Long> get) {
        return Key.needed("by", Forms.DURATION, get);
    }

    private static <F extends Fault> Key<F, Boolean> silent(Function<F, Boolean> get) {
        return Key.optional("silent", Forms.YES_OR_NO, false, get);
    }

    /** Whether the numbers in the value of this key are nodes. */
    static boolean namesNodes(String key) {
        boolean isKind = KINDS.stream().anyMatch(kind -> kind.name().equals(key));
        return key.equals("as") || (isKind && !key.equals("heal") && !key.equals("every"));
    }

    private static List<Key<?, ?>> keys() {
        Stream<Key<?, ?>> ofBlocks =
                Stream.concat(Stream.of(WHEN), KINDS.stream().map(Kind::block)).flatMap(block -> block.keys().stream());
        return Stream.concat(ofBlocks, Stream.of(DRAWN)).toList();
    }

    private static Fault read(YamlTree tree) {
        if (!tree.isMap()) {
            throw tree.error("a fault must be written like { at: 5s, crash: leader }");
        }
        tree.allowOnly(keys().stream().map(Key::name).distinct().sorted().toList(), SYNONYMS);
        boolean partition = tree.has("partition"); // there, heal is the key of its end and not a fault of its own
        List<Kind<?>> kinds = KINDS.stream()
                .filter(kind ->
                        tree.has(kind.name()) && !(partition && kind.name().equals("heal")))
                .toList();
        if (kinds.size() != 1) {
            throw tree.error("a fault must have exactly one of these actions: " + names(KINDS, ", ")
                    + (kinds.isEmpty() ? "" : "; this one has " + names(kinds, " and ")));
        }
        Block<? extends Fault> block = kinds.get(0).block();
        if (tree.has("at") && tree.get("at").isMap()) {
            if (!(DRAWN.read(tree, "fault") instanceof Latency.Uniform range)
                    || tree.has("every")
                    || tree.has("heal")) {
                throw tree.error(
                        "a random start time must be written like at: { uniform: [10s, 11s] }, and cannot be combined with \"every\" or \"heal\"; to end the fault, give a duration like for: 5s");
            }
            return new Fault.Drawn(
                    range.loNanos(), range.hiNanos(), block.read(tree.part(key -> !key.equals(DRAWN.name()))));
        }
        if (!tree.has("when")) {
            if (tree.has("after") || tree.has("times")) {
                throw tree.error("\"after\" and \"times\" need a condition, like when: elected(4)");
            }
            if (!tree.has("at") && !tree.has("match") && !tree.has("every")) {
                throw tree.error("this fault needs a start time like at: 5s, or a condition like when: elected(4)");
            }
            return block.read(tree);
        }
        if (tree.has("at")) {
            throw tree.error(
                    "a fault cannot have both \"at\" and \"when\"; to apply it two seconds after the condition comes true, replace \"at\" with after: 2s");
        }
        if (tree.has("every")) {
            throw tree.error("\"every\" cannot be combined with \"when\"; give a start time like at: 5s");
        }
        if (partition && tree.has("heal")) {
            throw tree.error("a partition with \"when\" cannot have \"heal\"; give a duration like for: 5s");
        }
        Fault.When when = WHEN.read(tree.part(WHEN.names()::contains));
        YamlTree then = tree.part(key -> !WHEN.names().contains(key));
        Fault fault = block.read(tree.has("after") ? then.with(List.of("at"), tree.get("after")) : then);
        return new Fault.When(when.what(), when.nth(), fault);
    }

    private static String names(List<Kind<?>> kinds, String separator) {
        return kinds.stream().map(Kind::name).collect(Collectors.joining(separator));
    }

    /** Formats a fault on one line. */
    static String write(Fault fault) {
        if (fault instanceof Fault.When when) {
            String end = when.then() instanceof Fault.Partition ? "heal" : "";
            return "{ " + WHEN.write(when, ", ") + ", " + kind(when.then()).write(when.then(), "at", end) + " }";
        }
        if (fault instanceof Fault.Drawn drawn) {
            return "{ " + DRAWN.write(drawn) + ", "
                    + kind(drawn.then())
                            .write(drawn.then(), "at", drawn.then() instanceof Fault.Partition ? "heal" : "")
                    + " }";
        }
        return "{ " + kind(fault).write(fault, fault instanceof Fault.Partition ? "for" : "") + " }";
    }

    private static Kind<?> kind(Fault fault) {
        return KINDS.stream()
                .filter(each -> each.type().isInstance(fault))
                .findFirst()
                .orElseThrow();
    }

    private static Fault.Restart restart(long at, Target target, NodeId as) {
        if (as != null
                && !(target instanceof Target.Ids one
                        && one.ids().size() == 1
                        && !one.ids().contains(as))) {
            throw new IllegalArgumentException(
                    "\"as\" must name a different node, and the fault must restart exactly one node, like { at: 5s, restart: 2, as: 5 }");
        }
        return new Fault.Restart(at, target, as);
    }

    private static Fault.Partition partition(
            long at, List<List<NodeId>> groups, long heal, long lasting, boolean silent) {
        if (groups.size() < 2) {
            throw new IllegalArgumentException("a partition needs at least two groups, like [[1, 2], [3]]");
        }
        Set<NodeId> seen = new HashSet<>(); // never iterated: its order is undefined
        groups.stream()
                .flatMap(List::stream)
                .filter(id -> !seen.add(id))
                .findFirst()
                .ifPresent(id -> {
                    throw new IllegalArgumentException(
                            "node " + id.number()
                                    + " is in two groups of the partition; to keep a node connected to all groups, list it in none");
                });
        if (heal != 0 && (heal <= at || lasting != 0)) {
            throw new IllegalArgumentException(
                    "\"heal\" must be a time later than \"at\", and cannot be combined with \"for\"; for a duration, write only for: 5s");
        }
        return new Fault.Partition(at, groups, lasting == 0 ? heal : at + lasting, silent);
    }

    private static Fault.Flap flap(Block.Values v) {
        long at = v.next();
        Object what = v.next();
        return what instanceof LinkPattern link
                ? new Fault.FlapLink(at, link, v.next(), v.next(), v.next())
                : new Fault.FlapNode(at, (Target) what, v.next(), v.next(), v.next());
    }

    private static Fault.Match match(Block.Values v) {
        long at = v.next();
        MessagePattern messages = v.next();
        int nth = v.next();
        String[] words = v.<String>next().split(" +");
        long by = words.length == 1 ? 0 : Forms.positiveNanos(words[1]);
        return new Fault.Match(at, messages, nth, Fault.Action.valueOf(constant(words[0])), by, v.next());
    }

    private static String treatment(Fault.Match match) {
        String action = match.action().name().toLowerCase(Locale.ROOT);
        return match.byNanos() == 0 ? action : action + " " + Units.duration(match.byNanos());
    }

    private static Fault.Every every(Block.Values v) {
        Fault.Every every = new Fault.Every(v.next(), v.next(), v.next(), v.next(), v.next(), v.next());
        if (every.untilNanos() <= every.atNanos()) {
            throw new IllegalArgumentException("\"until\" must be a time later than \"at\"");
        }
        return every;
    }

    private static SortedMap<Fault.Chaos, Integer> weights(List<Map.Entry<Fault.Chaos, Integer>> all) {
        SortedMap<Fault.Chaos, Integer> weights = new TreeMap<>();
        all.forEach(each -> weights.put(each.getKey(), each.getValue()));
        if (weights.isEmpty()) {
            throw new IllegalArgumentException(
                    "pick must be all, or fault kinds with weights like { crash-restart: 3, isolate-one: 1 }");
        }
        return weights;
    }

    private static String constant(String text) {
        return text.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static long rate(String text) {
        long ppb = text.startsWith("-") ? -Units.ppb(text.substring(1)) : Units.ppb(text);
        if (Math.abs(ppb) > 500_000_000) {
            throw new IllegalArgumentException("the clock drift must be between -50% and 50%, not " + text);
        }
        return ppb;
    }
}
