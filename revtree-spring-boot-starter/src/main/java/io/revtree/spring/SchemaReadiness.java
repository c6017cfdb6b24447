package io.revtree.spring;

import io.revtree.ConfigException;
import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.SchemaMismatchException;
import io.revtree.store.StoreException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Takes an instance out of service when its schema no longer fits the root's branch, as after a conversion by a newer release. It can
 * neither read nor write any more. Liveness stays as it is, because the same release could not start again. Thread-safe.
 */
final class SchemaReadiness
        implements ConfigRootCustomizer, SmartInitializingSingleton, ApplicationListener<AvailabilityChangeEvent<?>> {

    private final ApplicationContext context;

    /** Null while the beans are created. */
    private volatile @Nullable ConfigRoot root;

    SchemaReadiness(ApplicationContext context) {
        this.context = context;
        // Listeners are called in the order of their creation, and Boot's must record an event before this one
        // overrules it.
        var _ = context.getBeansOfType(ApplicationAvailability.class, false, false);
    }

    @Override
    public void customize(ConfigRoot.Builder builder) {
        builder.observer(new ConfigObserver() {
            @Override
            public void watchDelayed(String branch, Throwable fault) {
                if (fault instanceof SchemaMismatchException) {
                    refuseTrafficIfOutdated();
                }
            }
        });
    }

    @Override
    public void afterSingletonsInstantiated() {
        root = context.getBeanProvider(ConfigRoot.class).getIfUnique();
    }

    /** Boot accepts traffic at the end of the startup, whatever happened during it. */
    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            refuseTrafficIfOutdated();
        }
    }

    /** Returns whether the instance is outdated. It asks the store, since a mismatch may also concern another branch, or one request. */
    boolean refuseTrafficIfOutdated() {
        ConfigRoot opened = root;
        try {
            if (opened != null) {
                opened.refresh();
            }
            return false;
        } catch (SchemaMismatchException e) {
            AvailabilityChangeEvent.publish(context, e, ReadinessState.REFUSING_TRAFFIC);
            return true;
        } catch (ConfigException | StoreException e) {
            return false; // an outage hits all instances alike, and the health indicator reports it
        }
    }
}
