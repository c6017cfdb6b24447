package io.revtree.spring;

import io.revtree.ConfigRoot;
import io.revtree.reconciler.Reconciler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/** Runs the reconcilers of an application. They start after all other beans, which their calls may need, and stop before them. */
final class ReconcilerLifecycle implements SmartInitializingSingleton, SmartLifecycle {

    static final String BEAN = "revtreeReconcilerLifecycle";

    private static final Logger LOG = LoggerFactory.getLogger(ReconcilerLifecycle.class);
    private static final String TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";
    private static final Duration TIMEOUT_DEFAULT = Duration.ofSeconds(30);

    private final ObjectProvider<ConfigRoot> root;
    private final ReconcilerBeans methods;
    private final Map<String, ReconcilerProperties> properties;
    private final Environment environment;
    private final ConfigurableListableBeanFactory beans;

    // The health endpoint reads these two without a lock, which a stop would hold for long.
    private volatile List<DeclaredReconciler> declared = List.of();
    private final Map<String, Reconciler> running = new ConcurrentHashMap<>();

    ReconcilerLifecycle(
            ObjectProvider<ConfigRoot> root,
            ReconcilerBeans methods,
            Map<String, ReconcilerProperties> properties,
            Environment environment,
            ConfigurableListableBeanFactory beans) {
        this.root = root;
        this.methods = methods;
        this.properties = properties;
        this.environment = environment;
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        declared = DeclaredReconciler.all(methods.find(), properties, environment);
        if (declared.isEmpty()) {
            return;
        }
        // The last phase is also the default one, and only a dependency orders the beans of one phase.
        for (String name : beans.getBeanNamesForType(Lifecycle.class, false, false)) {
            if (!name.equals(BEAN)) {
                beans.registerDependentBean(BeanFactoryUtils.transformedBeanName(name), BEAN);
            }
        }
    }

    @Override
    public synchronized void start() {
        Map<String, Supplier<Reconciler>> prepared = new LinkedHashMap<>();
        for (DeclaredReconciler reconciler : declared) {
            if (reconciler.properties().enabled()) {
                prepared.put(reconciler.name(), reconciler.prepare(root.getObject(), methods::waveCheck));
            }
        }
        try {
            prepared.forEach((name, start) -> running.put(name, start.get()));
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    /**
     * Stops all reconcilers at once. Open calls get half of the time-out; the rest is for interrupted calls and for the store. The
     * method blocks, because Spring would stop the other beans of the phase during an asynchronous stop.
     */
    @Override
    public synchronized void stop() {
        if (running.isEmpty()) {
            return;
        }
        Duration timeout = Binder.get(environment).bind(TIMEOUT, Duration.class).orElseGet(() -> TIMEOUT_DEFAULT);
        Executor threads = stopping -> {
            Thread thread = new Thread(stopping, "revtree-closing");
            thread.setDaemon(true);
            thread.start();
        };
        CompletableFuture.allOf(running.values().stream()
                        .map(reconciler ->
                                CompletableFuture.runAsync(() -> reconciler.stop(timeout.dividedBy(2)), threads))
                        .toArray(CompletableFuture[]::new))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(fault -> {
                    LOG.warn(
                            "the reconcilers have not stopped in order within {}, which is {}",
                            TIMEOUT,
                            timeout,
                            fault);
                    return null;
                })
                .join();
        running.clear();
    }

    @Override
    public boolean isRunning() {
        return !running.isEmpty();
    }

    /** Returns the state of this instance of each reconciler, and its problem if it has one. The store is not asked. */
    Map<String, Map<String, String>> states() {
        Map<String, Map<String, String>> states = new LinkedHashMap<>();
        for (DeclaredReconciler reconciler : declared) {
            Map<String, String> details = new LinkedHashMap<>();
            Reconciler instance = running.get(reconciler.name());
            if (instance == null) {
                details.put("state", reconciler.properties().enabled() ? "stopped" : "disabled");
            } else {
                details.put("state", instance.isActive() ? "active" : "standby");
                String problem = instance.problem();
                if (problem != null) {
                    details.put("problem", problem);
                }
            }
            states.put(reconciler.name(), details);
        }
        return states;
    }
}
