package dev.regente.sim.explore.system;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.LeaseKernel;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.MemberList;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Program;
import dev.regente.sim.determinism.UserKernelChecks;
import dev.regente.sim.election.MembershipOperator;
import dev.regente.sim.explore.kernel.ExploredCluster;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.explore.kernel.StateChecks;
import dev.regente.sim.explore.system.ElectionStateChecks.Exclusivity;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Detector;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Adapts a scenario to the model checker, by creating the scenario's {@linkplain Kernel kernels}, property checks and
 * application requests.
 */
final class ScenarioCluster implements ExploredCluster {
    private final Scenario scenario;
    private final Program program;
    private final String part;
    private final boolean confirms;
    private final boolean connected;
    private final StateChecks checks;
    private final int terms;
    private final Detector detector;

    /**
     * Creates the cluster.
     *
     * @param terms the highest term in which a node may vote
     * @param goals the expectations to check
     */
    ScenarioCluster(Scenario scenario, int terms, Expect.Goals goals) {
        this.scenario = scenario;
        this.program = createProgram();
        this.terms = terms;
        this.detector = takesDetector(scenario) ? scenario.cluster().detector() : Detector.TIMEOUT;
        NodeId first = nodes().get(0);
        List<Program.Part<?>> parts = program.parts(first);
        if (parts.size() != 1) {
            throw new ScenarioException("system " + scenario.system() + " runs " + parts.size()
                    + " kernels on each node; explore supports only one kernel per node");
        }
        UserKernelChecks.findUserKernelClass(scenario).ifPresent(UserKernelChecks::requireNoStaticStateInAnyClass);
        this.part = parts.get(0).name();
        this.confirms =
                parts.get(0).kernel() instanceof ElectionKernel || parts.get(0).kernel() instanceof LeaseKernel;
        this.connected = !program.connections(first, nodes()).isEmpty();
        Exclusivity exclusivity = !confirms
                ? Exclusivity.SELF_DECLARED
                : scenario.cluster().safety().equals("leased") ? Exclusivity.LEASED : Exclusivity.NOT_PROMISED;
        // Nobody but the scenario knows what a user's kernel guarantees. If it names some guarantees, they are all.
        boolean onlyExpected = AlgorithmCatalog.usesUserKernel(scenario.cluster())
                && goals.always().stream().anyMatch(Proposition::isCheck);
        this.checks = ExpectationChecks.of(
                new ElectionStateChecks(exclusivity, goals.always(), onlyExpected), goals, nodes(), this::messageType);
    }

    private Program createProgram() {
        return SystemUnderTest.named(scenario.system()).open(scenario).program();
    }

    Scenario scenario() {
        return scenario;
    }

    /** Returns the name of the only kernel on each node. */
    String kernelName() {
        return part;
    }

    /**
     * Returns whether a node needs a majority's votes, or a lease in a database, before it may lead. Textbook
     * algorithms need neither.
     */
    boolean confirmsLeaders() {
        return confirms;
    }

    @Override
    public List<NodeId> nodes() {
        return scenario.cluster().ids();
    }

    @Override
    public List<NodeId> initiallyDownNodes() {
        return scenario.cluster().down();
    }

    /**
     * Creates a kernel for the node's first start or, if {@code restarted} is true, for a restart. A {@link Program}
     * returns the kernel for a restart only when it is asked for the same node a second time, so in that case this
     * method asks twice.
     */
    @Override
    public Kernel<?> createKernel(NodeId node, boolean restarted) {
        Program fresh = createProgram();
        Kernel<?> first = fresh.parts(node).get(0).kernel();
        return restarted ? fresh.parts(node).get(0).kernel() : first;
    }

    @Override
    public boolean isSaveKnownComplete() {
        return !AlgorithmCatalog.usesKernelClass(scenario.cluster());
    }

    @Override
    public StateChecks propertyChecks() {
        return checks;
    }

    @Override
    public boolean isWithinBounds(Kernel<?> kernel) {
        return kernel instanceof ElectionKernel election
                ? election.termRecord().promisedTerm() <= terms
                : !(kernel instanceof LeaseKernel candidate) || candidate.highestTerm() <= terms;
    }

    @Override
    public boolean keepsDisk(NodeId node) {
        return program.keepsDisk(node);
    }

    @Override
    public boolean keepsOnlyLatestRecord(String store) {
        return program.keepsOnlyLast(part, store);
    }

    @Override
    public String messageType(Object message) {
        return program.messageType(part, message);
    }

    @Override
    public boolean reportsConnectionChanges() {
        return connected;
    }

    @Override
    public Detector detector() {
        return detector;
    }

    /** Returns whether the scenario's kernels use an oracle, if the scenario has one. */
    static boolean takesDetector(Scenario scenario) {
        return SystemUnderTest.named(scenario.system()).open(scenario).takesDetector();
    }

    @Override
    public boolean deliversStartupMessagesFirst() {
        return confirms;
    }

    /**
     * Returns the requests that the application may make to the node. Normally these are leadership transfers: a
     * transfer that names no successor, and a transfer to each other node. If the scenario changes the membership, they
     * are membership changes instead.
     */
    @Override
    public List<PossibleRequest> listRequests(Object application, int node, NodeState state) {
        List<PossibleRequest> all = new ArrayList<>();
        if (confirms && scenario.changesMembers()) {
            for (List<MemberList.Member> members : findNextMemberships(state)) {
                all.add(new PossibleRequest(new ElectionAsk.ChangeMembers(members), application));
            }
        } else if (confirms) {
            all.add(new PossibleRequest(new ElectionAsk.HandOff(null), application));
            for (NodeId target : nodes()) {
                if (!target.equals(nodes().get(node))) {
                    all.add(new PossibleRequest(new ElectionAsk.HandOff(target), application));
                }
            }
        }
        return all;
    }

    /**
     * Returns the member lists that a leader may be asked to switch to. There is one list for each membership change in
     * the scenario that would alter the current voters. All nodes that are not voters in a list are observers.
     */
    private List<List<MemberList.Member>> findNextMemberships(NodeState state) {
        if (((Value.Rec) state.kernel()).rec("tenure").num("token") == 0) {
            return List.of();
        }
        List<Value> records = new ArrayList<>(state.durable(TermRecord.STORE));
        state.pending().forEach(write -> records.add(write.record()));
        MemberList present =
                TermRecord.fromValue(records.get(records.size() - 1)).memberList();
        if (present == null) {
            // No membership is stored yet, so the first change only stores the initial voters.
            Roster first = MembershipOperator.initialRoster(scenario, nodes().get(0));
            return List.of(nodes().stream()
                    .map(id -> createMember(id, first.contains(id) && first.votes(id), 0))
                    .toList());
        }
        return scenario.faults().stream()
                .filter(fault -> fault instanceof Fault.Members)
                .map(fault -> ((Fault.Members) fault).voters())
                .filter(voters -> !present.voters().equals(Set.copyOf(voters)))
                .map(voters -> present.members().stream()
                        .map(each -> createMember(each.id(), voters.contains(each.id()), each.identity()))
                        .toList())
                .toList();
    }

    private static MemberList.Member createMember(NodeId id, boolean votes, long identity) {
        return new MemberList.Member(id, votes ? Roster.Role.VOTER : Roster.Role.OBSERVER, 0, "", identity);
    }
}
