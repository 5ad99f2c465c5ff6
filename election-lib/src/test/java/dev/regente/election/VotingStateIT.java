package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.VotingState.Kind;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node tells whether it may vote, also while its event loop or its disk stands still. */
class VotingStateIT {
    @TempDir
    Path directory;

    private ElectionBuilder node(int id, String peers) {
        return Election.builder("voting")
                .node(id)
                .peers(peers)
                .data(directory.resolve("n" + id))
                .withoutWarmUp();
    }

    private static void awaitKind(Election election, Kind kind) {
        await(() -> election.votingState().kind() == kind, election::votingState);
    }

    @Test
    void stateAndReachableVotersFollowTheNodesLife() throws Exception {
        String peers = LoopbackPorts.peers(3) + "/observer";
        try (Election one = node(1, peers).build();
                Election observer = node(3, peers).build().start()) {
            assertThat(one.votingState().kind()).isEqualTo(Kind.STOPPED);
            assertThat(one.start().whyMute()).isPresent();
            await(() -> one.whyMute().orElse("").contains("It is waiting for node 2 to start"), one::explain);
            assertThat(one.votingState().kind()).isEqualTo(Kind.OUTSIDE_CLUSTER);
            assertThat(one.control().reachableVoters()).isEqualTo(OptionalInt.of(1));
            try (Election two = node(2, peers).build().start()) {
                awaitKind(one, Kind.VOTING);
                awaitKind(two, Kind.VOTING);
                awaitKind(observer, Kind.NOT_A_VOTER);
                await(() -> one.control().reachableVoters().orElseThrow() == 2
                        && observer.control().reachableVoters().orElseThrow() == 2);
            }
            await(() -> one.control().reachableVoters().orElseThrow() == 1);
            one.stop();
            assertThat(one.votingState().isImpaired()).isTrue();
        }
    }

    @Test
    void namedElectionCannotVoteWhenItHasJustBeenOpened() throws Exception {
        try (ElectionNode node = node(1, LoopbackPorts.peers(3)).buildNode().start()) {
            assertThat(IntStream.range(0, 50)
                            .mapToObj(n -> node.election("e" + n).open().whyMute()))
                    .allMatch(why -> why.isPresent());
        }
    }

    @Test
    void hungDiskIsNamedAndItsDirectoryIsUnlockedWhenTheWriteReturns() throws Exception {
        String peers = LoopbackPorts.peers(1);
        AttachedStore store = new AttachedStore();
        try (Election node = node(1, peers).attach(store.attachment).build().start()) {
            awaitKind(node, Kind.VOTING);
            store.hangNextWrite();
            awaitKind(node, Kind.DISK_FAILED);
            assertThat(node.whyMute().orElseThrow()).contains("has not returned");
            assertThat(node.explain().detail("tooSlow")).isEmpty();
            node.stop();
            awaitKind(node, Kind.STOPPED);
            await(() -> !node.local().requireDriver().loop().isRunning());
        } finally {
            store.release();
        }
        try (Election again = node(1, peers).build()) {
            await(() -> {
                try {
                    return again.control().checkData();
                } catch (ElectionStartException e) {
                    assertThat(e).hasMessageContaining("is in use");
                    return false;
                }
            });
            awaitKind(again.start(), Kind.VOTING);
        }
    }

    @Test
    void stalledEventLoopCountsAsNotVoting() throws Exception {
        Semaphore goOn = new Semaphore(0);
        try (Election node = node(1, LoopbackPorts.peers(1)).build().start()) {
            awaitKind(node, Kind.VOTING);
            node.local().requireDriver().loop().runOnLoop(goOn::acquireUninterruptibly);
            try {
                awaitKind(node, Kind.NOT_RESPONDING);
                assertThat(List.of(node.whyMute(), Health.whyNotReady(node))).allMatch(why -> why.isPresent());
            } finally {
                goOn.release();
            }
            awaitKind(node, Kind.VOTING);
        }
    }
}
