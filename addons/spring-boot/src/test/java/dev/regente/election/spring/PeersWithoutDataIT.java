package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.net.LoopbackPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;

/** The library's {@code AddedDataIT} follows the advice of the refusal. */
class PeersWithoutDataIT {
    private final Instances instances = new Instances();

    @AfterEach
    void close() {
        instances.close();
    }

    private Election start(Class<?> beans, int peers, String... more) throws Exception {
        Stream<String> majority = Stream.of("regente.database=false", "regente.peers=" + LoopbackPorts.peers(peers));
        String[] properties = Stream.concat(majority, Stream.of(more)).toArray(String[]::new);
        return instances.start("a", List.of(beans), properties).getBean(Election.class);
    }

    static class Plain {}

    static class Volatile {
        @Bean
        ElectionCustomizer storeNothing() {
            return election -> election.volatileData();
        }
    }

    static class OwnDirectory {
        @Bean
        ElectionCustomizer directory(@Value("${directory}") String directory) {
            return election -> election.data(Path.of(directory));
        }
    }

    @Test
    void severalPeersAreRefused() {
        assertThatThrownBy(() -> start(Plain.class, 2))
                .rootCause()
                .hasMessageContainingAll(
                        "need regente.data", "stop all instances", "new, empty directories", "raise the term");
    }

    @Test
    void anotherMistakeKeepsItsMessage(@TempDir Path data) {
        assertThatThrownBy(() -> start(Plain.class, 2, "regente.node=0", "regente.data=" + data))
                .rootCause()
                .hasMessageContaining("must be 1 or more");
    }

    @Test
    void singlePeerLeads() throws Exception {
        await(start(Plain.class, 1)::isLeader);
    }

    @Test
    void customizerMayChoose(@TempDir Path data) throws Exception {
        assertThat(start(Volatile.class, 3).config().data()).isEmpty();
        assertThat(start(OwnDirectory.class, 3, "directory=" + data).config().data())
                .contains(data);
    }
}
