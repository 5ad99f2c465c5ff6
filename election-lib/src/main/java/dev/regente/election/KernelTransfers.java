package dev.regente.election;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.TransferCheck;
import dev.regente.election.runtime.KernelHost;
import dev.regente.election.runtime.NodeLoop;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Answers the questions of a {@link TransferCall} from the kernel, the connections and the lease store. */
record KernelTransfers(
        ElectionConfig config, ElectionState state, NodeLoop loop, KernelHost<?> host, TransferCheck kernel)
        implements TransferCall.Rules {
    private static final int SUCCESSOR_TIMEOUTS = 4;
    /** A successor may have to finish its upkeep and a read, and its first write may come before the release. */
    private static final int SUCCESSOR_ANSWERS = 8;

    @Override
    public boolean refuses(@Nullable NodeId target) {
        return kernel.refusesTransfer(target, loop.timers().now());
    }

    @Override
    public HandOffResult decide(@Nullable NodeId target) {
        HandOffResult result = state.handOff(target, () -> host.requestNow(new ElectionAsk.HandOff(target)));
        return target != null && result.reason().equals("not-heard-lately") && isNoOtherCandidate(target)
                ? new HandOffResult(false, target, "not-another-node")
                : result;
    }

    /** With a lease store, the kernel knows only the connected candidates, whereas the network knows all listed ones. */
    private boolean isNoOtherCandidate(NodeId target) {
        return config.leaseStore() != null
                && (target.equals(config.self())
                        || (loop.port() != 0 && !host.describeLinks().containsKey(target)));
    }

    @Override
    public Duration successorLimit() {
        return config.timeout()
                .multipliedBy(SUCCESSOR_TIMEOUTS)
                .plus(loop.store().answerTime().multipliedBy(SUCCESSOR_ANSWERS));
    }
}
