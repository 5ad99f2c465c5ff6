package dev.regente.labs;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.algorithm.paper.Setting;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The main class of the JVM that runs a student's class, and reports what the kernels do. For a hidden test it gets one
 * event at a time, and does not know the scenario. A test that students have is rehearsed: this JVM simulates a run, and
 * the grader repeats it with the reported effects, which saves an exchange for each event.
 */
final class KernelHost {
    private static final long MAX_HANDLER_SECONDS = 5;

    private final Wire wire;
    private final HandlerLimit limit;
    private final List<ReportedKernel> kernels = new ArrayList<>();
    private SentMessages messages = new SentMessages(false);
    private KernelFactory factory;

    private KernelHost(Wire wire, HandlerLimit limit) {
        this.wire = wire;
        this.limit = limit;
    }

    /** Runs the class that the grader sends. */
    public static void main(String[] args) throws IOException {
        PrintStream report = System.err;
        Wire wire = new Wire(System.in, new FileOutputStream(FileDescriptor.out));
        Printed.captureStandardStreams();
        new KernelHost(wire, HandlerLimit.start(report, MAX_HANDLER_SECONDS)).serve();
    }

    private void serve() throws IOException {
        while (true) {
            Op request = Op.read(wire);
            switch (request) {
                case LOAD -> load();
                case BEGIN -> clear(wire.flag());
                case CREATE -> quietly(() -> create(setting()));
                case EVENT -> {
                    ReportedKernel kernel = kernels.get(wire.integer());
                    long now = wire.number();
                    Event<Object> event = event();
                    quietly(() -> kernel.handle(event, null, now));
                }
                case SAVE -> quietly(kernels.get(wire.integer())::save);
                case RESTORE -> {
                    ReportedKernel kernel = kernels.get(wire.integer());
                    Value state = wire.value();
                    quietly(() -> kernel.restore(state));
                }
                case REHEARSE -> rehearse();
                default -> throw new IOException("not a request: " + request);
            }
            wire.flush();
        }
    }

    /** A request whose failure was already reported. */
    private interface Step {
        void run() throws IOException;
    }

    private static void quietly(Step step) throws IOException {
        try {
            step.run();
        } catch (StudentException e) {
            // the grader knows
        }
    }

    private void load() throws IOException {
        factory = Program.read(wire).inThisJvm();
    }

    private void clear(boolean search) {
        kernels.clear();
        messages = new SentMessages(search);
    }

    private void rehearse() throws IOException {
        clear(false);
        Lab lab = Lab.readVisible(wire);
        long seed = wire.number();
        try {
            new Judge(lab, this::create).rehearse(lab.tests().get(0), seed);
        } catch (RuntimeException | OutOfMemoryError e) { // too many messages for this JVM, most likely
            clear(false);
            threw(StudentException.of(e));
        }
        Op.END.write(wire);
    }

    private Kernel<Object> create(Setting setting) {
        return attempt(() -> {
            ReportedKernel kernel = new ReportedKernel(kernels.size(), (StudentKernel) factory.kernel(setting));
            kernels.add(kernel);
            return kernel;
        });
    }

    /** A step of the student's code. */
    private interface Attempt<T> {
        T run() throws IOException;
    }

    /** Runs a step of the student's code within its time limit, and reports how it ended. */
    private <T> T attempt(Attempt<T> step) {
        try {
            limit.begin();
            T result;
            try {
                result = step.run();
            } catch (StudentException e) {
                threw(e);
                throw e;
            } finally {
                limit.end();
            }
            Op.DONE.write(wire);
            return result;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private void threw(StudentException e) throws IOException {
        Op.THREW.write(wire);
        wire.text(e.toString());
        StackTraceElement[] line = e.getStackTrace();
        wire.flag(line.length > 0);
        if (line.length > 0) {
            wire.text(line[0].getClassName())
                    .text(line[0].getMethodName())
                    .text(String.valueOf(line[0].getFileName()))
                    .number(line[0].getLineNumber());
        }
    }

    /** A kernel whose effects are reported. */
    private final class ReportedKernel implements Kernel<Object> {
        private final int number;
        private final StudentKernel kernel;

        ReportedKernel(int number, StudentKernel kernel) {
            this.number = number;
            this.kernel = kernel;
        }

        /** Handles an event of a rehearsed run. */
        @Override
        public void on(Event<Object> event, Host<Object> host) {
            long now = host.now();
            try {
                Op.CALL.write(wire);
                wire.number(number).number(now);
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
            handle(event, host, now);
        }

        void handle(Event<Object> event, Host<Object> rehearsal, long now) {
            attempt(() -> {
                kernel.on(event, new Reporter(wire, messages, rehearsal, now));
                return null;
            });
        }

        @Override
        public Value save() {
            return attempt(() -> {
                Value state = kernel.save();
                Op.STATE.write(wire);
                wire.value(state);
                return state;
            });
        }

        @Override
        public void restore(Value state) {
            attempt(() -> {
                kernel.restore(state);
                return null;
            });
        }
    }

    private Setting setting() throws IOException {
        NodeId self = NodeId.of(wire.integer());
        List<NodeId> nodes = new ArrayList<>();
        for (int left = wire.integer(); left > 0; left--) {
            nodes.add(NodeId.of(wire.integer()));
        }
        int index = wire.integer();
        boolean starts = wire.flag();
        boolean restarted = wire.flag();
        int leader = wire.integer();
        long timeout = wire.number();
        long heartbeat = wire.number();
        Map<String, String> settings = new TreeMap<>();
        for (int left = wire.integer(); left > 0; left--) {
            settings.put(wire.text(), wire.text());
        }
        List<NodeId> neighbours = Value.rec("").with("all", wire.value()).nodes("all");
        return new Setting(
                self,
                nodes,
                index,
                starts,
                restarted,
                leader == 0 ? null : NodeId.of(leader),
                timeout,
                heartbeat,
                settings,
                neighbours);
    }

    private Event<Object> event() throws IOException {
        String kind = wire.text();
        return switch (kind) {
            case "started" -> {
                Map<String, List<Value>> stores = new TreeMap<>();
                for (int left = wire.integer(); left > 0; left--) {
                    stores.put(wire.text(), ((Value.Seq) wire.value()).items());
                }
                yield new Event.Started<>(new Restored(stores), wire.number());
            }
            case "received" -> new Event.Received<>(NodeId.of(wire.integer()), messages.get(wire.integer()));
            case "timer" -> new Event.TimerFired<>(wire.text());
            case "durable" -> new Event.Durable<>(wire.number());
            case "failed" -> new Event.PersistFailed<>(wire.number(), wire.text());
            case "up" -> new Event.LinkUp<>(NodeId.of(wire.integer()));
            case "down" -> new Event.LinkDown<>(NodeId.of(wire.integer()));
            case "sale" -> new Event.Asked<>(new Sale(wire.text().intern()));
            default -> throw new IOException("unknown: " + kind);
        };
    }
}
