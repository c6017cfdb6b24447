package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigEvent;
import io.revtree.ConfigRoot;
import io.revtree.Retention;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.web.context.annotation.RequestScope;

/** Methods that are called when the tree changes. */
class ConfigChangedTest {

    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot other = ConfigRoot.open(store, Network.getDefaultInstance());

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RevtreeAutoConfiguration.class))
            .withPropertyValues("revtree.root-type=" + Network.class.getName())
            .withBean("ownStore", KvStore.class, () -> store, definition -> definition.setDestroyMethodName(""));

    @AfterEach
    void close() {
        other.close();
        store.close();
    }

    private void add(String id) {
        other.add("/adapters", Adapter.newBuilder().setId(id).build());
    }

    static class Listener {

        final BlockingQueue<String> calls = new LinkedBlockingQueue<>();

        @SuppressWarnings("UnusedMethod") // Spring calls it
        @ConfigChanged("/adapters/*")
        private void change(ConfigChange change) {
            calls.add(change.kind() + " " + change.path());
        }
    }

    static class OtherForms {

        final BlockingQueue<Object> calls = new LinkedBlockingQueue<>();

        @ConfigChanged("/adapters/*")
        void commit(ConfigEvent event) {
            calls.add(event.upTo());
        }

        @ConfigChanged("/adapters/*")
        void something() {
            calls.add("something");
        }
    }

    static class NamedListener {

        final BlockingQueue<String> calls = new LinkedBlockingQueue<>();

        @ConfigChanged(value = "/adapters/*", name = "mail")
        void change(ConfigChange change) {
            calls.add(change.kind() + " " + change.path());
        }
    }

    record QueueListener(BlockingQueue<String> calls) {

        @ConfigChanged("/adapters/*")
        void change(ConfigChange change) {
            calls.add(change.path());
        }
    }

    /** Does not return until it is told to. */
    record BlockedListener(CountDownLatch calls, CountDownLatch end) {

        @ConfigChanged("/adapters/*")
        void change() throws InterruptedException {
            calls.countDown();
            end.await();
        }
    }

    /** Ends the application, and says how long that took. */
    record EndingListener(BlockingQueue<Duration> ended, ConfigurableApplicationContext application) {

        @ConfigChanged("/adapters/*")
        void change() {
            long start = System.nanoTime();
            application.close();
            ended.add(Duration.ofNanos(System.nanoTime() - start));
        }
    }

    @Test
    void eachInstanceHearsOfTheCommitsAfterItsStart() {
        add("before");
        application.withBean(Listener.class).run(first -> {
            add("a");
            assertThat(first.getBean(Listener.class).calls.take()).isEqualTo("ADD /adapters/a");
            application.withBean(Listener.class).run(second -> {
                add("b");
                assertThat(first.getBean(Listener.class).calls.take()).isEqualTo("ADD /adapters/b");
                assertThat(second.getBean(Listener.class).calls.take()).isEqualTo("ADD /adapters/b");
            });
        });
    }

    @Test
    void commitsDuringTheStartAreNotMissed() {
        application
                .withBean(Listener.class)
                .withBean(NamedListener.class)
                .withBean(SmartInitializingSingleton.class, () -> () -> add("early"))
                .run(context -> {
                    add("late");
                    assertThat(context.getBean(Listener.class).calls.take()).isEqualTo("ADD /adapters/early");
                    assertThat(context.getBean(NamedListener.class).calls.take())
                            .isEqualTo("ADD /adapters/early");
                });
    }

    @Test
    void methodsOfLazyBeansAreCalled() {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        ApplicationContextRunner lazy = application.withInitializer(
                context -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()));
        lazy.withBean(QueueListener.class, calls).run(context -> {
            add("a");
            assertThat(calls.take()).isEqualTo("/adapters/a");
        });
        application
                .withBean(
                        QueueListener.class, () -> new QueueListener(calls), definition -> definition.setLazyInit(true))
                .run(context -> {
                    context.getBean(QueueListener.class);
                    add("b");
                    assertThat(calls.take()).isEqualTo("/adapters/b");
                });
    }

    @Test
    void aMethodTakesTheWholeCommitOrNothing() {
        application.withBean(OtherForms.class).run(context -> {
            add("a");
            BlockingQueue<Object> calls = context.getBean(OtherForms.class).calls;
            Commit commit = other.head().commit();
            assertThat(new Object[] {calls.take(), calls.take()}).containsExactlyInAnyOrder(commit.id(), "something");
        });
    }

    @Test
    void aNamedMethodGoesOnWhereItWas() {
        add("before");
        application.withBean(NamedListener.class).run(context -> {
            add("a");
            assertThat(context.getBean(NamedListener.class).calls.take()).isEqualTo("ADD /adapters/a");
        });
        add("b");
        application.withBean(NamedListener.class).run(context -> {
            BlockingQueue<String> calls = context.getBean(NamedListener.class).calls;
            String first = calls.take();
            // The last call may come again, if the application ended before it was noted.
            assertThat(first.equals("ADD /adapters/a") ? calls.take() : first).isEqualTo("ADD /adapters/b");
        });
    }

    @Test
    void aNamedMethodHearsOfRemovalsInPrunedCommits() {
        add("a");
        application.withBean(NamedListener.class).run(context -> {});
        other.remove("/adapters/a");
        add("b");
        add("c");
        other.prune(Retention.lastCommits(1).grace(Duration.ZERO));
        other.collectGarbage();
        application.withBean(NamedListener.class).run(context -> {
            BlockingQueue<String> calls = context.getBean(NamedListener.class).calls;
            assertThat(List.of(calls.take(), calls.take(), calls.take()))
                    .containsExactly("REMOVE /adapters/a", "ADD /adapters/b", "ADD /adapters/c");
        });
    }

    @Test
    @Tag("ci")
    void blockedMethodsDelayTheEndOnlyOnce() {
        int count = 10;
        CountDownLatch calls = new CountDownLatch(count);
        CountDownLatch end = new CountDownLatch(1);
        ApplicationContextRunner blocked = application.withBean(
                ConfigRootCustomizer.class, () -> builder -> builder.hookTimeout(Duration.ofSeconds(1)));
        for (int i = 0; i < count; i++) {
            blocked = blocked.withBean("listener" + i, BlockedListener.class, calls, end);
        }
        long[] closing = new long[1];
        blocked.run(context -> {
            add("a");
            calls.await();
            closing[0] = System.nanoTime();
        });
        // One second for all methods, and another one for the tree.
        assertThat(Duration.ofNanos(System.nanoTime() - closing[0])).isLessThan(Duration.ofSeconds(count / 2));
        end.countDown();
    }

    @Test
    void aMethodThatEndsTheApplicationIsNotWaitedFor() {
        BlockingQueue<Duration> ended = new LinkedBlockingQueue<>();
        application.withBean(EndingListener.class, ended).run(context -> {
            add("a");
            assertThat(ended.take()).isLessThan(Duration.ofSeconds(5)); // the default limit is ten seconds
        });
    }

    /** Fails for the adapter "b". */
    record FailingListener(BlockingQueue<String> calls) {

        @ConfigChanged(value = "/adapters/*", name = "mail")
        void change(ConfigChange change) {
            calls.add(change.path());
            if (change.path().equals("/adapters/b")) {
                throw new IllegalStateException("no mail today");
            }
        }
    }

    @Test
    void aFailedCallSkipsNoOtherChangeAndIsNotRepeatedOnceALaterOneHasSucceeded() {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        application.withBean(FailingListener.class, calls).run(context -> {
            other.transactVoid(tx -> List.of("a", "b", "c")
                    .forEach(id ->
                            tx.add("/adapters", Adapter.newBuilder().setId(id).build())));
            add("d");
            add("e"); // once it is delivered, the tag is at the commit before or later
            assertThat(List.of(calls.take(), calls.take(), calls.take(), calls.take()))
                    .containsExactly("/adapters/a", "/adapters/b", "/adapters/c", "/adapters/d");
            assertThat(calls.take()).isEqualTo("/adapters/e");
        });
        add("f");
        application.withBean(FailingListener.class, calls).run(context -> {
            assertThat(calls.take()).isIn("/adapters/e", "/adapters/f");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"prototype", "request", "refresh"})
    void aBeanThatIsNotASingletonEndsTheStart(String scope) {
        application
                .withBean("mailer", Listener.class, Listener::new, definition -> definition.setScope(scope))
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining("the bean mailer has the scope " + scope)
                        .hasStackTraceContaining("move the method to a singleton"));
    }

    static class HiddenPrototype {

        @Bean
        @Scope("prototype")
        Object mailer() {
            return new Listener();
        }
    }

    @Test
    void aPrototypeOfAnUndeclaredTypeIsRefusedWhenItIsCreated() {
        application
                .withUserConfiguration(HiddenPrototype.class)
                .run(context -> assertThatThrownBy(() -> context.getBean("mailer"))
                        .hasStackTraceContaining("the bean mailer has the scope prototype"));
    }

    static class ProxiedScope {

        @Bean
        @RequestScope
        OtherForms mailer() {
            return new OtherForms();
        }
    }

    @Test
    void aScopedProxyEndsTheStart() {
        application
                .withUserConfiguration(ProxiedScope.class)
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining("mailer has the scope request"));
    }

    static class WrongPattern {

        @ConfigChanged("/adaptors/*")
        void change() {}
    }

    static class WrongParameter {

        @ConfigChanged("/adapters/*")
        void change(String path) {}
    }

    static class SameNameTwice {

        @ConfigChanged(value = "/adapters/*", name = "mail")
        void one() {}

        @ConfigChanged(value = "/devices/*", name = "mail")
        void two() {}
    }

    @Test
    void mistakesEndTheStart() {
        application
                .withBean(WrongPattern.class)
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining("/adaptors/*")
                        .hasStackTraceContaining("adapters"));
        application
                .withBean(WrongParameter.class)
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining("must take a ConfigChange, a ConfigEvent, or nothing"));
        application
                .withBean(SameNameTwice.class)
                .run(context -> assertThat(context.getStartupFailure())
                        .hasStackTraceContaining("has the name of another method: mail"));
    }
}
