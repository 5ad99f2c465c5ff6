package dev.regente.sim.tla;

import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.files.Resources;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A TLA+ model together with its mapping: the TLA+ module that maps the simulator's events to the model's steps. Both
 * are needed for trace validation, which checks that simulated runs are behaviours of the model.
 *
 * @param module the name of the mapping's module
 * @param description a description of the model, for the report
 * @param files the text of each module, by the name of its file
 * @param configuration the text of the {@code .cfg} file, which sets the model's constants
 * @param recordings creates a new recorder for the events of each run
 */
public record TlaTraceMapping(
        String module,
        String description,
        Map<String, String> files,
        String configuration,
        Supplier<TlaTraceRecorder> recordings) {
    /**
     * The longest lease, in ticks of the model's clock. The limit keeps the sum of two times within the 32-bit integers
     * of the model checker TLC.
     */
    private static final long MAX_LEASE_TICKS = 1_000_000_000;

    /**
     * Matches the statements that a user's {@code .cfg} file must not contain, because they would hide steps of the
     * model or replace a part of the check.
     */
    private static final Pattern FORBIDDEN_STATEMENTS =
            Pattern.compile("\\b(?:(?:ACTION[_-])?CONSTRAINTS?|SYMMETRY|VIEW|INIT|NEXT"
                    + "|SPECIFICATION)\\b|\\b(?:Next|vars)(?=\\s*(?:<-|=))");

    private static final Pattern TOKEN = Pattern.compile("\\(\\*|\\*\\)|\\\\\\*|\"[^\"*\\n]*\"|(?s:.)");
    private static final Pattern IMPORTS =
            Pattern.compile("(?<!==\\s{0,40}|LOCAL\\s{1,9})\\b(?:EXTENDS|INSTANCE)\\s+(\\w+(?:\\s*,\\s*\\w+){0,99})");

    /** Matches the start of a top-level definition. Definitions inside a {@code LET} are indented and do not match. */
    private static final Pattern DEFINITION = Pattern.compile("(?m)^(?:LOCAL +)?(\\w+) *(?:[(\\[][^=\\n]*)?==");

    private static final Pattern STATE = Pattern.compile("\\.\\s*state\\b");

    /** Reads a user's mapping, its {@code .cfg} file, and all other modules in the same directory. */
    public static TlaTraceMapping read(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (!name.matches("\\w+\\.tla") || name.equals(TraceValidation.MODULE + ".tla")) {
            throw new IllegalArgumentException("a mapping must be a TLA+ module like VoteTrace.tla, not " + file);
        }
        String module = name.substring(0, name.length() - ".tla".length());
        Map<String, String> files = new TreeMap<>(Map.of(name, readFile(file)));
        try (Stream<Path> beside = Files.list(file.toAbsolutePath().getParent())) {
            for (Path each :
                    beside.filter(path -> path.toString().endsWith(".tla")).toList()) {
                files.put(each.getFileName().toString(), readFile(each));
            }
        }
        String configuration = readFile(file.resolveSibling(module + ".cfg"));
        Matcher falsifying = FORBIDDEN_STATEMENTS.matcher(stripCommentsAndStrings(configuration));
        if (falsifying.find()) {
            throw new IllegalArgumentException(module + ".cfg sets " + falsifying.group()
                    + ", which could make the validation give a wrong result; keep only the constants in this file");
        }
        return new TlaTraceMapping(module, name, files, configuration, KernelTraceRecorder::new);
    }

    /** Returns a module or configuration without its comments, which may be nested, and without its strings. */
    private static String stripCommentsAndStrings(String text) {
        StringBuilder code = new StringBuilder();
        int depth = 0;
        boolean inLineComment = false;
        for (Matcher token = TOKEN.matcher(text); token.find(); ) {
            String next = token.group();
            inLineComment = inLineComment ? !next.equals("\n") : depth == 0 && next.equals("\\*");
            depth += inLineComment ? 0 : next.equals("(*") ? 1 : depth > 0 && next.equals("*)") ? -1 : 0;
            code.append(depth > 0 || inLineComment || next.length() > 1 ? " " : next);
        }
        return code.toString().replaceFirst("(?s)====.*", "");
    }

    /**
     * Returns whether the mapping, or a module that it extends, has a definition that matches this regular expression.
     */
    boolean hasDefinitionMatching(String pattern) {
        return Pattern.compile("(?<!LOCAL\\s{1,9})\\b" + pattern)
                .matcher(collectCode())
                .find();
    }

    /** Returns the code of the mapping and of the modules that it extends. */
    private String collectCode() {
        List<String> modules = new ArrayList<>(List.of(module));
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < modules.size(); i++) {
            String code = stripCommentsAndStrings(files.getOrDefault(modules.get(i) + ".tla", ""));
            all.append(code).append('\n');
            IMPORTS.matcher(code)
                    .results()
                    .flatMap(found -> Stream.of(found.group(1).split("\\s*,\\s*")))
                    .filter(other -> !modules.contains(other))
                    .forEach(modules::add);
        }
        return all.toString();
    }

    /**
     * Returns whether the mapping compares the state of the nodes with the model. That is so if its operator {@code
     * Matches} or {@code Step}, or a definition that they use, reads the field {@code state} of an event.
     */
    public boolean comparesState() {
        String code = collectCode();
        List<MatchResult> heads = DEFINITION.matcher(code).results().toList();
        Map<String, String> bodies = new TreeMap<>();
        for (int i = 0; i < heads.size(); i++) {
            int end = i + 1 < heads.size() ? heads.get(i + 1).start() : code.length();
            bodies.merge(heads.get(i).group(1), code.substring(heads.get(i).end(), end), String::concat);
        }
        Set<String> seen = new TreeSet<>(List.of("Matches", "Step"));
        Deque<String> unread = new ArrayDeque<>(seen);
        while (!unread.isEmpty()) {
            String body = bodies.getOrDefault(unread.pop(), "");
            if (STATE.matcher(body).find()) {
                return true;
            }
            Stream.of(body.split("\\W+")).filter(seen::add).forEach(unread::add);
        }
        return false;
    }

    /** Returns true if the model has an action {@code Next}, against which each step is checked. */
    public boolean definesNextAction() {
        return hasDefinitionMatching("Next\\s*==");
    }

    /** Reads a file as ISO 8859-1, which preserves its bytes whatever the real encoding is. */
    private static String readFile(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    /**
     * Returns the bundled mapping for a scenario's election algorithm.
     *
     * @throws ScenarioException if there is no such mapping, or its model does not describe the scenario
     */
    public static TlaTraceMapping of(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        rejectIf(
                !scenario.system().equals("election")
                        || AlgorithmCatalog.find(cluster).isPresent()
                        || cluster.safety().equals("classic"),
                "the bundled TLA+ models cover only the algorithms bully, ring, random and database, at the safety"
                        + " levels tokens and leased;"
                        + " for another model pass a mapping file with --mapping");
        rejectIf(
                cluster.initialLeader() != null,
                "cannot validate with cluster.initial-leader, because the trace would lack that leader's election; leave that key out");
        rejectIf(
                scenario.changesMembers(),
                "the TLA+ models do not cover adding or removing cluster members; remove"
                        + " those faults from the scenario");
        rejectIf(
                scenario.faults().stream()
                        .anyMatch(fault -> fault instanceof Fault.Restart again && again.as() != null),
                "the TLA+ models do not cover a node that restarts under the id of another; leave that fault out");
        String nodes = TlaFormatter.toExpression(Set.copyOf(cluster.ids()));
        boolean leased = cluster.safety().equals("leased");
        if (!cluster.algorithm().equals("database")) {
            return createBundled(
                    "Election",
                    "model Election.tla at the safety level tokens" + (leased ? " (leases are not checked)" : ""),
                    "Nodes = " + nodes + " Cands = " + nodes + " Leased = FALSE D = 0 Opt = {}",
                    ElectionTraceRecorder::new);
        }
        rejectIf(
                scenario.clocks().driftPpb() != 0,
                "the model Register.tla cannot represent clock drift; use --set clocks.drift=0");
        // Times are rounded down to ticks, so the model's lease gets one extra tick. At the level "leased" this is not
        // needed, because the leader stops acting a little before its lease expires.
        long lease = cluster.leaseNanos() / LeaseStoreTraceRecorder.TICK_NANOS + (leased ? 0 : 1);
        rejectIf(
                lease > MAX_LEASE_TICKS,
                "a lease of more than 1000 s overflows the integers of the TLC model"
                        + " checker; use a shorter lease");
        return createBundled(
                "Register",
                "model Register.tla at the safety level " + cluster.safety(),
                "Nodes = " + nodes + " Leased = " + TlaFormatter.toExpression(leased) + " D = " + lease
                        + " Deletes = TRUE Strays = TRUE",
                () -> new LeaseStoreTraceRecorder(lease));
    }

    private static void rejectIf(boolean refused, String why) {
        if (refused) {
            throw new ScenarioException(why);
        }
    }

    private static TlaTraceMapping createBundled(
            String model, String description, String constants, Supplier<TlaTraceRecorder> recordings) {
        String module = model + "Trace";
        Map<String, String> files = Map.of(
                model + ".tla",
                readResource(model + ".tla"),
                module + ".tla",
                readResource("trace/" + module + ".tla"));
        return new TlaTraceMapping(
                module, description, files, "CONSTANTS None = None Mut = {} " + constants, recordings);
    }

    /** Reads a TLA+ file that the build has copied from {@code docs/spec} to the class path. */
    static String readResource(String name) {
        return new String(Resources.readBytes(TlaTraceMapping.class, name), StandardCharsets.ISO_8859_1);
    }
}
