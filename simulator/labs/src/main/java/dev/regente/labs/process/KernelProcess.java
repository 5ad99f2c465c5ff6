package dev.regente.labs.process;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.judge.StudentException;
import dev.regente.labs.judge.UnfinishedRunException;
import dev.regente.labs.program.CompiledSubmission;
import dev.regente.sim.algorithm.paper.CountedMessage;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.algorithm.paper.Setting;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The grader's side of the child JVM ({@link ChildJvm}) that runs a student's Java class. It starts that JVM for the
 * first run, and again whenever the JVM has exited. The {@linkplain Kernel kernels} that this class creates are
 * proxies: each reads the effects that the student's kernel has reported, and applies them to the grader's simulation.
 * {@link KernelMain} is the child's side, and describes the protocol.
 */
public final class KernelProcess implements KernelFactory, AutoCloseable {
    /**
     * The message limit of a run. It is above what any election needs, and keeps the grader from running out of memory.
     */
    private static final int MAX_SENT = 500_000;

    private final CompiledSubmission program;
    private final Sandbox sandbox;
    private final ScheduledExecutorService timer;
    /** When the time of the whole submission is over, however many JVMs it has used. */
    private final long deadlineNanos;

    private ChildJvm jvm;
    private GraderChannel wire;
    /** Whether the child JVM simulates the current run, so that this JVM only replays its effects. */
    private boolean childSimulates;

    private boolean ended;
    private UnfinishedRunException failure;
    private int kernels;
    private int sent;

    public KernelProcess(CompiledSubmission program, Sandbox sandbox, ScheduledExecutorService timer, long maxSeconds) {
        this.program = program;
        this.sandbox = sandbox;
        this.timer = timer;
        this.deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(maxSeconds);
    }

    /**
     * Runs code that communicates with the child JVM. Once that JVM has exited, every call throws {@link
     * UnfinishedRunException}, which aborts the run.
     */
    private <T> T communicateWithChild(Supplier<T> exchange) {
        if (failure != null) {
            throw failure;
        }
        try {
            return exchange.get();
        } catch (UncheckedIOException e) {
            failure = jvm == null
                    ? ChildJvm.createUnexpectedExitException(e.getCause())
                    : jvm.diagnoseFailure(e.getCause());
            close();
            throw failure;
        }
    }

    @Override
    public void beginRun(Lab lab, Lab.Test test, long seed) {
        failure = null;
        kernels = 0;
        sent = 0;
        ended = false;
        childSimulates = !test.hidden() && test.search() == null;
        communicateWithChild(() -> {
            if (jvm == null) {
                jvm = new ChildJvm(sandbox, KernelMain.class);
                jvm.killAfter(deadlineNanos - System.nanoTime(), timer);
                wire = jvm.wire();
                Opcode.LOAD.write(wire).writeProgram(program);
            }
            if (childSimulates) {
                Opcode.SIMULATE
                        .write(wire)
                        .writeRecord(lab.withOnlyTest(test))
                        .writeLong(seed)
                        .flush();
            } else {
                Opcode.BEGIN.write(wire).writeBoolean(test.search() != null);
            }
            return null;
        });
    }

    /** Discards whatever the child JVM still reports after the run has ended, such as effects that follow an error. */
    @Override
    public void endRun() {
        communicateWithChild(() -> {
            while (childSimulates && !ended) {
                discardChildMessage(Opcode.read(wire));
            }
            return null;
        });
    }

    private void discardChildMessage(Opcode op) {
        switch (op) {
            case END -> ended = true;
            case CALL -> {
                wire.readLong();
                wire.readLong();
            }
            case STATE -> wire.readValue();
            case DONE -> {}
            case THREW -> readException();
            default -> readAndApplyEffect(op, null);
        }
    }

    /**
     * Reads the effects that the child JVM reports for one call of the student's code, and applies them to {@code
     * host}. If the simulator rejects an effect, the remaining effects are discarded, and the error is thrown at the
     * end.
     *
     * @return the kernel's state if the call was {@code save()}, and otherwise null
     */
    private Value applyEffects(Host<MessageHandle> host) {
        RuntimeException error = null;
        Value state = null;
        while (true) {
            Opcode op = Opcode.read(wire);
            switch (op) {
                case DONE -> {
                    if (error != null) {
                        throw error;
                    }
                    return state;
                }
                case THREW -> throw error == null ? readException() : error;
                case STATE -> state = wire.readValue();
                default -> {
                    try {
                        readAndApplyEffect(op, error == null ? host : null);
                    } catch (IllegalArgumentException | IllegalStateException e) {
                        // The simulator rejected the effect, for example a message that a node sends to itself.
                        error = StudentException.of(e);
                        if (!childSimulates && (op == Opcode.PERSIST || op == Opcode.CHOOSE)) {
                            sendAnswer(0);
                        }
                    }
                }
            }
        }
    }

    private StudentException readException() {
        String text = wire.readString();
        return wire.readBoolean()
                ? new StudentException(
                        text,
                        new StackTraceElement(wire.readString(), wire.readString(), wire.readString(), wire.readInt()))
                : new StudentException(text);
    }

    /**
     * Reads one effect from the child JVM and applies it to {@code host}. If {@code host} is null, the effect is read
     * and discarded.
     */
    private void readAndApplyEffect(Opcode op, Host<MessageHandle> host) {
        switch (op) {
            case SEND -> {
                int to = wire.readInt();
                sent++;
                MessageHandle message = new MessageHandle(
                        wire.readInt(), wire.readString(), wire.readEnum(CountedMessage.Purpose.class), wire.readInt());
                if (host != null) {
                    if (sent > MAX_SENT) {
                        throw new IllegalStateException(
                                "the nodes sent more than " + MAX_SENT + " messages in one run");
                    }
                    host.send(NodeId.of(to), message);
                }
            }
            case START_TIMER -> {
                String name = wire.readString();
                long atLeast = wire.readLong();
                long atMost = wire.readLong();
                if (host != null) {
                    host.startTimer(name, atLeast, atMost);
                }
            }
            case STOP_TIMER -> {
                String name = wire.readString();
                if (host != null) {
                    host.stopTimer(name);
                }
            }
            case PERSIST -> {
                String store = wire.readString();
                Value record = wire.readValue();
                sendAnswer(host == null ? 0 : host.persist(store, record));
            }
            case CHOOSE -> {
                String label = wire.readString();
                int n = wire.readInt();
                sendAnswer(host == null ? 0 : host.choose(label, n));
            }
            case PUBLISH -> {
                var notice = NoticeCodec.read(wire);
                if (host != null) {
                    host.publish(notice);
                }
            }
            case EXPLAIN -> {
                String key = wire.readString();
                if (host != null) {
                    host.explain(Explanation.of(key));
                }
            }
            default ->
                throw GraderChannel.createProtocolError("Expected an effect from the submission's JVM but got " + op);
        }
    }

    /**
     * Sends the result of {@code persist} or {@code choose} to the child JVM, unless that JVM simulates the run and
     * computes the result itself.
     */
    private void sendAnswer(long answer) {
        if (!childSimulates) {
            Opcode.ANSWER.write(wire).writeLong(answer).flush();
        }
    }

    @Override
    public Kernel<?> createKernel(Setting setting) {
        return communicateWithChild(() -> {
            if (!childSimulates) {
                Opcode.CREATE.write(wire).writeRecord(setting).flush();
            }
            applyEffects(null);
            return new KernelProxy(kernels++);
        });
    }

    @Override
    public void close() {
        if (jvm != null) {
            jvm.close();
            jvm = null;
        }
    }

    /**
     * Stands in for a message in the grader's simulation. The message itself stays in the child JVM.
     *
     * @param number the number by which the child JVM finds the message
     * @param ids the number of node ids that the message carries
     */
    private record MessageHandle(int number, String type, CountedMessage.Purpose purpose, int ids)
            implements CountedMessage {
        @Override
        public String toString() {
            return type;
        }
    }

    /** A proxy for a kernel in the student's JVM. */
    private final class KernelProxy implements Kernel<MessageHandle> {
        private final int number;

        KernelProxy(int number) {
            this.number = number;
        }

        @Override
        public void on(Event<MessageHandle> event, Host<MessageHandle> host) {
            communicateWithChild(() -> {
                if (childSimulates) {
                    verifyChildHandledSameEvent(host.now());
                } else {
                    Opcode.EVENT.write(wire).writeLong(number).writeLong(host.now());
                    writeEvent(event);
                    wire.flush();
                }
                return applyEffects(host);
            });
        }

        /**
         * Verifies that the next event in the child JVM's simulation was for this kernel and at the time {@code now}.
         * Both JVMs simulate the same run, so a mismatch means that the submission has tampered with the run.
         */
        private void verifyChildHandledSameEvent(long now) {
            Opcode op = ended ? Opcode.END : Opcode.read(wire);
            if (op == Opcode.THREW) {
                throw readException();
            } else if (op == Opcode.END) {
                ended = true;
                throw new StudentException("the submission's process ended the run earlier than the grader expected");
            } else if (op != Opcode.CALL || wire.readInt() != number || wire.readLong() != now) {
                throw GraderChannel.createProtocolError(
                        "the submission's process reported an event that the grader did not expect");
            }
        }

        private void writeEvent(Event<MessageHandle> event) {
            if (event instanceof Event.Started<MessageHandle> started) {
                Map<String, List<Value>> stores = started.restored().stores();
                wire.writeString("started").writeLong(stores.size());
                for (Map.Entry<String, List<Value>> store : stores.entrySet()) {
                    wire.writeString(store.getKey()).writeValue(new Value.Seq(new ArrayList<>(store.getValue())));
                }
                wire.writeLong(started.identity());
            } else if (event instanceof Event.Received<MessageHandle> received) {
                wire.writeString("received")
                        .writeLong(received.from().number())
                        .writeLong(received.message().number());
            } else if (event instanceof Event.TimerFired<MessageHandle> fired) {
                wire.writeString("timer").writeString(fired.timer());
            } else if (event instanceof Event.Durable<MessageHandle> durable) {
                wire.writeString("durable").writeLong(durable.ticket());
            } else if (event instanceof Event.PersistFailed<MessageHandle> failed) {
                wire.writeString("failed").writeLong(failed.ticket()).writeString(failed.reason());
            } else if (event instanceof Event.LinkUp<MessageHandle> up) {
                wire.writeString("up").writeLong(up.peer().number());
            } else if (event instanceof Event.LinkDown<MessageHandle> down) {
                wire.writeString("down").writeLong(down.peer().number());
            } else if (event instanceof Event.Asked<MessageHandle> asked && asked.ask() instanceof Sale sale) {
                wire.writeString("sale").writeString(sale.id());
            } else {
                throw new IllegalArgumentException(
                        "Cannot send this event to a student's kernel, because labs support only sale requests: "
                                + event);
            }
        }

        @Override
        public Value save() {
            return communicateWithChild(() -> {
                if (!childSimulates) {
                    Opcode.SAVE.write(wire).writeLong(number).flush();
                }
                return applyEffects(null);
            });
        }

        @Override
        public void restore(Value state) {
            communicateWithChild(() -> {
                if (!childSimulates) {
                    Opcode.RESTORE
                            .write(wire)
                            .writeLong(number)
                            .writeValue(state)
                            .flush();
                }
                return applyEffects(null);
            });
        }
    }
}
