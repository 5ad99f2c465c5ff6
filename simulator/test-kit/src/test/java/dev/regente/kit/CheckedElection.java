package dev.regente.kit;

import dev.regente.election.protocol.Rule;
import dev.regente.election.wire.ElectionCodec;
import dev.regente.sim.core.Checker;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The library's election without these rules, checked by its guarantees and by the checks of single nodes. */
record CheckedElection(Set<Rule> removed) implements SystemUnderTest {

    @Override
    public String name() {
        return "election";
    }

    @Override
    public String description() {
        return "the election library, with checks of each voter";
    }

    @Override
    public SystemRun open(Scenario scenario) {
        SystemRun election =
                new ElectionSystem(removed).withCodec(new ElectionCodec()).open(scenario);
        List<Checker> checkers = new ArrayList<>(election.checkers());
        if (!scenario.changesMembers()) { // the simulated operator repeats its request every few milliseconds
            checkers.add(new MessageBound(scenario));
        }
        checkers.add(new ProgressChecks(scenario));
        // Nobody can tell a single voter what its lost disk had promised.
        if (election.changesMembers() && scenario.firstVoters().size() > 1) {
            checkers.add(new VoterChecks(scenario));
        }
        InvocationHandler withCheckers = (proxy, method, arguments) ->
                method.getName().equals("checkers") ? checkers : method.invoke(election, arguments);
        return (SystemRun) Proxy.newProxyInstance(
                SystemRun.class.getClassLoader(), new Class<?>[] {SystemRun.class}, withCheckers);
    }
}
