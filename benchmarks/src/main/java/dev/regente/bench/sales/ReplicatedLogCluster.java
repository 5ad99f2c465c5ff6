package dev.regente.bench.sales;

import dev.regente.election.Attachment;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionStartException;
import dev.regente.election.Preemption;
import dev.regente.election.Safety;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.kit.FreePorts;
import dev.regente.sales.log.PendingRequests;
import dev.regente.sales.log.ReplicaWiring;
import dev.regente.sales.log.SalesLogException;
import dev.regente.sales.replica.Position;
import dev.regente.sales.replica.ReplicaConfig;
import dev.regente.sales.replica.ReplicaKernel;
import dev.regente.sales.replica.ReplicaMessage;
import dev.regente.sales.replica.ReplicaNotice;
import dev.regente.sales.replica.ReplicaRequest;
import dev.regente.sales.replica.VotingStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;

/**
 * Runs the sales server's replicated log on three nodes, without HTTP or a database, so that a benchmark can measure
 * the log alone. All three nodes run in this process, with real sockets and disks.
 */
final class ReplicatedLogCluster implements AutoCloseable {
    private static final int NODES = 3;
    private static final long ENTRIES_PER_COMPACTION = 50_000;

    private final List<Election> elections = new ArrayList<>();

    /** Opens when the preferred leader, which is the node with the highest id, has begun to accept log entries. */
    private final CountDownLatch serving = new CountDownLatch(1);

    private PendingRequests<Long> requests;

    /** Starts the nodes, and waits until the preferred leader accepts entries. */
    ReplicatedLogCluster(Path directory) throws IOException, InterruptedException {
        // Keep the nodes' log messages out of the result table.
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log.dev.regente.election", "warn");
        String peers = FreePorts.peers(NODES);
        try {
            for (int id = 1; id <= NODES; id++) {
                ElectionBuilder builder = Election.builder("bench-replica")
                        .node(id)
                        .peers(peers)
                        .safety(Safety.TOKENS)
                        .preemption(Preemption.afterStable(Duration.ofSeconds(1)))
                        .data(directory.resolve("node-" + id));
                elections.add(buildElection(id, builder).start());
            }
        } catch (ElectionStartException e) {
            close();
            throw new IOException(e);
        }
        serving.await();
    }

    private Election buildElection(int id, ElectionBuilder builder) {
        ReplicaKernel kernel = new ReplicaKernel(
                builder.build().config().roster(),
                NodeId.of(id),
                ReplicaConfig.DEFAULTS,
                0,
                Position.START,
                VotingStatus.VOTES);
        Attachment<ReplicaMessage> replica = ReplicaWiring.createAttachment(kernel);
        replica.tap(notice -> {
            compactIfDue(notice, replica);
            return id < NODES || handleNotice(notice);
        });
        Election election = builder.asksBeforeHandOff().attach(replica).build();
        requests = new PendingRequests<>(replica::request);
        return election;
    }

    /**
     * Tells the replica to discard its old log entries, once every 50,000 commits. A real server would first store the
     * state that these entries produced, but this benchmark has no such state.
     */
    private void compactIfDue(Notice notice, Attachment<ReplicaMessage> replica) {
        if (notice instanceof ReplicaNotice.Committed committed && committed.index() % ENTRIES_PER_COMPACTION == 0) {
            replica.request(new ReplicaRequest.Compact(committed.index()));
        }
    }

    /**
     * Handles a commit, refusal or readiness notification from the preferred leader's replica. Runs on that node's
     * event loop.
     */
    private boolean handleNotice(Notice notice) {
        if (notice instanceof ReplicaNotice.Committed committed) {
            requests.complete(committed.ownRequest(), committed.index());
        } else if (notice instanceof ReplicaNotice.RequestRefused refused) {
            requests.fail(refused.request(), false, SalesLogException.notDone(refused.reason()));
        } else if (notice instanceof ReplicaNotice.Serving) {
            serving.countDown();
        }
        return true;
    }

    /**
     * Returns a client whose operation appends one entry of 256 bytes to the log, and waits until the entry is
     * committed.
     */
    LoadGenerator.Client createClient() {
        Value.Bytes entry = Value.of(new byte[256]);
        return () -> {
            try {
                requests.propose(entry).join();
            } catch (CompletionException e) {
                throw new IOException(
                        "the replicated log did not commit a benchmark entry: "
                                + e.getCause().getMessage(),
                        e);
            }
        };
    }

    @Override
    public void close() {
        elections.forEach(Election::close);
    }
}
