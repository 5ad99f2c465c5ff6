package dev.regente.sim.jvm;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.algorithm.KernelLoader;
import dev.regente.sim.algorithm.paper.CountedMessage;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.process.KernelProgramRegistry;
import dev.regente.sim.scenario.ScenarioException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds user-written {@linkplain Kernel kernels} by name. A kernel is either a Java class on the class path, or an
 * external program that was given with the option {@code --kernel}.
 */
public final class ClassPathKernels implements KernelLoader {

    @Override
    public Function<Setting, Kernel<?>> findKernelClass(String name) {
        Class<?> type;
        try {
            type = Class.forName(name, true, findClassLoader());
        } catch (UnsupportedClassVersionError e) {
            throw new ScenarioException("class " + name + " was compiled for a newer Java than this one, "
                    + Runtime.version().feature() + ": compile it with --release "
                    + Runtime.version().feature()
                    + ", or run this with the newer Java (JAVA_HOME)");
        } catch (ExceptionInInitializerError e) {
            throw new ScenarioException(
                    "class " + name + " cannot be used: its static initializer threw " + e.getCause());
        } catch (LinkageError e) {
            // For example, the kernel depends on a missing class, or the kernel's class name differs from the file name
            // only in case.
            throw new ScenarioException("class " + name + " cannot be used: " + e);
        } catch (ClassNotFoundException e) {
            throw new ScenarioException(
                    "there is no class " + name
                            + " on the class path (cluster.algorithm); set REGENTE_CLASSPATH to the directory or jar that contains it");
        }
        if (!Kernel.class.isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())) {
            throw new ScenarioException("class " + name + " does not implement " + Kernel.class.getName());
        }
        Constructor<?> constructor;
        try {
            constructor = type.getConstructor(Setting.class);
        } catch (NoSuchMethodException e) {
            throw new ScenarioException("class " + name + " has no public constructor that takes a "
                    + Setting.class.getName() + " and nothing else");
        }
        if (!Modifier.isPublic(type.getModifiers())) {
            throw new ScenarioException("class " + name + " is not public");
        }
        return setting -> instantiateKernel(constructor, setting);
    }

    @Override
    public Function<Setting, Kernel<?>> findProgram(String name) {
        return KernelProgramRegistry.findAndStart(name)::createKernel;
    }

    @Override
    public List<String> listMessageTypes(String name) {
        try {
            return Stream.of(Class.forName(name, false, findClassLoader()).getNestMembers())
                    .filter(type -> type.isRecord() && !CountedMessage.class.isAssignableFrom(type))
                    .map(Class::getSimpleName)
                    .toList();
        } catch (ClassNotFoundException e) {
            return List.of(); // the system has got its kernels elsewhere
        }
    }

    private static ClassLoader findClassLoader() {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        return context == null ? ClassPathKernels.class.getClassLoader() : context;
    }

    private static Kernel<?> instantiateKernel(Constructor<?> constructor, Setting setting) {
        try {
            return (Kernel<?>) constructor.newInstance(setting);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof ScenarioException wrong) {
                throw wrong;
            }
            throw new IllegalStateException("the kernel's constructor threw " + e.getCause(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + constructor.getDeclaringClass(), e);
        }
    }
}
