package io.revtree.spring;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.Committed;
import io.revtree.ConfigChange;
import io.revtree.ConfigEvent;
import io.revtree.ConfigRoot;
import io.revtree.FoundNode;
import io.revtree.Registration;
import io.revtree.Resync;
import io.revtree.Skipped;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the methods with {@link ConfigChanged} when their beans are created, and has them called while the application runs.
 * It starts before web servers do.
 */
final class ConfigChangedMethods implements BeanPostProcessor, SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigChangedMethods.class);
    private static final String TAG_PREFIX = "listeners/";

    private final ObjectProvider<ConfigRoot> root;
    private final ConfigurableListableBeanFactory beans;
    private final List<AnnotatedMethod> methods = new ArrayList<>();
    private final List<Registration> registrations = new ArrayList<>();

    /** Head of each tree when it was opened. Beans may have read any state since then. */
    private final Map<ConfigRoot, CommitId> opened = new HashMap<>();

    /** Threads that call a method. */
    private final Set<Thread> callers = ConcurrentHashMap.newKeySet();

    private boolean running;

    ConfigChangedMethods(ObjectProvider<ConfigRoot> root, ConfigurableListableBeanFactory beans) {
        this.root = root;
        this.beans = beans;
    }

    /** A method of a bean, with the settings of its annotation. */
    private record AnnotatedMethod(Object bean, Method method, ConfigChanged annotation) {

        private void call(ConfigEvent event, Function<Resync, List<ConfigChange>> missed) {
            if (method.getParameterCount() == 0) {
                ReflectionUtils.invokeMethod(method, bean);
            } else if (method.getParameterTypes()[0] == ConfigEvent.class) {
                ReflectionUtils.invokeMethod(method, bean, event);
            } else {
                callForEach(changes(event, missed));
            }
        }

        /** Passes on every change, since none is delivered again, and then throws the first failure. */
        private void callForEach(List<ConfigChange> changes) {
            RuntimeException first = null;
            for (ConfigChange change : changes) {
                try {
                    ReflectionUtils.invokeMethod(method, bean, change);
                } catch (RuntimeException e) {
                    if (first == null) {
                        first = e;
                    } else {
                        LOG.warn("{} has also failed for {}: {}", this, change.path(), e.toString());
                    }
                }
            }
            if (first != null) {
                throw first;
            }
        }

        private List<ConfigChange> changes(ConfigEvent event, Function<Resync, List<ConfigChange>> missed) {
            if (event instanceof Committed committed) {
                return committed.changes();
            }
            if (event instanceof Skipped skipped) {
                return skipped.changes();
            }
            return missed.apply((Resync) event);
        }

        /** Returns the whole state as additions. */
        private List<ConfigChange> additions(Resync event) {
            try (Stream<FoundNode> nodes = event.snapshot().find(annotation.value())) {
                return nodes.map(AnnotatedMethod::added).toList();
            }
        }

        private static ConfigChange added(FoundNode node) {
            List<String> fields = node.message().getAllFields().keySet().stream()
                    .map(field -> field.getName())
                    .toList();
            return new ConfigChange(node.path(), ChangeKind.ADD, null, node.message(), fields);
        }

        @Override
        public String toString() {
            return "@ConfigChanged(\"" + annotation.value() + "\") on " + method;
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof ConfigRoot tree) {
            add(tree);
        }
        Class<?> type = AopUtils.getTargetClass(bean);
        refuseScope(name, () -> type);
        of(type).forEach((method, annotation) -> add(bean, method, annotation));
        return bean;
    }

    /** Refuses annotated methods in a bean that has many instances: each one would be called, and never be released. */
    private void refuseScope(String name, Supplier<@Nullable Class<?>> type) {
        if (!beans.containsBeanDefinition(name)) {
            return;
        }
        BeanDefinition definition = beans.getMergedBeanDefinition(name);
        Class<?> scoped = definition.isSingleton() || definition.isAbstract() ? null : type.get();
        if (scoped != null && !of(scoped).isEmpty()) {
            throw new IllegalStateException(scoped.getName() + " has a method with @ConfigChanged, but the bean " + name
                    + " has the scope " + definition.getScope() + "; move the method to a singleton");
        }
    }

    /** Returns the methods of a class that have the annotation. */
    static Map<Method, ConfigChanged> of(Class<?> type) {
        return AnnotationUtils.isCandidateClass(type, ConfigChanged.class)
                ? MethodIntrospector.selectMethods(type, ConfigChangedMethods::annotation)
                : Map.of();
    }

    private static @Nullable ConfigChanged annotation(Method method) {
        return AnnotatedElementUtils.findMergedAnnotation(method, ConfigChanged.class);
    }

    private synchronized void add(ConfigRoot tree) {
        opened.put(tree, tree.head().commit().id());
    }

    private synchronized void add(Object bean, Method found, ConfigChanged annotation) {
        Method method = AopUtils.selectInvocableMethod(found, bean.getClass());
        AnnotatedMethod annotated = new AnnotatedMethod(bean, method, annotation);
        boolean fits = method.getParameterCount() == 0
                || (method.getParameterCount() == 1
                        && Set.of(ConfigChange.class, ConfigEvent.class).contains(method.getParameterTypes()[0]));
        if (!fits) {
            throw new IllegalStateException(annotated + " must take a ConfigChange, a ConfigEvent, or nothing");
        }
        String name = annotation.name();
        if (!name.isEmpty()
                && methods.stream().anyMatch(other -> other.annotation().name().equals(name))) {
            throw new IllegalStateException(annotated + " has the name of another method: " + name);
        }
        ReflectionUtils.makeAccessible(method);
        methods.add(annotated);
        if (running) {
            watch(annotated);
        }
    }

    @Override
    public synchronized void start() {
        // Beans of other scopes are created later, and their mistake should not wait for that.
        for (String name : beans.getBeanDefinitionNames()) {
            refuseScope(name, () -> beans.getType(name, false));
        }
        running = true;
        List.copyOf(methods).forEach(this::watch);
        opened.clear();
    }

    private void watch(AnnotatedMethod method) {
        ConfigRoot tree = root.getObject();
        String pattern = method.annotation().value();
        tree.checkPattern(pattern);
        CommitId from = opened.getOrDefault(tree, tree.head().commit().id());
        String name = method.annotation().name();
        if (name.isEmpty()) {
            registrations.add(tree.watch(pattern, from, event -> call(method, event, method::additions)));
            return;
        }
        String tag = TAG_PREFIX + name;
        Commit last = tree.findTag(tag);
        if (last == null) {
            last = tree.tag(tag, from.toString());
        }
        registrations.add(tree.watch(pattern, last.id(), event -> {
            call(method, event, resync -> {
                // The tag has kept the last state, although the commits after it were pruned.
                Commit known = tree.findTag(tag);
                return known == null
                        ? method.additions(resync)
                        : tree.diff(known.id().toString(), resync.upTo().toString())
                                .changes(pattern);
            });
            tree.tag(tag, event.upTo().toString());
        }));
    }

    private void call(AnnotatedMethod method, ConfigEvent event, Function<Resync, List<ConfigChange>> missed) {
        callers.add(Thread.currentThread());
        try {
            method.call(event, missed);
        } finally {
            callers.remove(Thread.currentThread());
        }
    }

    /** Ends all calls. A method that runs is waited for, unless it ends the application itself. */
    @Override
    public synchronized void stop() {
        running = false;
        // Each registration waits by itself, so they are closed at the same time.
        Executor threads = callers.contains(Thread.currentThread())
                ? Runnable::run
                : closing -> new Thread(closing, "revtree-closing").start();
        CompletableFuture.allOf(registrations.stream()
                        .map(registration -> CompletableFuture.runAsync(registration::close, threads))
                        .toArray(CompletableFuture[]::new))
                .join();
        registrations.clear();
    }

    @Override
    public synchronized boolean isRunning() {
        return running;
    }

    /** Starts before everything that has the default phase, and ends after it. */
    @Override
    public int getPhase() {
        return 0;
    }
}
