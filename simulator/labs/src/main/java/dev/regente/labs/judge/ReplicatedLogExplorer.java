package dev.regente.labs.judge;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.labs.check.RecordedSalesLedger;
import dev.regente.labs.definition.Lab;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.Network;
import dev.regente.sim.explore.kernel.Counterexample;
import dev.regente.sim.explore.kernel.ExploredCluster;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.explore.kernel.StateChecks;
import dev.regente.sim.explore.kernel.Step;
import dev.regente.sim.explore.kernel.SystemState;
import dev.regente.sim.explore.search.Action;
import dev.regente.sim.explore.search.BreadthFirstSearch;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.explore.search.Model;
import dev.regente.sim.explore.search.SearchLimits;
import dev.regente.sim.explore.search.SearchResult;
import dev.regente.sim.explore.search.ViolationPath;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.view.CounterexampleTraceConverter;
import dev.regente.sim.view.RunOutputWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Model-checks a student's replicated log of sales by exploring all event orders breadth-first, up to a maximum number
 * of states. The search starts after the first node has been elected. Links are FIFO, so that the search order does not
 * depend on message hashes, which differ between languages and processes. An instance can be run only once.
 *
 * <p>Each node runs the student's {@linkplain Kernel kernel}. A node records a sale (a log entry) by reporting it as
 * committed.
 */
final class ReplicatedLogExplorer {
    private static final int MAX_ELECTION_STEPS = 200;

    private final KernelFactory kernels;
    private final Scenario.Cluster cluster;
    private final Lab.ExhaustiveSearchLimits search;
    private final List<String> sold;
    private KernelModel model;
    private ViolationPath<SystemState> found;
    private volatile boolean recorded;

    ReplicatedLogExplorer(KernelFactory kernels, Scenario scenario, Lab.ExhaustiveSearchLimits search) {
        this.kernels = kernels;
        this.cluster = scenario.cluster();
        this.search = search;
        this.sold = IntStream.rangeClosed(1, search.bounds().get(Bound.VALUES))
                .mapToObj(RecordedSalesLedger::formatSaleId)
                .toList();
    }

    /** Runs the search. Returns the reason why the test failed, or null if it passed. */
    String run() {
        Bounds bounds = search.bounds().with(Bound.ASKS, -1);
        int timers = bounds.get(Bound.TIMERS);
        try {
            model = new KernelModel(
                    new StudentCluster(), bounds.with(Bound.TIMERS, timers < 0 ? timers : timers + 1), Network.FIFO, 1);
            if (model.violationAtStart() != null) {
                return "the search was aborted: a property is already violated at the start: "
                        + model.violationAtStart();
            }
            SearchLimits limits =
                    new SearchLimits(Integer.MAX_VALUE, search.states(), Long.MAX_VALUE, Long.MAX_VALUE, 1);
            SearchResult<SystemState> result =
                    new BreadthFirstSearch<>(model, limits, false, progress -> {}).run(List.of(runFirstElection()));
            if (!result.findings().isEmpty()) {
                found = result.findings().get(0);
                return "after " + found.steps().size() + " steps of the search: "
                        + found.violation().detail();
            } else if (result.ranOutOfMemory()) {
                // The verdict must not depend on the machine's memory.
                throw new OutOfMemoryError("The state search of a lab test ran out of memory");
            }
        } catch (StudentException | IllegalArgumentException e) {
            // The student's kernel threw in its constructor, or in save() or restore().
            return "the search was aborted: " + e.getMessage();
        }
        return recorded ? null : "no node records a sale in any state of the search";
    }

    /**
     * Prints the steps that lead to the violation that {@link #run} has found, and writes a page that shows them. Does
     * nothing if the search found no violation.
     */
    void showCounterexample(String name, Consumer<String> trace, Path page) throws IOException {
        if (found != null) {
            found.describeSteps(model).forEach(trace);
            RunOutputWriter.write(CounterexampleTraceConverter.of(name, Counterexample.of(model, found)), page, null);
        }
    }

    /** The cluster of the student's kernels. Any node may receive any sale at any time, even repeatedly. */
    private final class StudentCluster implements ExploredCluster {
        private final StateChecks checks = new LedgerChecks();

        @Override
        public List<NodeId> nodes() {
            return cluster.ids();
        }

        @Override
        public Kernel<?> createKernel(NodeId node, boolean restarted) {
            return kernels.createKernel(new Setting(
                    node,
                    nodes(),
                    nodes().indexOf(node),
                    true,
                    restarted,
                    null,
                    cluster.timeoutNanos(),
                    cluster.heartbeatNanos(),
                    cluster.settings()));
        }

        @Override
        public StateChecks propertyChecks() {
            return checks;
        }

        @Override
        public boolean reportsConnectionChanges() {
            return false;
        }

        /** Returns the client requests that a node may receive next: one for each sale. */
        @Override
        public List<PossibleRequest> listRequests(Object application, int node, NodeState state) {
            return sold.stream()
                    .map(id -> new PossibleRequest(new Sale(id), application))
                    .toList();
        }
    }

    /**
     * Checks at each step that the recorded sales obey the rules of {@link RecordedSalesLedger}, which remembers the
     * sales that each node has recorded so far. The search stores such a ledger with each state, and passes it to these
     * methods as {@code memory}.
     */
    private final class LedgerChecks implements StateChecks {
        @Override
        public Object initialMemory() {
            return RecordedSalesLedger.EMPTY;
        }

        @Override
        public boolean affectsMemory(Step step) {
            return step.kind() == Step.Kind.CRASH || !step.notices().isEmpty();
        }

        @Override
        public Object updateMemory(Object memory, Step step, Consumer<BrokenProperty> broken) {
            RecordedSalesLedger ledger = step.kind() == Step.Kind.CRASH
                    ? ((RecordedSalesLedger) memory).withCrashedNode(step.node())
                    : (RecordedSalesLedger) memory;
            for (Notice notice : step.notices()) {
                if (notice instanceof Sale.Recorded sale) {
                    recorded = true;
                    String wrong = ledger.findViolation(step.node(), sale.id(), sold);
                    if (wrong != null) {
                        broken.accept(new BrokenProperty(
                                RecordedSalesLedger.PROPERTY,
                                "node " + step.node().number() + " " + wrong));
                        return ledger;
                    }
                    ledger = ledger.withRecordedSale(step.node(), sale.id());
                }
            }
            return ledger;
        }

        /** Returns the sales that {@code node} has stored durably. */
        @Override
        public Object extractFact(NodeState node, Kernel<?> kernel) {
            return sold.stream()
                    .filter(sale -> RecordedSalesLedger.isOnDisk(sale, node.durable()))
                    .toList();
        }

        /** Checks that a majority of the nodes have stored each recorded sale. */
        @Override
        public List<BrokenProperty> checkState(Object memory, List<Object> facts) {
            for (String sale : ((RecordedSalesLedger) memory).order()) {
                long disks = facts.stream()
                        .filter(onDisk -> ((List<?>) onDisk).contains(sale))
                        .count();
                String risk = RecordedSalesLedger.findDurabilityViolation(sale, disks, facts.size());
                if (risk != null) {
                    return List.of(new BrokenProperty(RecordedSalesLedger.PROPERTY, risk));
                }
            }
            return List.of();
        }
    }

    /**
     * Returns the state after the first node's timer has fired and all resulting messages and writes have completed.
     */
    private SystemState runFirstElection() {
        SystemState state = model.initial().get(0);
        List<Step.Kind> kinds = List.of(Step.Kind.TIMER);
        for (int steps = 0; steps < MAX_ELECTION_STEPS; steps++) {
            List<Step.Kind> wanted = kinds;
            Action next = model.actions(state).stream()
                    .filter(action -> wanted.contains((Step.Kind) action.kind()))
                    .findFirst()
                    .orElse(null);
            Model.Outcome<SystemState> outcome =
                    next == null ? null : model.take(state, next).get(0);
            if (outcome == null || outcome.violation() != null) {
                break;
            }
            state = outcome.state();
            kinds = List.of(Step.Kind.DELIVER, Step.Kind.DURABLE);
        }
        return state;
    }
}
