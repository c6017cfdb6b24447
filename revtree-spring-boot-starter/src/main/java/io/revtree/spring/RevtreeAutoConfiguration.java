package io.revtree.spring;

import com.google.protobuf.Message;
import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Migration;
import io.revtree.Schema;
import io.revtree.SecretException;
import io.revtree.client.spring.RevtreeClientAutoConfiguration;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.spi.SecretCipher;
import io.revtree.spring.StoreOpener.InitializedDatabase;
import io.revtree.status.Confirmations;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Opens the tree that {@code revtree.url} and {@code revtree.root-type} name, and by default creates it if there is none. */
@AutoConfiguration(after = RevtreeClientAutoConfiguration.class)
@Conditional(OpensTree.class)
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
    KvStore revtreeStore(RevtreeConnectionDetails details, StoreOpener opener) {
        return opener.open(details.url());
    }

    @Bean
    StoreOpener revtreeStoreOpener(
            ObjectProvider<DataSource> dataSources, ObjectProvider<InitializedDatabase> database) {
        return new StoreOpener(dataSources, database);
    }

    /** Carries the annotation in place of the store, so that stores on other engines do not depend on the database. */
    @Bean
    @Lazy
    @DependsOnDatabaseInitialization
    InitializedDatabase revtreeInitializedDatabase() {
        return new InitializedDatabase();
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
        Message initial = GeneratedMessages.defaultInstance(type);
        Schema schema = schema(initial, properties.publicKey());
        ConfigRoot.Builder builder = ConfigRoot.builder(store, schema);
        String author =
                properties.author() == null ? environment.getProperty("spring.application.name") : properties.author();
        if (author != null) {
            builder.author(author);
        }
        observers.orderedStream().forEach(builder::observer);
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return properties.create() ? builder.open(initial) : builder.load(initial);
    }

    /** Returns the schema of the root type, with the key for a new tree. An existing tree keeps its own key. */
    private static Schema schema(Message root, @Nullable String publicKey) {
        return publicKey == null || publicKey.isBlank()
                ? Schema.of(root)
                : Schema.builder(root)
                        .defaultSealingKey(checked(publicKey.strip()))
                        .build();
    }

    private static String checked(String publicKey) {
        try {
            SecretCipher.Encrypter _ = SecretCipher.load().encrypter(publicKey);
            return publicKey;
        } catch (IllegalArgumentException e) {
            throw new SecretException(null, "revtree.public-key is wrong: " + e.getMessage());
        }
    }

    /** Reads the key file. An empty property, by which a profile takes the file away, gives no bean. */
    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnProperty("revtree.key-file")
    @Nullable
    Keyring revtreeKeyring(RevtreeProperties properties) {
        String file = properties.keyFile();
        return file == null || file.isBlank() ? null : Keyring.read(Path.of(file));
    }

    /** Gives the keys to the root, also to one that the application builds. */
    @Bean
    ConfigRootCustomizer revtreeKeyringCustomizer(ObjectProvider<Keyring> keyring) {
        return builder -> keyring.ifAvailable(builder::keyring);
    }

    /** Applies {@code revtree.follow} and {@code revtree.serializable}, also to a root that the application builds. Other customizers can override them. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    ConfigRootCustomizer revtreeConsistencyCustomizer(RevtreeProperties properties) {
        // A default must not undo the choice that such a root has made on its builder.
        return builder -> {
            if (!properties.follow()) {
                builder.follow(false);
            }
            if (!properties.serializable()) {
                builder.serializable(false);
            }
        };
    }

    /** Ends the start if the key file is that of another tree, also with lazy initialization. */
    @Bean
    @Lazy(false)
    InitializingBean revtreeKeyringCheck(ConfigRoot root, ObjectProvider<Keyring> keyring) {
        return () ->
                keyring.ifAvailable(keys -> keys.checkOpens(root.head().schema().sealingKey()));
    }

    @Bean
    MigrationBeans revtreeMigrations(ObjectProvider<Migration> migrations, ConfigurableListableBeanFactory beans) {
        return new MigrationBeans(migrations, beans);
    }

    @Bean
    SchemaReadiness revtreeReadiness(ApplicationContext context) {
        return new SchemaReadiness(context);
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

    @Bean
    static ReconcilerBeans revtreeReconcilerBeans(ConfigurableListableBeanFactory beans) {
        return new ReconcilerBeans(beans);
    }

    @Bean(ReconcilerLifecycle.BEAN)
    @Lazy(false)
    ReconcilerLifecycle revtreeReconcilerLifecycle(
            ObjectProvider<ConfigRoot> root,
            ReconcilerBeans methods,
            RevtreeProperties properties,
            Environment environment,
            ConfigurableListableBeanFactory beans) {
        return new ReconcilerLifecycle(root, methods, properties.reconcilers(), environment, beans);
    }

    /** Excludes beans that listen for changes from lazy initialization. */
    @Bean
    static LazyInitializationExcludeFilter configChangedBeans() {
        return (name, definition, type) -> !ConfigChangedMethods.of(type).isEmpty();
    }

    @Bean
    @ConditionalOnMissingBean
    Confirmations revtreeConfirmations(ConfigRoot root) {
        return root.confirmations();
    }

    @Bean
    DeadlineLifecycle revtreeDeadlines(ConfigRoot root, RevtreeProperties properties) {
        return new DeadlineLifecycle(root, properties.keepDeadlines());
    }

    @Bean
    PruningLifecycle revtreePruning(ConfigRoot root, RevtreeProperties properties) {
        return new PruningLifecycle(root, properties.retention());
    }
}
