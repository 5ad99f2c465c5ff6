package dev.regente.sim.tla;

import dev.regente.sim.algorithm.Algorithms;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A model, and the TLA+ module that maps the events of kernels to its steps. */
public final class Mapping {
    /** Keeps the sum of two times within the 32 bits of TLC. */
    private static final long MAX_LEASE_TICKS = 1_000_000_000;

    private final String module;
    private final String description;
    private final Map<String, String> files;
    private final String configuration;
    private final Supplier<Recording> recordings;

    private Mapping(
            String module,
            String description,
            Map<String, String> files,
            String configuration,
            Supplier<Recording> recordings) {
        this.module = module;
        this.description = description;
        this.files = files;
        this.configuration = configuration;
        this.recordings = recordings;
    }

    /** Reads a user's mapping, its {@code .cfg} file, and the modules beside it. */
    public static Mapping read(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (!name.matches("\\w+\\.tla") || name.equals(Validation.MODULE + ".tla")) {
            throw new IllegalArgumentException("a mapping is a TLA+ module like VoteTrace.tla, not " + file);
        }
        String module = name.substring(0, name.length() - ".tla".length());
        Map<String, String> files = new TreeMap<>(Map.of(name, text(file)));
        try (Stream<Path> beside = Files.list(file.toAbsolutePath().getParent())) {
            for (Path each :
                    beside.filter(path -> path.toString().endsWith(".tla")).toList()) {
                files.put(each.getFileName().toString(), text(each));
            }
        }
        return new Mapping(module, name, files, text(file.resolveSibling(module + ".cfg")), KernelRecording::new);
    }

    /** Reads the bytes as they are, in whatever encoding. */
    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    /**
     * Returns the shipped mapping for the kernels of a scenario.
     *
     * @throws ScenarioException if there is none, or its model does not describe the scenario
     */
    public static Mapping of(Scenario scenario) throws IOException {
        Scenario.Cluster cluster = scenario.cluster();
        refuseIf(
                !scenario.system().equals("election")
                        || Algorithms.find(cluster).isPresent()
                        || cluster.safety().equals("classic"),
                "the shipped models describe bully, ring, random and database at the levels tokens and leased;"
                        + " name your own with --mapping");
        refuseIf(
                cluster.initialLeader() != null,
                "the election of cluster.initial-leader is not in the trace; leave that key out");
        refuseIf(scenario.changesMembers(), "changes of the members are not validated; leave these faults out");
        refuseIf(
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
        refuseIf(scenario.clocks().driftPpb() != 0, "Register.tla has no clock drift; use --set clocks.drift=0");
        // times are rounded down to ticks; at leased, the margin of the leader's lease covers that
        long lease = cluster.leaseNanos() / RegisterRecording.TICK_NANOS + (leased ? 0 : 1);
        refuseIf(lease > MAX_LEASE_TICKS, "a lease of more than 1000 s does not fit the integers of TLC");
        return shipped(
                "Register",
                "Register.tla at the level " + cluster.safety(),
                "Nodes = " + nodes + " Leased = " + Tla.of(leased) + " D = " + lease + " Deletes = TRUE Strays = TRUE",
                () -> new RegisterRecording(lease));
    }

    private static void refuseIf(boolean refused, String why) {
        if (refused) {
            throw new ScenarioException(why);
        }
    }

    private static Mapping shipped(String model, String description, String constants, Supplier<Recording> recordings)
            throws IOException {
        String module = model + "Trace";
        Map<String, String> files =
                Map.of(model + ".tla", resource(model + ".tla"), module + ".tla", resource("trace/" + module + ".tla"));
        return new Mapping(module, description, files, "CONSTANTS None = None Mut = {} " + constants, recordings);
    }

    /** Returns a file of {@code docs/spec}. */
    static String resource(String name) throws IOException {
        try (InputStream in = Mapping.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("this build lacks docs/spec/" + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    /** What the runs are checked against, for a report. */
    public String description() {
        return description;
    }

    String module() {
        return module;
    }

    /** The text of each module, by the name of its file. */
    Map<String, String> files() {
        return files;
    }

    String configuration() {
        return configuration;
    }

    Recording newRecording() {
        return recordings.get();
    }
}
