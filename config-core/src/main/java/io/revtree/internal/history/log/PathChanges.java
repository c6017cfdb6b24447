package io.revtree.internal.history.log;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.log.Candidates.Candidate;
import io.revtree.internal.tree.path.Tree;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the candidates whose tree differs from that of their parent at some place. Every answer comes from comparing the two
 * trees, whatever proposed the commit; the trees of one batch are read together. For a single use by one thread.
 */
final class PathChanges implements Iterator<CommitObject> {

    private final Repository repository;
    private final Candidates candidates;
    private final Tree newest;
    private final long since;
    private final BiPredicate<Tree, @Nullable Tree> differs;

    private List<Candidate> batch = List.of();

    /** For each candidate of the batch whether it differs; null if it has to be read alone. */
    private List<@Nullable Boolean> verdicts = List.of();

    private int done;
    private boolean isLastBatch;
    private @Nullable CommitObject next;

    /**
     * Begins a walk.
     *
     * @param newest a tree whose schema has all that the candidates have
     * @param since the time of the oldest commit that is wanted, in microseconds since 1970
     * @param differs compares the tree of a commit with that of its parent, or with null if it has none
     */
    PathChanges(
            Repository repository,
            Candidates candidates,
            Tree newest,
            long since,
            BiPredicate<Tree, @Nullable Tree> differs) {
        this.repository = repository;
        this.candidates = candidates;
        this.newest = newest;
        this.since = since;
        this.differs = differs;
    }

    @Override
    public boolean hasNext() {
        while (next == null && (done < batch.size() || nextBatch())) {
            Candidate candidate = batch.get(done);
            Boolean verdict = verdicts.get(done);
            if (verdict != null ? verdict : differs(candidate, commit -> repository.ancestor(commit, newest))) {
                next = candidate.commit();
            }
            done++;
        }
        return next != null;
    }

    @Override
    public CommitObject next() {
        CommitObject commit = hasNext() ? next : null;
        if (commit == null) {
            throw new NoSuchElementException();
        }
        next = null;
        return commit;
    }

    /** Returns the parent with which the commit from {@link #next} was compared, and at which this walk goes on; null for none. */
    @Nullable
    CommitObject parent() {
        return batch.get(done - 1).parent();
    }

    private boolean nextBatch() {
        List<Candidate> all = isLastBatch ? List.of() : candidates.next();
        List<Candidate> wanted = all.stream()
                .takeWhile(candidate -> candidate.commit().time() >= since)
                .toList();
        verdicts = newest.context().reader().together(wanted, candidate -> differs(candidate, this::tree));
        isLastBatch = all.isEmpty() || wanted.size() < all.size();
        batch = wanted;
        done = 0;
        return !batch.isEmpty();
    }

    private Tree tree(CommitObject commit) {
        return Tree.load(newest.context(), commit.root(), commit.schema());
    }

    private boolean differs(Candidate candidate, Function<CommitObject, Tree> trees) {
        CommitObject parent = candidate.parent();
        return differs.test(trees.apply(candidate.commit()), parent == null ? null : trees.apply(parent));
    }
}
