package io.revtree.internal.commit.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.TransactionId;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.BlobId;
import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Searches in a long history without merges. */
class CommitsTest {

    private static final int LENGTH = 20_000;

    /** Twice the binary logarithm of the length, with some room. */
    private static final int READS_MAX = 32;

    private final List<CommitObject> line = new ArrayList<>();
    private FaultyStore store;

    @BeforeEach
    void write() {
        store = FaultyStore.over(KvStores.open("memory:"), 1);
        Commits commits = new Commits(store, new ObjectReader(store, 0), HistoryCutsSource.fixed(HistoryCuts.NONE));
        SkipChain skipChain = null;
        for (int i = 0; i < LENGTH; i++) {
            ObjectBatch batch = new ObjectBatch();
            CommitInfo info = new CommitInfo(new TransactionId(i, i), "a", "");
            SkipChain target = skipChain == null ? null : skipChain.targetOfChild(commits);
            CommitObject commit = CommitObject.write(
                    BlobId.of(1, 1, 1, i),
                    BlobId.of(2, 2, 2, 2),
                    i == 0 ? List.of() : List.of(line.get(i - 1).id()),
                    i,
                    10L * i,
                    info,
                    target == null ? null : target.pointer(),
                    batch);
            store.writeBlobs(batch.blobs());
            // Now and then, start from the commit alone, as after a restart.
            skipChain = target == null || i % 1_000 == 0 ? SkipChain.of(commit) : target.nearer(commit);
            line.add(commit);
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Commits cold() {
        return new Commits(store, new ObjectReader(store, 1 << 20), HistoryCutsSource.fixed(HistoryCuts.NONE));
    }

    @Test
    void anyAncestorIsFoundInFewReads() {
        CommitObject head = line.get(LENGTH - 1);
        for (int sequence = 0; sequence < LENGTH; sequence += 137) {
            long before = store.calls(Call.READ_BLOBS);
            assertThat(cold().ancestor(head, sequence)).isEqualTo(line.get(sequence));
            assertThat(store.calls(Call.READ_BLOBS) - before).isLessThanOrEqualTo(READS_MAX);
        }
    }

    @Test
    void aLongWalkReadsHundredsOfCommitsWithOneCall() {
        long before = store.calls(Call.READ_BLOBS);

        List<CommitObject> walked = cold().firstParents(line.get(LENGTH - 1)).toList();

        assertThat(store.calls(Call.READ_BLOBS) - before).isLessThan(LENGTH / 100);
        Collections.reverse(line);
        assertThat(walked).isEqualTo(line);
    }

    @Test
    void aShortWalkReadsLittleMoreThanItTakes() {
        ObjectReader reader = new ObjectReader(store, 1 << 20);
        Commits commits = new Commits(store, reader, HistoryCutsSource.fixed(HistoryCuts.NONE));

        assertThat(commits.firstParents(line.get(LENGTH - 1)).limit(20)).hasSize(20);

        assertThat(reader.cacheMisses()).isLessThan(3 * 20);
    }

    @Test
    void thinnedHistoryIsReadInBatchesToo() {
        List<CommitObject> kept = new ArrayList<>();
        List<HistoryCuts.Cut> cuts = new ArrayList<>();
        for (int i = LENGTH - 1; i >= 0; i -= 20) {
            kept.add(line.get(i));
            cuts.add(new HistoryCuts.Cut(
                    line.get(i).id(), i, i < 20 ? null : line.get(i - 20).id(), List.of(), false));
        }
        long before = store.calls(Call.READ_BLOBS);

        List<CommitObject> walked =
                cold().by(new HistoryCuts(cuts)).firstParents(kept.get(0)).toList();

        assertThat(walked).isEqualTo(kept);
        assertThat(store.calls(Call.READ_BLOBS) - before).isLessThan(10);
    }

    @Test
    void theCommitAtAnyInstantIsFoundInFewReads() {
        CommitObject head = line.get(LENGTH - 1);
        for (int sequence = 0; sequence < LENGTH; sequence += 137) {
            long before = store.calls(Call.READ_BLOBS);
            assertThat(cold().latestAt(head, 10L * sequence + 9)).isEqualTo(line.get(sequence));
            assertThat(cold().latestAt(head, 10L * sequence)).isEqualTo(line.get(sequence));
            assertThat(store.calls(Call.READ_BLOBS) - before).isLessThanOrEqualTo(4 * READS_MAX);
        }
        assertThat(cold().latestAt(head, -1)).isNull();
    }

    @Test
    void aTransactionIsSearchedOnlyAmongNewCommits() {
        CommitObject head = line.get(LENGTH - 1);
        CommitObject known = line.get(LENGTH - 20);
        long before = store.calls(Call.READ_BLOBS);
        assertThat(cold().ofTransaction(new TransactionId(LENGTH - 10, LENGTH - 10), head, known, 0))
                .isEqualTo(line.get(LENGTH - 10));
        assertThat(cold().ofTransaction(new TransactionId(1, 1), head, known, 0))
                .isNull();
        assertThat(cold().ofTransaction(new TransactionId(1, 1), head, line.get(0), head.time() - 50))
                .isNull();
        assertThat(store.calls(Call.READ_BLOBS) - before).isLessThan(50);
    }

    @Test
    void aSkipPointerToAMissingCommitIsIgnored() {
        CommitObject from = line.stream()
                .filter(commit ->
                        commit.skipPointer() != null && commit.skipPointer().sequence() < commit.sequence() - 100)
                .findFirst()
                .orElseThrow();
        BlobId gone = Objects.requireNonNull(from.skipPointer()).id();
        store.deleteBlobs(List.of(gone), store.moment());
        assertThat(cold().find(gone)).isNull();
        assertThat(cold().latestAt(from, from.time() - 20)).isEqualTo(line.get((int) from.sequence() - 2));
    }
}
