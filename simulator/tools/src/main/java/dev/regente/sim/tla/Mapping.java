package dev.regente.sim.tla;

import dev.regente.sim.algorithm.Algorithms;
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
 * A model, and the TLA+ module that maps the events of kernels to its steps.
 *
 * @param description what the runs are checked against, for a report
 * @param files the text of each module, by the name of its file
 */
public record Mapping(
        String module,
        String description,
        Map<String, String> files,
        String configuration,
        Supplier<Recording> recordings) {
    /** Keeps the sum of two times within the 32 bits of TLC. */
    private static final long MAX_LEASE_TICKS = 1_000_000_000;

    /** The statements of a {@code .cfg} file that would hide steps of the model, or replace a part of the check. */
    private static final Pattern FALSIFYING =
            Pattern.compile("\\b(?:(?:ACTION[_-])?CONSTRAINTS?|SYMMETRY|VIEW|INIT|NEXT"
                    + "|SPECIFICATION)\\b|\\b(?:Next|vars)(?=\\s*(?:<-|=))");

    private static final Pattern TOKEN = Pattern.compile("\\(\\*|\\*\\)|\\\\\\*|\"[^\"*\\n]*\"|(?s:.)");
    private static final Pattern IMPORTS =
            Pattern.compile("(?<!==\\s{0,40}|LOCAL\\s{1,9})\\b(?:EXTENDS|INSTANCE)\\s+(\\w+(?:\\s*,\\s*\\w+){0,99})");

    /** The head of a definition at the start of a line; those of a {@code LET} are indented. */
    private static final Pattern DEFINITION = Pattern.compile("(?m)^(?:LOCAL +)?(\\w+) *(?:[(\\[][^=\\n]*)?==");

    private static final Pattern STATE = Pattern.compile("\\.\\s*state\\b");

    /** Reads a user's mapping, its {@code .cfg} file, and the modules beside it. */
    public static Mapping read(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (!name.matches("\\w+\\.tla") || name.equals(Validation.MODULE + ".tla")) {
            throw new IllegalArgumentException("a mapping must be a TLA+ module like VoteTrace.tla, not " + file);
        }
        String module = name.substring(0, name.length() - ".tla".length());
        Map<String, String> files = new TreeMap<>(Map.of(name, text(file)));
        try (Stream<Path> beside = Files.list(file.toAbsolutePath().getParent())) {
            for (Path each :
                    beside.filter(path -> path.toString().endsWith(".tla")).toList()) {
                files.put(each.getFileName().toString(), text(each));
            }
        }
        String configuration = text(file.resolveSibling(module + ".cfg"));
        Matcher falsifying = FALSIFYING.matcher(code(configuration));
        if (falsifying.find()) {
            throw new IllegalArgumentException(module + ".cfg sets " + falsifying.group()
                    + ", which would falsify the verdict; keep only the constants in this file");
        }
        return new Mapping(module, name, files, configuration, KernelRecording::new);
    }

    /** Returns a module or configuration without its comments, which may be nested, and without its strings. */
    private static String code(String text) {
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
    boolean defines(String pattern) {
        return Pattern.compile("(?<!LOCAL\\s{1,9})\\b" + pattern)
                .matcher(allCode())
                .find();
    }

    /** Returns the code of the mapping and of the modules that it extends. */
    private String allCode() {
        List<String> modules = new ArrayList<>(List.of(module));
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < modules.size(); i++) {
            String code = code(files.getOrDefault(modules.get(i) + ".tla", ""));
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
     * Whether {@code Matches} or {@code Step}, or a definition that they use, reads the field {@code state} of an
     * event.
     */
    public boolean comparesState() {
        String code = allCode();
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

    /** Whether the model has an action {@code Next}, against which each step is checked. */
    public boolean hasNext() {
        return defines("Next\\s*==");
    }

    /** Reads a file as ISO 8859-1, which preserves its bytes whatever the real encoding is. */
    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    /**
     * Returns the shipped mapping for the kernels of a scenario.
     *
     * @throws ScenarioException if there is none, or its model does not describe the scenario
     */
    public static Mapping of(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        rejectIf(
                !scenario.system().equals("election")
                        || Algorithms.find(cluster).isPresent()
                        || cluster.safety().equals("classic"),
                "the shipped models describe bully, ring, random and database at the levels tokens and leased;"
                        + " name your own with --mapping");
        rejectIf(
                cluster.initialLeader() != null,
                "the election of cluster.initial-leader is not in the trace; leave that key out");
        rejectIf(scenario.changesMembers(), "changes of the members are not validated; leave these faults out");
        rejectIf(
                scenario.faults().stream()
                        .anyMatch(fault -> fault instanceof Fault.Restart again && again.as() != null),
                "the models have no node that runs under the id of another; leave that fault out");
        String nodes = Tla.of(Set.copyOf(cluster.ids()));
        boolean leased = cluster.safety().equals("leased");
        if (!cluster.algorithm().equals("database")) {
            return shipped(
                    "Election",
                    "Election.tla at the level tokens" + (leased ? ", which has no leases" : ""),
                    "Nodes = " + nodes + " Cands = " + nodes + " Leased = FALSE D = 0 Opt = {}",
                    ElectionRecording::new);
        }
        rejectIf(scenario.clocks().driftPpb() != 0, "Register.tla has no clock drift; use --set clocks.drift=0");
        // times are rounded down to ticks; at leased, the margin of the leader's lease covers that
        long lease = cluster.leaseNanos() / RegisterRecording.TICK_NANOS + (leased ? 0 : 1);
        rejectIf(lease > MAX_LEASE_TICKS, "a lease of more than 1000 s does not fit the integers of TLC");
        return shipped(
                "Register",
                "Register.tla at the level " + cluster.safety(),
                "Nodes = " + nodes + " Leased = " + Tla.of(leased) + " D = " + lease + " Deletes = TRUE Strays = TRUE",
                () -> new RegisterRecording(lease));
    }

    private static void rejectIf(boolean refused, String why) {
        if (refused) {
            throw new ScenarioException(why);
        }
    }

    private static Mapping shipped(String model, String description, String constants, Supplier<Recording> recordings) {
        String module = model + "Trace";
        Map<String, String> files =
                Map.of(model + ".tla", resource(model + ".tla"), module + ".tla", resource("trace/" + module + ".tla"));
        return new Mapping(module, description, files, "CONSTANTS None = None Mut = {} " + constants, recordings);
    }

    /** Returns a file of {@code docs/spec}. */
    static String resource(String name) {
        return new String(Resources.bytes(Mapping.class, name), StandardCharsets.ISO_8859_1);
    }
}
