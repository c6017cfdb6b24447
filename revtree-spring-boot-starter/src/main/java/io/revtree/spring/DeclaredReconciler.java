package io.revtree.spring;

import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.Reconciler.OnDrift;
import io.revtree.reconciler.WaveCheck;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

/** A reconciler as an application declares it: its method, joined by name with its drift check and its properties. */
record DeclaredReconciler(
        String name,
        String pattern,
        TargetMethod<ConfigReconciler> driver,
        @Nullable TargetMethod<ConfigDriftCheck> driftCheck,
        ReconcilerProperties properties) {

    private static final Logger LOG = LoggerFactory.getLogger(DeclaredReconciler.class);
    private static final String PREFIX = "revtree.reconcilers";

    /**
     * Returns the reconcilers of an application.
     *
     * @throws IllegalStateException if two have one name, or if a drift check or a property belongs to none
     */
    static List<DeclaredReconciler> all(
            ReconcilerBeans.Methods methods, Map<String, ReconcilerProperties> properties, Environment environment) {
        Map<String, ReconcilerProperties> settings = new HashMap<>();
        properties.forEach((name, values) -> settings.put(relaxed(name), values));

        Map<String, DeclaredReconciler> all = new LinkedHashMap<>();
        for (TargetMethod<ConfigReconciler> driver : methods.drivers()) {
            String given =
                    environment.resolveRequiredPlaceholders(driver.annotation().name());
            String name = given.isEmpty() ? driver.name() : given;
            if (given.isEmpty()) {
                LOG.warn(
                        "{} has no name, so renaming the method would apply every target again; add name = \"{}\" to its annotation",
                        driver,
                        name);
            }
            String pattern =
                    environment.resolveRequiredPlaceholders(driver.annotation().value());
            ReconcilerProperties own = settings.getOrDefault(relaxed(name), ReconcilerProperties.DEFAULTS);
            DeclaredReconciler other = all.put(relaxed(name), new DeclaredReconciler(name, pattern, driver, null, own));
            if (other != null) {
                throw new IllegalStateException(driver + " and " + other.driver + " both have the name " + name
                        + "; give one of them another, by name = \"…\" in its annotation");
            }
        }
        for (TargetMethod<ConfigDriftCheck> check : methods.driftChecks()) {
            String name =
                    environment.resolveRequiredPlaceholders(check.annotation().value());
            DeclaredReconciler checked = all.get(relaxed(name));
            if (checked == null) {
                throw new IllegalStateException(check + ": " + unknown(name, all));
            }
            all.put(relaxed(name), checked.with(check));
        }
        refuseIdleProperties(properties, all, environment);
        return List.copyOf(all.values());
    }

    /** A misspelled property would leave a reconciler enabled, or without its brake. */
    private static void refuseIdleProperties(
            Map<String, ReconcilerProperties> properties,
            Map<String, DeclaredReconciler> all,
            Environment environment) {
        if (all.isEmpty()) {
            // A test of a part of the application has all of its properties, and few of its beans.
            properties.keySet().forEach(name -> LOG.warn("{}.{}: {}", PREFIX, name, unknown(name, all)));
            return;
        }
        for (String name : properties.keySet()) {
            if (!all.containsKey(relaxed(name))) {
                throw new IllegalStateException(PREFIX + "." + name + ": " + unknown(name, all));
            }
        }
        for (DeclaredReconciler reconciler : all.values()) {
            if (reconciler.properties.drift() != null && reconciler.driftCheck == null) {
                throw new IllegalStateException(PREFIX + "." + reconciler.name + ".drift is set, but no method has"
                        + " @ConfigDriftCheck(\"" + reconciler.name + "\")");
            }
        }
        BindHandler strict = new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter());
        Binder.get(environment).bind(PREFIX, Bindable.mapOf(String.class, ReconcilerProperties.class), strict);
    }

    /** Returns a name as Spring compares those of properties, so that {@code PUSHALL} and {@code push-all} are {@code pushAll}. */
    private static String relaxed(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }

    private static String unknown(String name, Map<String, DeclaredReconciler> all) {
        List<String> names = all.values().stream().map(DeclaredReconciler::name).toList();
        return "no method with @ConfigReconciler has the name " + name + "; the application has "
                + (names.isEmpty() ? "none" : String.join(", ", names));
    }

    private DeclaredReconciler with(TargetMethod<ConfigDriftCheck> check) {
        if (driftCheck != null) {
            throw new IllegalStateException(check + " and " + driftCheck + " both check " + name + "; remove one");
        }
        if (!check.nodeType().isAssignableFrom(driver.nodeType())) {
            throw new IllegalStateException(
                    check + " must take a Target<" + driver.nodeType().getName() + ">, as " + name + " does");
        }
        return new DeclaredReconciler(name, pattern, driver, check, properties);
    }

    /** Checks the settings, and returns the action that starts an instance. */
    Supplier<Reconciler> prepare(ConfigRoot root, Function<String, WaveCheck> waveChecks) {
        return prepare(Reconciler.builder(root, name, pattern, driver.nodeType()), waveChecks);
    }

    private <M extends Message> Supplier<Reconciler> prepare(
            Reconciler.Builder<M> builder, Function<String, WaveCheck> waveChecks) {
        try {
            properties.applyTo(builder);
            Optional.ofNullable(properties.check()).map(waveChecks).ifPresent(builder::check);
            TargetMethod<ConfigDriftCheck> check = driftCheck;
            if (check != null) {
                ReconcilerProperties.Drift drift =
                        Objects.requireNonNullElse(properties.drift(), ReconcilerProperties.Drift.DEFAULTS);
                OnDrift response = drift.repair() ? OnDrift.REPAIR : OnDrift.REPORT;
                builder.observe(drift.interval(), response, target -> (String) check.call(target));
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(PREFIX + "." + name + ": " + e.getMessage(), e);
        }
        return () -> {
            try {
                return builder.start(target -> {
                    driver.call(target);
                });
            } catch (ConfigException | IllegalArgumentException e) {
                throw new IllegalStateException(driver + " cannot start: " + e.getMessage(), e);
            }
        };
    }
}
