package io.revtree.internal.commit.repository;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Filter of a log that drops the commits whose tree is, for its caller, the same as the next older one. It compares the trees
 * of many commits with shared calls to the store. A commit that it cannot judge passes, so the caller looks at each one again.
 * For a single use by one thread.
 */
public final class ChangeSieve implements Iterator<CommitObject> {

    private static final int BATCH_MAX = 256;

    private record Step(CommitObject commit, CommitObject parent, TreeContext context) {}

    private final Iterator<CommitObject> log;
    private final Function<CommitObject, TreeContext> contexts;
    private final BiPredicate<Tree, Tree> isSame;
    private final Deque<CommitObject> passed = new ArrayDeque<>();
    private @Nullable CommitObject undecided;
    private int batchSize = 1;

    private ChangeSieve(
            Iterator<CommitObject> log, Function<CommitObject, TreeContext> contexts, BiPredicate<Tree, Tree> isSame) {
        this.log = log;
        this.contexts = contexts;
        this.isSame = isSame;
        this.undecided = log.hasNext() ? log.next() : null;
    }

    /**
     * Returns the commits of a log that may have made a difference, and its last one. The stream is lazy.
     *
     * @param contexts returns the context in which the trees of a commit and its parent are read
     * @param isSame compares the tree of the parent with that of the commit; it has no other effect
     */
    public static Stream<CommitObject> of(
            Stream<CommitObject> log, Function<CommitObject, TreeContext> contexts, BiPredicate<Tree, Tree> isSame) {
        return Commits.stream(new ChangeSieve(log.iterator(), contexts, isSame));
    }

    @Override
    public boolean hasNext() {
        while (passed.isEmpty() && undecided != null) {
            sift(undecided);
        }
        return !passed.isEmpty();
    }

    @Override
    public CommitObject next() {
        boolean _ = hasNext();
        return passed.remove();
    }

    private void sift(CommitObject first) {
        List<Step> steps = new ArrayList<>();
        CommitObject commit = first;
        while (steps.size() < batchSize && log.hasNext()) {
            CommitObject parent = log.next();
            steps.add(new Step(commit, parent, contexts.apply(commit)));
            commit = parent;
        }
        if (steps.isEmpty()) {
            passed.add(first);
            undecided = null;
            return;
        }
        List<@Nullable Boolean> verdicts = steps.get(0)
                .context()
                .reader()
                .together(
                        steps,
                        step -> step.parent().schema().equals(step.commit().schema())
                                && isSame.test(tree(step, step.parent()), tree(step, step.commit())));
        for (int i = 0; i < steps.size(); i++) {
            if (!Boolean.TRUE.equals(verdicts.get(i))) {
                passed.add(steps.get(i).commit());
            }
        }
        undecided = commit;
        batchSize = Math.min(2 * batchSize, BATCH_MAX);
    }

    private static Tree tree(Step step, CommitObject commit) {
        return Tree.load(step.context(), commit.root(), commit.schema());
    }
}
