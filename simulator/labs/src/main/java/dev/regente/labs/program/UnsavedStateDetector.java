package dev.regente.labs.program;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.determinism.UnsavedFieldFinder;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Wraps a kernel factory to detect fields that the student's kernel loses in {@code save()} and {@code restore()}. It
 * only produces a warning, and never fails a test.
 */
public final class UnsavedStateDetector implements KernelFactory {
    /**
     * The number of events at the start of each run after which the kernel's fields are checked. The number is limited
     * because a check costs much more than handling an event.
     */
    private static final int CHECKED_EVENTS = 200;

    private final KernelFactory kernels;
    private final Set<String> fields = new ConcurrentSkipListSet<>();
    private int checked;

    public UnsavedStateDetector(KernelFactory kernels) {
        this.kernels = kernels;
    }

    /** Returns a warning that names the unsaved fields, or an empty list if the kernel saves all of its state. */
    @Override
    public List<String> warnings(LocalizedTexts texts) {
        return fields.isEmpty() ? List.of() : List.of(texts.format("unsaved", String.join(", ", fields)));
    }

    @Override
    public void beginRun(Lab lab, Lab.Test test, long seed) {
        checked = 0;
        kernels.beginRun(lab, test, seed);
    }

    @Override
    public void endRun() {
        kernels.endRun();
    }

    @Override
    public Kernel<?> createKernel(Setting setting) {
        Kernel<?> made = kernels.createKernel(setting);
        if (!(made instanceof StudentKernel student)) {
            return made;
        }
        return new Kernel<Object>() {
            @Override
            public void on(Event<Object> event, Host<Object> host) {
                student.on(event, host);
                if (++checked <= CHECKED_EVENTS) {
                    collectUnsavedFields(student, setting);
                }
            }

            @Override
            public Value save() {
                return student.save();
            }

            @Override
            public void restore(Value state) {
                student.restore(state);
            }
        };
    }

    private void collectUnsavedFields(StudentKernel student, Setting setting) {
        try {
            fields.addAll(UnsavedFieldFinder.findUnsavedFields(
                    student.kernel(), ((StudentKernel) kernels.createKernel(setting)).kernel()));
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            fields.add("(" + e.getClass().getSimpleName() + ")");
        }
    }
}
