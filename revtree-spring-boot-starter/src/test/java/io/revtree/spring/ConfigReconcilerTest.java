package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Target;
import io.revtree.reconciler.WaveCheck;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.scheduling.annotation.Async;

/** Methods that bring the tree to devices. */
@Timeout(120)
class ConfigReconcilerTest {

    private static final Duration HANG = Duration.ofMinutes(1);

    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot other = ConfigRoot.open(store, Network.getDefaultInstance());
    private final Reconcilers reconcilers = other.reconcilers();

    private final ApplicationContextRunner unset = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RevtreeAutoConfiguration.class))
            .withPropertyValues("revtree.root-type=" + Network.class.getName());
    private final ApplicationContextRunner application =
            unset.withBean("ownStore", KvStore.class, () -> store, definition -> definition.setDestroyMethodName(""));
    private final ApplicationContextRunner pushing = application.withBean(DevicePusher.class);

    @AfterEach
    void close() {
        other.close();
        store.close();
    }

    private void put(String id, int vlan) {
        other.put("/devices/" + id, Device.newBuilder().setId(id).setVlan(vlan).build());
    }

    private void awaitArrival(String name) throws InterruptedException {
        assertThat(reconcilers.await(name, "main", HANG).isComplete()).isTrue();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).atMost(HANG).until(condition);
    }

    private TargetStatus awaitState(String name, String path, State state) {
        until(() -> Objects.requireNonNull(reconcilers.target(name, path)).state() == state);
        return Objects.requireNonNull(reconcilers.target(name, path));
    }

    private static Map<String, Map<String, String>> states(ApplicationContext context) {
        return context.getBean(ReconcilerLifecycle.class).states();
    }

    private static void refuses(ApplicationContextRunner wrong, String reason) {
        wrong.run(context -> assertThat(context).getFailure().hasStackTraceContaining(reason));
    }

    static class UnnamedPusher {

        @ConfigReconciler("/devices/*")
        void send(Target<Device> target) {}
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aReconcilerWithoutANameRunsWithAWarning(CapturedOutput log) {
        pushing.withBean(UnnamedPusher.class)
                .run(context -> assertThat(states(context)).containsKeys("push", "send"));

        assertThat(log.getAll()).contains("name = \"send\"").doesNotContain("name = \"push\"");
    }

    @Test
    void theMethodGetsWhatWasCommittedBeforeAndAfterTheStart() {
        put("a", 1);
        pushing.run(context -> {
            put("b", 2);
            awaitArrival("push");
            Map<String, Integer> vlans = context.getBean(DevicePusher.class).devices.vlans;
            assertThat(vlans).isEqualTo(Map.of("/devices/a", 1, "/devices/b", 2));
            other.remove("/devices/a");
            awaitArrival("push");
            assertThat(vlans).containsOnlyKeys("/devices/b");
        });
    }

    @Test
    void theStatusShowsACheckedExceptionAndThePropertiesOfTheReconciler() {
        put("unplugged", 1);
        pushing.withPropertyValues(
                        "revtree.reconcilers.push.backoff.first=3600",
                        "revtree.reconcilers.push.backoff.max=2h",
                        "revtree.reconcilers.push.instance=pod-7",
                        "revtree.reconcilers.push.pause-after-failures=1")
                .run(context -> {
                    TargetStatus target = awaitState("push", "/devices/unplugged", State.RETRYING);
                    assertThat(target.error()).isEqualTo("no route to host");
                    assertThat(Duration.between(target.dueSince(), target.nextTry()))
                            .isGreaterThan(Duration.ofMinutes(40));
                    until(() -> reconcilers.status("push").paused() != null);
                    assertThat(reconcilers.status("push").instance()).isEqualTo("pod-7");
                    assertThat(states(context)).isEqualTo(Map.of("push", Map.of("state", "active")));
                });
    }

    @Test
    void propertiesSetTheWavesAndNameTheBeanOfTheirCheck() {
        put("a", 2);
        put("b", 1);
        ApplicationContextRunner staged = pushing.withPropertyValues(Stream.of(
                        "waves=1,100%",
                        "wave-by=vlan",
                        "canary-per=vlan",
                        "soak=1ms",
                        "check=healthy",
                        "tolerate=3",
                        "wave-timeout=90",
                        "window=00:00-24:00 UTC")
                .map("revtree.reconcilers.push."::concat)
                .toArray(String[]::new));
        WaveCheck check = targets -> {
            throw new IllegalStateException(targets + " is down");
        };
        Callable<Rollouts> rollouts =
                () -> Objects.requireNonNull(reconcilers.status("push").rollouts());

        refuses(staged, "revtree.reconcilers.push: the check 'healthy' is not a bean");
        staged.withBean("healthy", WaveCheck.class, () -> check).run(context -> {
            until(() -> rollouts.call().halted() != null);

            assertThat(rollouts.call().open().get(0).error()).isEqualTo("[/devices/b] is down");
            assertThat(rollouts.call().policy())
                    .contains("1,100%", "--canary-per vlan", "--tolerate 3 --wave-timeout 1m30s --window");
        });
    }

    @Test
    void driftIsReportedOrRepaired() {
        put("a", 1);
        ApplicationContextRunner checking = pushing.withPropertyValues("revtree.reconcilers.push.drift.interval=20ms");
        checking.withPropertyValues("revtree.reconcilers.push.drift.repair=true")
                .run(context -> {
                    awaitArrival("push");
                    DevicePusher.Devices devices = context.getBean(DevicePusher.class).devices;
                    devices.setVlan("/devices/a", 9);
                    until(() -> devices.vlan("/devices/a") == 1);
                });
        checking.run(context -> assertThat(
                        awaitState("push", "/devices/a", State.DRIFTED).error())
                .contains("the device has the VLAN 0"));
    }

    @Test
    void aSecondInstanceStandsByUntilTheFirstStops() {
        pushing.run(first -> {
            until(() -> states(first).equals(Map.of("push", Map.of("state", "active"))));
            pushing.run(second -> {
                assertThat(states(second)).isEqualTo(Map.of("push", Map.of("state", "standby")));
                first.stop();
                assertThat(states(first)).isEqualTo(Map.of("push", Map.of("state", "stopped")));
                put("a", 1);
                awaitArrival("push");
                assertThat(second.getBean(DevicePusher.class).devices.vlans).hasSize(1);
            });
            first.start();
            put("b", 2);
            awaitArrival("push");
            assertThat(first.getBean(DevicePusher.class).devices.vlans).containsOnlyKeys("/devices/b");
        });
    }

    @Test
    void aDeletedBranchIsAProblemInTheDetailsOfTheHealth() {
        other.branch("lab", "main");
        pushing.withPropertyValues("revtree.reconcilers.push.branch=lab").run(context -> {
            other.deleteBranch("lab");
            until(() -> Objects.requireNonNull(states(context).get("push")).containsKey("problem"));
            assertThat(HealthDetails.of(other, context.getBean(ReconcilerLifecycle.class)))
                    .extractingByKey("reconcilers")
                    .asString()
                    .contains("problem=", "lab");
        });
    }

    abstract static class Refusing<M extends Message> {

        @ConfigReconciler(value = "${site.targets}", name = "${site.name:refuseAll}")
        void refuse(Target<M> target) {
            throw new PermanentFailure("not a " + target.wanted().getClass().getSimpleName());
        }
    }

    static class RefusingDevices extends Refusing<Device> {}

    @Test
    void anInheritedMethodWithPlaceholdersIsCalledThroughItsProxy() {
        put("a", 1);
        List<String> advised = new CopyOnWriteArrayList<>();
        ProxyFactory proxy = new ProxyFactory(new RefusingDevices());
        proxy.addAdvice((MethodInterceptor) call -> {
            advised.add(call.getMethod().getName());
            return call.proceed();
        });
        application
                .withPropertyValues("site.targets=/devices/*")
                .withBean(Object.class, proxy::getProxy)
                .run(context -> {
                    assertThat(awaitState("refuseAll", "/devices/a", State.FAILED)
                                    .error())
                            .isEqualTo("not a Device");
                    assertThat(advised).contains("refuse");
                });
    }

    @Test
    void aVariableOfTheEnvironmentDisablesAReconciler() {
        application
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new SystemEnvironmentPropertySource(
                                "test-systemEnvironment", Map.of("REVTREE_RECONCILERS_REFUSEALL_ENABLED", "false"))))
                .withPropertyValues("site.targets=/devices/*", "revtree.reconcilers.refuse-all.concurrency=2")
                .withBean(RefusingDevices.class)
                .run(context -> {
                    assertThat(states(context)).isEqualTo(Map.of("refuseAll", Map.of("state", "disabled")));
                    assertThat(reconcilers.list()).isEmpty();
                });
    }

    @Test
    void aPropertyMaySpellTheNameOfItsReconcilerWithHyphens() {
        application
                .withPropertyValues("site.targets=/devices/*", "revtree.reconcilers.refuse-all.enabled=false")
                .withBean(RefusingDevices.class)
                .run(context ->
                        assertThat(states(context)).isEqualTo(Map.of("refuseAll", Map.of("state", "disabled"))));
    }

    @Test
    void lazyInitializationStartsTheReconciler() {
        put("a", 1);
        pushing.withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(context -> awaitArrival("push"));
    }

    /** Has two reconcilers whose calls wait, and a connection that Spring opens and closes in the last phase. */
    static class Connected implements SmartLifecycle {

        final Semaphore begun = new Semaphore(0);
        final CountDownLatch answer = new CountDownLatch(1);
        final List<String> events = new CopyOnWriteArrayList<>();
        private volatile boolean isOpen;

        @ConfigReconciler("/devices/*")
        void first(Target<Device> target) throws InterruptedException {
            begun.release();
            try {
                answer.await();
            } finally {
                events.add(isOpen ? "call ends" : "call ends without a connection");
            }
        }

        @ConfigReconciler("/devices/*")
        void second(Target<Device> target) throws InterruptedException {
            first(target);
        }

        @Override
        public void start() {
            isOpen = true;
        }

        @Override
        public void stop() {
            isOpen = false;
            events.add("connection closes");
        }

        @Override
        public boolean isRunning() {
            return isOpen;
        }
    }

    @Test
    void allReconcilersStopAtOnceAndFinishTheirCallsBeforeOtherBeansStop() {
        put("a", 1);
        Connected connected = new Connected();
        application
                .withPropertyValues("spring.lifecycle.timeout-per-shutdown-phase=10m")
                .withBean(Connected.class, () -> connected)
                .run(context -> {
                    connected.begun.acquire(2);
                    CompletableFuture<Void> closed =
                            CompletableFuture.runAsync(context::close, Thread.ofPlatform()::start);
                    until(() -> Thread.getAllStackTraces().keySet().stream()
                                    .filter(thread -> thread.getName().equals("revtree-closing"))
                                    .count()
                            >= 2);
                    connected.answer.countDown();
                    closed.get();
                });
        assertThat(connected.events).containsExactly("call ends", "call ends", "connection closes");
        assertThat(reconcilers.list()).hasSize(2).allMatch(status -> status.hasArrived() && status.instance() == null);
    }

    @Test
    void callsThatHangAreInterruptedWithinTheTimeOutOfTheLifecycle() {
        put("a", 1);
        Connected connected = new Connected();
        application
                .withPropertyValues(
                        "spring.lifecycle.timeout-per-shutdown-phase=200ms",
                        "revtree.reconcilers.first.timeout=1h",
                        "revtree.reconcilers.second.timeout=1h")
                .withBean(Connected.class, () -> connected)
                .run(context -> connected.begun.acquire(2));
        until(() -> connected.events.size() == 3);
        assertThat(reconcilers.list()).extracting(ReconcilerStatus::due).containsExactly(1L, 1L);
    }

    @Test
    void aStartThatFailsLaterLeavesNoInstance() {
        refuses(
                pushing.withInitializer(context -> context.addApplicationListener(event -> {
                    if (event instanceof ContextRefreshedEvent) {
                        until(() -> reconcilers.status("push").instance() != null);
                        throw new IllegalStateException("fails on purpose");
                    }
                })),
                "fails on purpose");
        assertThat(reconcilers.status("push").instance()).isNull();
    }

    static class WithoutTarget {
        @ConfigReconciler("/devices/*")
        void send(Device device) {}
    }

    static class WithFuture {
        @ConfigReconciler("/devices/*")
        CompletableFuture<Void> send(Target<Device> target) {
            return new CompletableFuture<>();
        }
    }

    static class InBackground {
        @Async
        @ConfigReconciler("/devices/*")
        void send(Target<Device> target) {}
    }

    static class OfOtherType {
        @ConfigReconciler("/devices/*")
        void send(Target<Adapter> target) {}
    }

    static class WithTakenName {
        @ConfigReconciler("/adapters/*")
        void push(Target<Adapter> target) {}
    }

    @Scope("prototype")
    static class Prototype {
        @ConfigReconciler("/devices/*")
        void send(Target<Device> target) {}
    }

    static class CheckOfNothing {
        @ConfigDriftCheck("pull")
        String drift(Target<Device> target) {
            return "";
        }
    }

    static class SecondCheck {
        @ConfigDriftCheck("push")
        String drift(Target<Device> target) {
            return "";
        }
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(WithoutTarget.class, "must return void, and take one io.revtree.reconciler.Target<M>"),
                Arguments.of(WithFuture.class, "must return void"),
                Arguments.of(InBackground.class, "must not be @Async"),
                Arguments.of(OfOtherType.class, "OfOtherType.send(io.revtree.reconciler.Target) cannot start: "),
                Arguments.of(WithTakenName.class, "both have the name push"),
                Arguments.of(Prototype.class, "the scope prototype; move the method to a singleton"),
                Arguments.of(CheckOfNothing.class, "has the name pull; the application has push"),
                Arguments.of(SecondCheck.class, "both check push"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    @Tag("ci")
    void aWrongMethodEndsTheStartAndLeavesNoInstance(Class<?> bean, String reason) {
        refuses(pushing.withBean(bean), reason);
        assertThat(reconcilers.list()).allMatch(status -> status.instance() == null);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "psuh.enabled=false | revtree.reconcilers.psuh: no method with @ConfigReconciler has the name psuh",
                "push.enable=false  | revtree.reconcilers.push.enable",
                "push.concurrency=0 | revtree.reconcilers.push: the concurrency is from 1"
            })
    void aWrongPropertyEndsTheStart(String property, String reason) {
        refuses(pushing.withPropertyValues("revtree.reconcilers." + property), reason);
        assertThat(reconcilers.list()).isEmpty();
    }
}
