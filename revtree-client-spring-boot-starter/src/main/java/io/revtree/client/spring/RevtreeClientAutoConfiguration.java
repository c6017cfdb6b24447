package io.revtree.client.spring;

import io.revtree.client.Live;
import io.revtree.client.RevtreeClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Defines a {@link RevtreeClient} for the servers in {@code revtree.client.url}. Its health is always UP, because an outage of the
 * servers must not take all their readers out of service.
 */
@AutoConfiguration
@Conditional(RevtreeClientAutoConfiguration.IsConfigured.class)
@EnableConfigurationProperties(RevtreeClientProperties.class)
public final class RevtreeClientAutoConfiguration {
    RevtreeClientAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    RevtreeClient revtreeClient(RevtreeClientProperties properties) {
        if (properties.url().isEmpty()) {
            throw new IllegalStateException(
                    "revtree.client.token-file is set, but revtree.client.url is not; name the servers there");
        }
        RevtreeClient client = RevtreeClient.to(properties.url().toArray(String[]::new));
        client = path(properties.tokenFile()).map(client::tokenFile).orElse(client);
        client = path(properties.caFile()).map(client::caFile).orElse(client);
        client = path(properties.cache()).map(client::cache).orElse(client);
        return Optional.ofNullable(properties.timeout()).map(client::timeout).orElse(client);
    }

    /** A profile takes a file away by an empty property. */
    private static Optional<Path> path(@Nullable String property) {
        return Optional.ofNullable(property).filter(text -> !text.isBlank()).map(Path::of);
    }

    private static Map<String, Object> details(ObjectProvider<RevtreeClient> clients) {
        List<Live<?>> watches = clients.stream()
                .flatMap(client -> client.watches().stream())
                .distinct()
                .toList();
        List<Map<String, String>> stale = new ArrayList<>();
        for (Live<?> watch : watches) {
            watch.staleSince()
                    .ifPresent(since -> stale.add(Map.of(
                            "path",
                            watch.path(),
                            "since",
                            since.toString(),
                            "reason",
                            watch.staleReason().orElse(""))));
        }
        return Map.of("watches", watches.size(), "stale", stale);
    }

    /**
     * Unlike {@code ConditionalOnProperty}, this condition also finds a list in YAML. An empty URL switches the client off. A missing one
     * beside a token is a mistake, which the bean names.
     */
    static final class IsConfigured extends SpringBootCondition {
        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Binder binder = Binder.get(context.getEnvironment());
            String token =
                    binder.bind("revtree.client.token-file", String.class).orElse("");
            boolean isSet = binder.bind("revtree.client.url", String[].class)
                    .map(urls -> urls.length > 0)
                    .orElse(!token.isBlank());
            return new ConditionOutcome(isSet, "revtree.client.url is " + (isSet ? "set" : "not set"));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnEnabledHealthIndicator("revtree-client")
    static final class HealthConfiguration {
        @Bean
        @ConditionalOnMissingBean(name = "revtreeClientHealthIndicator")
        HealthIndicator revtreeClientHealthIndicator(ObjectProvider<RevtreeClient> clients) {
            return () -> Health.up().withDetails(details(clients)).build();
        }
    }
}
