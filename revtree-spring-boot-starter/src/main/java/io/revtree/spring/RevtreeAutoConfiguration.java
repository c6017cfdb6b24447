package io.revtree.spring;

import com.google.protobuf.Message;
import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.InvalidSchemaException;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Opens the tree that {@code revtree.url} and {@code revtree.root-type} name, and creates it if there is none. */
@AutoConfiguration
@EnableConfigurationProperties(RevtreeProperties.class)
public final class RevtreeAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    RevtreeConnectionDetails revtreeConnectionDetails(RevtreeProperties properties) {
        return () -> {
            String url = properties.url();
            if (url == null || url.isBlank()) {
                throw new InvalidStoreUrlException("revtree.url is not set; write the URL of the store, such as"
                        + " redis://localhost/inventory, or memory: to try it out");
            }
            return url;
        };
    }

    /** Opens the store. The bean is lazy because an application that defines its own root does not need it. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    KvStore revtreeStore(RevtreeConnectionDetails details) {
        return KvStores.open(details.url());
    }

    @Bean
    @ConditionalOnMissingBean
    ConfigRoot configRoot(
            KvStore store,
            RevtreeProperties properties,
            Environment environment,
            ObjectProvider<ConfigObserver> observers,
            ObjectProvider<ConfigRootCustomizer> customizers) {
        Class<? extends Message> type = properties.rootType();
        if (type == null) {
            throw new InvalidSchemaException(
                    "revtree.root-type is not set; write the name of the class that protoc generated for the root of"
                            + " the tree");
        }
        ConfigRoot.Builder builder =
                ConfigRoot.builder(store).follow(properties.follow()).formatVersion(properties.formatVersion());
        String author =
                properties.author() == null ? environment.getProperty("spring.application.name") : properties.author();
        if (author != null) {
            builder.author(author);
        }
        observers.orderedStream().forEach(builder::observer);
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return builder.open(GeneratedMessages.defaultInstance(type));
    }

    @Bean
    static ConfigChangedMethods configChangedMethods(
            ObjectProvider<ConfigRoot> root, ConfigurableListableBeanFactory beans) {
        return new ConfigChangedMethods(root, beans);
    }

    @Bean
    static CheckBeans revtreeChecks(ObjectProvider<ConfigRoot> root, ConfigurableListableBeanFactory beans) {
        return new CheckBeans(root, beans);
    }

    /** Excludes beans that listen for changes from lazy initialization. */
    @Bean
    static LazyInitializationExcludeFilter configChangedBeans() {
        return (name, definition, type) -> !ConfigChangedMethods.of(type).isEmpty();
    }

    @Bean
    PruningLifecycle revtreePruning(ConfigRoot root, RevtreeProperties properties) {
        return new PruningLifecycle(root, properties.retention());
    }
}
