package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.EarlierLibrary;
import io.revtree.campus.Switch;
import io.revtree.status.Deadline;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reconciler of release 0.3 meets waves and agents, and one of 0.4 the record of unseen fields. */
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

    private Object start(EarlierLibrary earlier, Object root, AtomicInteger calls) throws ClassNotFoundException {
        Object builder = earlier.callStatic(
                "reconciler.Reconciler", "builder", root, "push", SWITCHES, earlier.loadClass(Message.class.getName()));
        Object driver = Proxy.newProxyInstance(
                earlier,
                new Class<?>[] {earlier.loadClass(Driver.class.getName())},
                (proxy, method, arguments) -> calls.incrementAndGet());
        return closing((AutoCloseable) earlier.call(builder, "start", driver));
    }
}
