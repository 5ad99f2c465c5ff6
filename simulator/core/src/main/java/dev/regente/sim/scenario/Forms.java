package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Latency;
import java.util.List;

/** The forms of values that several keys of a scenario share. */
final class Forms {
    static final Form<String> TEXT =
            Form.of("x", text -> text, YamlTree::quote, "{'type': ['string', 'number', 'boolean']}");
    private static final Form<String> TRUE_OR_FALSE =
            Form.text("true", "true|false", "expected true or false, not \"{}\"");
    static final Form<Boolean> YES_OR_NO =
            new Form<>("true", TRUE_OR_FALSE.read().andThen(Boolean::valueOf), Object::toString, "{'type': 'boolean'}");
    static final Form<Integer> COUNT = Form.number("the number", 1, Integer.MAX_VALUE);

    /** A duration or moment, which may be 0. */
    static final Form<Long> TIME = Form.of("2s", Units::nanos, Units::duration, quantity("ns|us|ms|s|m|h"))
            .named("duration");
    /** A duration of more than 0. */
    static final Form<Long> DURATION = Form.of("2s", Forms::positiveNanos, Units::duration, TIME.schema());

    static final Form<Long> SHARE =
            Form.of("1%", Units::ppb, Units::share, quantity("%|ppm|ppb")).named("share");
    /** A probability in parts per million. */
    static final Form<Integer> PROBABILITY =
            Form.of("1%", Forms::ppm, ppm -> Units.share(ppm * 1_000L), SHARE.schema());

    static final Form<NodeId> ID = Form.of(
                    "5",
                    text -> NodeId.of(Integer.parseInt(text)),
                    id -> "" + id.number(),
                    "{'type': 'integer', 'minimum': 0}")
            .named("id");
    static final Form<List<NodeId>> IDS = ID.list().named("ids");

    static final Form<Proposition> PROPERTY = Form.of(
                    "agreed-leader",
                    Proposition::parse,
                    what -> YamlTree.quote(what.toString()),
                    "{'type': 'string', 'pattern': '^(not +)?[a-z][a-z-]*( *\\\\([^()]*\\\\))?$'}")
            .named("property");
    static final Form<List<Proposition>> PROPERTIES = PROPERTY.oneOrMore().named("property-list");

    private static final int DISTRIBUTIONS = 6;
    private static final Block<Latency.Lognormal> LOGNORMAL = Block.of(
            "lognormal",
            Forms::lognormal,
            Key.optional("median", DURATION, null, Latency.Lognormal::medianNanos),
            Key.optional("p99", DURATION, null, Latency.Lognormal::p99Nanos));
    private static final Block<Latency.Normal> NORMAL = Block.of(
            "normal",
            Latency.Normal::new,
            Key.needed("mean", DURATION, Latency.Normal::meanNanos),
            Key.needed("deviation", DURATION, Latency.Normal::deviationNanos));
    private static final Form<Double> SHAPE = Form.of(
                    "2.5", Double::valueOf, Object::toString, "{'type': 'number', 'exclusiveMinimum': 1}")
            .orSay("shape must be a number greater than 1, like 2.5; not \"{}\"");
    private static final Block<Latency.Pareto> PARETO = Block.of(
            "pareto",
            Latency.Pareto::new,
            Key.needed("least", DURATION, Latency.Pareto::leastNanos),
            Key.needed("shape", SHAPE, Latency.Pareto::shape));

    /** A file with measured times. */
    private record MeasuredFile(String name, String column, String unit) {}

    private static final Form<MeasuredFile> MEASURED_FILE = whole(Block.of(
            "measured",
            MeasuredFile::new,
            Key.needed("file", TEXT, MeasuredFile::name),
            Key.optional("column", TEXT, null, MeasuredFile::column),
            Key.optional(
                    "unit",
                    Form.text("ms", "ns|us|ms|s", "unit must be one of ns, us, ms, s; not \"{}\""),
                    null,
                    MeasuredFile::unit)));
    private static final Form<List<Long>> MEASURED =
            TIME.list().orFile(MEASURED_FILE, (files, file) -> files.times(file.name(), file.column(), file.unit()));
    /** The distributions, each with its key; then what is added to each draw. */
    private static final Form<Latency> DISTRIBUTION = new Block<Latency>(
                    "latency",
                    Forms::distribution,
                    List.of(
                            distribution(
                                    "uniform",
                                    TIME.list().as(Forms::uniform, it -> List.of(it.loNanos(), it.hiNanos())),
                                    Latency.Uniform.class),
                            distribution(
                                    "exponential",
                                    DURATION.as(Latency.Exponential::new, Latency.Exponential::meanNanos),
                                    Latency.Exponential.class),
                            distribution("lognormal", LOGNORMAL.inBraces(), Latency.Lognormal.class),
                            distribution("normal", NORMAL.inBraces(), Latency.Normal.class),
                            distribution("pareto", PARETO.inBraces(), Latency.Pareto.class),
                            distribution(
                                    "measured",
                                    MEASURED.as(Latency.Measured::new, Latency.Measured::nanos),
                                    Latency.Measured.class),
                            Key.optional(
                                    "plus",
                                    TIME,
                                    0L,
                                    it -> it instanceof Latency.Shifted shifted ? shifted.byNanos() : 0L)))
            .inBraces();
    /** A duration, or a distribution of durations. */
    static final Form<Latency> LATENCY = new Form<>(
                    "{ uniform: [1ms, 5ms] }",
                    tree -> tree.isMap()
                            ? DISTRIBUTION.read().apply(tree)
                            : Latency.fixed(TIME.read().apply(tree)),
                    it -> it instanceof Latency.Uniform even && even.loNanos() == even.hiNanos()
                            ? Units.duration(even.loNanos())
                            : DISTRIBUTION.write().apply(it),
                    () -> Form.anyOf(TIME.schema(), DISTRIBUTION.schema()))
            .named("latency");

    private Forms() {}

    /** The form of a file with options, or of its name alone. */
    private static Form<MeasuredFile> whole(Block<MeasuredFile> block) {
        Form<MeasuredFile> braces = block.inBraces();
        return new Form<>(
                "rtt.csv",
                tree -> tree.isMap() ? braces.read().apply(tree) : new MeasuredFile(tree.text(), null, null),
                braces.write(),
                () -> Form.anyOf("{'type': 'string'}", braces.schema()));
    }

    private static String quantity(String units) {
        return "{'type': ['string', 'integer'], 'pattern': '^(0|[0-9]+(\\\\.[0-9]+)?(" + units + "))$'}";
    }

    private static Latency.Lognormal lognormal(Long median, Long p99) {
        long half = median == null ? 5_000_000 : median;
        if (p99 != null && p99 < half) {
            throw new IllegalArgumentException("p99 must not be less than the median");
        }
        return new Latency.Lognormal(half, p99 == null ? 8 * half : p99);
    }

    private static Latency.Uniform uniform(List<Long> ends) {
        if (ends.size() != 2 || ends.get(1) < ends.get(0)) {
            throw new IllegalArgumentException("uniform needs two durations, the shorter one first, like [1ms, 5ms]");
        }
        return new Latency.Uniform(ends.get(0), ends.get(1));
    }

    /** The key of a kind of distribution. */
    private static <L extends Latency> Key<Latency, L> distribution(String name, Form<L> form, Class<L> kind) {
        return Key.optional(name, form, null, it -> {
            Latency drawn = it instanceof Latency.Shifted shifted ? shifted.rest() : it;
            return kind.isInstance(drawn) ? kind.cast(drawn) : null;
        });
    }

    private static Latency distribution(Block.Values values) {
        Latency first = null;
        for (int i = 0; i < DISTRIBUTIONS; i++) {
            Latency next = values.next();
            first = first == null ? next : first;
        }
        long plus = values.next();
        if (first == null) {
            throw new IllegalArgumentException(
                    "expected a duration, or a distribution like { uniform: [1ms, 5ms] }, { exponential: 5ms }"
                            + " or { lognormal: { median: 5ms, p99: 40ms } }; normal, pareto and measured are also available");
        }
        return plus == 0 ? first : new Latency.Shifted(plus, first);
    }

    static long positiveNanos(String text) {
        long nanos = Units.nanos(text);
        if (nanos == 0) {
            throw new IllegalArgumentException("the duration must be greater than 0");
        }
        return nanos;
    }

    private static int ppm(String text) {
        long ppb = Units.ppb(text);
        if (ppb % 1_000 != 0 || ppb > 1_000_000_000) {
            throw new IllegalArgumentException("\"" + text
                    + "\" is not a valid probability; it must be between 0% and 100%, in steps of 1ppm (0.0001%)");
        }
        return (int) (ppb / 1_000);
    }
}
