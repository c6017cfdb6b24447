package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.revtree.sample.Device;
import io.revtree.sample.Note;
import io.revtree.sample.Port;
import io.revtree.sample.thirdparty.Bootstrap;
import io.revtree.sample.thirdparty.Cluster;
import io.revtree.sample.thirdparty.Endpoint;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Watches of typed patterns. */
@Timeout(300)
class TypedWatchTest {

    private static final ContainerPath<Device> DEVICES = ContainerPath.of("/devices", Device.class);
    private static final ContainerPath<Port> PORTS = DEVICES.child("a/1").children("ports", Port.class);
    private static final NodePattern<Port> ALL_PORTS = DEVICES.each().each("ports", Port.class);

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(
            store,
            Sample.base().toBuilder()
                    .addDevices(Device.newBuilder().setId("a/1").addPorts(port(1, "")))
                    .build());
    private final BlockingQueue<TypedEvent<Port>> events = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static Port port(int number, String label) {
        return Port.newBuilder().setPortNo(number).setLabel(label).build();
    }

    /** A change without its details. */
    private record Seen(
            NodePath<?> path,
            @Nullable Message before,
            @Nullable Message after) {}

    private static <M extends Message> Seen change(NodePath<M> path, @Nullable M before, @Nullable M after) {
        return new Seen(path, before, after);
    }

    private static List<Seen> seen(TypedEvent<?> event) {
        return event.changes().stream()
                .map(change -> new Seen(
                        change.path(),
                        change.before().orElse(null),
                        change.after().orElse(null)))
                .toList();
    }

    @Test
    void theStateComesFirstAndThenEachCommit() throws InterruptedException {
        Registration _ = root.watchState(ALL_PORTS, events::add);
        root.transactVoid(tx -> {
            tx.update(PORTS.child(1), port(1, "up"));
            tx.add(PORTS, port(2, ""));
        });
        root.remove(DEVICES.child("a/1"));

        TypedEvent<Port> state = events.take();
        assertThat(state.isResync()).isTrue();
        assertThat(seen(state)).containsExactly(change(PORTS.child(1), null, port(1, "")));
        assertThat(seen(events.take()))
                .containsExactly(
                        change(PORTS.child(1), port(1, ""), port(1, "up")), change(PORTS.child(2), null, port(2, "")));
        TypedEvent<Port> removal = events.take();
        assertThat(removal.isResync()).isFalse();
        assertThat(removal.source().upTo()).isEqualTo(root.head().commit().id());
        assertThat(seen(removal))
                .containsExactly(
                        change(PORTS.child(1), port(1, "up"), null), change(PORTS.child(2), port(2, ""), null));
    }

    @Test
    void aWatchOfOneNodeContinuesAfterACommit() throws InterruptedException {
        CommitId seen = root.head().commit().id();
        root.add(PORTS, port(2, ""));
        root.update(PORTS.child(1), port(1, "up"));

        Registration _ = root.watch(PORTS.child(1), seen, events::add);

        assertThat(seen(events.take())).containsExactly(change(PORTS.child(1), port(1, ""), port(1, "up")));
    }

    @Test
    void skippedCommitsAreChangesToo() throws InterruptedException {
        root.tag("seen");
        for (int i = 0; i < 1_000; i++) {
            root.update(PORTS.child(1), port(1, "label " + i));
        }
        root.update(PORTS.child(1), port(1, "second"));

        Registration _ = root.watch(ALL_PORTS, root.at("seen").commit().id(), events::add);

        TypedEvent<Port> gap = events.take();
        assertThat(gap.source()).isInstanceOf(Skipped.class);
        assertThat(seen(gap)).containsExactly(change(PORTS.child(1), port(1, ""), port(1, "second")));
    }

    @Test
    void aProxyReportsPathsThatItTakesItself() throws InterruptedException {
        ContainerPath<Port> ports = ContainerPath.of("/ports", Port.class);
        try (ConfigProxy device = root.proxy(DEVICES.child("a/1"))) {
            Registration _ = device.watchState(ports.each(), events::add);
            device.add(ports, port(2, ""));

            assertThat(seen(events.take())).containsExactly(change(ports.child(1), null, port(1, "")));
            assertThat(seen(events.take())).containsExactly(change(ports.child(2), null, port(2, "")));
        }
    }

    @Test
    void aContainerWithoutKeysChangesByPosition() throws InterruptedException {
        ContainerPath<Note> notes = ContainerPath.of("/notes", Note.class);
        Note a = Sample.note("a");
        Note b = Sample.note("b");
        BlockingQueue<TypedEvent<Note>> all = new LinkedBlockingQueue<>();
        BlockingQueue<TypedEvent<Note>> second = new LinkedBlockingQueue<>();
        Registration _ = root.watch(notes.each(), all::add);
        Registration unusedToo = root.watch(notes.child(1), second::add);

        root.add(notes, a);
        root.add(notes, b);
        root.remove(notes.child(0));

        assertThat(seen(all.take())).containsExactly(change(notes.child(0), null, a));
        assertThat(seen(all.take())).containsExactly(change(notes.child(1), null, b));
        assertThat(seen(all.take())).containsExactly(change(notes.child(0), a, b), change(notes.child(1), b, null));
        assertThat(seen(second.take())).containsExactly(change(notes.child(1), null, b));
        assertThat(seen(second.take())).containsExactly(change(notes.child(1), b, null));
    }

    @Test
    void theChildrenOfAnElementAreNeitherReportedNorWatched() throws InterruptedException {
        Schema schema = Schema.builder(Bootstrap.getDefaultInstance())
                .child("third.party.Bootstrap.clusters")
                .child("third.party.Cluster.endpoints", "address")
                .build();
        ContainerPath<Cluster> clusters = ContainerPath.of("/clusters", Cluster.class);
        Cluster own = Cluster.newBuilder().setName("a").build();
        BlockingQueue<TypedEvent<Cluster>> heard = new LinkedBlockingQueue<>();
        try (KvStore other = Sample.store();
                ConfigRoot tree = ConfigRoot.builder(other, schema).create(Bootstrap.getDefaultInstance())) {
            Registration _ = tree.watch(clusters.each(), heard::add);
            tree.add(
                    clusters,
                    own.toBuilder().addEndpoints(Endpoint.getDefaultInstance()).build());

            assertThat(seen(heard.take())).containsExactly(change(clusters.child(0), null, own));
            assertThatThrownBy(() -> tree.watch(clusters.each().each("endpoints", Endpoint.class), event -> {}))
                    .isInstanceOf(InvalidPathException.class)
                    .hasMessageContaining("changes as a whole");
        }
    }
}
