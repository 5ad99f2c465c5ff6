package dev.regente.sim.determinism;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.algorithm.SimulatedAlgorithm;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Program;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class UnsavedFieldFinderTest {
    /** Saves nothing. */
    static final class Holder implements Kernel<String> {
        final Object content;
        final Holder self = this;
        transient int handled;

        Holder(Object content) {
            this.content = content;
        }

        @Override
        public void on(Event<String> event, Host<String> host) {
            handled++;
        }

        @Override
        public Value save() {
            return Value.of(0);
        }

        @Override
        public void restore(Value state) {}
    }

    private static Arguments kind(String name, IntFunction<Object> content) {
        return arguments(name, content);
    }

    static Stream<Arguments> kinds() {
        return Stream.of(
                kind("number", n -> 1000L + n),
                kind("null", n -> n == 1 ? null : "text"),
                kind("enum", n -> n == 1 ? TimeUnit.DAYS : TimeUnit.HOURS),
                kind("node", n -> Optional.of(NodeId.of(n))),
                kind("optional number", OptionalLong::of),
                kind("arrays", n -> new int[][] {{0}, {n}}),
                kind("bits", n -> BitSet.valueOf(new long[] {n})),
                kind("order of a queue", n -> new ArrayDeque<>(List.of(n, 3 - n))),
                kind("order of a linked set", n -> new LinkedHashSet<>(List.of(n, 3 - n))),
                kind("objects without equals in a set", n -> new HashSet<>(List.of(new Holder(0), new Holder(n)))),
                kind("lists in a map", n -> new TreeMap<>(Map.of("votes", List.of(n)))),
                kind("counter", AtomicLong::new),
                kind("generator", Random::new),
                kind("builder", n -> new StringBuilder("ab").deleteCharAt(n - 1)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("kinds")
    void fieldIsNamedOnlyIfItsContentDiffers(String name, IntFunction<Object> content) {
        assertThat(UnsavedFieldFinder.findUnsavedFields(new Holder(content.apply(1)), new Holder(content.apply(1))))
                .isEmpty();
        assertThat(UnsavedFieldFinder.findUnsavedFields(new Holder(content.apply(1)), new Holder(content.apply(2))))
                .containsExactly("content");
    }

    @Test
    void fieldOfAPartIsNamedWithItsPath() {
        assertThat(UnsavedFieldFinder.findUnsavedFields(new Holder(new Holder(1)), new Holder(new Holder(2))))
                .containsExactly("content.content");
    }

    @Test
    void transientFieldsComparatorsAndClassesOfCollectionsDoNotCount() {
        Holder used = new Holder(List.of(Set.of(1, 2), List.of(3), Comparator.comparing(String::length)));
        used.on(null, null);
        Holder fresh = new Holder(List.of(
                new TreeSet<>(Set.of(1, 2)), new ArrayList<>(List.of(3)), Comparator.comparing(String::length)));
        assertThat(UnsavedFieldFinder.findUnsavedFields(used, fresh)).isEmpty();
    }

    static Stream<String> algorithms() {
        return AlgorithmCatalog.listBuiltInAlgorithms().stream().map(SimulatedAlgorithm::name);
    }

    /** The explorer trusts these without a check. */
    @ParameterizedTest
    @MethodSource("algorithms")
    void builtInAlgorithmSavesAllItsState(String algorithm) {
        String heartbeat = algorithm.matches("bully|ring") ? "off" : "100ms";
        ScenarioRun run = new ScenarioRun(ScenarioYaml.read(
                "test",
                "{ until: 2s, cluster: { algorithm: " + algorithm + ", safety: classic, nodes: 4, heartbeat: "
                        + heartbeat + " }, faults: [{ at: 1s, crash: 4 }] }"));
        Set<String> unsaved = new TreeSet<>();
        Checker check = (event, world) -> {
            if (event.event() != null && world.isUp(event.node())) {
                Program.Part<?> fresh = run.open().program().parts(event.node()).get(0);
                unsaved.addAll(
                        UnsavedFieldFinder.findUnsavedFields(world.kernel(event.node(), fresh.name()), fresh.kernel()));
            }
        };
        assertThat(run.run(Choices.seeded(1), List.of(check)).events()).isGreaterThan(4);
        assertThat(unsaved).isEmpty();
    }
}
