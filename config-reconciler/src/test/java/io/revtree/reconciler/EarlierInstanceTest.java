package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.EarlierLibrary;
import io.revtree.MergeChoice;
import io.revtree.Retention;
import io.revtree.campus.Switch;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.edit.StatementCheck;
import io.revtree.status.Deadline;
import io.revtree.status.Rollout;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reconcilers of earlier releases meet the records of this one. */
@Tag("ci")
class EarlierInstanceTest extends Campuses {

    @Test
    void itNeitherCallsNorConfirmsPastTheWavesAndWorksAgainWithoutThem() throws Exception {
        ConfigRoot root = create(2);
        EarlierLibrary earlier = closing(new EarlierLibrary("0.3"));
        Object old = closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store));
        AtomicInteger oldCalls = new AtomicInteger();
        Object instance = start(earlier, old, oldCalls);
        arrived(root);

        Reconciler staged = start(push(root).waves("1").soak(Duration.ofHours(1)), target -> {});
        root.with(CommitOptions.standard().deadline(new Deadline(Duration.ofHours(2), "push")))
                .setField(path("s0"), "vlan", 2);
        await(() -> earlier.call(instance, "problem").toString().contains("requires rollouts"));
        earlier.call(instance, "close");
        assertThat(arrived(root)).containsExactly("s0");
        setVlan(root, "s1", 2);

        Object confirmations = earlier.call(old, "confirmations");
        earlier.loadClass("io.revtree.status.Confirmations").getMethod("settle").invoke(confirmations);
        earlier.pruneAndCollect(old, Duration.ZERO);
        assertThatThrownBy(() -> start(earlier, old, oldCalls)).hasMessageContaining("requires rollouts");
        assertThat(oldCalls).hasValue(2);
        assertThat(root.confirmations().unconfirmed()).hasSize(1);
        assertThat(status(root, "s1").held()).isNotNull();
        assertThat(root.verify().faults()).isEmpty();

        staged.close();
        start(push(root).waves("none"), target -> {}).close();
        start(earlier, old, oldCalls);
        setVlan(root, "s0", 3);
        arrived(root);
        assertThat(oldCalls).hasValueGreaterThan(2);
    }

    @Test
    void itRecognisesAMoveInARevertOfSeveralCommits() throws Exception {
        ConfigRoot root = create(1);
        root.move(path("s0"), path("a"));
        root.setField(path("a"), "profile", "lab");
        EarlierLibrary earlier = closing(new EarlierLibrary("0.5"));
        Object old = closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store));
        Method movedTo = earlier.loadClass(Target.class.getName()).getMethod("movedTo");
        List<String> destinations = new CopyOnWriteArrayList<>();
        startDriver(
                earlier, old, target -> destinations.add(String.valueOf(movedTo.invoke(target))), builder -> builder);
        arrived(root);
        destinations.clear();

        var _ = root.prepareRevert(List.of("main~1", "main"), conflict -> MergeChoice.LEAVE)
                .submit();

        arrived(root);
        assertThat(destinations).containsExactly(path("s0"), "null");
    }

    @Test
    void itStopsAtACanaryForEachKindAndWorksAgainWithoutIt() throws Exception {
        ConfigRoot root = create(2);
        start(push(root).waves("1"), target -> {}).close();
        EarlierLibrary earlier = closing(new EarlierLibrary("0.5"));
        Object old = closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store));
        AtomicInteger oldCalls = new AtomicInteger();
        Object instance = start(earlier, old, oldCalls);
        arrived(root);
        oldCalls.set(0);

        start(push(root).waves("1").canaryPer("vlan"), target -> {}).close();
        setVlan(root, "s0", 2);
        await(() -> earlier.call(instance, "problem").toString().contains("requires canary_kinds"));
        earlier.call(instance, "close");
        earlier.pruneAndCollect(old, Duration.ZERO);

        assertThatThrownBy(() -> start(earlier, old, oldCalls)).hasMessageContaining("requires canary_kinds");
        assertThat(oldCalls).hasValue(0);
        assertThat(root.verify().faults()).isEmpty();

        start(push(root).waves("1"), target -> {}).close();
        start(earlier, old, oldCalls);
        setVlan(root, "s1", 3);
        arrived(root);
        assertThat(oldCalls).hasPositiveValue();
    }

    @Test
    void itMakesNoCallWithoutKnowingTheIdentity() throws Exception {
        ConfigRoot root = create(1);
        start(push(root).identity("vlan"), target -> {}).close();
        EarlierLibrary earlier = closing(new EarlierLibrary("0.4"));
        Object old = closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store));
        earlier.pruneAndCollect(old, Duration.ZERO);

        assertThatThrownBy(() -> start(earlier, old, new AtomicInteger())).hasMessageContaining("requires identity");
        assertThat(root.verify().faults()).isEmpty();
    }

    @Test
    void itNeitherWritesNorCallsOnceNodesInherit() throws Exception {
        ConfigRoot root = create(1);
        EarlierLibrary earlier = closing(new EarlierLibrary("0.4"));
        Object old = closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store));
        AtomicInteger oldCalls = new AtomicInteger();
        Object instance = start(earlier, old, oldCalls);
        arrived(root);

        closing(ConfigRoot.builder(
                                store,
                                root.head().schema().toBuilder()
                                        .inherits("campus.Switch", "..")
                                        .build())
                        .load())
                .upgradeSchema("inherit");
        setVlan(root, "s0", 2);

        await(() -> earlier.call(instance, "problem").toString().contains("requires inheritance"));
        assertThatThrownBy(() -> earlier.call(old, "setField", "/", "note", "x"))
                .hasMessageContaining("requires inheritance");
        assertThat(oldCalls).hasValue(1);
    }

    @Test
    void itServesNoAgentsThatExpectTheNativeForm() throws Exception {
        ConfigRoot root = create(1);
        push(root).nativeForm(true).registerForAgents(List.of(), false);
        EarlierLibrary earlier = closing(new EarlierLibrary("0.4"));
        Object old =
                earlier.call(closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store)), "reconcilers");

        assertThatThrownBy(() -> earlier.call(old, "retry", "push", "/")).hasMessageContaining("native");
        assertThat(root.verify().faults()).isEmpty();
        push(root).nativeForm(false).registerForAgents(List.of(), false);
        assertThat(earlier.call(old, "retry", "push", "/")).isEqualTo(1L);
    }

    @Test
    void itCannotEndTheHoldOfAnUnknownCall() throws Exception {
        ConfigRoot root = create(1);
        push(root).registerForAgents(List.of(), false);
        var foreign = new AgentStatement(Long.MAX_VALUE, "0".repeat(64), "", "", false, false, 0);
        Objects.requireNonNull(Bridge.CORE.ledgerForAgents(root, "push"))
                .edit(
                        false,
                        edit -> edit.agents()
                                .statements()
                                .record(
                                        new StatementCheck.Finding(path("s0"), foreign, false, 0),
                                        () -> Stream.of(path("s0"))));
        EarlierLibrary earlier = closing(new EarlierLibrary("0.4"));
        Object old =
                earlier.call(closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store)), "reconcilers");

        assertThatThrownBy(() -> earlier.call(old, "retryAll", "push")).hasMessageContaining("disputes");
        assertThat(root.reconcilers().retryAll("push")).isEqualTo(1);
        assertThat(earlier.call(old, "retry", "push", "/")).isEqualTo(1L);
    }

    @Test
    void itDoesNotDriveTheTargetsOfAgents() throws Exception {
        ConfigRoot root = create(2);
        push(root).registerForAgents(List.of(), false);
        EarlierLibrary earlier = closing(new EarlierLibrary("0.3"));
        Object old = closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store));

        earlier.pruneAndCollect(old, Duration.ZERO);

        assertThatThrownBy(() -> start(earlier, old, new AtomicInteger())).hasMessageContaining("requires agents");
        assertThat(root.reconcilers().status("push").notFetched()).isEqualTo(2);
        assertThat(root.verify().faults()).isEmpty();
    }

    @Test
    void itKeepsTheUnseenFieldsOfTheTargetsThatItDoesNotCall() throws Exception {
        ConfigRoot root = create(2);
        EarlierLibrary earlier = closing(new EarlierLibrary("0.4"));
        root.setField(path("s0"), "profile", "lab");
        Reconciler blind =
                closing(Reconciler.builder(lacking(Switch.getDescriptor(), "profile"), "push", SWITCHES, Message.class)
                        .start(target -> {}));
        arrived(root);
        blind.close();

        setVlan(root, "s1", 2);
        Object instance = start(
                earlier, closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store)), new AtomicInteger());
        arrived(root);
        earlier.call(instance, "close");
        start(root);

        assertThat(nextCall()).isEqualTo("s0");
        assertThat(arrived(root)).isEmpty();
        assertThat(root.verify().faults()).isEmpty();
    }

    @Test
    void itKeepsItsWavesBesideAStandbyAndStopsAfterTheTakeover() throws Exception {
        ConfigRoot root = create(3);
        EarlierLibrary earlier = closing(new EarlierLibrary("0.4"));
        Object old = closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store));
        AtomicInteger oldCalls = new AtomicInteger();
        Object instance = start(
                earlier,
                old,
                oldCalls,
                builder -> earlier.call(earlier.call(builder, "waves", "1"), "soak", Duration.ofHours(1)));
        await(() -> status(root).applied() == 1);

        start(root);
        root.reconcilers().pause("push", "anna");
        root.reconcilers().resume("push");
        root.prune(Retention.lastCommits(5));
        assertThatThrownBy(() -> root.reconcilers().retryAll("push")).hasMessageContaining("release 0.4 still runs");
        Object standby = start(earlier, old, oldCalls);
        earlier.call(standby, "close");
        earlier.call(instance, "close");
        await(() ->
                Objects.requireNonNull(status(root).rollouts()).open().get(0).phase() == Rollout.Phase.SOAKING);

        assertThatThrownBy(() -> start(earlier, old, oldCalls)).hasMessageContaining("requires waves");
        assertThat(oldCalls).hasValue(1);
        assertThat(status(root).applied()).isOne();
        earlier.pruneAndCollect(old, Duration.ZERO);
        root.reconcilers().passWave("push", 1, 1);
        assertThat(arrived(root)).containsExactlyInAnyOrder("s1", "s2");
        assertThat(root.verify().faults()).isEmpty();
    }

    @Test
    void itCarriesOnARolloutOfThisBuildAndHandsItBack() throws Exception {
        ConfigRoot root = create(3);
        Reconciler first = start(push(root).waves("1,2").soak(Duration.ofHours(1)), target -> {});
        awaitSoak(root, 1);
        first.close();

        EarlierLibrary earlier = closing(new EarlierLibrary("0.5"));
        Object old = closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store));
        AtomicInteger oldCalls = new AtomicInteger();
        Object instance = start(earlier, old, oldCalls);
        root.reconcilers().passWave("push", 1, 1);
        awaitSoak(root, 2);
        earlier.call(instance, "close");
        earlier.pruneAndCollect(old, Duration.ZERO);
        assertThat(oldCalls).hasValue(1);

        start(root);
        root.reconcilers().passWave("push", 1, 2);
        assertThat(arrived(root)).containsExactly("s0", "s2");
        assertThat(root.verify().faults()).isEmpty();
    }

    private void awaitSoak(ConfigRoot root, int applied) throws Exception {
        await(() -> status(root).applied() == applied
                && Objects.requireNonNull(status(root).rollouts()).open().stream()
                        .anyMatch(rollout -> rollout.phase() == Rollout.Phase.SOAKING));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5"})
    void itEditsTheRecordsOfAgentsWithoutWavesAndKeepsTheirSightings(String version) throws Exception {
        ConfigRoot root = create(2);
        push(root).registerForAgents(List.of(), false);
        root.reconcilers().retry("push", path("s0"));
        EarlierLibrary earlier = closing(new EarlierLibrary(version));
        Object old = closing((AutoCloseable) earlier.callStatic("ConfigRoot", "load", store));

        assertThat(earlier.call(earlier.call(old, "reconcilers"), "retry", "push", "/"))
                .isEqualTo(2L);
        earlier.pruneAndCollect(old, Duration.ZERO);

        assertThat(status(root).absent()).isEqualTo(2);
        assertThat(root.verify().faults()).isEmpty();
    }

    private Object start(EarlierLibrary earlier, Object root, AtomicInteger calls) throws ClassNotFoundException {
        return start(earlier, root, calls, builder -> builder);
    }

    private Object start(EarlierLibrary earlier, Object root, AtomicInteger calls, UnaryOperator<Object> options)
            throws ClassNotFoundException {
        return startDriver(earlier, root, target -> calls.incrementAndGet(), options);
    }

    /** A driver for the targets of an earlier release. */
    private interface EarlierDriver {
        Object apply(Object target) throws ReflectiveOperationException;
    }

    private Object startDriver(EarlierLibrary earlier, Object root, EarlierDriver calls, UnaryOperator<Object> options)
            throws ClassNotFoundException {
        Object builder = earlier.callStatic(
                "reconciler.Reconciler", "builder", root, "push", SWITCHES, earlier.loadClass(Message.class.getName()));
        Object driver = Proxy.newProxyInstance(
                earlier,
                new Class<?>[] {earlier.loadClass(Driver.class.getName())},
                (proxy, method, arguments) -> calls.apply(arguments[0]));
        return closing((AutoCloseable) earlier.call(options.apply(builder), "start", driver));
    }
}
