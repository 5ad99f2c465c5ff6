package dev.regente.cli.sim;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.List;

/** Publishes the notices that the setting with its node's name lists, such as {@code n3: elect-7 wait-100 revoke-7}. */
public final class ScriptedKernel implements Kernel<String> {
    private static final long MILLI = 1_000_000;
    private final List<String> steps;
    private int next;

    /** Creates the kernel of one node. */
    public ScriptedKernel(Setting setting) {
        setting.only("n1", "n2", "n3");
        steps = List.of(setting.text(setting.self().toString(), "follow-3").split(" "));
    }

    @Override
    public void on(Event<String> event, Host<String> host) {
        if (event instanceof Event.Started) {
            host.startTimer("NEXT", MILLI, MILLI);
            return;
        }
        while (next < steps.size()) {
            String[] step = steps.get(next++).split("-", 2);
            int number = Integer.parseInt(step[1]);
            if (step[0].equals("wait")) {
                host.startTimer("NEXT", number * MILLI, number * MILLI);
                return;
            }
            host.publish(
                    switch (step[0]) {
                        case "elect" -> new ElectionNotice.Elected(number);
                        case "revoke" -> new ElectionNotice.Revoked(number, ElectionNotice.Reason.SUPERSEDED);
                        case "lease" -> new ElectionNotice.LeadUntil(1, host.now() + number * MILLI);
                        default ->
                            new ElectionNotice.LeaderChanged(number == 0 ? null : NodeId.of(number), 0, false, "told");
                    });
        }
    }

    @Override
    public Value save() {
        return Value.of(next);
    }

    @Override
    public void restore(Value state) {
        next = (int) ((Value.Num) state).value();
    }
}
