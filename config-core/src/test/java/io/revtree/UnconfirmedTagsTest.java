package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A commit that loses its deadline undecided gets a tag. */
class UnconfirmedTagsTest extends WaitingCommits {

    private static String tag(String commit) {
        return "unconfirmed/" + commit.substring(0, 12);
    }

    @Test
    void aRestoredBackupTagsOnlyTheCommitsThatWereWaiting() {
        bob().confirm(waitingVersion("confirmed"));
        String takenBack = waitingVersion("taken back");
        String waiting = waiting(edit -> Sample.set(edit, "1", "risky"));
        bob().rollback(takenBack);
        try (KvStore backup = Sample.store();
                KvStore restored = Sample.store()) {
            Maintenance.copy(store, backup, progress -> {});
            Maintenance.copy(backup, restored, progress -> {});

            ConfigRoot tree = open(ConfigRoot.builder(restored));
            assertThat(tree.tags()).containsOnlyKeys(tag(waiting));
            assertThat(tree.at(tag(waiting)).commit().id()).hasToString(waiting);
            assertThat(root.tags()).isEmpty();
        }
    }

    @Test
    void theRepairOfDamagedDeadlinesTagsTheWaitingCommitsAndLetsNewOnesWait() {
        String waiting = waitingVersion("risky");
        String ref = "heads/~deadlines";
        store.deleteBlobs(
                List.of(HeadRef.parse(ref, Objects.requireNonNull(store.readRef(ref)))
                        .commit()),
                store.moment());
        assertThatThrownBy(() -> Sample.set(other.with(ANNA), "1", "1")).hasMessageContaining("verify --repair");
        assertThatThrownBy(() -> bob().unconfirmed()).hasMessageContaining("verify --repair");

        assertThat(ConfigRoot.repairRecords(store, progress -> {}).faults()).isEmpty();

        assertThat(root.tags()).containsOnlyKeys(tag(waiting));
        assertThat(deadlineTags()).isEmpty();
        bob().rollback(waitingVersion("next"));
        assertThat(version()).isEqualTo("risky");
    }
}
