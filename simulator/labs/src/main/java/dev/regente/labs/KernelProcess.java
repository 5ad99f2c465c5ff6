package dev.regente.labs;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.CountedMessage;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.algorithm.paper.Setting;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * Runs a student's class in a {@link ChildJvm}, which is started again after it has ended. The kernels created here
 * repeat the effects of the student's kernels; {@link KernelHost} says how.
 */
final class KernelProcess implements KernelFactory, AutoCloseable {
    /** More messages than any election needs; the grader must not run out of memory. */
    private static final int MAX_SENT = 500_000;

    private final Program program;
    private final Sandbox sandbox;
    private final ScheduledExecutorService timer;
    private final long maxSeconds;
    private ChildJvm jvm;
    private Wire wire;
    private boolean rehearsed;
    private boolean ended;
    private ChildJvm.Unfinished failure;
    private int kernels;
    private int sent;

    KernelProcess(Program program, Sandbox sandbox, ScheduledExecutorService timer, long maxSeconds) {
        this.program = program;
        this.sandbox = sandbox;
        this.timer = timer;
        this.maxSeconds = maxSeconds;
    }

    /** Runs an exchange. Once the process has ended, each one fails, which ends the run. */
    private <T> T exchange(Supplier<T> exchange) {
        if (failure != null) {
            throw failure;
        }
        try {
            return exchange.get();
        } catch (UncheckedIOException e) {
            failure = jvm == null ? ChildJvm.ended(e.getCause()) : jvm.failure(e.getCause());
            close();
            throw failure;
        }
    }

    @Override
    public void begin(Lab lab, Lab.Test test, long seed) {
        failure = null;
        kernels = 0;
        sent = 0;
        ended = false;
        rehearsed = !test.hidden() && test.search() == null;
        exchange(() -> {
            if (jvm == null) {
                jvm = new ChildJvm(sandbox, KernelHost.class);
                jvm.endAfter(maxSeconds, timer);
                wire = jvm.wire();
                program.write(Op.LOAD.write(wire));
            }
            if (rehearsed) {
                Op.REHEARSE.write(wire).record(lab.only(test)).number(seed).flush();
            } else {
                Op.BEGIN.write(wire).flag(test.search() != null);
            }
            return null;
        });
    }

    /** Skips what the process reports after the run has ended, such as effects that an error made void. */
    @Override
    public void end() {
        exchange(() -> {
            while (rehearsed && !ended) {
                skip(Op.read(wire));
            }
            return null;
        });
    }

    private void skip(Op op) {
        switch (op) {
            case END -> ended = true;
            case CALL -> {
                wire.number();
                wire.number();
            }
            case STATE -> wire.value();
            case DONE -> {}
            case THREW -> thrown();
            default -> apply(op, null);
        }
    }

    /** Reads the effects of a step until its end, and applies them. After an error the other effects are void. */
    private Value finish(Host<Sent> host) {
        RuntimeException error = null;
        Value state = null;
        while (true) {
            Op op = Op.read(wire);
            switch (op) {
                case DONE -> {
                    if (error != null) {
                        throw error;
                    }
                    return state;
                }
                case THREW -> throw error == null ? thrown() : error;
                case STATE -> state = wire.value();
                default -> {
                    try {
                        apply(op, error == null ? host : null);
                    } catch (IllegalArgumentException | IllegalStateException e) { // such as a message to itself
                        error = StudentException.of(e);
                        if (!rehearsed && (op == Op.PERSIST || op == Op.CHOOSE)) {
                            answer(0);
                        }
                    }
                }
            }
        }
    }

    private StudentException thrown() {
        String text = wire.text();
        return wire.flag()
                ? new StudentException(
                        text, new StackTraceElement(wire.text(), wire.text(), wire.text(), wire.integer()))
                : new StudentException(text);
    }

    /** Reads an effect and applies it, unless the host is null. */
    private void apply(Op op, Host<Sent> host) {
        switch (op) {
            case SEND -> {
                int to = wire.integer();
                sent++;
                Sent message = new Sent(
                        wire.integer(), wire.text(), wire.constant(CountedMessage.Purpose.class), wire.integer());
                if (host != null) {
                    if (sent > MAX_SENT) {
                        throw new IllegalStateException("more than " + MAX_SENT + " messages in one run");
                    }
                    host.send(NodeId.of(to), message);
                }
            }
            case START_TIMER -> {
                String name = wire.text();
                long atLeast = wire.number();
                long atMost = wire.number();
                if (host != null) {
                    host.startTimer(name, atLeast, atMost);
                }
            }
            case STOP_TIMER -> {
                String name = wire.text();
                if (host != null) {
                    host.stopTimer(name);
                }
            }
            case PERSIST -> {
                String store = wire.text();
                Value record = wire.value();
                answer(host == null ? 0 : host.persist(store, record));
            }
            case CHOOSE -> {
                String label = wire.text();
                int n = wire.integer();
                answer(host == null ? 0 : host.choose(label, n));
            }
            case PUBLISH -> {
                var notice = Notices.read(wire);
                if (host != null) {
                    host.publish(notice);
                }
            }
            case EXPLAIN -> {
                String key = wire.text();
                if (host != null) {
                    host.explain(Explanation.of(key));
                }
            }
            default -> throw Wire.broken("not an effect: " + op);
        }
    }

    private void answer(long answer) {
        if (!rehearsed) {
            Op.ANSWER.write(wire).number(answer).flush();
        }
    }

    @Override
    public Kernel<?> kernel(Setting setting) {
        return exchange(() -> {
            if (!rehearsed) {
                Op.CREATE.write(wire).record(setting).flush();
            }
            finish(null);
            return new Remote(kernels++);
        });
    }

    @Override
    public void close() {
        if (jvm != null) {
            jvm.close();
            jvm = null;
        }
    }

    /** A message of the student's JVM, represented here by its number. */
    private record Sent(int number, String type, CountedMessage.Purpose purpose, int ids) implements CountedMessage {
        @Override
        public String toString() {
            return type;
        }
    }

    /** The local representative of a kernel in the student's JVM. */
    private final class Remote implements Kernel<Sent> {
        private final int number;

        Remote(int number) {
            this.number = number;
        }

        @Override
        public void on(Event<Sent> event, Host<Sent> host) {
            exchange(() -> {
                if (rehearsed) {
                    expectCall(host.now());
                } else {
                    Op.EVENT.write(wire).number(number).number(host.now());
                    write(event);
                    wire.flush();
                }
                return finish(host);
            });
        }

        /** The rehearsed run must have had the same event, or the process has tampered with it. */
        private void expectCall(long now) {
            Op op = ended ? Op.END : Op.read(wire);
            if (op == Op.THREW) {
                throw thrown();
            } else if (op == Op.END) {
                ended = true;
                throw new StudentException("its run ended before");
            } else if (op != Op.CALL || wire.integer() != number || wire.number() != now) {
                throw Wire.broken("its run was another one");
            }
        }

        private void write(Event<Sent> event) {
            if (event instanceof Event.Started<Sent> started) {
                Map<String, List<Value>> stores = started.restored().stores();
                wire.text("started").number(stores.size());
                for (Map.Entry<String, List<Value>> store : stores.entrySet()) {
                    wire.text(store.getKey()).value(new Value.Seq(new ArrayList<>(store.getValue())));
                }
                wire.number(started.identity());
            } else if (event instanceof Event.Received<Sent> received) {
                wire.text("received")
                        .number(received.from().number())
                        .number(received.message().number());
            } else if (event instanceof Event.TimerFired<Sent> fired) {
                wire.text("timer").text(fired.timer());
            } else if (event instanceof Event.Durable<Sent> durable) {
                wire.text("durable").number(durable.ticket());
            } else if (event instanceof Event.PersistFailed<Sent> failed) {
                wire.text("failed").number(failed.ticket()).text(failed.reason());
            } else if (event instanceof Event.LinkUp<Sent> up) {
                wire.text("up").number(up.peer().number());
            } else if (event instanceof Event.LinkDown<Sent> down) {
                wire.text("down").number(down.peer().number());
            } else if (event instanceof Event.Asked<Sent> asked && asked.ask() instanceof Sale sale) {
                wire.text("sale").text(sale.id());
            } else {
                throw new IllegalArgumentException("labs ask kernels only for sales: " + event);
            }
        }

        @Override
        public Value save() {
            return exchange(() -> {
                if (!rehearsed) {
                    Op.SAVE.write(wire).number(number).flush();
                }
                return finish(null);
            });
        }

        @Override
        public void restore(Value state) {
            exchange(() -> {
                if (!rehearsed) {
                    Op.RESTORE.write(wire).number(number).value(state).flush();
                }
                return finish(null);
            });
        }
    }
}
