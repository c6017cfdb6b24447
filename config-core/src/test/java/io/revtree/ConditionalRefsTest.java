package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.fault.InvalidNameException;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tags and branches that are written only if nobody else has, whenever the other process comes. */
class ConditionalRefsTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot other = ConfigRoot.create(store, Sample.base());
    private final Commit first = other.head().commit();
    private final Commit second = commit("2");
    private final Commit third = commit("3");

    private Commit commit(String version) {
        Sample.set(other, "1", version);
        return other.head().commit();
    }

    @AfterEach
    void close() {
        other.close();
        store.close();
    }

    /** Returns the result of a write, before one of whose compare-and-sets on a ref the other process does something. */
    private boolean interrupted(String ref, int before, Predicate<ConfigRoot> write, Consumer<ConfigRoot> meanwhile) {
        KvStore interrupting = new ForwardingStore(store) {
            private int count;

            @Override
            public boolean compareAndSetRef(String name, byte @Nullable [] expected, byte @Nullable [] next) {
                if (name.equals(ref) && ++count == before) {
                    meanwhile.accept(other);
                }
                return super.compareAndSetRef(name, expected, next);
            }
        };
        try (ConfigRoot root = ConfigRoot.load(interrupting)) {
            return write.test(root);
        }
    }

    @Test
    void aTagIsWrittenIfItIsAsExpected() {
        assertThat(other.compareAndSetTag("v", first.id(), "main")).isFalse();
        assertThat(other.compareAndSetTag("v", null, "main~2")).isTrue();
        assertThat(other.compareAndSetTag("v", null, "main~2")).isFalse();
        assertThat(other.compareAndSetTag("v", first.id(), "main~1")).isTrue();
        assertThat(other.compareAndDeleteTag("v", first.id())).isFalse();
        assertThat(other.compareAndDeleteTag("v", second.id())).isTrue();
        assertThat(other.tags()).isEmpty();
    }

    @Test
    void ofTwoThatExpectTheSameOneSetsTheTag() {
        for (int step = 1; step <= 2; step++) {
            for (CommitId expected : new CommitId[] {null, first.id()}) {
                String name = "v" + step + (expected == null ? "new" : "old");
                if (expected != null) {
                    other.tag(name, expected.toString());
                }
                AtomicBoolean theirs = new AtomicBoolean();

                boolean ours = interrupted(
                        "tags/" + name,
                        step,
                        root -> root.compareAndSetTag(name, expected, "main~1"),
                        root -> theirs.set(root.compareAndSetTag(name, expected, "main")));

                assertThat(ours).as(name).isNotEqualTo(theirs.get());
                assertThat(other.tags()).containsEntry(name, ours ? second : third);
            }
        }
    }

    @Test
    void aCommitAtTheLastMomentKeepsItsBranch() {
        other.branch("lab", "main");

        assertThat(interrupted(
                        "heads/lab",
                        1,
                        root -> root.compareAndDeleteBranch("lab", third.id()),
                        root -> Sample.set(root.branch("lab"), "1", "late")))
                .isFalse();

        assertThat(Maintenance.deletedBranches(other)).isEmpty();
        assertThat(other.compareAndDeleteBranch("lab", other.at("lab").commit().id()))
                .isTrue();
        assertThat(other.branches()).containsOnlyKeys("main");
        assertThatThrownBy(() -> other.compareAndDeleteBranch("main", third.id()))
                .isInstanceOf(InvalidNameException.class);
    }
}
