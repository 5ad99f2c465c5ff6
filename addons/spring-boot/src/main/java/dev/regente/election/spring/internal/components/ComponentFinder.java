package dev.regente.election.spring.internal.components;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.config.SettingException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Finds the <em>components</em> that run only on the leader, and keeps Spring from starting them. These are the
 * {@link LeaderOnly} beans and the listener containers named in {@code regente.listeners}. The search runs in the first
 * lifecycle phase, when the listener registries have created their containers but not started them.
 */
@SuppressWarnings("ReferenceEquality") // Spring's objects are compared by identity
public final class ComponentFinder implements SmartLifecycle, BeanPostProcessor {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    private final List<String> listenerIds;
    private volatile List<LeaderOnlyComponent> components = List.of();
    private volatile boolean hasSearched;

    /**
     * A lifecycle processor that skips the {@link LeaderOnly} beans. Unlike a proxy around each bean, it works with
     * final classes and methods.
     */
    public static final class SkippingLifecycleProcessor extends DefaultLifecycleProcessor {
        private final ConfigurableListableBeanFactory beans;

        public SkippingLifecycleProcessor(ConfigurableListableBeanFactory beans) {
            this.beans = beans;
        }

        @Override
        protected Map<String, Lifecycle> getLifecycleBeans() {
            Map<String, Lifecycle> all = super.getLifecycleBeans();
            all.keySet().removeAll(findAnnotatedBeanNames(beans));
            return all;
        }
    }

    public ComponentFinder(ConfigurableApplicationContext context, List<String> listenerIds) {
        this.context = context;
        this.beans = context.getBeanFactory();
        this.listenerIds = listenerIds;
    }

    /** Returns the components in the order in which they must be started. */
    List<LeaderOnlyComponent> components() {
        return components;
    }

    private static List<String> findAnnotatedBeanNames(ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> !beans.getBeanDefinition(name).isAbstract())
                .filter(name -> beans.findAnnotationOnBean(name, LeaderOnly.class, false) != null)
                .map(ComponentFinder::toPublicBeanName)
                .distinct()
                .toList();
    }

    /**
     * Returns the name under which the application knows a bean. A scoped bean has a second, internal name for the
     * target of its proxy.
     */
    public static String toPublicBeanName(String name) {
        return ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
    }

    private String resolveTargetName(String name) {
        String target = ScopedProxyUtils.getTargetBeanName(name);
        return beans.containsBeanDefinition(target) ? target : name;
    }

    @Override
    public void start() {
        List<String> names = findAnnotatedBeanNames(beans);
        List<LeaderOnlyComponent> found =
                new ArrayList<>(names.stream().map(this::createComponent).toList());
        // Spring lists a singleton after those that it depends on, which gives the start order within a phase.
        List<String> created = List.of(beans.getSingletonNames());
        found.sort(Comparator.comparingInt(each -> created.indexOf(each.name())));
        for (ListenerContainerAdapter container :
                listenerIds.isEmpty() ? Set.<ListenerContainerAdapter>of() : findContainers()) {
            container.prepareForLeaderControl();
            context.addApplicationListener(container);
            found.add(new LeaderOnlyComponent(container.id(), () -> container, List.of()));
        }
        found.sort(Comparator.comparingInt(LeaderOnlyComponent::phase));
        components = List.copyOf(found);
        if (!found.isEmpty()) {
            orderAfterOtherBeans(names);
        }
        hasSearched = true;
    }

    /**
     * Makes the components start after, and stop before, the other lifecycle beans, even those of the same phase. To
     * set that order, it registers the other beans as dependencies of the bean that controls the components. Spring
     * starts every dependency, so only beans that would start anyway are registered: those that start automatically,
     * and those that a component uses.
     */
    private void orderAfterOtherBeans(List<String> componentNames) {
        Stream.of(beans.getBeanNamesForType(Lifecycle.class, false, false))
                .filter(name -> !name.equals(LeaderOnlyComponents.BEAN_NAME) && !componentNames.contains(name))
                .filter(name -> components.stream().anyMatch(each -> each.dependsOn(name))
                        || (beans.isTypeMatch(name, SmartLifecycle.class)
                                && beans.getBean(name, SmartLifecycle.class).isAutoStartup()))
                .forEach(name -> beans.registerDependentBean(name, LeaderOnlyComponents.BEAN_NAME));
    }

    private LeaderOnlyComponent createComponent(String name) {
        String target = resolveTargetName(name);
        if (!(beans.getBean(target) instanceof Lifecycle bean)
                || !beans.isSingleton(name)
                || beans.getBean(target) != bean) {
            throw new SettingException(
                    "the bean '" + name + "' is @LeaderOnly, but is not a singleton with a lifecycle",
                    "implement SmartLifecycle, or put the annotation on its methods; for a message listener use"
                            + " regente.listeners");
        }
        if (!beans.findAnnotationOnBean(target, LeaderOnly.class).group().isEmpty()) {
            throw new SettingException(
                    "the component '" + name + "' has a group, but only scheduled methods can have one",
                    "remove the group. To give the component a leader of its own, run it in an application"
                            + " with another regente.cluster");
        }
        if (beans.findAnnotationOnBean(target, LeaderOnly.class).exactlyOnce()) {
            throw SettingException.exactlyOnceImpossible(
                    name, "it is a lifecycle bean, not a scheduled method", "put the attribute on a scheduled method");
        }
        boolean isSkippedBySpring = beans.getBean("lifecycleProcessor") instanceof SkippingLifecycleProcessor;
        if (!isSkippedBySpring && bean instanceof SmartLifecycle smart && smart.isAutoStartup()) {
            throw new SettingException(
                    "this application's lifecycleProcessor would start the @LeaderOnly bean '" + name
                            + "' on every node",
                    "put @LeaderOnly on its @Bean method if that returns an interface; otherwise let its isAutoStartup()"
                            + " return false");
        }
        Supplier<Lifecycle> source = target.equals(name) ? () -> bean : () -> (Lifecycle) beans.getBean(target);
        return new LeaderOnlyComponent(name, source, List.of(beans.getDependenciesForBean(target)));
    }

    /** Returns all containers of the listeners in {@code regente.listeners}. */
    private Set<ListenerContainerAdapter> findContainers() {
        Set<ListenerContainerAdapter> found = new LinkedHashSet<>();
        List<ListenerContainerAdapter> all = beans.getBeansOfType(SmartLifecycle.class, false, false).values().stream()
                .flatMap(registry -> ListenerContainerAdapter.findAllIn(registry).stream())
                .sorted(Comparator.comparing(ListenerContainerAdapter::id))
                .toList();
        for (String id : listenerIds) {
            List<ListenerContainerAdapter> named =
                    all.stream().filter(each -> each.id().equals(id)).toList();
            if (named.isEmpty()) {
                throw new SettingException(
                        "regente.listeners names '" + id + "', but the listener containers have the ids "
                                + all.stream().map(ListenerContainerAdapter::id).toList(),
                        "correct regente.listeners, or give the listener this id, as in @JmsListener(id = \"" + id
                                + "\", ...). A @KafkaListener also needs idIsGroup = false, or the id becomes its consumer"
                                + " group and its offsets are lost. With spring.main.lazy-initialization, its bean needs @Lazy(false)");
            }
            found.addAll(named);
            all.stream()
                    .filter(each -> named.stream().anyMatch(each::mustRunWith))
                    .forEach(found::add);
        }
        return found;
    }

    /**
     * Warns if a lazy {@link LeaderOnly} bean is created after the search for components, and so will never run. The
     * search misses a bean whose definition does not reveal its class.
     *
     * <p>This method must not throw an exception instead. Spring would try to create the bean again at shutdown, and
     * would stop no other bean when that fails.
     */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (hasSearched
                && beans.containsBeanDefinition(name)
                && AnnotatedElementUtils.hasAnnotation(AopProxyUtils.ultimateTargetClass(bean), LeaderOnly.class)
                && components.stream().noneMatch(each -> each.name().equals(toPublicBeanName(name)))) {
            LOG.warn(
                    "the @LeaderOnly bean '{}' is created after the application's start, and never runs: put @LeaderOnly on"
                            + " its @Bean method",
                    toPublicBeanName(name));
        }
        return bean;
    }

    @Override
    public void stop() {}

    /**
     * Returns true once the search has run. It stays true after a stop, so that a restarted context does not search
     * again.
     */
    @Override
    public boolean isRunning() {
        return hasSearched;
    }

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }
}
