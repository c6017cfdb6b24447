package io.revtree.spring;

import io.revtree.ConfigRoot;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** Reports whether the store answers. */
@AutoConfiguration(after = RevtreeAutoConfiguration.class)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnBean(ConfigRoot.class)
@ConditionalOnEnabledHealthIndicator("revtree")
public final class RevtreeHealthAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(name = "revtreeHealthIndicator")
    HealthIndicator revtreeHealthIndicator(ConfigRoot root, ObjectProvider<ReconcilerLifecycle> reconcilers) {
        return new AbstractHealthIndicator("the store of Revtree does not answer") {
            @Override
            protected void doHealthCheck(Health.Builder health) {
                health.up().withDetails(HealthDetails.of(root, reconcilers.getIfAvailable()));
            }
        };
    }
}
