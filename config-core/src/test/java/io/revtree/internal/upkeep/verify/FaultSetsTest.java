package io.revtree.internal.upkeep.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitId;
import io.revtree.Verification;
import io.revtree.store.BlobId;
import org.junit.jupiter.api.Test;

/** Tests sets of faults and the commits that lead to them. */
class FaultSetsTest {

    private final FaultSets sets = new FaultSets();

    private static BlobId commit(long number) {
        return BlobId.of(1, 2, 3, number);
    }

    @Test
    void aCommitCountsForEachOfItsFaultsInWhateverOrderTheyWereFound() {
        int both = sets.union(sets.of(1), sets.of(2));
        assertThat(sets.union(sets.of(2), sets.of(1))).isEqualTo(both);
        assertThat(sets.union(both, sets.of(1))).isEqualTo(both);
        assertThat(sets.union(both, FaultSets.NONE)).isEqualTo(both);
        sets.addUnreadable(both, commit(1));
        sets.addUnreadable(sets.of(2), commit(2));
        sets.addUnreadable(FaultSets.NONE, commit(3));

        assertThat(sets.commits(1).listed()).containsExactly(new CommitId(commit(1)));
        assertThat(sets.commits(2).listed())
                .containsExactlyInAnyOrder(new CommitId(commit(1)), new CommitId(commit(2)));
        assertThat(sets.commits(3).count()).isZero();
        assertThat(sets.commits(3).newest()).isNull();
    }

    @Test
    void commitsAreStillCountedWhenNoMoreAreListed() {
        int faults = 150;
        for (int fault = 0; fault < faults; fault++) {
            for (int i = 0; i <= Verification.Fault.HARMED_MAX; i++) {
                sets.addUnreadable(sets.of(fault), commit(i));
            }
        }
        long listed = 0;
        for (int fault = 0; fault < faults; fault++) {
            assertThat(sets.commits(fault).count()).isEqualTo(Verification.Fault.HARMED_MAX + 1);
            listed += sets.commits(fault).listed().size();
        }
        assertThat(sets.commits(0).listed()).hasSize(Verification.Fault.HARMED_MAX);
        assertThat(listed).isEqualTo(100_000);
        assertThat(sets.isCut()).isFalse();
    }

    @Test
    void reportsThatSetsAreMissingWhenThereAreTooMany() {
        int set = FaultSets.NONE;
        int fault = 0;
        while (!sets.isCut()) {
            set = sets.union(set, sets.of(fault));
            fault++;
        }
        assertThat(fault).isBetween(1_000, 3_000);
        sets.addUnreadable(sets.of(0), commit(1));
        assertThat(sets.commits(0).count()).isEqualTo(1);
    }
}
