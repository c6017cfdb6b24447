package io.revtree.internal.workflow.proposal;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.MergeBases;
import io.revtree.internal.commit.graph.MergedCommits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The commits that the merge of a proposal brings.
 *
 * @param base the newest common ancestor of both sides; null if none is kept
 * @param listed the newest ones, and last the oldest one, which usually explains the proposal
 * @param count the number of all that are kept
 * @param authors the authors of all; null if some commits were pruned
 */
public record ProposedCommits(
        @Nullable CommitId base,
        List<Commit> listed,
        int count,
        @Nullable Set<String> authors) {

    /** The commits of a branch that is gone. */
    public static final ProposedCommits UNKNOWN = new ProposedCommits(null, List.of(), 0, null);

    private static final int LISTED_MAX = 100;

    public static ProposedCommits of(Commits all, CommitId merged, CommitId into) {
        List<Commit> listed = new ArrayList<>();
        Set<String> authors = new HashSet<>();
        AtomicInteger count = new AtomicInteger();
        boolean isComplete = MergedCommits.forEach(all, merged.blob(), into.blob(), commit -> {
            if (count.incrementAndGet() > LISTED_MAX) {
                listed.remove(LISTED_MAX - 1);
            }
            listed.add(commit.commit());
            authors.add(commit.author());
        });
        List<CommitObject> bases = new MergeBases(all).of(all.read(into.blob()), all.read(merged.blob()));
        CommitId base = bases.isEmpty() ? null : new CommitId(bases.get(0).id());
        return new ProposedCommits(base, listed, count.get(), isComplete ? authors : null);
    }
}
