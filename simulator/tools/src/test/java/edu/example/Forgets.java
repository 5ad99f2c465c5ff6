package edu.example;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.Set;
import java.util.TreeSet;

/** With the setting {@code mistake}, a field is not saved (1), not restored (2), or restored under a wrong name (3). */
public final class Forgets extends AlgorithmKernel<String> {
    private final long mistake;
    private final Set<NodeId> heard = new TreeSet<>();

    /** Creates a node for this setting. */
    public Forgets(Setting setting) {
        super(setting);
        mistake = setting.number("mistake", 0);
    }

    @Override
    protected void begin() {
        setting.others().forEach(node -> host.send(node, "hello"));
    }

    @Override
    public void received(NodeId from, String message, Host<String> current) {
        heard.add(from);
    }

    @Override
    protected Value.Rec saveMore() {
        return Value.rec("forgets").with("heard", Value.nodes(mistake == 1 ? Set.of() : heard));
    }

    @Override
    protected void restoreMore(Value.Rec state) {
        if (mistake != 2) {
            heard.addAll(state.nodes(mistake == 3 ? "herd" : "heard"));
        }
    }
}
