package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Attachment;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Eligibility;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.kit.ProcessCluster;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Program;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.FaultSchedules;
import dev.regente.sim.scenario.Scenario;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;

/** Later examples of the pages, for the compiler to check; see {@link PageExamplesTest}. Nothing calls them. */
@SuppressWarnings({"UnusedVariable", "UnusedMethod", "DoNotCallSuggester", "try"})
abstract class ManualExamples {
    /** The reader's own code. */
    interface Application {
        boolean isWarm();

        void handle(Notice notice);
    }

    record LogMessage() {}

    record BeginTerm(long term) implements Ask {}

    record EndTerm(long term) implements Ask {}

    record Propose(String entry) implements Ask {}

    record NeedsTerm(long term) implements Notice {}

    static Kernel<LogMessage> myKernel(NodeId node) {
        throw new UnsupportedOperationException();
    }

    static List<Checker> myCheckers() {
        return List.of();
    }

    void eligibility(ElectionBuilder builder, Connection connection, Application cache) throws Exception {
        builder.eligibleWhen(() -> {
            if (!connection.isValid(1)) {
                return Eligibility.mustNotLead("no database");
            }
            return cache.isWarm() ? Eligibility.eligible() : Eligibility.notEligible("cold cache");
        });
    }

    void attachment(
            ElectionBuilder builder, Kernel<LogMessage> kernel, MessageCodec<LogMessage> codec, Application server)
            throws Exception {
        Attachment<LogMessage> log = Attachment.of("log", kernel, codec)
                .keepsAll("journal")
                .keepsLast("snapshot")
                .fromElection(event -> switch (event.kind()) {
                    case ELECTED -> List.of(new BeginTerm(event.term()));
                    case REVOKED -> List.of(new EndTerm(event.term()));
                    default -> List.of();
                })
                .toElection(notice -> notice instanceof NeedsTerm needed
                        ? List.of(new ElectionRequest.TermFloor(needed.term()))
                        : List.of())
                .listener(server::handle);

        Election election = builder.attach(log).asksBeforeHandOff().build().start();
        log.request(new Propose("entry"));
    }

    void shutdown(Election election) {
        election.handOff().join();
        election.close();
    }

    void processes(Path directory) throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3, id -> List.of("./my-server", "--id", "" + id))) {
            cluster.startAll();
            cluster.kill(3);
            cluster.start(3);
        }
    }

    public static final class MySystem implements SystemUnderTest {
        @Override
        public String name() {
            return "mine";
        }

        @Override
        public String description() {
            return "my protocol";
        }

        @Override
        public SystemRun open(Scenario scenario) {
            return new SystemRun() {
                @Override
                public Program program() {
                    return node -> List.of(new Program.Part<>("mine", myKernel(node)));
                }

                @Override
                public List<Checker> checkers() {
                    return myCheckers();
                }
            };
        }
    }

    void system(Scenario scenario, Scenario base, long seed) throws Exception {
        GeneratedRun.check(new MySystem(), scenario);
        assertThat(new ScenarioRun(new MySystem(), scenario).twin()).isEmpty();

        Scenario drawn = FaultSchedules.draw(base, FaultSchedules.Limits.USUAL, 20_000_000_000L, Choices.seeded(seed));
    }
}
