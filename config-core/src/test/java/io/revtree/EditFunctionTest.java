package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.fault.ReadOnlyFieldException;
import io.revtree.sample.Adapter;
import io.revtree.sample.Everything;
import io.revtree.sample.LogicalDevice;
import io.revtree.sample.LogicalPort;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Edits by a function of the present value, which lose no change of others. */
class EditFunctionTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.builder(store).follow(false).create(Sample.base());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static Adapter count(Adapter adapter) {
        int before = adapter.getVersion().isEmpty() ? 0 : Integer.parseInt(adapter.getVersion());
        return adapter.toBuilder().setVersion(String.valueOf(before + 1)).build();
    }

    @Test
    void theFunctionGetsTheOwnFieldsAndTheChildrenStay() {
        root.add(
                "/logical_devices",
                LogicalDevice.newBuilder()
                        .setId("ld")
                        .addPorts(LogicalPort.newBuilder().setId("p"))
                        .build());
        LogicalDevice written = root.edit("/logical_devices/ld", LogicalDevice.class, device -> {
            assertThat(device.getPortsList()).isEmpty();
            return device.toBuilder().setRootDeviceId("r").build();
        });
        assertThat(written).isEqualTo(root.get("/logical_devices/ld"));
        assertThat(written.getRootDeviceId()).isEqualTo("r");
        assertThat(root.keys("/logical_devices/ld/ports")).containsExactly("p");
    }

    @Test
    void noCountIsLostBetweenThreadsAndRoots() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try (ConfigRoot other = ConfigRoot.builder(store).follow(false).load(Voltha.getDefaultInstance())) {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                ConfigRoot mine = i % 2 == 0 ? root : other;
                boolean inTransaction = i < 2;
                all.add(threads.submit(() -> {
                    for (int n = 0; n < 10; n++) {
                        if (inTransaction) {
                            mine.transactVoid(tx -> tx.edit("/adapters/1", Adapter.class, EditFunctionTest::count));
                        } else {
                            mine.edit("/adapters/1", Adapter.class, EditFunctionTest::count);
                        }
                    }
                }));
            }
            for (Future<?> each : all) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
        root.refresh();
        assertThat(Sample.version(root, "1")).isEqualTo("40");
    }

    @Test
    void inATransactionAnyChangeOfTheSameFieldsByOthersIsAConflict() {
        try (ConfigTransaction tx = root.begin()) {
            tx.edit("/adapters/1", Adapter.class, EditFunctionTest::count);
            root.edit("/adapters/1", Adapter.class, EditFunctionTest::count);
            assertThatThrownBy(tx::commit).isInstanceOf(MergeConflictException.class);
        }
        assertThat(Sample.version(root, "1")).isEqualTo("1");
    }

    @Test
    void noCountIsLostInANodeThatDidNotExistWhenTheTransactionBegan() {
        String unset = "/inventory/everything";
        String added = "/adapters/new";
        UnaryOperator<Everything> next = counter ->
                counter.toBuilder().setAnInt32(counter.getAnInt32() + 1).build();
        Consumer<ConfigEditor> addAndCount = editor -> {
            editor.add("/adapters", Sample.adapter("new"));
            editor.edit(added, Adapter.class, EditFunctionTest::count);
        };
        try (ConfigTransaction ofUnset = root.begin();
                ConfigTransaction ofAdded = root.begin()) {
            ofUnset.edit(unset, Everything.class, next);
            addAndCount.accept(ofAdded);
            root.edit(unset, Everything.class, next);
            addAndCount.accept(root);
            assertThatThrownBy(ofUnset::commit)
                    .isInstanceOfSatisfying(
                            MergeConflictException.class,
                            e -> assertThat(e.conflicts())
                                    .extracting(Conflict::path)
                                    .containsExactly(unset));
            assertThatThrownBy(ofAdded::commit)
                    .isInstanceOfSatisfying(
                            MergeConflictException.class,
                            e -> assertThat(e.conflicts())
                                    .extracting(Conflict::path)
                                    .containsExactly(added));
        }
        root.transactVoid(tx -> tx.edit(unset, Everything.class, next));
        assertThat(root.get(unset, Everything.class).getAnInt32()).isEqualTo(2);
    }

    @Test
    void proxiesStrictEditorsAndHooksEditInTheSameWay() {
        try (ConfigProxy proxy = root.proxy("/adapters/1")) {
            proxy.edit("/", Adapter.class, EditFunctionTest::count);
            assertThat(Sample.version(root, "1")).isEqualTo("1");
            try (Registration hook = root.proxy("/adapters/2")
                    .before(
                            ChangeKind.UPDATE,
                            change -> root.edit("/adapters/1", Adapter.class, EditFunctionTest::count))) {
                assertThat(hook).isNotNull();
                Sample.set(root, "2", "new");
            }
        }
        assertThat(Sample.version(root, "1")).isEqualTo("2");
        assertThatThrownBy(() -> root.strict()
                        .edit(
                                "/",
                                Voltha.class,
                                voltha -> voltha.toBuilder()
                                        .setVersion("read-only")
                                        .build()))
                .isInstanceOf(ReadOnlyFieldException.class);
    }

    @Test
    void theFunctionCannotEditTheBranchAndItsExceptionIsPassedOn() {
        Commit head = root.head().commit();
        assertThatThrownBy(() -> root.edit("/adapters/1", Adapter.class, adapter -> {
                    root.remove("/adapters/2");
                    return adapter;
                }))
                .isInstanceOf(RejectedChangeException.class);
        assertThatThrownBy(() -> root.edit("/adapters/1", Adapter.class, adapter -> {
                    throw new IllegalStateException("no");
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("no");
        assertThatThrownBy(() -> root.edit("/adapters/1", Voltha.class, voltha -> voltha))
                .isInstanceOf(TypeMismatchException.class);
        assertThat(root.refresh().commit()).isEqualTo(head);
    }

    @Test
    void anExceptionOnAnOutdatedStateIsNotFinal() {
        Sample.set(root, "1", "sold out");
        try (ConfigRoot other = ConfigRoot.builder(store).follow(false).load(Voltha.getDefaultInstance())) {
            Sample.set(other, "1", "3");
        }
        assertThat(root.head().get("/adapters/1", Adapter.class).getVersion()).isEqualTo("sold out");
        assertThat(root.edit("/adapters/1", Adapter.class, EditFunctionTest::count)
                        .getVersion())
                .isEqualTo("4");
    }
}
