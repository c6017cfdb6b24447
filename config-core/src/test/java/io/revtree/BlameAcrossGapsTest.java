package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.store.KvStore;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BlameAcrossGapsTest {

    private static final String NODE = "/adapters/1";

    private final KvStore store = Sample.store();
    private final ConfigRoot root = ConfigRoot.create(store, Sample.base());

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    @Test
    void onlyTheCommitAfterAGapIsInexact() {
        root.tag("first");
        Sample.set(root, "1", "2.0");
        Sample.set(root, "2", "2.0");
        assertThat(isInexact("version", false)).isFalse();

        try (ConfigRoot other = ConfigRoot.open(store, Sample.base())) {
            other.prune(Retention.latestAndTagged());
        }

        assertThat(isInexact("version", false)).isTrue();
        assertThat(isInexact("version", true)).isTrue();
        assertThat(isInexact("id", false)).as("from the first commit").isFalse();
        Sample.set(root, "1", "3.0");
        assertThat(isInexact("version", false)).isFalse();
    }

    @Test
    void aMergeOfPrunedCommitsHasBroughtTheValueButNotSetIt() {
        Sample.set(root.branch("lab", "main"), "1", "2.0");
        Sample.set(root, "2", "2.0");
        root.merge("lab", "main");
        root.deleteBranch("lab", Duration.ZERO);

        root.prune(Retention.lastCommits(100));

        assertThat(isInexact("version", false)).isTrue();
        assertThat(isInexact("version", true)).isFalse();
    }

    @Test
    void aCommitThatWasBroughtBackWithItsAncestorsIsExact() {
        Sample.set(root, "1", "2.0");
        String setter = root.head().commit().id().toString();
        Sample.set(root, "2", "2.0");
        root.prune(Retention.latestAndTagged());

        assertThat(root.branch("rescue", setter).head().blame(NODE, FieldPath.NODE))
                .isNotEmpty()
                .noneMatch(LeafOrigin::isInexact);
    }

    private boolean isInexact(String field, boolean isFirstParent) {
        ConfigSnapshot head = root.head();
        FieldPath place = FieldPath.parse(field);
        LeafOrigin leaf = (isFirstParent ? head.firstParentBlame(NODE, place) : head.blame(NODE, place)).get(0);
        assertThat(isFirstParent ? head.firstParentBlame(NODE) : head.blame(NODE))
                .containsEntry(field, leaf.commit());
        assertThat(head.isInexact(leaf.commit(), isFirstParent)).isEqualTo(leaf.isInexact());
        return leaf.isInexact();
    }
}
