package dev.regente.labs;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.Address;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.net.MeshException;
import dev.regente.election.net.SharedKeyFile;
import dev.regente.election.platform.NodeStorage;
import dev.regente.election.platform.StorageException;
import dev.regente.election.runtime.CallbackThread;
import dev.regente.election.runtime.KernelHost;
import dev.regente.election.runtime.KernelSetup;
import dev.regente.election.runtime.LeaseStoreLink;
import dev.regente.election.runtime.NodeLoop;
import dev.regente.labs.check.SuccessorCheck;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.node.LabPeers;
import dev.regente.labs.node.NodeEventPrinter;
import dev.regente.labs.node.NodeEventPrinter.ShownMessages;
import dev.regente.labs.node.NodeTrace;
import dev.regente.labs.node.RealNodeKernelAdapter;
import dev.regente.labs.process.CpuTimeWatchdog;
import dev.regente.labs.project.StudentProject;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.scenario.Units;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code lab node}, which runs a student's solution to a {@linkplain Lab lab} as a real node instead of in
 * the simulator. The solution is a {@linkplain Kernel kernel}. The library's TCP transport and disk storage connect it
 * to the outside world.
 */
@Command(
        name = "node",
        header = "Runs your solution as a real node over TCP.",
        description =
                "Runs your solution as a real node over TCP, and prints which node leads, and at the end its message totals.",
        footer = {
            "",
            "On one machine: regente lab node --id 1, and --id 2 and --id 3 in two more terminals.",
            "On several: make a key with regente key FILE, and give all nodes the same --peers and --key.",
            "In the lab 'log', each line that you type in the leader's terminal is submitted as a sale."
        })
final class NodeCommand extends LabCommand.AbstractSubcommand {
    private static final String CLUSTER = "lab";
    private static final long MIN_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_TIMEOUT_NANOS = TimeUnit.HOURS.toNanos(1);
    /** Most labs assume that no message is lost, so a connection must survive the stalls of a busy machine. */
    private static final long MIN_TOLERATED_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_HANDLER_CPU_SECONDS = 5;
    private static final int MAX_SALE_LENGTH = 200;
    /**
     * How long a node waits for its peers before it starts without them. This is long enough for a running peer to
     * reconnect.
     */
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "DIR",
            description = "The project directory (default: the current directory).")
    private Path project = Path.of(".");

    @Option(
            names = "--id",
            required = true,
            paramLabel = "N",
            description = "The id of this node, as listed in --peers; ids may start at 0.")
    private int id;

    @Option(
            names = "--peers",
            paramLabel = "1=HOST:PORT,...",
            defaultValue = "1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103",
            description =
                    "The addresses of all nodes, including this one; use the same list on every node (default: three nodes on this machine, from port 7101).")
    private String peers;

    @Option(
            names = "--ring",
            split = ",",
            paramLabel = "ID",
            description =
                    "The order of the ring, like 7,5,3, the same on every node (default: ascending ids, whatever the order of --peers).")
    private List<Integer> ring = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description =
                    "The timeout that your solution is given, like 2s; its heartbeat interval changes in proportion (default: as in the lab's first test).")
    private String timeout;

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "Append a trace to this file, one for each node; regente sim view shows them together.")
    private Path traceFile;

    @Option(
            names = "--bind",
            paramLabel = "HOST:PORT",
            description = "The address to listen on (default: this node's address in --peers).")
    private String bind;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data directory of this node (default: .nodes/ID in the project).")
    private Path data;

    @Option(names = "--key", paramLabel = "FILE", description = "The key that all nodes share, made by regente key.")
    private Path key;

    @Option(names = "--insecure", description = "Allow connections to other machines without a key.")
    private boolean insecure;

    @Option(
            names = "--messages",
            description = "Also print each message that is sent or received, like 2 -> 3 Election, without heartbeats.")
    private boolean messages;

    @Override
    int execute(LocalizedTexts texts, PrintWriter out)
            throws IOException, InterruptedException, UnusableSubmissionException {
        LabPeers nodes = LabPeers.parse(id, peers, ring, texts);
        // A data directory belongs to an id, and with a node 0 each label stands for another id.
        Path dataDirectory = data != null
                ? data
                : project.resolve(nodes.countsFromZero() ? ".nodes/from-0" : ".nodes")
                        .resolve(Integer.toString(id));
        try (StudentProject student = StudentProject.open(project, texts);
                NodeTrace trace = new NodeTrace(traceFile, texts)) {
            Lab lab = student.lab();
            Scenario.Cluster firstTest = lab.tests()
                    .get(0)
                    .scenarioForSeed(1)
                    .scenario(List.of(new ScenarioSetting("cluster.algorithm", "class:" + lab.kernel())))
                    .cluster();
            Setting setting = createSetting(firstTest, nodes, Files.exists(dataDirectory), texts);
            NodeEventPrinter printer = new NodeEventPrinter(nodes, chooseShownMessages(firstTest), texts);
            RealNodeKernelAdapter kernel = new RealNodeKernelAdapter(
                    student.kernels()
                            .createKernel(
                                    lab.successorOnly() ? new SuccessorCheck().restrictToSuccessor(setting) : setting),
                    setting,
                    lab.successorOnly() ? 0 : WAIT_NANOS,
                    notice -> printer.onNotice(notice, 0),
                    CpuTimeWatchdog.startReporting(
                            reason -> {
                                trace.countUnfinishedEvent();
                                printer.enqueueFailureLine(reason);
                            },
                            MAX_HANDLER_CPU_SECONDS));
            try (NodeStorage storage = NodeStorage.open(Optional.of(dataDirectory), CLUSTER, nodes.self())) {
                KernelSetup<Object> setup = new KernelSetup<>(
                        "lab",
                        trace.record(kernel, lab.kernel(), nodes),
                        student.codec(),
                        Map.of(
                                RealNodeKernelAdapter.STORE,
                                storage.openJournal(RealNodeKernelAdapter.STORE, record -> false)),
                        printer,
                        null,
                        null);
                MeshConfig network = createMeshConfig(lab, nodes, storage.identity(), setting.timeoutNanos());
                NodeLoop loop = listen(network, setup, printer);
                printer.enqueueLocalizedLine(
                        lab.successorOnly() ? "node-waits-ring" : "node-waits", Integer.toString(id), network.bind());
                if (nodes.countsFromZero()) {
                    printer.enqueueLocalizedLine("node-from-zero");
                }
                Runnable closeTrace = trace::close;
                // Ctrl-C is the usual end, and runs no finally block.
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                    kernel.stop();
                    awaitCurrentEvent(loop);
                    closeTrace.run();
                    printer.printTotals(out);
                }));
                loop.start(() -> {});
                try {
                    if (lab.tests().stream().anyMatch(test -> !test.sales().isEmpty())) {
                        startReadingSales(loop.findHost(setup));
                    }
                    printer.printUntilStopped(out);
                } finally {
                    loop.stop(() -> {}, 0);
                    printer.printTotals(out);
                }
            } catch (StorageException | MeshException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        }
        return LabCommand.FAILED;
    }

    /** Lets a running handler finish, so that the trace has all messages that were sent. */
    private static void awaitCurrentEvent(NodeLoop loop) {
        loop.submit(() -> true)
                .completeOnTimeout(Optional.empty(), MAX_HANDLER_CPU_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private static NodeLoop listen(MeshConfig network, KernelSetup<Object> setup, NodeEventPrinter printer)
            throws IOException, MeshException {
        NodeLoop loop = new NodeLoop(
                network, List.of(setup), null, LeaseStoreLink.NONE, new LoopOwner(printer), new CallbackThread());
        try {
            loop.listen();
        } catch (MeshException e) {
            loop.abandon();
            throw e;
        }
        return loop;
    }

    private ShownMessages chooseShownMessages(Scenario.Cluster firstTest) {
        if (!messages) {
            return ShownMessages.NONE;
        }
        boolean solutionSendsHeartbeats =
                firstTest.heartbeatNanos() > 0 && !firstTest.detector().oracle();
        return solutionSendsHeartbeats ? ShownMessages.WITHOUT_HEARTBEATS : ShownMessages.ALL;
    }

    private Setting createSetting(Scenario.Cluster firstTest, LabPeers nodes, boolean restarted, LocalizedTexts texts) {
        long timeoutNanos = timeout == null ? firstTest.timeoutNanos() : parseTimeout(texts);
        return new Setting(
                nodes.self(),
                nodes.ring(),
                nodes.ring().indexOf(nodes.self()),
                true,
                restarted,
                null,
                timeoutNanos,
                Math.round((double) timeoutNanos / firstTest.timeoutNanos() * firstTest.heartbeatNanos()),
                firstTest.settings());
    }

    private long parseTimeout(LocalizedTexts texts) {
        long nanos;
        try {
            nanos = Units.parseNanos(timeout);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(texts.format("node-timeout", timeout), e);
        }
        if (nanos < MIN_TIMEOUT_NANOS || nanos > MAX_TIMEOUT_NANOS) {
            throw new IllegalArgumentException(texts.format("node-timeout", timeout));
        }
        return nanos;
    }

    /**
     * Returns the network configuration. As in the library, connections to other machines require a key or
     * {@code --insecure}.
     */
    private MeshConfig createMeshConfig(Lab lab, LabPeers nodes, long identity, long timeoutNanos) {
        Map<NodeId, Address> others = new TreeMap<>(nodes.addresses());
        Address own = others.remove(nodes.self());
        return new MeshConfig(
                CLUSTER,
                nodes.self(),
                bind == null ? own : Address.parse(bind),
                others,
                identity,
                new SecureRandom().nextLong(),
                Map.of(
                        "lab",
                        lab.kernel(),
                        "nodes",
                        nodes.labels().relabelText(nodes.ring().toString())),
                "",
                List.of(),
                insecure || key != null,
                Optional.ofNullable(key).map(SharedKeyFile::new),
                MeshConfig.Times.forRoundTrip(Math.max(timeoutNanos, MIN_TOLERATED_SILENCE_NANOS)));
    }

    /**
     * Starts a thread that passes each line of standard input to the student's kernel as a sale. In the lab about a
     * replicated log, a sale is a client's request to append an entry.
     */
    private static void startReadingSales(KernelHost<Object> host) {
        BufferedReader in = new BufferedReader(
                new InputStreamReader(System.in, Charset.forName(System.getProperty("stdin.encoding"))));
        Thread reader = new Thread(
                () -> in.lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && line.length() <= MAX_SALE_LENGTH)
                        .forEach(line -> host.request(() -> new Sale(line))),
                "sales");
        reader.setDaemon(true);
        reader.start();
    }

    /** Receives the lifecycle callbacks of the node's event loop, and tells the printer why the node stopped. */
    private record LoopOwner(NodeEventPrinter printer) implements NodeLoop.Owner {
        @Override
        public void onStopped(String reason, boolean hasFailed) {
            printer.enqueueFailureLine(reason);
        }

        @Override
        public void closeStores() {
            // The command closes the stores itself after the node has stopped.
        }

        @Override
        public void onEnded(boolean hasFailed) {
            // A lab node is never restarted, so there is nothing to do.
        }
    }
}
