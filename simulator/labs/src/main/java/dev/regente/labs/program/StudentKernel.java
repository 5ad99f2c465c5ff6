package dev.regente.labs.program;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.labs.judge.StudentException;
import dev.regente.labs.text.PlainText;
import dev.regente.sim.algorithm.paper.Setting;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Wraps a student's {@linkplain Kernel kernel} to capture what it prints, and to rethrow its exceptions as
 * {@link StudentException}.
 *
 * @param interner makes equal node ids and strings in the kernel's input the same object, in case the student compares
 *     them with {@code ==}
 * @param kernel the instance of the student's class
 */
public record StudentKernel(KernelInputInterner interner, Kernel<Object> kernel) implements Kernel<Object> {

    /** Creates a kernel with the constructor of the student's class. */
    @SuppressWarnings("unchecked") // a kernel receives only messages from kernels of its own class
    static StudentKernel create(Constructor<?> constructor, Setting setting, KernelInputInterner interner) {
        return new StudentKernel(interner, (Kernel<Object>) wrapExceptions(() -> {
            try {
                return constructor.newInstance(interner.intern(setting));
            } catch (InvocationTargetException e) {
                Throwable cause = e.getCause();
                throw new StudentException(
                        PlainText.truncate("the constructor threw " + cause),
                        StudentException.findStudentFrame(cause.getStackTrace()));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }));
    }

    private static <T> T wrapExceptions(Supplier<T> step) {
        try {
            return step.get();
        } catch (StudentException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError | AssertionError | OutOfMemoryError | LinkageError e) {
            throw StudentException.of(e);
        }
    }

    @Override
    public void on(Event<Object> event, Host<Object> host) {
        Consumer<String> before =
                OutputCapture.redirectTo(line -> host.explain(Explanation.of("prints", "text", line)));
        try {
            wrapExceptions(() -> {
                kernel.on(interner.intern(event), host);
                return null;
            });
        } finally {
            OutputCapture.redirectTo(before);
        }
    }

    @Override
    public Value save() {
        return wrapExceptions(() -> Objects.requireNonNull(kernel.save(), "save() returned null"));
    }

    @Override
    public void restore(Value state) {
        wrapExceptions(() -> {
            kernel.restore(KernelInputInterner.intern(state));
            return null;
        });
    }
}
