package dev.regente.sim.explore.search;

import dev.regente.sim.jvm.Workers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A breadth-first search of all states: no path to a violation is shorter than the first one found. Threads expand
 * slices of a level; one thread then adds the successors in the order of the slices. So results do not depend on the
 * number of threads.
 */
public final class BreadthFirst<S> {
    private static final int SLICE = 256;

    private final Model<S> model;
    private final Limits limits;
    private final boolean all;
    private final SearchMonitor monitor;
    private final StateTable seen = new StateTable();
    private final Map<String, Found<S>> found = new LinkedHashMap<>();
    private List<S> level = new ArrayList<>();
    private List<S> next = new ArrayList<>();
    private int visited;
    private int depth;
    private long generated;

    /** A successor of a state, which may have been visited before. */
    private record Successor<S>(long from, long hash, Finding.Step<S> step) {}

    /** A violation, the hash of the state before it, and the step that caused it. */
    private record Found<S>(BrokenProperty violation, long from, Finding.Step<S> last) {}

    /**
     * Creates a search.
     *
     * @param all whether to continue after the level of the first violation
     * @param progress receives a line about once a second
     */
    public BreadthFirst(Model<S> model, Limits limits, boolean all, Consumer<String> progress) {
        this.model = model;
        this.limits = limits;
        this.all = all;
        this.monitor = new SearchMonitor(limits, progress);
    }

    /** Runs the search; may be called once. */
    public SearchResult<S> run() {
        return run(model.initial());
    }

    /** Runs the search from these states in place of the initial ones. */
    public SearchResult<S> run(List<S> starts) {
        String stopped;
        try (Workers workers = new Workers(limits.threads())) {
            for (S state : starts) {
                generated++;
                visit(new Successor<>(
                        model.hash(state),
                        model.hash(state),
                        new Finding.Step<>(null, new Model.Outcome<>(state, "", null))));
            }
            stopped = searchLevels(workers);
        } catch (OutOfMemoryError e) {
            stopped = "memory ran out"; // more than was estimated; the results so far are correct
        }
        long left = stopped.isEmpty() ? 0 : level.size() - visited + next.size();
        List<Finding<S>> findings = new ArrayList<>();
        found.values().forEach(each -> findings.add(reconstructPath(starts, each)));
        return new SearchResult<>(generated, seen.size(), depth, stopped, left, monitor.nanos(), findings);
    }

    private String searchLevels(Workers workers) {
        while (!next.isEmpty()) {
            level = next;
            next = new ArrayList<>();
            visited = 0;
            depth++;
            if (depth > limits.depth()) {
                return "the depth of " + limits.depth() + " actions is reached";
            }
            if (!found.isEmpty() && !all) {
                return "something was found";
            }
            while (visited < level.size()) {
                String stopped = monitor.reachedLimit(seen, seen.size(), "states", bytes());
                if (!stopped.isEmpty()) {
                    return stopped;
                }
                expand(workers);
                monitor.report(
                        generated, seen.size(), depth, level.size() - visited + next.size(), bytes() + seen.bytes());
            }
        }
        return "";
    }

    private void expand(Workers workers) {
        int from = visited;
        int slices = Math.min(4 * limits.threads(), (level.size() - from + SLICE - 1) / SLICE);
        visited = Math.min(level.size(), from + slices * SLICE);
        int to = visited;
        for (List<Successor<S>> slice : workers.all(
                slices, i -> successors(level.subList(from + i * SLICE, Math.min(to, from + (i + 1) * SLICE))))) {
            generated += slice.size();
            slice.forEach(this::visit);
        }
    }

    private List<Successor<S>> successors(List<S> states) {
        List<Successor<S>> successors = new ArrayList<>();
        for (S state : states) {
            long from = model.hash(state);
            for (Action action : model.actions(state)) {
                for (Model.Outcome<S> outcome : model.take(state, action)) {
                    successors.add(
                            new Successor<>(from, model.hash(outcome.state()), new Finding.Step<>(action, outcome)));
                }
            }
        }
        return successors;
    }

    private void visit(Successor<S> successor) {
        Model.Outcome<S> outcome = successor.step().outcome();
        if (outcome.violation() != null) {
            recordViolation(outcome.violation(), successor);
        } else if (seen.add(successor.hash(), successor.from())) {
            model.check(outcome.state()).forEach(violation -> recordViolation(violation, successor));
            next.add(outcome.state());
        }
    }

    private void recordViolation(BrokenProperty violation, Successor<S> successor) {
        found.putIfAbsent(violation.property(), new Found<>(violation, successor.from(), successor.step()));
    }

    private long bytes() {
        return model.bytes() + (long) (level.size() + next.size()) * model.stateBytes();
    }

    /** Reconstructs the path to a violation: back to the initial state by hashes, then forward by actions. */
    private Finding<S> reconstructPath(List<S> starts, Found<S> one) {
        if (one.last().action() == null) {
            return new Finding<>(one.violation(), one.last().outcome().state(), List.of());
        }
        List<Long> hashes = new ArrayList<>(List.of(one.from()));
        while (seen.parent(hashes.get(0)) != hashes.get(0)) {
            hashes.add(0, seen.parent(hashes.get(0)));
        }
        S start = starts.stream()
                .filter(state -> model.hash(state) == hashes.get(0))
                .findFirst()
                .orElseThrow();
        List<Finding.Step<S>> steps = new ArrayList<>();
        S state = start;
        for (long hash : hashes.subList(1, hashes.size())) {
            Finding.Step<S> step = successors(List.of(state)).stream()
                    .filter(each -> each.hash() == hash)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(
                            "cannot reconstruct the path to the violation: a kernel is not deterministic"))
                    .step();
            steps.add(step);
            state = step.outcome().state();
        }
        steps.add(one.last());
        return new Finding<>(one.violation(), start, steps);
    }
}
