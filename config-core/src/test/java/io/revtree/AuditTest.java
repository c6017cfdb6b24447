package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.sample.Adapter;
import io.revtree.sample.Device;
import io.revtree.sample.Port;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A typed path means the same nodes in each call, and one query gives an audit its rows. */
class AuditTest {

    private static final ContainerPath<Device> DEVICES = ContainerPath.of("/devices", Device.class);
    private static final NodePath<Device> A = DEVICES.child("a/1");
    private static final ContainerPath<Port> PORTS = A.children("ports", Port.class);

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private ConfigBranch as(String author, String message) {
        return root.with(CommitOptions.standard().author(author).message(message));
    }

    private static Port port(int number) {
        return Port.newBuilder().setPortNo(number).build();
    }

    private void fill() {
        as("anna", "add a").add(DEVICES, Device.newBuilder().setId("a/1").build());
        as("anna", "add b").add(DEVICES, Device.newBuilder().setId("b").build());
        as("bo", "port 1").add(PORTS, port(1));
        as("bob", "port 2").add(PORTS, port(2));
        as("bo", "enable a").setField(A, "admin_up", true);
        Sample.set(as("bo", "other"), "1", "x");
    }

    private static List<String> messages(Stream<? extends TypedEvent<?>> events) {
        return events.map(event -> event.commit().message()).toList();
    }

    @Test
    void deepAddsTheDescendants() {
        fill();

        assertThat(messages(root.history(A))).containsExactly("enable a", "add a");
        assertThat(messages(root.history(A.deep()))).containsExactly("enable a", "port 2", "port 1", "add a");
        assertThat(messages(root.history(DEVICES.each()))).containsExactly("enable a", "add b", "add a");
        assertThat(messages(root.history(DEVICES.each().each("ports", Port.class))))
                .containsExactly("port 2", "port 1");
        assertThat(root.log(A.deep()).map(Commit::message)).isEqualTo(messages(root.history(A.deep())));
        assertThat(root.get(A.deep())).isEqualTo(root.getDeep(A));
        assertThat(root.list(DEVICES.deep()).getFirst()).isEqualTo(root.getDeep(A));
    }

    @Test
    void theLogTakesWildcards() {
        fill();

        assertThat(root.log("/devices/*/ports/*").map(Commit::message)).containsExactly("port 2", "port 1");
        assertThat(root.log(DEVICES.each().toString()).map(Commit::message))
                .contains("add a", "add b")
                .doesNotContain("other");
    }

    @Test
    void theHistoryOfAContainerHasTheChangesOfItsChildren() {
        fill();

        assertThat(root.history("/devices"))
                .hasSize(3)
                .isEqualTo(root.history("/devices/*").toList());
        assertThat(root.history(DEVICES).toList())
                .isEqualTo(root.history(DEVICES.each()).toList());
    }

    @Test
    void aDeepChangeHasTheWholeNodeAndItsDetails() throws InterruptedException {
        fill();
        BlockingQueue<TypedEvent<Device>> events = new LinkedBlockingQueue<>();
        Registration _ = root.watch(DEVICES.each().deep(), events::add);
        Device before = root.getDeep(A);

        root.remove(PORTS.child(1));

        TypedChange<Device> change = events.take().changes().getFirst();
        assertThat(change.path().key()).isEqualTo("a/1");
        assertThat(change.before()).contains(before);
        assertThat(change.after()).contains(root.getDeep(A));
        assertThat(change.details())
                .extracting(ConfigChange::path)
                .containsExactly(PORTS.child(1).toString());
        assertThat(root.history(A.deep()).findFirst().orElseThrow().changes()).containsExactly(change);
    }

    @Test
    void pagesHaveTheFiltersOfTheLogAndStayStill() {
        fill();
        LogQuery byBo = LogQuery.ALL.withAuthors("bo");

        TypedEvent.Page<Device> first = root.history(A.deep(), byBo, 1);
        as("bo", "later").add(PORTS, port(3));
        TypedEvent.Page<Device> second =
                root.at(Objects.requireNonNull(first.next()).id()).history(A.deep(), byBo, 5);

        assertThat(messages(first.events().stream())).containsExactly("enable a");
        assertThat(messages(second.events().stream())).containsExactly("port 1");
        assertThat(second.next()).isNull();
        assertThat(messages(root.history(byBo.withPath(PORTS)))).containsExactly("later", "port 1");
    }

    @Test
    void aTypedPathAndACommitIdServeWhereTextsDo() {
        fill();
        CommitId enabled = Objects.requireNonNull(root.blame(A).get("admin_up")).id();

        Commit reverted = root.revert(enabled);
        assertThat(root.diff(enabled, reverted.id()).changes(DEVICES.each()))
                .extracting(TypedChange::path)
                .containsExactly(A);
        root.restore(A, enabled);

        assertThat(root.at(enabled).commit().message()).isEqualTo("enable a");
        assertThat(root.get(A).getAdminUp()).isTrue();
    }

    @Test
    void restoreTouchesTheDescendantsOnlyWithDeep() {
        fill();
        root.tag("good");
        root.setField(A, "admin_up", false);
        root.restore(A, "good");
        assertThat(root.get(A).getAdminUp()).isTrue();

        root.add(PORTS, port(3));
        assertThatThrownBy(() -> root.restore(A, "good")).hasMessageContainingAll("deep()", "update(");
        root.transactVoid(tx -> {
            tx.remove(PORTS.child(1));
            assertThatThrownBy(() -> tx.restore(A, "good")).isInstanceOf(RejectedChangeException.class);
            tx.add(PORTS, port(1));
        });
        assertThat(root.count(PORTS)).isEqualTo(3);

        root.restore(A.deep(), "good");
        assertThat(root.count(PORTS)).isEqualTo(2);

        root.remove(A);
        root.restore(A, "good");
        assertThat(root.getDeep(A)).isEqualTo(root.at("good").getDeep(A));
    }

    @Test
    void commitsFromBeforeAConversionReadAsTheProgramsClasses() {
        FileDescriptorSet.Builder files = Schema.of(Voltha.getDefaultInstance()).files().toBuilder();
        files.getFileBuilder(files.getFileCount() - 1)
                .getMessageTypeBuilder(Device.getDescriptor().getIndex())
                .getFieldBuilder(
                        Device.getDescriptor().findFieldByName("parent_port_no").getIndex())
                .setType(FieldDescriptorProto.Type.TYPE_STRING);
        Schema older = Schema.of(files.build(), "sample.Voltha");
        String json = "{adapters: [{id: x}], devices: [{id: 'a/1', parentPortNo: '7'}, {id: b, parentPortNo: seven}]}";
        try (KvStore migrated = Sample.store()) {
            ConfigRoot.builder(migrated, older)
                    .create(MigratedTrees.message(older.root(), json))
                    .close();
            try (ConfigRoot shell = ConfigRoot.load(migrated)) {
                shell.tag("first");
                shell.setField(A.toString(), "parent_port_no", "8");
                shell.remove("/devices/b");
                shell.migrate(Migration.to(Schema.of(Voltha.getDefaultInstance())));
            }

            try (ConfigRoot program = ConfigRoot.load(migrated, Voltha.getDefaultInstance())) {
                ConfigSnapshot first = program.at("first");
                assertThat(first.get("/adapters/x", Adapter.class).getId()).isEqualTo("x");
                assertThat(first.get(A).getParentPortNo()).isEqualTo(7);
                assertThat(program.history(A)
                                .map(event -> event.changes()
                                        .getFirst()
                                        .after()
                                        .orElseThrow()
                                        .getParentPortNo()))
                        .containsExactly(8, 7);
                TypedChange<Device> removal = program.history(DEVICES.child("b"))
                        .findFirst()
                        .orElseThrow()
                        .changes()
                        .getFirst();
                assertThat(removal.unfit()).containsExactly("parent_port_no");
                assertThatThrownBy(removal::before).hasMessageContaining("details()");
                assertThat(removal.details().getFirst().before()).asString().contains("seven");
                assertThatThrownBy(() -> first.get(DEVICES.child("b")))
                        .isInstanceOf(TypeMismatchException.class)
                        .hasMessageContainingAll("/devices/b", "parent_port_no");
            }
        }
    }

    @Test
    void theHistoryOfAQuietNodeDoesNotReadEveryCommit() {
        fill();
        for (int i = 0; i < 2_000; i++) {
            Sample.set(root, "1", "v" + i);
        }
        root.collectGarbage();

        try (ConfigRoot cold = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            assertThat(cold.history(A.deep())).hasSize(4);
            assertThat(cold.statistics().cacheMisses()).isLessThan(600);
        }
    }
}
