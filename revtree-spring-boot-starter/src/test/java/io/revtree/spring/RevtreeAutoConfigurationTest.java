package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.revtree.Commit;
import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.NoTreeException;
import io.revtree.NodeNotFoundException;
import io.revtree.Pruned;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans that an application gets, and what it is told if they cannot be made. */
class RevtreeAutoConfigurationTest {

    private final ApplicationContextRunner unset = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(RevtreeAutoConfiguration.class, RevtreeMetricsAutoConfiguration.class));

    private final ApplicationContextRunner application = unset.withPropertyValues(
            "revtree.url=memory:", "revtree.root-type=" + Network.class.getName(), "spring.application.name=inventory");

    private static Adapter adapter(String id) {
        return Adapter.newBuilder().setId(id).build();
    }

    @Test
    void theTreeIsABean() {
        application.run(context -> {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            root.add("/adapters", adapter("a"));
            assertThat(root.get("/adapters/a", Adapter.class)).isEqualTo(adapter("a"));
            assertThat(root.head().commit().author()).isEqualTo("inventory");
        });
    }

    @Test
    void transactionsAreSerializableUnlessAPropertySaysOtherwise() {
        application.run(context -> assertThat(conflictsOfAnOutdatedRead(context.getBean(ConfigRoot.class)))
                .isOne());
        application
                .withPropertyValues("revtree.serializable=false")
                .run(context -> assertThat(conflictsOfAnOutdatedRead(context.getBean(ConfigRoot.class)))
                        .isZero());
    }

    @Test
    void anEmptyStoreFailsTheStartupIfNoTreeMayBeCreated() {
        application
                .withPropertyValues("revtree.create=false")
                .run(context -> assertThat(context).getFailure().hasRootCauseInstanceOf(NoTreeException.class));
    }

    @Test
    void thePropertyAlsoReachesARootOfTheApplication() {
        application
                .withPropertyValues("revtree.serializable=true")
                .withUserConfiguration(ConfigCheckTest.OwnRoot.class)
                .run(context -> assertThat(conflictsOfAnOutdatedRead(context.getBean(ConfigRoot.class)))
                        .isOne());
    }

    @Test
    void aCustomizerOfTheApplicationOverridesTheProperty() {
        application
                .withPropertyValues("revtree.serializable=true")
                .withBean(ConfigRootCustomizer.class, () -> builder -> builder.serializable(false))
                .run(context -> assertThat(conflictsOfAnOutdatedRead(context.getBean(ConfigRoot.class)))
                        .isZero());
    }

    private static int conflictsOfAnOutdatedRead(ConfigRoot root) {
        try (ConfigTransaction transaction = root.begin()) {
            long count = transaction.count("/adapters");
            root.add("/adapters", adapter("after-" + count));
            return transaction.preview().conflicts().size();
        }
    }

    @Test
    void theApplicationCanBringItsOwnStoreAndSettings() {
        try (KvStore store = KvStores.open("memory:")) {
            unset.withPropertyValues("revtree.root-type=" + Network.class.getName())
                    .withBean("ownStore", KvStore.class, () -> store, definition -> {})
                    .withBean(ConfigRootCustomizer.class, () -> builder -> builder.author("somebody"))
                    .run(context -> {
                        context.getBean(ConfigRoot.class).add("/adapters", adapter("a"));
                        try (ConfigRoot same = ConfigRoot.load(store)) {
                            assertThat(same.head().commit().author()).isEqualTo("somebody");
                        }
                    });
        }
    }

    @Test
    void theApplicationCanBringItsOwnRoot() {
        try (KvStore store = KvStores.open("memory:")) {
            unset.withBean(ConfigRoot.class, () -> ConfigRoot.open(store, Network.getDefaultInstance()))
                    .run(context -> assertThat(context.getBean(ConfigRoot.class).count("/adapters"))
                            .isZero());
        }
    }

    @Test
    void aBackslashKeepsSpringFromReplacingWhatRevtreeReads() {
        application
                .withPropertyValues("revtree.url=memory:\\${env:REVTREE_NO_SUCH_NAME}")
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining("REVTREE_NO_SUCH_NAME is not set"));
    }

    @Test
    void commitsAreCountedIfThereIsARegistry() {
        application.withBean(MeterRegistry.class, SimpleMeterRegistry::new).run(context -> {
            context.getBean(ConfigRoot.class).add("/adapters", adapter("a"));
            assertThat(context.getBean(MeterRegistry.class)
                            .get("revtree.commits")
                            .timer()
                            .count())
                    .isEqualTo(1);
        });
    }

    /** Tells when the tree was pruned. */
    static final class PruningObserver implements ConfigObserver {

        final CountDownLatch pruned = new CountDownLatch(1);

        @Override
        public void pruned(Pruned result) {
            if (result.dropped() > 0) {
                pruned.countDown();
            }
        }
    }

    @Test
    void oldCommitsArePruned() {
        application
                .withBean(PruningObserver.class)
                .withPropertyValues("revtree.retention.commits=1", "revtree.retention.interval=5ms")
                .run(context -> {
                    ConfigRoot root = context.getBean(ConfigRoot.class);
                    root.add("/adapters", adapter("a"));
                    root.add("/adapters", adapter("b"));
                    context.getBean(PruningObserver.class).pruned.await();
                    assertThat(root.log().map(Commit::sequence)).contains(2L).hasSizeLessThan(3);
                });
    }

    @Test
    @Tag("ci")
    void aRetentionOutOfRangeStopsTheStart() {
        for (String wrong : new String[] {"age=-30d", "age=30", "commits=0", "grace=-1h", "interval=0s"}) {
            application
                    .withPropertyValues("revtree.retention.commits=5", "revtree.retention." + wrong)
                    .run(context -> assertThat(context.getStartupFailure())
                            .as(wrong)
                            .hasStackTraceContaining("revtree.retention: "));
        }
    }

    private static String explanation(ApplicationContextRunner runner) {
        String[] found = {""};
        runner.run(context -> {
            FailureAnalysis analysis =
                    new RevtreeFailureAnalyzer().analyze(Objects.requireNonNull(context.getStartupFailure()));
            found[0] = Objects.requireNonNull(analysis).getDescription();
        });
        assertThat(found[0]).startsWith("Revtree could not open the tree: ").doesNotContain("\n");
        return found[0];
    }

    @Test
    void aFaultIsExplainedInOneLine() {
        assertThat(explanation(unset)).contains("revtree.url is not set");
        assertThat(explanation(unset.withPropertyValues("revtree.url=memory:")))
                .contains("revtree.root-type is not set");
        assertThat(explanation(application.withPropertyValues("revtree.url=rocksdb:x")))
                .contains("rocksdb");
        assertThat(explanation(application.withPropertyValues("revtree.url=postgresql:?tree=x")))
                .contains("no single or primary DataSource");
    }

    @Configuration(proxyBeanMethods = false)
    static class FaultyApplication {

        @Bean
        Adapter missing(@Autowired ConfigRoot root) {
            return root.get("/adapters/none", Adapter.class);
        }
    }

    @Test
    void faultsOfTheApplicationKeepTheirTrace() {
        application.withUserConfiguration(FaultyApplication.class).run(context -> {
            assertThat(context.getStartupFailure()).hasRootCauseInstanceOf(NodeNotFoundException.class);
            assertThat(new RevtreeFailureAnalyzer().analyze(Objects.requireNonNull(context.getStartupFailure())))
                    .isNull();
        });
    }
}
