package dev.regente.sim.replay;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.election.ElectionProgram;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.election.LeaseStoreElectionProgram;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * The election system with nodes that differ in ways for which scenarios have no keys.
 *
 * @param priority the priority of each node
 * @param staggers whether a node waits for its turn; one that does not behaves as release 0.5.0, whose recorded runs it replays
 * @param ineligible the nodes that may not lead from just before the first fault on; one that leads goes on
 */
record VariedElection(ToIntFunction<NodeId> priority, Predicate<NodeId> staggers, List<NodeId> ineligible)
        implements SystemUnderTest {
    static final VariedElection USUAL = new VariedElection(node -> 0, node -> true, List.of());

    VariedElection withPriority(ToIntFunction<NodeId> other) {
        return new VariedElection(other, staggers, ineligible);
    }

    VariedElection withStagger(Predicate<NodeId> other) {
        return new VariedElection(priority, other, ineligible);
    }

    VariedElection withIneligible(List<NodeId> others) {
        return new VariedElection(priority, staggers, others);
    }

    @Override
    public String name() {
        return "election";
    }

    @Override
    public String description() {
        return "elections among nodes that differ";
    }

    @Override
    public SystemRun open(Scenario scenario) {
        SystemRun run = new ElectionSystem().open(scenario);
        Program program = vary(run.program());
        return (SystemRun) Proxy.newProxyInstance(
                SystemRun.class.getClassLoader(), new Class<?>[] {SystemRun.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("workload") && !ineligible.isEmpty()) {
                        ((Simulation) arguments[0]).at(scenario.faults().get(0).atNanos() - 1, this::makeIneligible);
                    }
                    return method.getName().equals("program") ? program : method.invoke(run, arguments);
                });
    }

    private void makeIneligible(Simulation simulation) {
        ineligible.forEach(node -> simulation.ask(node, ElectionProgram.PART, new ElectionAsk.Eligible(false, "test")));
    }

    private Program vary(Program program) {
        if (program instanceof LeaseStoreElectionProgram store) {
            return new LeaseStoreElectionProgram(
                    store.settings().andThen(this::vary), store.leaseStore(), store.removed(), store.nomination());
        }
        ElectionProgram majority = (ElectionProgram) program;
        return new ElectionProgram(majority.settings().andThen(this::vary), majority.removed(), majority.nomination());
    }

    private ElectionSettings vary(ElectionSettings usual) {
        Roster ranked = new Roster(usual.roster().members().stream()
                .map(member -> new Roster.Member(member.id(), member.role(), priority.applyAsInt(member.id())))
                .toList());
        boolean waitsForTurn = staggers.test(usual.self());
        return new ElectionSettings(
                usual.self(),
                ranked,
                usual.safety(),
                usual.times(),
                usual.preemption(),
                usual.drains(),
                usual.keepsNothing(),
                usual.staggers() && waitsForTurn);
    }
}
