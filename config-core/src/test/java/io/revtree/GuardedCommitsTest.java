package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.sample.Adapter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A guard judges the author's own change, on every way to a commit, before hooks and checks do. */
class GuardedCommitsTest extends HookedRoots {

    private ConfigBranch guarded(ConfigRoot process, String... writable) {
        Region region = process.head().region(List.of(writable));
        return process.with(CommitOptions.standard().guardedBy(new TestGuard(Region.ALL, region)));
    }

    @Test
    void everyWayToACommitIsJudgedByItsChange() {
        Sample.set(root, "1", "new");
        Sample.set(root.branch("side", "main"), "2", "new");
        ConfigBranch anna = guarded(root, "/adapters/0");
        Commit head = root.head().commit();

        for (Runnable way : List.<Runnable>of(
                () -> Sample.set(anna, "1", "anna's"),
                () -> anna.transactVoid(edit -> edit.remove("/adapters/1")),
                () -> anna.prepare(edit -> edit.remove("/adapters/1")).preview(),
                () -> anna.restore("/", "main~1"),
                () -> anna.revert("main"),
                () -> anna.cherryPick("side"),
                () -> anna.previewMerge("side"),
                () -> anna.merge("side"))) {
            assertThatThrownBy(way::run).isInstanceOf(SecurityException.class).hasMessageMatching("/adapters/[12]");
        }

        assertThat(root.head().commit()).isEqualTo(head);
        anna.transactVoid(edit -> {
            Sample.set(edit, "1", "new");
            Sample.set(edit, "0", "anna's");
        });
        assertThat(Sample.version(root, "0")).isEqualTo("anna's");
    }

    @Test
    void aMergeIsNeverAFastForward() {
        ConfigBranch side = root.branch("side", "main");
        Sample.set(side, "1", "not anna's");
        Sample.set(side, "1", "");
        Sample.set(side, "0", "anna's");

        assertThat(guarded(root, "/adapters/0").merge("side").parents()).hasSize(2);
    }

    @Test
    void aMergeThatWouldConfirmAWaitingOneIsJudgedByThatOneToo() {
        Sample.set(root.branch("side", "main"), "1", "bob's");
        root.with(CommitOptions.standard().confirmWithin(Duration.ofHours(1))).merge("side");

        assertThatThrownBy(() -> guarded(root, "/adapters/0").merge("side")).hasMessage("/adapters/1");

        assertThat(guarded(root, "/adapters/1").merge("side").parents()).hasSize(2);
    }

    @Test
    void hooksSeeNoRefusedEdit() {
        before("/adapters/1", ChangeKind.UPDATE, change -> calls.add(describe(change)));
        Sample.set(other.branch("side", "main"), "1", "new");
        ConfigBranch anna = guarded(root, "/adapters/0");

        assertThatThrownBy(() -> anna.transactVoid(edit -> Sample.set(edit, "1", "new")))
                .isInstanceOf(SecurityException.class);
        assertThatThrownBy(() -> anna.merge("side")).isInstanceOf(SecurityException.class);

        assertThat(calls).isEmpty();
    }

    @Test
    void editsOfHooksAreNotTheAuthorsAndOpenNoDoor() {
        before("/adapters/0", ChangeKind.UPDATE, change -> Sample.set(root, "1", "after " + Sample.version(change)));
        ConfigBranch anna = guarded(root, "/adapters/0");

        anna.transactVoid(edit -> Sample.set(edit, "0", "first"));
        Sample.set(anna, "0", "second");
        assertThatThrownBy(() -> anna.transactVoid(edit -> {
                    Sample.set(edit, "0", "third");
                    Sample.set(edit, "1", "anna's");
                }))
                .hasMessage("/adapters/1");

        assertThat(Sample.version(root, "1")).isEqualTo("after second");
    }

    @Test
    void theChangeIsJudgedOnTheHeadThatItLandsOn() {
        try (ConfigTransaction edit = guarded(root, "/adapters/0").begin()) {
            edit.remove("/adapters/1");
            edit.add("/adapters", Sample.adapter("1"));
            Sample.set(edit, "0", "anna's");
            Sample.set(other, "1", "bob's");
            edit.commit();
        }

        assertThat(Sample.version(root, "1")).isEqualTo("bob's");
    }

    @Test
    void aConditionCoversOnlyWhatTheAuthorSees() {
        Region own = root.head().region(List.of("/adapters/0"));
        ConfigBranch anna = root.with(CommitOptions.standard().guardedBy(new TestGuard(own, own)));
        RevisionId seen = root.head().within(own).revision("/adapters", -1);

        try (ConfigTransaction edit = anna.begin()) {
            assertThat(edit.list("/adapters", Adapter.class)).containsExactly(Sample.adapter("0"));
            edit.require("/adapters", -1, seen).require("/");
            Sample.set(edit, "0", "anna's");
            Sample.set(other, "1", "bob's");
            edit.commit();
        }

        assertThatThrownBy(() -> anna.transactVoid(edit -> edit.require("/adapters", -1, seen)))
                .isInstanceOf(MergeConflictException.class);
    }
}
