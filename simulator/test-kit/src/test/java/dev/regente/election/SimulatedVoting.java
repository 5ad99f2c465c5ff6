package dev.regente.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.runtime.NonVotingMessages;
import dev.regente.election.runtime.OperatorCommands;
import java.nio.file.Path;

/** Derives the {@link VotingState} of a simulated node with the code of a real one. */
public final class SimulatedVoting {
    /** The states do not depend on the commands in their descriptions. */
    private static final OperatorCommands COMMANDS = createCommands();

    private SimulatedVoting() {}

    private static OperatorCommands createCommands() {
        Election unused = Election.builder("simulated")
                .node(1)
                .peers("1=127.0.0.1:7101")
                .data(Path.of("unused"))
                .build();
        return unused.local().options.createCommands(unused.config(), false);
    }

    public static VotingState read(ElectionKernel kernel, long nowNanos) {
        String ignored = NonVotingMessages.describeIgnoringVoters(kernel.findIgnoringVoters(), COMMANDS);
        return VotingReport.read(kernel, kernel.findObstacle(), ignored, nowNanos)
                .toState(nowNanos, COMMANDS);
    }
}
