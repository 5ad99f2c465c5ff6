package dev.regente.labs.process;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.judge.StudentException;
import dev.regente.labs.program.OutputCapture;
import dev.regente.labs.program.StudentKernel;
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
 * The main class of the child JVM that runs a student's {@linkplain Kernel kernels} and reports their effects (sent
 * messages, timers, writes and notices) to the grader.
 *
 * <p>For most tests, this JVM simulates the whole run and streams the effects, which the grader replays and checks.
 * That saves a round trip per event. For a test that is hidden from the students, or one that searches all orders of
 * events, the grader runs the simulation and sends one event at a time, so this JVM never sees the scenario.
 */
final class KernelMain {
    private static final long MAX_HANDLER_SECONDS = 5;

    private final GraderChannel wire;
    private final CpuTimeWatchdog limit;
    private final List<ReportingKernel> kernels = new ArrayList<>();
    private SentMessages messages = new SentMessages(false);
    private KernelFactory factory;

    private KernelMain(GraderChannel wire, CpuTimeWatchdog limit) {
        this.wire = wire;
        this.limit = limit;
    }

    /**
     * Serves the requests that the grader sends to standard input, such as loading the student's classes or handling an
     * event.
     */
    public static void main(String[] args) {
        PrintStream report = System.err;
        GraderChannel wire = new GraderChannel(System.in, new FileOutputStream(FileDescriptor.out));
        OutputCapture.captureStandardStreams();
        new KernelMain(wire, CpuTimeWatchdog.start(report, MAX_HANDLER_SECONDS)).serveGraderRequests();
    }

    private void serveGraderRequests() {
        while (true) {
            Opcode request = Opcode.read(wire);
            switch (request) {
                case LOAD -> factory = wire.readProgram().createLocalFactory();
                case BEGIN -> resetRun(wire.readBoolean());
                case CREATE -> runIgnoringFailure(() -> createKernel(wire.readRecord(Setting.class)));
                case EVENT -> {
                    ReportingKernel kernel = kernels.get(wire.readInt());
                    long now = wire.readLong();
                    Event<Object> event = readEvent();
                    runIgnoringFailure(() -> kernel.handleEvent(event, null, now));
                }
                case SAVE -> runIgnoringFailure(kernels.get(wire.readInt())::save);
                case RESTORE -> {
                    ReportingKernel kernel = kernels.get(wire.readInt());
                    Value state = wire.readValue();
                    runIgnoringFailure(() -> kernel.restore(state));
                }
                case SIMULATE -> simulateLocally();
                default ->
                    throw GraderChannel.createProtocolError("Expected a request from the grader but got " + request);
            }
            wire.flush();
        }
    }

    /** Runs a step and ignores an exception of the student's code, which {@link #runAndReport} has already reported. */
    private static void runIgnoringFailure(Runnable step) {
        try {
            step.run();
        } catch (StudentException e) {
            // The exception has already been reported to the grader.
        }
    }

    private void resetRun(boolean search) {
        kernels.clear();
        messages = new SentMessages(search);
    }

    private void simulateLocally() {
        resetRun(false);
        Lab lab = wire.readRecord(Lab.class);
        long seed = wire.readLong();
        try {
            new LabTestRunner(lab, this::createKernel).simulate(lab.tests().get(0), seed);
        } catch (RuntimeException | OutOfMemoryError e) {
            // The most likely cause is that the run sent more messages than fit in this JVM's heap.
            resetRun(false);
            reportException(StudentException.of(e));
        }
        Opcode.END.write(wire);
    }

    private Kernel<Object> createKernel(Setting setting) {
        return runAndReport(() -> {
            ReportingKernel kernel = new ReportingKernel(kernels.size(), (StudentKernel) factory.createKernel(setting));
            kernels.add(kernel);
            return kernel;
        });
    }

    /**
     * Runs a step of the student's code under the CPU time limit, and tells the grader whether it returned or threw.
     */
    private <T> T runAndReport(Supplier<T> step) {
        limit.beginStep();
        T result;
        try {
            result = step.get();
        } catch (StudentException e) {
            reportException(e);
            throw e;
        } finally {
            limit.endStep();
        }
        Opcode.DONE.write(wire);
        return result;
    }

    private void reportException(StudentException e) {
        Opcode.THREW.write(wire).writeString(e.toString());
        StackTraceElement[] line = e.getStackTrace();
        wire.writeBoolean(line.length > 0);
        if (line.length > 0) {
            wire.writeString(line[0].getClassName())
                    .writeString(line[0].getMethodName())
                    .writeString(String.valueOf(line[0].getFileName()))
                    .writeLong(line[0].getLineNumber());
        }
    }

    /** Wraps a student's kernel and reports its effects to the grader. */
    private final class ReportingKernel implements Kernel<Object> {
        private final int number;
        private final StudentKernel kernel;

        ReportingKernel(int number, StudentKernel kernel) {
            this.number = number;
            this.kernel = kernel;
        }

        /** Handles an event of a run that this JVM simulates. */
        @Override
        public void on(Event<Object> event, Host<Object> host) {
            long now = host.now();
            Opcode.CALL.write(wire).writeLong(number).writeLong(now);
            handleEvent(event, host, now);
        }

        void handleEvent(Event<Object> event, Host<Object> localHost, long now) {
            runAndReport(() -> {
                kernel.on(event, new ReportingHost(wire, messages, localHost, now));
                return null;
            });
        }

        @Override
        public Value save() {
            return runAndReport(() -> {
                Value state = kernel.save();
                Opcode.STATE.write(wire).writeValue(state);
                return state;
            });
        }

        @Override
        public void restore(Value state) {
            runAndReport(() -> {
                kernel.restore(state);
                return null;
            });
        }
    }

    private Event<Object> readEvent() {
        String kind = wire.readString();
        return switch (kind) {
            case "started" -> {
                Map<String, List<Value>> stores = new TreeMap<>();
                for (int left = wire.readInt(); left > 0; left--) {
                    stores.put(wire.readString(), ((Value.Seq) wire.readValue()).items());
                }
                yield new Event.Started<>(new Restored(stores), wire.readLong());
            }
            case "received" -> new Event.Received<>(NodeId.of(wire.readInt()), messages.get(wire.readInt()));
            case "timer" -> new Event.TimerFired<>(wire.readString());
            case "durable" -> new Event.Durable<>(wire.readLong());
            case "failed" -> new Event.PersistFailed<>(wire.readLong(), wire.readString());
            case "up" -> new Event.LinkUp<>(NodeId.of(wire.readInt()));
            case "down" -> new Event.LinkDown<>(NodeId.of(wire.readInt()));
            case "sale" -> new Event.Asked<>(new Sale(wire.readString().intern()));
            default -> throw GraderChannel.createProtocolError("Received an unknown event type: " + kind);
        };
    }
}
