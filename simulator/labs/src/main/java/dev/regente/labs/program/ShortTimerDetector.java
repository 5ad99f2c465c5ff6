package dev.regente.labs.program;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.PlainText;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Wraps a factory of Java kernels to warn of a timer that is so short that the student probably meant milliseconds. It
 * never fails a test. Regente's Python module gives the same warning itself.
 */
public final class ShortTimerDetector implements KernelFactory {
    private static final long SHORTEST_LIKELY_NANOS = 10_000;

    private record Timer(String name, long nanos) {
        String formatWarning(LocalizedTexts texts) {
            return texts.format("short-timer", PlainText.truncate(name), Long.toString(nanos));
        }
    }

    private final KernelFactory kernels;
    private final Consumer<Object> onSent;
    private volatile Timer first;
    private volatile Consumer<Timer> onFirst = timer -> {};

    public ShortTimerDetector(KernelFactory kernels) {
        this(kernels, message -> {});
    }

    /** Creates a detector that also passes each message that a kernel sends to {@code onSent}. */
    public ShortTimerDetector(KernelFactory kernels, Consumer<Object> onSent) {
        this.onSent = onSent;
        this.kernels = kernels;
    }

    @Override
    public List<String> warnings(LocalizedTexts texts) {
        List<String> warnings = new ArrayList<>(kernels.warnings(texts));
        Timer timer = first;
        if (timer != null) {
            warnings.add(timer.formatWarning(texts));
        }
        return warnings;
    }

    @Override
    public void reportWarningsTo(Consumer<String> listener, LocalizedTexts texts) {
        onFirst = timer -> listener.accept(timer.formatWarning(texts));
    }

    @Override
    public void beginRun(Lab lab, Lab.Test test, long seed) {
        kernels.beginRun(lab, test, seed);
    }

    @Override
    public void endRun() {
        kernels.endRun();
    }

    @Override
    public Kernel<?> createKernel(Setting setting) {
        return watch(kernels.createKernel(setting));
    }

    private <M> Kernel<M> watch(Kernel<M> kernel) {
        return new Kernel<>() {
            @Override
            public void on(Event<M> event, Host<M> host) {
                kernel.on(event, new WatchingHost<>(host));
            }

            @Override
            public Value save() {
                return kernel.save();
            }

            @Override
            public void restore(Value state) {
                kernel.restore(state);
            }
        };
    }

    private final class WatchingHost<M> extends ForwardingHost<M> {
        WatchingHost(Host<M> host) {
            super(host);
        }

        @Override
        public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
            super.startTimer(timer, atLeastNanos, atMostNanos);
            if (first == null && atMostNanos > 0 && atMostNanos < SHORTEST_LIKELY_NANOS) {
                first = new Timer(timer, atMostNanos);
                onFirst.accept(first);
            }
        }

        @Override
        public void send(NodeId to, M message) {
            super.send(to, message);
            onSent.accept(message);
        }
    }
}
