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
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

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
    public static void main(String[] args) {
        PrintStream report = System.err;
        Wire wire = new Wire(System.in, new FileOutputStream(FileDescriptor.out));
        Printed.captureStandardStreams();
        new KernelHost(wire, HandlerLimit.start(report, MAX_HANDLER_SECONDS)).serve();
    }

    private void serve() {
        while (true) {
            Op request = Op.read(wire);
            switch (request) {
                case LOAD -> factory = Program.read(wire).inThisJvm();
                case BEGIN -> clear(wire.flag());
                case CREATE -> quietly(() -> create(wire.record(Setting.class)));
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
                default -> throw Wire.broken("not a request: " + request);
            }
            wire.flush();
        }
    }

    /** Runs a step whose failure is reported to the grader, and must not end this JVM. */
    private static void quietly(Runnable step) {
        try {
            step.run();
        } catch (StudentException e) {
            // the grader knows
        }
    }

    private void clear(boolean search) {
        kernels.clear();
        messages = new SentMessages(search);
    }

    private void rehearse() {
        clear(false);
        Lab lab = wire.record(Lab.class);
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

    /** Runs a step of the student's code within its time limit, and reports how it ended. */
    private <T> T attempt(Supplier<T> step) {
        limit.begin();
        T result;
        try {
            result = step.get();
        } catch (StudentException e) {
            threw(e);
            throw e;
        } finally {
            limit.end();
        }
        Op.DONE.write(wire);
        return result;
    }

    private void threw(StudentException e) {
        Op.THREW.write(wire).text(e.toString());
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
            Op.CALL.write(wire).number(number).number(now);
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
                Op.STATE.write(wire).value(state);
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

    private Event<Object> event() {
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
            default -> throw Wire.broken("unknown: " + kind);
        };
    }
}
