package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.Log;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes a change of members that needs no operator, as an admin client with this node's credentials. The client blocks,
 * so it has a thread of its own. Used on the event loop only.
 */
public final class AutomaticMemberChanges {
    private static final Log LOG = Log.of(AutomaticMemberChanges.class);
    private static final long MAX_PAUSE_SECONDS = 30;
    private static final int MAX_LOGGED_STEPS = 32;

    private final NodeId self;
    private final MemberClient.Transport transport;
    private MemberRequest.@Nullable Change current;
    private @Nullable Thread thread;

    public AutomaticMemberChanges(NodeId self, MemberClient.Transport transport) {
        this.self = self;
        this.transport = transport;
    }

    /**
     * Abandons the present change unless it equals {@code wanted}, and repeats {@code wanted} until it is done.
     *
     * @param wanted the change to make, or null for none
     * @param members the nodes to ask for the leader
     */
    public void pursue(MemberRequest.@Nullable Change wanted, Map<NodeId, String> members) {
        if (Objects.equals(wanted, current)) {
            return;
        }
        if (thread != null) {
            thread.interrupt();
        }
        current = wanted;
        thread = null;
        if (wanted != null) {
            MemberClient client = new MemberClient(members, transport);
            thread = new Thread(() -> repeatUntilDone(client, wanted), "regente-" + self + "-members");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void repeatUntilDone(MemberClient client, MemberRequest.Change change) {
        String purpose = change instanceof MemberRequest.Add
                ? "join the cluster"
                : "remove node " + change.id().number() + ", which the settings no longer list";
        String logged = "";
        Set<String> steps = new HashSet<>();
        Consumer<String> logStepOnce = step -> {
            if (steps.size() < MAX_LOGGED_STEPS && steps.add(step)) {
                LOG.info("Node {} is waiting to {}: {}", self.number(), purpose, step);
            }
        };
        try {
            for (long pause = 1; ; pause = Math.min(2 * pause, MAX_PAUSE_SECONDS)) {
                MemberAnswer answer = client.change(change, logStepOnce);
                if (!(answer instanceof MemberAnswer.Refused refused)) {
                    return;
                }
                if (!refused.reason().equals(logged)) {
                    logged = refused.reason();
                    LOG.warn("Node {} cannot {}, and will try again: {}", self.number(), purpose, logged);
                }
                MemberClient.pause(TimeUnit.SECONDS.toNanos(pause));
            }
        } catch (InterruptedException e) {
            // The change is no longer wanted, so the thread ends.
            Thread.currentThread().interrupt();
        }
    }
}
