package io.revtree.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.revtree.ConfigRoot;
import io.revtree.metrics.DeadlineMetrics;
import io.revtree.metrics.ReconcilerMetrics;
import io.revtree.metrics.RevtreeMetrics;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Records the metrics of the tree, if the application has a registry for them. */
@AutoConfiguration(
        before = RevtreeAutoConfiguration.class,
        afterName = "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(MeterRegistry.class)
public final class RevtreeMetricsAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    RevtreeMetrics revtreeMetrics(MeterRegistry registry) {
        return new RevtreeMetrics(registry);
    }

    /** Reports all reconcilers of the tree, also those of other applications. No bean asks for it, so it must not be lazy. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    @Nullable
    ReconcilerMetrics revtreeReconcilerMetrics(ObjectProvider<ConfigRoot> roots, MeterRegistry registry) {
        ConfigRoot root = roots.getIfUnique();
        return root == null ? null : new ReconcilerMetrics(root, registry);
    }

    /** Reports the commits of all processes that wait for a confirmation. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    @Nullable
    DeadlineMetrics revtreeDeadlineMetrics(ObjectProvider<ConfigRoot> roots, MeterRegistry registry) {
        ConfigRoot root = roots.getIfUnique();
        return root == null ? null : new DeadlineMetrics(root, registry);
    }
}
