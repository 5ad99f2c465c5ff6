package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.regente.election.Attachment;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionNode;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Eligibility;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Lead;
import dev.regente.election.NotLeaderException;
import dev.regente.election.Preemption;
import dev.regente.election.Security;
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
import dev.regente.election.observe.Counters;
import dev.regente.election.observe.ElectionHttp;
import dev.regente.election.observe.EventJson;
import dev.regente.election.observe.EventLog;
import dev.regente.kit.ProcessCluster;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Conditions;
import dev.regente.sim.core.Latency;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Simulation;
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

/** Examples of the manual, for the compiler to check; see {@link PageExamplesTest}. Nothing calls them. */
@SuppressWarnings({"UnusedVariable", "UnusedMethod", "DoNotCallSuggester", "try"})
abstract class ManualExamples {
    /** The reader's own code. */
    interface Application {
        void start(long token);

        void stop();

        boolean isWarm();

        void handle(Notice notice);

        void move(int direction);
    }

    record LogMessage() {}

    record BeginTerm(long term) implements Ask {}

    record EndTerm(long term) implements Ask {}

    record Propose(String entry) implements Ask {}

    record NeedsTerm(long term) implements Notice {}

    abstract void begin(String shard, long token);

    abstract void end(String shard);

    abstract void insert(Connection connection, String order) throws SQLException;

    abstract int nextStep();

    static Kernel<LogMessage> myKernel(NodeId node) {
        throw new UnsupportedOperationException();
    }

    static List<Checker> myCheckers() {
        return List.of();
    }

    void database(DataSource dataSource, Application worker) throws Exception {
        try (Election election = Election.builder("orders")
                .register(JdbcRegister.of(dataSource))
                .onElected(lead -> worker.start(lead.token()))
                .onRevoked((lead, reason) -> worker.stop())
                .build()
                .start()) {}
    }

    void eligibility(ElectionBuilder builder, Connection connection, Application cache) throws Exception {
        builder.eligibleWhen(() -> {
            if (!connection.isValid(1)) {
                return Eligibility.mustNotLead("no database");
            }
            return cache.isWarm() ? Eligibility.eligible() : Eligibility.notEligible("cold cache");
        });
    }

    void manyElections(List<String> shards) throws Exception {
        ElectionNode node = Election.builder("orders")
                .node(1)
                .peers("1=10.0.0.1:7101,2=10.0.0.2:7101,3=10.0.0.3:7101")
                .data(Path.of("data/n1"))
                .security(Security.key(Path.of("cluster.key")))
                .preemption(Preemption.afterStable(Duration.ofSeconds(3)))
                .buildNode()
                .start();

        for (String shard : shards) {
            node.election(shard)
                    .spread()
                    .onElected(lead -> begin(shard, lead.token()))
                    .onRevoked((lead, reason) -> end(shard))
                    .open();
        }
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

    void events(ElectionBuilder builder, int node) throws Exception {
        EventJson json = new EventJson(node);
        builder.listener(event -> System.out.println(json.line(event)));
    }

    void fencing(ElectionBuilder builder, Election election, FencingGuard guard) throws Exception {
        builder.onElected(lead -> guard.seal(lead.token()));
        Lead lead = election.lead().orElseThrow();
        election.runIfLeader(token -> guard.run(token, () -> {}));
        lead.execute(token -> guard.run(token, () -> {}));
    }

    void files(long token, Path export, String text) throws Exception {
        FencingGuard guard = FileGuard.open(Path.of("/var/lib/orders/guard"));
        guard.run(token, () -> Files.writeString(export, text));
    }

    void tables(DataSource database, Connection connection, long token, String order) throws Exception {
        JdbcGuard guard = JdbcGuard.of("orders");
        guard.prepare(database);
        guard.seal(database, token, Duration.ofSeconds(5));
        guard.inTransaction(database, token, own -> insert(own, order));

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

    void observability(ElectionBuilder builder) throws Exception {
        Counters counters = new Counters();
        Election election = builder.metrics(counters)
                .listener(EventLog.open(Path.of("logs/election.jsonl"), 1, 10_000_000, 4))
                .build();
        ElectionHttp http = ElectionHttp.start(election, counters, 8080);
        election.start();
    }

    void processes(Path directory) throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3, id -> List.of("./my-server", "--id", "" + id))) {
            cluster.startAll();
            cluster.kill(3);
            cluster.start(3);
        }
    }

    void lift(Election election, FencingGuard guard, Application motor) throws Exception {
        while (true) {
            try {
                election.runIfLeader(token -> {
                    int direction = guard.call(token, this::nextStep); // milliseconds: reads and writes the file
                    motor.move(direction); // one floor, outside the guard
                });
            } catch (NotLeaderException | StaleTokenException e) {
                // another node moves the lift
            }
            Thread.sleep(500);
        }
    }

    void engine(Program program, Checker checker) throws Exception {
        Conditions world = Conditions.calm(3)
                .with(new Conditions.Network(
                        new Latency.Uniform(500_000, 5_000_000), 10_000, 1_000, 500, 5_000_000_000L, true))
                .with(new Conditions.Clocks(200_000, 50_000_000));
        Simulation run = new Simulation(world, program, Choices.seeded(42)).watch(checker);
        run.at(2_000_000_000L, s -> s.crash(NodeId.of(3), false));
        run.at(4_000_000_000L, s -> s.restart(NodeId.of(3)));
        run.run(10_000_000_000L);
        System.out.println(run.violations() + " " + run.fingerprint());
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
