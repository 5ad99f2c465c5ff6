package dev.regente.sim.sales;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Notice;
import dev.regente.sales.replica.Position;
import dev.regente.sales.replica.ReplicaNotice;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.World;
import java.util.List;

/**
 * A simulated application that ignores the content of log entries, and tracks only the position of the last applied
 * one.
 */
final class PositionOnlyApplication extends Application {

    /** A request to apply the committed entry at this position. */
    record Apply(Position position) implements Ask {}

    /** A request to install a snapshot of another node's state, which ends at this position. */
    record TakeOver(Position position) implements Ask {}

    /**
     * Converts a {@linkplain Notice notice} of the replica to a request for the application, or a notice of the
     * application to a request for the replica. If the replica needs a snapshot from another node, the current state of
     * that node's application serves as the snapshot.
     *
     * @param replica the name under which the simulator knows the node's replica
     */
    static List<Program.Routed> routeNotice(Notice notice, String replica, World world) {
        if (notice instanceof ReplicaNotice.Committed committed) {
            return List.of(new Program.Routed(PART, new Apply(new Position(committed.term(), committed.index()))));
        } else if (notice instanceof ReplicaNotice.SnapshotNeeded needed && world.isUp(needed.from())) {
            Position there = world.kernel(needed.from(), PART, PositionOnlyApplication.class)
                    .appliedPosition();
            return there.index() >= needed.base().index()
                    ? List.of(new Program.Routed(PART, new TakeOver(there)))
                    : List.of();
        }
        return toReplicaRequest(notice).map(ask -> new Program.Routed(replica, ask)).stream()
                .toList();
    }

    @Override
    void onRequest(Ask ask, Host<Void> host) {
        if (ask instanceof TakeOver taken) {
            if (advanceToSnapshot(taken.position())) {
                persist(new TookOver(taken.position()), host);
            }
        } else if (advanceAppliedPosition(((Apply) ask).position())) {
            persist(new Durable(appliedPosition().index()), host);
        }
    }
}
