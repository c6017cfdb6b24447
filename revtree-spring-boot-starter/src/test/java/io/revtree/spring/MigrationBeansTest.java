package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DynamicMessage;
import io.revtree.ConfigRoot;
import io.revtree.Migration;
import io.revtree.Schema;
import io.revtree.spring.shop.Shop;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

/** An application that migrates the tree when it starts. Its first release had the number of tills as a text. */
class MigrationBeansTest {

    private static final Schema PRESENT = Schema.of(Shop.getDefaultInstance());
    private static final Schema FIRST = ShopSchemas.withTillsAs(FieldDescriptorProto.Type.TYPE_STRING);

    private final String url = "memory:" + UUID.randomUUID();
    private final KvStore store = KvStores.open(url);
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RevtreeAutoConfiguration.class))
            .withPropertyValues("revtree.url=" + url, "revtree.root-type=" + Shop.class.getName());

    static class SecondRelease {

        @Bean
        @Order(1)
        Migration tillsAsNumber() {
            return Migration.to(Schema.of(Shop.getDefaultInstance()))
                    .named("tills-as-number")
                    .map("Shop.tills", "two", "2");
        }
    }

    static class EarlierCorrection {

        @Bean(autowireCandidate = false)
        Migration leftToTheApplication() {
            return Migration.to(FIRST);
        }

        @Bean
        @Order(0)
        Migration spelling() {
            return Migration.to(FIRST).named("spelling").map("Shop.tills", "tow", "two");
        }
    }

    static class OwnRoot {

        @Bean
        ConfigRoot root(KvStore store, List<ConfigRootCustomizer> customizers) {
            ConfigRoot.Builder builder = ConfigRoot.builder(store);
            customizers.forEach(customizer -> customizer.customize(builder));
            return builder.open(Shop.getDefaultInstance());
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void runFirstRelease(String tills) {
        ConfigRoot.create(
                        store,
                        DynamicMessage.newBuilder(FIRST.root())
                                .setField(FIRST.root().findFieldByName("tills"), tills)
                                .build())
                .close();
    }

    private ApplicationContextRunner secondRelease(boolean hasOwnRoot) {
        return (hasOwnRoot ? application.withUserConfiguration(OwnRoot.class) : application)
                .withUserConfiguration(SecondRelease.class);
    }

    private static void startsWith(ApplicationContextRunner release, int tills, int commits) {
        release.run(context -> {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            assertThat(root.get("/", Shop.class).getTills()).isEqualTo(tills);
            assertThat(root.log()).hasSize(commits);
        });
    }

    private static void failsWith(ApplicationContextRunner release, String... explanation) {
        release.run(context -> {
            FailureAnalysis analysis =
                    new RevtreeFailureAnalyzer().analyze(Objects.requireNonNull(context.getStartupFailure()));
            assertThat(Objects.requireNonNull(analysis).getDescription()).contains(explanation);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMigrationRunsOnceBeforeTheTreeOpens(boolean hasOwnRoot) {
        runFirstRelease("two");

        startsWith(secondRelease(hasOwnRoot), 2, 2);
        startsWith(secondRelease(hasOwnRoot), 2, 2);
    }

    @Test
    void migrationsRunInTheOrderOfTheirBeans() {
        runFirstRelease("tow");

        startsWith(secondRelease(false).withUserConfiguration(EarlierCorrection.class), 2, 3);
    }

    @Test
    void aNewTreeRecordsThemAsDone() {
        ApplicationContextRunner release = application.withBean(
                Migration.class, () -> Migration.to(PRESENT).named("more").map("Shop.tills", "7", "8"));
        release.run(context -> context.getBean(ConfigRoot.class)
                .update("/", Shop.newBuilder().setTills(7).build()));

        startsWith(release, 7, 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBlockedMigrationFailsTheStartWithItsRemedy(boolean hasOwnRoot) {
        runFirstRelease("many");

        failsWith(secondRelease(hasOwnRoot), "'many'", "map(\"shop.Shop.tills\"");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aMigrationWithoutANameIsLeftToTheApplication(CapturedOutput log) {
        runFirstRelease("two");

        startsWith(
                secondRelease(false)
                        .withBean(
                                "unnamed",
                                Migration.class,
                                () -> Migration.to(PRESENT).map("Shop.tills", "2", "3")),
                2,
                2);

        assertThat(log.getAll()).contains("does not run the bean unnamed", ".named(");
    }

    @Test
    void twoMigrationsWithOneNameAreRefused() {
        failsWith(
                secondRelease(false)
                        .withBean(
                                "copy",
                                Migration.class,
                                () -> Migration.to(PRESENT).named("tills-as-number")),
                "the bean copy",
                "give each its own");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anOwnRootWithoutTheCustomizersGetsAWarning(CapturedOutput log) {
        ApplicationContextRunner lazy = secondRelease(false)
                .withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()));
        startsWith(lazy, 0, 1);
        assertThat(log.getAll()).doesNotContain("has not run");

        startsWith(lazy.withBean(ConfigRoot.class, () -> ConfigRoot.open(store, Shop.getDefaultInstance())), 0, 1);
        assertThat(log.getAll()).contains("has not run the migrations [tillsAsNumber]");
    }
}
