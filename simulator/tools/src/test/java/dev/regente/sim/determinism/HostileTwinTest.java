package dev.regente.sim.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.TwinRun;
import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HostileTwinTest {
    private static final Path THIS_JAVA = Path.of(System.getProperty("java.home"));
    private static final Scenario ROUGH = ScenarioYaml.read(
                    "rough-weather", BundledScenarios.find("rough-weather").orElseThrow())
            .until(5_000_000_000L);

    /** Iterates over a set whose order is random at every start of a JVM. */
    public static final class SaltedSystem implements SystemUnderTest {
        private enum Colour {
            RED,
            GREEN,
            BLUE,
            WHITE,
            BLACK,
            PINK,
            CYAN
        }

        @Override
        public String name() {
            return "test-salted";
        }

        @Override
        public String description() {
            return "iterates over Set.of";
        }

        @Override
        public SystemRun open(Scenario scenario) {
            Program program = node -> List.of(new Program.Part<>("salted", new Salted()));
            return () -> program;
        }

        private static final class Salted implements Kernel<String> {
            private String order = "";
            private long ticks;

            @Override
            public void on(Event<String> event, Host<String> host) {
                if (++ticks == 700) {
                    StringBuilder seen = new StringBuilder();
                    Set.of(Colour.values()).forEach(seen::append);
                    order = seen.toString();
                }
                host.startTimer("T", 1_000_000, 3_000_000);
            }

            @Override
            public Value save() {
                return Value.rec("Salted").with("order", order).with("ticks", ticks);
            }

            @Override
            public void restore(Value state) {
                order = ((Value.Rec) state).text("order");
                ticks = ((Value.Rec) state).num("ticks");
            }
        }
    }

    @Test
    void runWithManyFaultsIsIdenticalInAHostileJvm() throws IOException {
        assertThat(new SecondJvmComparison(THIS_JAVA).findFirstDifference(ROUGH))
                .isEmpty();
    }

    @Test
    void runWithManyFaultsIsIdenticalOnOtherInstalledJdks() throws IOException {
        for (Path home : otherJavas()) {
            assertThat(new SecondJvmComparison(home).findFirstDifference(ROUGH))
                    .as("%s", home)
                    .isEmpty();
        }
    }

    @Test
    void dependenceOnTheOrderOfASaltedSetIsFoundAtItsEvent() throws IOException {
        Scenario salted = Scenario.of("salted", "test-salted").until(5_000_000_000L);
        Optional<SecondJvmComparison.Difference> found = Optional.empty();
        for (int i = 0; i < 5 && found.isEmpty(); i++) { // two JVMs may draw the same order
            found = new SecondJvmComparison(THIS_JAVA).findFirstDifference(salted);
        }
        assertThat(found).isPresent();
        assertThat(found.get().here()).contains("timer").contains("ticks=700").contains("RED");
        assertThat(found.get().there())
                .contains("ticks=700")
                .isNotEqualTo(found.get().here());
        Simulation again = new ScenarioRun(salted).prepare(Choices.seeded(salted.seed()));
        while (again.events() <= found.get().index()) {
            again.step(salted.untilNanos());
        }
        assertThat(TwinRun.last(again)).isEqualTo(found.get().here());
        assertThat(found.get().stream()).isEqualTo("node/" + node(found.get().here()) + "/timer");
    }

    private static String node(String line) {
        return line.replaceAll("(?s)^.*? n(\\d+) .*$", "$1");
    }

    private static List<Path> otherJavas() throws IOException {
        Path own = Path.of(System.getProperty("java.home")).toRealPath();
        try (Stream<Path> siblings = Files.list(own.getParent())) {
            return siblings.filter(Files::isDirectory)
                    .filter(HostileTwinTest::isJava25OrLater)
                    .map(HostileTwinTest::real)
                    .distinct()
                    .filter(home -> !home.equals(own))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isJava25OrLater(Path home) {
        try {
            return Files.readString(home.resolve("release")).matches("(?s).*JAVA_VERSION=\"(2[5-9]|[3-9]\\d).*");
        } catch (IOException noJava) {
            return false;
        }
    }

    private static Path real(Path home) {
        try {
            return home.toRealPath();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
