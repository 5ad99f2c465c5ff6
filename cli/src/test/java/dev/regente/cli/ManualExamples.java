package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.regente.election.Attachment;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Eligibility;
import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.fencing.FencingHeader;
import dev.regente.election.fencing.FileGuard;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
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
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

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

    abstract void insert(Connection connection, String order) throws SQLException;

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

    void fencing(ElectionBuilder builder, Election election, FencingGuard guard) throws Exception {
        builder.whileLeader(lead -> {
            guard.seal(lead.token());
            guard.run(lead.token(), () -> {});
        });
        election.tryAsLeader(token -> guard.run(token, () -> {}));
    }

    void files(long token, Path export, String text) throws Exception {
        FencingGuard guard = FileGuard.open(Path.of("/var/lib/orders/guard"));
        guard.run(token, () -> Files.writeString(export, text));
    }

    void tables(DataSource database, Connection connection, long token, String order) throws Exception {
        JdbcGuard guard = JdbcGuard.of("orders");
        guard.prepare(database);
        Duration limit = Duration.ofSeconds(5);
        guard.seal(database, token, limit);
        guard.inTransaction(database, token, limit, own -> insert(own, order));

        connection.setAutoCommit(false);
        guard.admit(connection, token);
        insert(connection, order);
        connection.commit();
    }

    void http(
            HttpRequest.Builder request,
            long token,
            HttpExchange exchange,
            FencingGuard guard,
            List<String> stored,
            String body)
            throws Exception {
        request.header(FencingHeader.NAME, FencingHeader.format(token));
        int status;
        String header = exchange.getRequestHeaders().getFirst(FencingHeader.NAME);
        try {
            guard.run(FencingHeader.parse(header), () -> stored.add(body));
            status = 204;
        } catch (IllegalArgumentException e) {
            status = header == null ? FencingHeader.MISSING_STATUS : 400;
        } catch (StaleTokenException e) {
            status = FencingHeader.STALE_STATUS;
        }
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
