package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Adapter;
import io.revtree.store.KvStore;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Mistakes in the function of a transaction that would hand out one number twice. A serializable root is safe, and another one warns. */
class SlipsInFunctionsTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot safe = ConfigRoot.builder(store).serializable(true).create(Sample.base());
    private final ConfigRoot plain = ConfigRoot.load(store, Sample.base());

    @AfterEach
    void close() {
        plain.close();
        safe.close();
        store.close();
    }

    /** Adds a user with the number of adapters that a view has. */
    private static void allocate(ConfigView read, ConfigEditor edited, String user) {
        edited.add("/adapters", Sample.adapter(user, String.valueOf(read.count("/adapters"))));
    }

    private static Consumer<ConfigTransaction> overtakenOnce(ConfigRoot other, Consumer<ConfigTransaction> function) {
        boolean[] isFirst = {true};
        return function.andThen(tx -> {
            if (isFirst[0]) {
                isFirst[0] = false;
                allocate(other.refresh(), other, "other" + other.head().commit().sequence());
            }
        });
    }

    @Test
    void aReadThroughTheRootCounts() {
        safe.transactVoid(overtakenOnce(plain, tx -> allocate(safe, tx, "a")));
        assertThat(Sample.version(safe, "a")).isEqualTo("6");
    }

    @Test
    void aReadThroughTheRootSeesTheEditsSoFar() {
        safe.transactVoid(tx -> {
            allocate(safe, tx, "a");
            allocate(safe, tx, "b");
            tx.commit();
            assertThat(Sample.version(safe, "a") + Sample.version(safe, "b")).isEqualTo("56");
        });
    }

    @Test
    void aSeparateCommitIsReportedEvenIfTheFunctionThrows() {
        try (CapturedLog log = new CapturedLog()) {
            safe.transactVoid(tx -> {
                allocate(tx, tx, "a");
                tx.commit();
            });
            assertThat(log.text()).doesNotContain("separate commit");
            assertThatThrownBy(() -> safe.transactVoid(tx -> {
                        safe.remove("/adapters/a");
                        throw new IllegalStateException("no label is left");
                    }))
                    .hasMessage("no label is left");
            assertThat(log.text()).contains("separate commit");
        }
    }

    @Test
    void aSeparateCommitThatOutdatesAReadIsRefusedWithoutAnotherRun() {
        assertThatThrownBy(() -> safe.transactVoid(tx -> {
                    allocate(tx, tx, "a");
                    safe.transactVoid(inner -> allocate(inner, inner, "b"));
                }))
                .isInstanceOf(RejectedChangeException.class)
                .hasMessageContaining("/adapters")
                .hasMessageContaining("tx.");
        assertThat(safe.keys("/adapters")).contains("b").doesNotContain("a");

        assertThatThrownBy(() -> safe.transactVoid(tx -> Sample.set(safe, "1", Sample.version(tx, "1") + "+")))
                .isInstanceOf(RejectedChangeException.class);
        assertThat(Sample.version(safe, "1")).isEqualTo("+");
    }

    @Test
    void aSeparateCommitElsewhereMergesWithAWarning() {
        try (CapturedLog log = new CapturedLog()) {
            safe.transactVoid(tx -> {
                allocate(tx, tx, "a");
                safe.setField("/", "version", "audited");
            });
            assertThat(log.text()).containsOnlyOnce("separate commit on branch 'main'");
        }
        assertThat(safe.log()).hasSize(3);
    }

    @Test
    void closingDropsNoEditsInSilence() {
        Consumer<ConfigTransaction> closing = tx -> {
            try (tx) {
                allocate(tx, tx, "a");
            }
        };
        assertThatThrownBy(() -> safe.transactVoid(closing))
                .isInstanceOf(ClosedTransactionException.class)
                .hasMessageContaining("cancel()");
        try (CapturedLog log = new CapturedLog()) {
            safe.transactVoid(tx -> {
                try (tx) {
                    allocate(tx, tx, "a");
                    tx.cancel();
                }
            });
            safe.transactVoid(ConfigTransaction::close);
            assertThat(log.text()).doesNotContain("cancel()");
            plain.transactVoid(closing);
            assertThat(log.text()).contains("cancel()");
        }
        assertThat(safe.refresh().exists("/adapters/a")).isFalse();
    }

    @Test
    void anEditDoesNotOverwriteWhatItsOwnFunctionHasWritten() {
        assertThatThrownBy(() -> plain.transactVoid(tx -> tx.edit("/adapters/1", Adapter.class, old -> {
                    Sample.set(tx, "1", "taken");
                    return old.toBuilder().setVendor("other").build();
                })))
                .isInstanceOf(RejectedChangeException.class)
                .hasMessageContaining("/adapters/1");
    }

    @Test
    void aRootThatHasNotChosenWarnsOnceOfAnOutdatedRead() {
        try (CapturedLog log = new CapturedLog();
                ConfigRoot chosen =
                        ConfigRoot.builder(store).serializable(false).load(Sample.base())) {
            chosen.transactVoid(overtakenOnce(safe, tx -> allocate(tx, tx, "a")));
            plain.transactVoid(overtakenOnce(safe, tx -> Sample.set(tx, "1", Sample.version(tx, "2") + "+")));
            assertThat(log.text()).doesNotContain("serializable(true)");
            plain.transactVoid(overtakenOnce(safe, tx -> allocate(tx, tx, "b")));
            plain.transactVoid(overtakenOnce(safe, tx -> allocate(tx, tx, "c")));
            assertThat(log.text()).containsOnlyOnce("serializable(true)").contains("/adapters");
        }
    }
}
