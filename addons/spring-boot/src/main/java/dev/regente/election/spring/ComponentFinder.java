package dev.regente.election.spring;

import dev.regente.election.observe.QueuedLog;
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
 * Finds the {@link LeaderOnly} beans and the containers of {@code regente.listeners}, and keeps Spring from starting them. It does so in
 * the first phase of the start: registries have their containers by then, and have not started them.
 */
final class ComponentFinder implements SmartLifecycle, BeanPostProcessor {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();

    private final ConfigurableApplicationContext context;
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

    ComponentFinder(ConfigurableApplicationContext context, List<String> listenerIds) {
        this.context = context;
        this.beans = context.getBeanFactory();
        this.listenerIds = listenerIds;
    }

    /** Returns the components in the order of their start. */
    List<LeaderOnlyComponent> components() {
        return components;
    }

    private static List<String> annotatedNames(ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> !beans.getBeanDefinition(name).isAbstract())
                .filter(name -> beans.findAnnotationOnBean(name, LeaderOnly.class, false) != null)
                .map(ComponentFinder::publicName)
                .distinct()
                .toList();
    }

    /** A bean of a scope such as {@code refresh} has two names: the public one of its proxy, and that of the proxy's target. */
    static String publicName(String name) {
        return ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
    }

    private String targetName(String name) {
        String target = ScopedProxyUtils.getTargetBeanName(name);
        return beans.containsBeanDefinition(target) ? target : name;
    }

    @Override
    public void start() {
        List<String> names = annotatedNames(beans);
        List<LeaderOnlyComponent> found =
                new ArrayList<>(names.stream().map(this::bean).toList());
        // a bean is complete only after those that it depends on
        List<String> created = List.of(beans.getSingletonNames());
        found.sort(Comparator.comparingInt(each -> created.indexOf(each.name())));
        for (ListenerContainer container : listenerIds.isEmpty() ? Set.<ListenerContainer>of() : containers()) {
            container.takeOver();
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
     * Lets also the beans of their own phase start before the components, and stop after them. Spring starts whatever a bean depends on, so
     * this is limited to what it would start without Regente: beans that start automatically, and those that a component uses.
     */
    private void orderAfterOtherBeans(List<String> componentNames) {
        Stream.of(beans.getBeanNamesForType(Lifecycle.class, false, false))
                .filter(name -> !name.equals(LeaderOnlyComponents.BEAN_NAME) && !componentNames.contains(name))
                .filter(name -> components.stream().anyMatch(each -> each.uses(name))
                        || (beans.isTypeMatch(name, SmartLifecycle.class)
                                && beans.getBean(name, SmartLifecycle.class).isAutoStartup()))
                .forEach(name -> beans.registerDependentBean(name, LeaderOnlyComponents.BEAN_NAME));
    }

    private LeaderOnlyComponent bean(String name) {
        String target = targetName(name);
        if (!(beans.getBean(target) instanceof Lifecycle bean)
                || !beans.isSingleton(name)
                || beans.getBean(target) != bean) {
            throw new SettingException(
                    "the bean '" + name + "' is @LeaderOnly, and is not a singleton with a lifecycle",
                    "implement SmartLifecycle, or put the annotation on its methods; for a message listener use"
                            + " regente.listeners");
        }
        if (!beans.findAnnotationOnBean(target, LeaderOnly.class).group().isEmpty()) {
            throw new SettingException(
                    "the component '" + name + "' has a group, and only scheduled methods can",
                    "remove it; for another leader, run the component in an application with another regente.cluster");
        }
        if (beans.findAnnotationOnBean(target, LeaderOnly.class).exactlyOnce()) {
            throw ExactlyOnceRules.refusal(name, "it is a component", "put the attribute on a scheduled method");
        }
        boolean isLeftAlone = beans.getBean("lifecycleProcessor") instanceof Processor;
        if (!isLeftAlone && bean instanceof SmartLifecycle smart && smart.isAutoStartup()) {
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
    private Set<ListenerContainer> containers() {
        Set<ListenerContainer> found = new LinkedHashSet<>();
        List<ListenerContainer> all = beans.getBeansOfType(SmartLifecycle.class, false, false).values().stream()
                .flatMap(registry -> ListenerContainer.allIn(registry).stream())
                .sorted(Comparator.comparing(ListenerContainer::id))
                .toList();
        for (String id : listenerIds) {
            List<ListenerContainer> named =
                    all.stream().filter(each -> each.id().equals(id)).toList();
            if (named.isEmpty()) {
                throw new SettingException(
                        "regente.listeners names '" + id + "', and the listener containers have the ids "
                                + all.stream().map(ListenerContainer::id).toList(),
                        "correct regente.listeners, or give the listener this id, as in @JmsListener(id = \"" + id
                                + "\", ...). A @KafkaListener also needs idIsGroup = false, or the id becomes its consumer"
                                + " group and its offsets are lost. With spring.main.lazy-initialization, its bean needs @Lazy(false)");
            }
            found.addAll(named);
            all.stream().filter(each -> named.stream().anyMatch(each::runsWith)).forEach(found::add);
        }
        return found;
    }

    /**
     * Warns of a lazy component whose definition did not show its class. A refusal would do harm: Spring creates the bean again at the
     * shutdown, and then stops no other bean if that fails.
     */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (hasSearched
                && beans.containsBeanDefinition(name)
                && AnnotatedElementUtils.hasAnnotation(AopProxyUtils.ultimateTargetClass(bean), LeaderOnly.class)
                && components.stream().noneMatch(each -> each.name().equals(publicName(name)))) {
            LOG.warn(
                    "the @LeaderOnly bean '{}' is created after the application's start, and never runs: put @LeaderOnly on"
                            + " its @Bean method",
                    publicName(name));
        }
        return bean;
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
