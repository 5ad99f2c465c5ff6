package dev.regente.labs;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.Setting;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A student's kernel. Reports what it throws with the line of the student's class, and what it prints.
 *
 * @param kernel the object of the student's class
 */
record StudentKernel(Identities identities, Kernel<Object> kernel) implements Kernel<Object> {

    /** Creates a kernel with the constructor of the student's class. */
    @SuppressWarnings("unchecked") // a kernel gets only messages that kernels of its class sent
    static StudentKernel create(Constructor<?> constructor, Setting setting, Identities identities) {
        return new StudentKernel(identities, (Kernel<Object>) guard(() -> {
            try {
                return constructor.newInstance(identities.of(setting));
            } catch (InvocationTargetException e) {
                Throwable cause = e.getCause();
                throw new StudentException(
                        PlainText.brief("the constructor threw " + cause),
                        StudentException.line(cause.getStackTrace()));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }));
    }

    private static <T> T guard(Supplier<T> step) {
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
        Consumer<String> before = Printed.to(line -> host.explain(Explanation.of("prints", "text", line)));
        try {
            guard(() -> {
                kernel.on(identities.of(event), host);
                return null;
            });
        } finally {
            Printed.to(before);
        }
    }

    @Override
    public Value save() {
        return guard(() -> Objects.requireNonNull(kernel.save(), "save() returned null"));
    }

    @Override
    public void restore(Value state) {
        guard(() -> {
            kernel.restore(Identities.of(state));
            return null;
        });
    }
}
