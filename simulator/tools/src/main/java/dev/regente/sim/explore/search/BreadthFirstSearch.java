package dev.regente.sim.explore.search;

import dev.regente.sim.jvm.WorkerPool;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Searches all states of a model breadth first, so that the first violation found has a shortest path.
 *
 * <p>A level is the set of states at the same distance from the initial states. Each level is divided into slices,
 * whose successors are computed in parallel by worker threads. A single thread then records the successors in the order
 * of the slices, so the results do not depend on the number of threads.
 */
public final class BreadthFirstSearch<S> {
    private static final int SLICE = 256;

    private final Model<S> model;
    private final SearchLimits limits;
    private final boolean continueAfterViolation;
    private final SearchMonitor monitor;
    private final VisitedStateTable seen = new VisitedStateTable();
    private final Map<String, FoundViolation<S>> found = new LinkedHashMap<>();
    private List<S> level = new ArrayList<>();
    private List<S> next = new ArrayList<>();
    private int visited;
    private int depth;
    private long generated;

    /**
     * A state that one step leads to. It may have been visited before. {@code from} is the hash of the state before the
     * step, and {@code hash} is the hash of the state after it.
     */
    private record Successor<S>(long from, long hash, ViolationPath.Step<S> step) {}

    /** A violation, the hash of the state before it, and the step that caused it. */
    private record FoundViolation<S>(BrokenProperty violation, long from, ViolationPath.Step<S> last) {}

    /**
     * Creates a search.
     *
     * @param continueAfterViolation whether to search deeper levels after a violation has been found
     * @param progress receives a progress message about once a second
     */
    public BreadthFirstSearch(
            Model<S> model, SearchLimits limits, boolean continueAfterViolation, Consumer<String> progress) {
        this.model = model;
        this.limits = limits;
        this.continueAfterViolation = continueAfterViolation;
        this.monitor = new SearchMonitor(limits, progress);
    }

    /** Runs the search. Call this at most once per instance. */
    public SearchResult<S> run() {
        return run(model.initial());
    }

    /** Runs the search from {@code starts} instead of from the model's initial states. */
    public SearchResult<S> run(List<S> starts) {
        String stopped;
        try (WorkerPool workers = new WorkerPool(limits.threads())) {
            for (S state : starts) {
                generated++;
                visit(new Successor<>(
                        model.hash(state),
                        model.hash(state),
                        new ViolationPath.Step<>(null, new Model.Outcome<>(state, "", null))));
            }
            stopped = searchLevels(workers);
        } catch (OutOfMemoryError e) {
            // The search used more memory than estimated. The results so far are still correct.
            stopped = SearchResult.OUT_OF_MEMORY;
        }
        long left = stopped.isEmpty() ? 0 : level.size() - visited + next.size();
        List<ViolationPath<S>> findings = new ArrayList<>();
        found.values().forEach(each -> findings.add(reconstructPath(starts, each)));
        return new SearchResult<>(generated, seen.size(), depth, stopped, left, monitor.elapsedNanos(), findings);
    }

    private String searchLevels(WorkerPool workers) {
        while (!next.isEmpty()) {
            level = next;
            next = new ArrayList<>();
            visited = 0;
            depth++;
            if (depth > limits.depth()) {
                return "the depth of " + limits.depth() + " actions is reached";
            }
            if (!found.isEmpty() && !continueAfterViolation) {
                return "a violation was found; use --all to search deeper";
            }
            while (visited < level.size()) {
                String stopped = monitor.describeReachedLimit(seen, seen.size(), "states", estimateMemoryBytes());
                if (!stopped.isEmpty()) {
                    return stopped;
                }
                expandNextSlices(workers);
                monitor.reportProgressIfDue(
                        generated,
                        seen.size(),
                        depth,
                        level.size() - visited + next.size(),
                        estimateMemoryBytes() + seen.sizeInBytes());
            }
        }
        return "";
    }

    private void expandNextSlices(WorkerPool workers) {
        int from = visited;
        int slices = Math.min(4 * limits.threads(), (level.size() - from + SLICE - 1) / SLICE);
        visited = Math.min(level.size(), from + slices * SLICE);
        int to = visited;
        for (List<Successor<S>> slice : workers.runAll(
                slices,
                i -> computeSuccessors(level.subList(from + i * SLICE, Math.min(to, from + (i + 1) * SLICE))))) {
            generated += slice.size();
            slice.forEach(this::visit);
        }
        // Otherwise the search would hold two whole levels at the end of each.
        Collections.fill(level.subList(from, to), null);
    }

    private List<Successor<S>> computeSuccessors(List<S> states) {
        List<Successor<S>> successors = new ArrayList<>();
        for (S state : states) {
            long from = model.hash(state);
            for (Action action : model.actions(state)) {
                for (Model.Outcome<S> outcome : model.take(state, action)) {
                    successors.add(new Successor<>(
                            from, model.hash(outcome.state()), new ViolationPath.Step<>(action, outcome)));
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
        found.putIfAbsent(violation.property(), new FoundViolation<>(violation, successor.from(), successor.step()));
    }

    private long estimateMemoryBytes() {
        return model.bytes() + (long) (level.size() - visited + next.size()) * model.stateBytes();
    }

    /**
     * Reconstructs the path to a violation. Follows the stored parent hashes back to the initial state, and then
     * executes the actions forward again to recover the steps.
     */
    private ViolationPath<S> reconstructPath(List<S> starts, FoundViolation<S> one) {
        if (one.last().action() == null) {
            return new ViolationPath<>(one.violation(), one.last().outcome().state(), List.of());
        }
        List<Long> hashes = new ArrayList<>(List.of(one.from()));
        while (seen.findParent(hashes.get(0)) != hashes.get(0)) {
            hashes.add(0, seen.findParent(hashes.get(0)));
        }
        S start = starts.stream()
                .filter(state -> model.hash(state) == hashes.get(0))
                .findFirst()
                .orElseThrow();
        List<ViolationPath.Step<S>> steps = new ArrayList<>();
        S state = start;
        for (long hash : hashes.subList(1, hashes.size())) {
            ViolationPath.Step<S> step = computeSuccessors(List.of(state)).stream()
                    .filter(each -> each.hash() == hash)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(
                            "cannot reconstruct the path to the violation: a kernel is not deterministic"))
                    .step();
            steps.add(step);
            state = step.outcome().state();
        }
        steps.add(one.last());
        return new ViolationPath<>(one.violation(), start, steps);
    }
}
