package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.CommitReversal;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.merge.ThreeWayMerge;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.KvStore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The result of a revert can be computed on any commit, without a write. */
class CommitReversalTest {

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());
    private final Repository repository = root.repository();

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private Tree reverted(String head, String... revisions) {
        CommitObject onto = repository.find(head);
        return CommitReversal.of(
                        repository, Stream.of(revisions).map(repository::find).toList())
                .applyTo(repository.tree(onto), onto.schema(), onto, CommitKeys.NONE, ThreeWayMerge.UNDECIDED)
                .hash();
    }

    @Test
    void theResultIsATreeOrTheConflictsOfEachCommit() {
        for (String version : new String[] {"2.0", "3.0", "4.0"}) {
            root.update("/adapters/3", Sample.adapter("3", version));
        }
        Commit head = root.head().commit();

        assertThat(reverted("main~1", "main~2", "main~1").id())
                .isEqualTo(repository.find("main~3").root());
        assertThatThrownBy(() -> reverted("main", "main~2", "main~1"))
                .isInstanceOfSatisfying(
                        MergeConflictException.class,
                        e -> assertThat(e.conflicts())
                                .extracting(Conflict::reverted)
                                .containsExactly(
                                        root.at("main~1").commit().id(),
                                        root.at("main~2").commit().id()));
        assertThatThrownBy(() -> reverted("main")).hasMessageContaining("names no commit");
        assertThat(root.refresh().commit()).isEqualTo(head);
    }
}
