package dev.regente.election.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the {@link LeaderOnly} beans and the containers of {@code regente.listeners}, and keeps Spring from starting them. It does so in
 * the first phase of the start: registries have their containers by then, and have not started them.
 */
final class ComponentFinder implements SmartLifecycle {
    private final ConfigurableListableBeanFactory beans;
    private final List<String> listenerIds;
    private volatile List<LeaderOnlyComponent> components = List.of();
    private volatile boolean hasSearched;

    /** Spring's lifecycle processor without the {@link LeaderOnly} beans. Unlike a proxy, it works with final classes and methods. */
    static final class Processor extends DefaultLifecycleProcessor {
        private final ConfigurableListableBeanFactory beans;

        Processor(ConfigurableListableBeanFactory beans) {
            this.beans = beans;
        }

        @Override
        protected Map<String, Lifecycle> getLifecycleBeans() {
            Map<String, Lifecycle> all = super.getLifecycleBeans();
            all.keySet().removeAll(annotatedNames(beans));
            return all;
        }
    }

    ComponentFinder(ConfigurableListableBeanFactory beans, List<String> listenerIds) {
        this.beans = beans;
        this.listenerIds = listenerIds;
    }

    /** Returns the components in the order of their start. */
    List<LeaderOnlyComponent> components() {
        return components;
    }

    private static List<String> annotatedNames(ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> !beans.getBeanDefinition(name).isAbstract() && !name.startsWith("scopedTarget."))
                .filter(name -> beans.findAnnotationOnBean(name, LeaderOnly.class, false) != null)
                .toList();
    }

    @Override
    public void start() {
        List<LeaderOnlyComponent> found =
                new ArrayList<>(annotatedNames(beans).stream().map(this::bean).toList());
        // a bean is complete only after those that it depends on
        List<String> created = List.of(beans.getSingletonNames());
        found.sort(Comparator.comparingInt(each -> created.indexOf(each.name())));
        listenerIds.stream().distinct().forEach(id -> found.addAll(containers(id)));
        found.sort(Comparator.comparingInt(LeaderOnlyComponent::phase));
        components = List.copyOf(found);
        if (!found.isEmpty()) {
            // also beans of their own phase start before the components, and stop after them
            Stream.of(beans.getBeanNamesForType(Lifecycle.class, false, false))
                    .filter(name -> !name.equals(LeaderOnlyComponents.BEAN_NAME))
                    .forEach(name -> beans.registerDependentBean(name, LeaderOnlyComponents.BEAN_NAME));
        }
        hasSearched = true;
    }

    private LeaderOnlyComponent bean(String name) {
        if (!(beans.getBean(name) instanceof Lifecycle bean) || !beans.isSingleton(name)) {
            throw new SettingException(
                    "the bean '" + name + "' is @LeaderOnly, and is not a singleton with a lifecycle",
                    "implement SmartLifecycle, or put the annotation on its methods");
        }
        if (!beans.findAnnotationOnBean(name, LeaderOnly.class).group().isEmpty()) {
            throw new SettingException(
                    "the component '" + name + "' has a group, and only scheduled methods can",
                    "remove it; for another leader, run the component in an application with another regente.cluster");
        }
        boolean isLeftAlone = beans.getBean("lifecycleProcessor") instanceof Processor;
        if (!isLeftAlone && bean instanceof SmartLifecycle smart && smart.isAutoStartup()) {
            throw new SettingException(
                    "this application's lifecycleProcessor would start the @LeaderOnly bean '" + name
                            + "' on every node",
                    "let its isAutoStartup() return false");
        }
        return new LeaderOnlyComponent(name, bean);
    }

    /** The registries of JMS, Kafka and AMQP have the same methods, and no common type for them. */
    private List<LeaderOnlyComponent> containers(String id) {
        List<LeaderOnlyComponent> found = new ArrayList<>();
        Set<String> known = new TreeSet<>();
        for (Object registry :
                beans.getBeansOfType(SmartLifecycle.class, false, false).values()) {
            Method ids = ClassUtils.getMethodIfAvailable(registry.getClass(), "getListenerContainerIds");
            Method get = ClassUtils.getMethodIfAvailable(registry.getClass(), "getListenerContainer", String.class);
            if (ids != null && get != null && invoke(ids, registry) instanceof Collection<?> all) {
                all.forEach(each -> known.add(String.valueOf(each)));
                if (invoke(get, registry, id) instanceof SmartLifecycle container) {
                    switchOffAutoStartup(id, container);
                    found.add(new LeaderOnlyComponent(id, container));
                }
            }
        }
        if (found.isEmpty()) {
            throw new SettingException(
                    "regente.listeners names '" + id + "', and the listener containers have the ids " + known,
                    "correct regente.listeners, or give the listener this id, as in @JmsListener(id = \"" + id
                            + "\", ...)");
        }
        return found;
    }

    private static void switchOffAutoStartup(String id, SmartLifecycle container) {
        Method setter = ClassUtils.getMethodIfAvailable(container.getClass(), "setAutoStartup", boolean.class);
        if (setter != null) {
            invoke(setter, container, false);
        }
        if (container.isAutoStartup()) {
            throw new SettingException(
                    "the listener container '" + id + "' would start on every node",
                    "switch off autoStartup in its factory");
        }
    }

    private static Object invoke(Method method, Object target, Object... arguments) {
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, target, arguments);
    }

    @Override
    public void stop() {}

    /** Stays true, so that a context that starts again has the same components. */
    @Override
    public boolean isRunning() {
        return hasSearched;
    }

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }
}
