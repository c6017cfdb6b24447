package io.revtree.reconciler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.campus.Campus;
import io.revtree.status.TargetStatus.State;
import io.revtree.store.KvStore;
import io.revtree.store.StoreUnavailableException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stores that go back in time, are emptied, are away, or have a damaged object. */
class StoreAccidentsTest extends Campuses {

    private final List<String> setbacks = new CopyOnWriteArrayList<>();
    private final AtomicInteger failingReads = new AtomicInteger();

    /** The objects that contain this text are missing. */
    private volatile String lost = "no object has this";

    private final KvStore faulty = (KvStore) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {KvStore.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("readRef") && failingReads.getAndDecrement() > 0) {
                    throw new StoreUnavailableException("away");
                }
                Object answer = method.invoke(store, arguments);
                if (!method.getName().equals("readBlobs")) {
                    return answer;
                }
                Map<?, ?> blobs = new HashMap<>((Map<?, ?>) answer);
                blobs.values().removeIf(blob -> new String((byte[]) blob, StandardCharsets.ISO_8859_1).contains(lost));
                return blobs;
            });

    private ConfigRoot createPlain(int switches) {
        return closing(ConfigRoot.builder(store).follow(false).compress(false).create(campus(switches)));
    }

    private ConfigRoot load() {
        return closing(ConfigRoot.builder(faulty)
                .follow(false)
                .pollInterval(Duration.ofMillis(20))
                .observer(new ConfigObserver() {
                    @Override
                    public void storeWentBack(String evidence) {
                        setbacks.add(evidence);
                    }
                })
                .load(Campus.getDefaultInstance()));
    }

    private void setRef(String name, byte @Nullable [] value) {
        await(() -> store.compareAndSetRef(name, store.readRef(name), value));
    }

    @Test
    void recordsThatGoBackPauseTheReconcilerAndNoNumberIsGivenTwice() {
        createPlain(2);
        ConfigRoot root = load();
        List<Target<?>> given = new CopyOnWriteArrayList<>();
        start(push(root).concurrency(1), given::add);
        arrived(root);
        Map<String, byte[]> snapshot = store.listRefs("heads/");
        setVlan(root, "s0", 2);
        arrived(root);

        setRef("heads/~reconciler/push", snapshot.get("heads/~reconciler/push"));
        setRef("heads/main", snapshot.get("heads/main"));

        await(() -> setbacks.stream().anyMatch(evidence -> evidence.startsWith("the reconciler push went from call")));
        assertThat(status(root).paused()).contains("lost writes");
        root.reconcilers().resume("push");
        assertThat(arrived(root)).containsExactly("s0", "s1");
        assertThat(given.subList(3, 5)).noneMatch(Target::isCertain);
        assertThat(given).map(Target::number).isSorted().doesNotHaveDuplicates();
    }

    @Test
    @Tag("ci")
    void aLeaseThatGoesBackPausesTheReconciler() {
        createPlain(1);
        ConfigRoot root = load();
        start(root).close();
        byte[] old = store.readRef("leases/reconciler/push");
        await(start(root)::isActive);
        arrived(root);

        setRef("leases/reconciler/push", old);

        await(() -> status(root).paused() != null);
        assertThat(setbacks).singleElement().asString().contains("leases/reconciler/push");
        assertThat(status(root).due()).isOne();
    }

    @Test
    @Tag("ci")
    void nothingIsWrittenIntoAnEmptiedStore() {
        ConfigRoot root = create(1);
        Reconciler push = start(root);
        arrived(root);

        setRef("meta", null);
        store.listRefs("").keySet().forEach(name -> setRef(name, null));

        await(() -> String.valueOf(push.problem()).matches(".*lease.*no tree.*"));
        push.close();
        assertThat(store.listRefs("")).isEmpty();
        assertThat(calls()).isEmpty();
    }

    @Test
    void aWaitOutlastsAnOutageUntilItsTimeIsOver() throws InterruptedException {
        start(createPlain(1));
        ConfigRoot waiter = load();

        failingReads.set(4);
        assertThat(waiter.reconcilers().await("push", "main", HANG).isComplete())
                .isTrue();

        failingReads.set(Integer.MAX_VALUE);
        assertThatThrownBy(() -> waiter.reconcilers().await("push", "main", Duration.ofMillis(20)))
                .isInstanceOf(StoreUnavailableException.class);
        failingReads.set(0);
    }

    @Test
    void aDamagedNodeStopsOnlyItsOwnTargetAndEngagesNoBrake() {
        ConfigRoot writer = createPlain(3);
        writer.setField(path("s1"), "profile", "spoiled".repeat(5_000));
        lost = "spoiled";
        ConfigRoot root = load();
        start(push(root).pauseAfterFailures(1), target -> {});

        assertThat(awaitState(root, "s1", State.RETRYING).error()).contains(path("s1"));
        setVlan(writer, "s2", 2);
        awaitState(root, "s2", State.APPLIED);
        awaitState(root, "s0", State.APPLIED);
        assertThat(calls()).doesNotContain("s1", "-s1");

        lost = "no object has this";
        root.reconcilers().retryAll("push");
        assertThat(arrived(root)).containsOnly("s1");
    }

    @Test
    void theTargetsInADamagedChunkAreNotRemovedAndNewOnesAreFoundAfterItsRepair() {
        ConfigRoot writer = createPlain(400);
        Reconciler first = start(writer);
        arrived(writer);
        first.close();
        writer.put(
                path("s0x"), device("s0x", 1).toBuilder().setProfile("spoiled").build());
        setVlan(writer, "z", 1);
        lost = "spoiled";
        ConfigRoot root = load();
        start(root);

        awaitState(root, "z", State.APPLIED);
        assertThat(calls()).containsExactly("z");
        assertThat(status(root).problem()).contains("revtree verify");

        lost = "no object has this";
        root.reconcilers().retryAll("push");
        assertThat(arrived(root)).contains("s0x").noneMatch(call -> call.startsWith("-"));
    }
}
