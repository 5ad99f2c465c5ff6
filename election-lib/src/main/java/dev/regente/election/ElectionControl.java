package dev.regente.election;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.Mesh;
import dev.regente.election.net.MeshException;
import dev.regente.election.platform.DataDirectory;
import dev.regente.election.platform.RecordStore;
import dev.regente.election.platform.StorageException;
import dev.regente.election.runtime.OperatorCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Advanced operations on an {@link Election} that few applications need: direct requests, checks before the start, and
 * hooks for tests. Thread-safe.
 *
 * @see Election#control
 */
public final class ElectionControl {
    private final Node node;
    private final LocalElection local;

    ElectionControl(Node node, LocalElection local) {
        this.node = node;
        this.local = local;
    }

    /**
     * Warms up the JVM for the first real failover: three nodes in this process elect leaders over loopback, for about
     * {@code duration} with each algorithm. The library does the same in the background once it knows a
     * leader and has spare processor time; call this method to warm up before the election starts. Even on a busy machine, the call takes at most
     * two seconds longer than planned.
     *
     * @return the number of leaders that were elected; 0 if this machine is too busy or has no loopback interface
     */
    public static int rehearse(Duration duration) {
        return JvmWarmUp.runNow(duration);
    }

    /**
     * Prepares the data directory: creates it if it does not exist, and checks that it belongs to this node and that no
     * other process uses it. {@link Election#start} does the same. A server that keeps its own files in the directory
     * should call this first, so that it never changes the files of another node.
     *
     * @return whether this node has used this directory before; a failed start does not count
     * @throws ElectionStartException if the check fails, with the message that {@link Election#start} would give
     */
    public boolean checkData() throws ElectionStartException {
        ElectionConfig config = local.config();
        if (config.data().isEmpty()) {
            return false;
        }
        try (DataDirectory data = DataDirectory.open(config.data().get(), config.cluster(), config.self())) {
            return data.wasWritten(ElectionDriver.TERM_STORE);
        } catch (StorageException e) {
            throw new ElectionStartException(e, createCommands()::adviseOnDamage);
        }
    }

    /**
     * Returns whether this node is the only voter, so that no other node can replace its data directory. The directory
     * says so, or else the peers, if it is new or too damaged. Blocks. Call it only while the election does not run.
     */
    public boolean isOnlyVoter() {
        return createCommands().isOnlyVoter();
    }

    private OperatorCommands createCommands() {
        return local.options.createCommands(local.config(), !local.name.isEmpty());
    }

    /**
     * Like {@link #checkData}, but returns false also if the node has only waited with this directory: it never got the
     * right to vote, and never asked to replace a lost directory. Call it before the start.
     *
     * @throws ElectionStartException if the check fails, with the message that {@link Election#start} would give
     */
    public boolean mayHaveVoted() throws ElectionStartException {
        if (!checkData()) {
            return false;
        }
        Path file = local.config().data().orElseThrow().resolve(ElectionDriver.TERM_STORE + ".record");
        try {
            return RecordStore.readWithoutLocking(file).stream()
                    .map(record -> TermRecord.fromValue(record).disk())
                    .anyMatch(TermRecord.Disk::mayHaveVoted);
        } catch (IOException e) {
            // The start reports a damaged record.
            return true;
        }
    }

    /**
     * Checks the keys or certificates, the addresses and the port of this node, as {@link Election#start} does. A
     * server with a long initialization can call this first in order to fail early.
     *
     * @throws ElectionStartException if the check fails, with the message that {@link Election#start} would give
     */
    public void checkNetwork() throws ElectionStartException {
        try {
            Mesh.checkMemberList(new NetworkSettings(local.config()).createMeshConfig(1, true, Map.of(), null));
        } catch (MeshException e) {
            throw new ElectionStartException(e);
        }
    }

    /**
     * Returns the earliest expiry in this node's certificate chain, including intermediate certificates and the
     * authority. From then on new connections can be refused. The result is empty if the node has no certificate, or
     * was not started.
     */
    public Optional<Instant> certificateEnd() {
        ElectionDriver driver = local.last;
        return driver == null ? Optional.empty() : driver.loop().certificateExpiry();
    }

    /**
     * Returns the members that this node knows, each with its address, and with the role and priority that count in the
     * election. Another node may know a newer list.
     */
    public Map<Roster.Member, String> members() {
        Map<Roster.Member, String> members = new LinkedHashMap<>();
        ElectionDriver driver = local.last;
        Roster roster = driver == null ? local.config().roster() : driver.electionRoster();
        (driver == null ? local.config().members() : driver.members())
                .forEach(each -> members.put(each.findIn(roster), each.address()));
        return members;
    }

    /**
     * Returns the reachable nodes that belong to a second cluster of this name, which was founded apart from this node's.
     * Any such node means a split brain that an operator must resolve. Does not block.
     */
    public Set<NodeId> foreignNodes() {
        return local.last instanceof MajorityDriver driver ? driver.listForeignNodes() : Set.of();
    }

    /**
     * Returns how many voters this node is connected with, itself included if it is one; 0 if it does not run. The result
     * is empty if no majority confirms the leader. Does not block.
     */
    public OptionalInt reachableVoters() {
        return local.last instanceof MajorityDriver driver
                ? OptionalInt.of(driver.countReachableVoters())
                : OptionalInt.empty();
    }

    /**
     * Makes every transfer, step-down and shutdown wait for {@code work}, whoever begins it. This is for frameworks that
     * run the leader's work on their own threads; applications use {@link ElectionBuilder#whileLeader(LeaderTask)}. May
     * be called before or after the start. Adding the same work again changes nothing.
     *
     * @throws IllegalStateException at {@link Safety#CLASSIC}
     */
    public void waitFor(PausableWork work) {
        if (local.config().safety() == Safety.CLASSIC) {
            throw new IllegalStateException(
                    "waitFor: at the safety level classic a successor does not wait for the leader; use tokens or leased");
        }
        local.state.pausableWork.add(Objects.requireNonNull(work, "work"));
    }

    /**
     * Sends a request to the election. Returns false if the node has stopped or was closed.
     *
     * @throws IllegalStateException before {@link Election#start}
     */
    public boolean request(ElectionRequest request) {
        // Check the value here, because an exception on the loop would stop the node.
        Objects.requireNonNull(request, "request");
        return !local.state.hasLeft() && local.requireDriver().queueRequest(request);
    }

    /** Cuts the connections of this node, like a pulled cable, or restores them. For tests and demonstrations. */
    public void isolate(boolean isolated) {
        node.requireGeneration().loop.isolate(isolated);
    }
}
