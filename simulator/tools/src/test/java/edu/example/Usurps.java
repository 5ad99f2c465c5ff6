package edu.example;

import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;

/** Leads as soon as it suspects node 3: when its detector says so, or when its clock shows that a timeout has passed. */
public final class Usurps extends AlgorithmKernel<String> {
    private long startedNanos;

    /** Creates the kernel of one node. */
    public Usurps(Setting setting) {
        super(setting);
    }

    @Override
    protected void begin() {
        startedNanos = host.now();
        host.startTimer("LOOK", 1, 1);
    }

    @Override
    public void timerFired(String timer, Host<String> current) {
        if (host.now() - startedNanos > setting.timeoutNanos()) {
            lead();
        }
    }

    @Override
    public void linkDown(NodeId peer, Host<String> current) {
        if (peer.number() == 3) {
            lead();
        }
    }

    @Override
    public void received(NodeId from, String message, Host<String> current) {}

    @Override
    protected void fields(StateFields state) {
        startedNanos = state.number("startedNanos", startedNanos);
    }
}
