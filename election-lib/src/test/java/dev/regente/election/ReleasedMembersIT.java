package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.net.LoopbackPorts;
import dev.regente.support.ReleasedLibraries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of the previous release change the members together with nodes of this build. */
class ReleasedMembersIT {
    @TempDir
    Path directory;

    private final Map<Integer, AutoCloseable> nodes = new TreeMap<>();
    private Class<?> releasedMember;
    private String[] addresses;

    @BeforeEach
    void loadRelease() throws Exception {
        addresses = LoopbackPorts.peers(4).replaceAll("\\d=", "").split(",");
        releasedMember = ReleasedLibraries.OF_CHECKOUT.loadPrevious(ReleasedMember.class);
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable node : nodes.values()) {
            node.close();
        }
    }

    /** Node 1 is the first voter; all others list themselves as observers. */
    private void start(int id, boolean released) throws Exception {
        String peers = "1=" + addresses[0] + (id == 1 ? "" : "," + id + "=" + addresses[id - 1] + "/observer");
        Class<?> type = released ? releasedMember : ReleasedMember.class;
        nodes.put(id, (AutoCloseable) type.getConstructor(int.class, String.class, Path.class)
                .newInstance(id, peers, directory.resolve("n" + id)));
    }

    @SuppressWarnings("unchecked") // see ReleasedMember
    private void change(int asker, int id, boolean joins) {
        ((BiConsumer<Integer, String>) nodes.get(asker)).accept(id, joins ? addresses[id - 1] : "");
    }

    private void awaitState(String pattern, int... ids) throws Exception {
        for (int id : ids) {
            Supplier<?> node = (Supplier<?>) nodes.get(id);
            await(() -> node.get().toString().matches(pattern), node);
        }
    }

    private void awaitVoters(String voters, int... ids) throws Exception {
        awaitState("\\[" + voters + "] (leads|follows)(?!.*mute).*", ids);
    }

    @Test
    void leadersAndCommandsOfBothVersionsChangeTheMembers() throws Exception {
        start(1, false);
        start(2, true);
        change(2, 2, true);
        awaitVoters("1, 2", 1, 2);
        // only the released node can lead next
        change(1, 1, false);
        start(3, false);
        change(1, 3, true);
        awaitVoters("2, 3", 2, 3);
        change(2, 2, false);
        start(4, true);
        change(3, 4, true);
        awaitVoters("3, 4", 3, 4);
    }

    /** The members were stored by the release, and two of them still run it. */
    @Test
    void upgradedNodeWithAnEmptyDiskStopsWhenItMeetsReleasedNodes() throws Exception {
        for (int id = 1; id <= 4; id++) {
            start(id, true);
            change(1, id, true);
        }
        awaitVoters("1, 2, 3, 4", 1, 2, 3, 4);
        change(1, 4, false);
        awaitVoters("1, 2, 3", 1, 2, 3);
        for (int id = 1; id <= 4; id++) {
            nodes.remove(id).close();
        }
        assertThat(Members.stored(directory.resolve("n1")).orElseThrow().removed())
                .containsExactly(4);
        start(1, false);
        start(2, true);
        awaitVoters("1, 2, 3", 1, 2);
        nodes.remove(1).close();
        nodes.remove(2).close();

        Files.move(directory.resolve("n1"), directory.resolve("lost"));
        start(1, false);
        awaitVoters("1", 1);
        start(2, true);
        start(3, true);
        awaitState(".*its disk is stale.*", 1);
        awaitVoters("1, 2, 3", 2, 3);
    }
}
