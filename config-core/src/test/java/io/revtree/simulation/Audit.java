package io.revtree.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.RevisionNotFoundException;
import io.revtree.histories.Checker;
import io.revtree.histories.Journal;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.WriterQueueRef;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Final checks of a run. A new root reads the tree twice: first with everything that was ever written, as if nothing
 * had been pruned, collected or deleted, then as it is.
 */
final class Audit {

    private static final Duration LATER = Duration.ofDays(1);

    private final String what;
    private final Plan plan;
    private final SimulatedState state;
    private final Journal journal;
    private final ExpectedRefs expectedRefs;
    private final Instant now;

    Audit(String what, Plan plan, SimulatedState state, Journal journal, ExpectedRefs expectedRefs, Instant now) {
        this.what = what;
        this.plan = plan;
        this.state = state;
        this.journal = journal;
        this.expectedRefs = expectedRefs;
        this.now = now;
    }

    void check() {
        assertThat(journal.failures())
                .as("%s: commits that never ended", what)
                .noneMatch(fault -> fault.contains("CommitWithdrawn"));
        try (KvStore everything = store(state.everWritten(), refsOfAllTimes());
                ConfigRoot truth = ConfigRoot.load(everything, Voltha.getDefaultInstance())) {
            new Checker(what, false, List.of(journal)).accepting(this::excuses).check(truth);
            expectedRefs.observers().forEach(observer -> observer.check(what, truth));
            Map<BlobId, byte[]> blobs = new TreeMap<>();
            state.ids().forEach(id -> blobs.put(id, state.blob(id)));
            try (KvStore there = store(blobs, state.refs());
                    ConfigRoot root = ConfigRoot.builder(there)
                            .clock(Clock.fixed(now.plus(LATER), ZoneOffset.UTC))
                            .load(Voltha.getDefaultInstance())) {
                checkRefs(root, truth);
                checkLogs(root, truth);
                checkWhole(root);
                checkCollected(there, root);
            }
        }
    }

    private boolean excuses(String branch, String fault) {
        boolean deleted = fault.equals("RevisionNotFoundException") && expectedRefs.mayHaveEnded(branch);
        boolean pruned = fault.equals("PrunedRevisionException") && plan.cleaning();
        return AuditExemption.DELETED_BRANCH.excuses(deleted) || AuditExemption.PRUNED_BASE.excuses(pruned);
    }

    private SortedMap<String, byte[]> refsOfAllTimes() {
        SortedMap<String, byte[]> refs = new TreeMap<>(state.lastHeads());
        byte[] meta = state.ref(StoreMeta.REF);
        if (meta == null) {
            throw new AssertionError(what + ": there is no tree");
        }
        refs.put(StoreMeta.REF, meta);
        return refs;
    }

    private static KvStore store(Map<BlobId, byte[]> blobs, SortedMap<String, byte[]> refs) {
        KvStore store = KvStores.open("memory:");
        store.writeBlobs(blobs);
        refs.forEach((name, value) ->
                assertThat(store.compareAndSetRef(name, null, value)).isTrue());
        return store;
    }

    private void checkRefs(ConfigRoot root, ConfigRoot truth) {
        Set<String> branches = root.branches().keySet();
        for (String branch : expectedRefs.begun()) {
            assertThat(branches.contains(branch) || !expectedRefs.mustBe(branch))
                    .as("%s: branch %s, which was created, exists", what, branch)
                    .isTrue();
            assertThat(branches.contains(branch) && expectedRefs.hasEnded(branch))
                    .as("%s: branch %s, which was deleted, exists", what, branch)
                    .isFalse();
        }
        SortedMap<String, Commit> tags = root.tags();
        assertThat(expectedRefs.tags())
                .as("%s: tags that some thread set", what)
                .containsAll(tags.keySet());
        for (String tag : expectedRefs.tags()) {
            Commit named = tags.get(tag);
            CommitId commit = named == null ? null : named.id();
            assertThat(expectedRefs.mayName(tag, commit))
                    .as("%s: that tag %s names %s", what, tag, commit)
                    .isTrue();
            if (commit != null) {
                assertThat(root.at(tag).getDeep("/"))
                        .as("%s: the tree at %s", what, tag)
                        .isEqualTo(truth.at(commit.toString()).getDeep("/"));
            }
        }
    }

    /** Checks that each log has gaps only where prunes may have made them. */
    private void checkLogs(ConfigRoot root, ConfigRoot truth) {
        for (String branch : root.branches().keySet()) {
            List<Commit> log = root.branch(branch).log().toList();
            List<Commit> all = truth.branch(branch).log().toList();
            assertThat(all).as("%s: the log of %s", what, branch).containsSubsequence(log);
            // A branch that was fast-forwarded or created at another branch has the history of that one, with its
            // cuts.
            boolean ownLine = !journal.hasMerges() && !expectedRefs.mayHaveBegun(branch);
            int promised = (int) Math.min(all.size(), expectedRefs.keptLeast());
            boolean isWhole = log.size() >= promised && log.subList(0, promised).equals(all.subList(0, promised));
            int kept = !isWhole && AuditExemption.FOREIGN_CUTS.excuses(!ownLine) ? 1 : promised;
            assertThat(log)
                    .as("%s: the log of %s, from which only prunes to %d may have removed commits", what, branch, kept)
                    .startsWith(all.subList(0, kept).toArray(Commit[]::new));
            if (!expectedRefs.mayBePruned()) {
                assertThat(log).as("%s: the log of %s", what, branch).isEqualTo(all);
            }
        }
    }

    private void checkWhole(ConfigRoot root) {
        assertThat(Maintenance.verify(root).faults())
                .as("%s: faults that verify finds", what)
                .isEmpty();
    }

    /** Checks that a collection after all grace periods leaves exactly what refs reach. */
    private void checkCollected(KvStore store, ConfigRoot root) {
        if (plan.cleaning()) {
            Object _ = root.prune(Retention.lastCommits(2).grace(Duration.ZERO));
        }
        Object _ = root.collectGarbage();
        assertThat(store.listRefs(""))
                .as("%s: refs after a collection", what)
                .allSatisfy((ref, value) ->
                        assertThat(WriterQueueRef.isQueue(ref, value)).isFalse());
        Set<BlobId> left = new HashSet<>(store.scanBlobs().toList());
        Set<BlobId> reached = new ReachableObjects()
                .of(
                        new TreeMap<>(store.listRefs("")),
                        true,
                        id -> store.readBlobs(List.of(id)).get(id));
        assertThat(left).as("%s: objects after a collection", what).isEqualTo(reached);
        for (Commit commit : root.branches().values()) {
            try {
                assertThat(root.at(commit.id().toString()).getDeep("/")).isNotNull();
            } catch (RevisionNotFoundException e) {
                throw new AssertionError(what + ": the newest commit of a branch is gone", e);
            }
        }
        checkWhole(root);
        assertThat(store.readRef(HistoryCutsRef.REF) == null && expectedRefs.mayBePruned())
                .as("%s: that history was cut is known", what)
                .isFalse();
    }
}
