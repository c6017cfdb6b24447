package io.revtree.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.RevisionId;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The commits of each branch and the tree of each commit, read from a tree and checked against each other. */
final class CommitLogs implements Effect.States {

    private final String what;
    private final Map<String, List<Commit>> branches = new HashMap<>();
    private final Map<CommitId, Commit> commits = new HashMap<>();
    private final Map<CommitId, Value> trees = new HashMap<>();

    CommitLogs(String what) {
        this.what = what;
    }

    /** Reads everything. Throws an AssertionError for the first contradiction. */
    void read(ConfigRoot root) {
        root.branches().keySet().forEach(branch -> branches.put(branch, log(root, branch)));
        assertThat(commits.values().stream().map(Commit::transactionId))
                .as("%s: transactions in the logs", what)
                .doesNotHaveDuplicates();
        checkRevisions(root);
    }

    private List<Commit> log(ConfigRoot root, String branch) {
        List<Commit> log;
        try (Stream<Commit> newestFirst = root.branch(branch).refresh().log()) {
            log = new ArrayList<>(newestFirst.toList());
        }
        Collections.reverse(log);
        Commit before = null;
        for (Commit commit : log) {
            if (before == null) {
                assertThat(commit.parents()).as("%s: the first commit", what).isEmpty();
                assertThat(commit.sequence()).as("%s: the first commit", what).isZero();
            } else {
                assertThat(commit.parents())
                        .as("%s: parents of %s", what, commit)
                        .startsWith(before.id())
                        .hasSizeLessThan(3);
                assertThat(commit.sequence()).as("%s: %s", what, commit).isEqualTo(before.sequence() + 1);
                assertThat(commit.time()).as("%s: %s", what, commit).isAfterOrEqualTo(before.time());
            }
            before = commit;
            if (commits.put(commit.id(), commit) == null) {
                Voltha tree = root.at(commit.id().toString()).getDeep("/", Voltha.class);
                Value known = commit.parents().isEmpty()
                        ? null
                        : trees.get(commit.parents().get(0));
                trees.put(commit.id(), Value.node(tree).sharing(known));
            }
        }
        return log;
    }

    /** Checks that equal trees have equal revisions whatever their history, and different trees different ones. */
    private void checkRevisions(ConfigRoot root) {
        Map<Value, RevisionId> revisions = new HashMap<>();
        commits.forEach((id, commit) -> assertThat(revisions.computeIfAbsent(of(id), tree -> commit.revision()))
                .as("%s: the revision of %s", what, commit)
                .isEqualTo(commit.revision()));
        assertThat(revisions.values()).as("%s: revisions", what).doesNotHaveDuplicates();
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot again = ConfigRoot.create(store, root.getDeep("/"))) {
            assertThat(again.head().revision())
                    .as("%s: the revision of an equal tree that was built anew", what)
                    .isEqualTo(root.head().revision());
        }
    }

    /** Returns the commits of each branch, the first one first. */
    Map<String, List<Commit>> byBranch() {
        return branches;
    }

    /** Returns whether a commit is in the log of a branch. */
    boolean has(String branch, CommitId commit) {
        return Objects.requireNonNull(branches.get(branch)).stream()
                .anyMatch(each -> each.id().equals(commit));
    }

    /** Returns whether a commit is in any log. */
    boolean has(CommitId commit) {
        return commits.containsKey(commit);
    }

    Commit commit(CommitId id) {
        return logged(commits, id);
    }

    private <V> V logged(Map<CommitId, V> values, CommitId commit) {
        V value = values.get(commit);
        if (value == null) {
            throw new AssertionError(what + ": no log has commit " + commit);
        }
        return value;
    }

    @Override
    public Value of(CommitId commit) {
        return logged(trees, commit);
    }

    @Override
    public List<CommitId> parents(CommitId commit) {
        return commit(commit).parents();
    }
}
