package io.revtree.internal.commit.repository;

import io.revtree.ConfigPath;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ForwardConversion;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Two states with one context, for a diff. */
public record ComparedTrees(Tree from, Tree to) {

    /** Returns two states of one era, as they are stored. */
    public static ComparedTrees of(Tree from, Tree to) {
        TreeContext common = TreeDiff.commonContext(from, to);
        return new ComparedTrees(from.in(common), to.in(common));
    }

    /**
     * Prepares the trees of two commits if one has migrations that the other lacks.
     *
     * @return a function that converts the older one at a path and below it; null if neither is older
     * @throws io.revtree.SchemaMismatchException if they have different rewrites
     */
    public static @Nullable Function<ConfigPath, ComparedTrees> acrossMigrations(
            Repository repository, CommitObject from, CommitObject to) {
        Schemas schemas = repository.schemas();

        if (isBackwards(repository, from, to)) {
            return forwards(repository, to, from).andThen(trees -> new ComparedTrees(trees.to, trees.from));
        }
        return schemas.bringsMigration(from.schema(), to.schema()) ? forwards(repository, from, to) : null;
    }

    /** Returns whether the second commit is the one to convert. */
    public static boolean isBackwards(Repository repository, CommitObject from, CommitObject to) {
        Schemas schemas = repository.schemas();
        return repository.conversions().rewrites(to.schema(), from.schema())
                || (!schemas.bringsMigration(from.schema(), to.schema())
                        && schemas.bringsMigration(to.schema(), from.schema()));
    }

    private static Function<ConfigPath, ComparedTrees> forwards(
            Repository repository, CommitObject older, CommitObject newer) {
        Conversions conversions = repository.conversions();
        ForwardConversion conversion = Objects.requireNonNull(conversions.between(older.schema(), newer.schema()));
        boolean rewrites = conversions.rewrites(older.schema(), newer.schema());
        Tree shown = repository.tree(newer);
        // Not even a hook changes anything in the commit of a rewrite.
        if (rewrites && newer.parents().equals(List.of(older.id()))) {
            return path -> new ComparedTrees(shown, shown);
        }
        // The types of a program may lack children that change.
        Tree like = repository.withStoredNames(newer, shown);
        Tree stored = repository.tree(older);
        Tree state = conversions.typed(stored, older.schema(), like.context(), newer.schema(), stored);
        return path -> path.isRoot() || !rewrites
                ? new ComparedTrees(
                        conversions
                                .converted(state, older.schema(), like, newer.schema())
                                .in(shown.context(), like),
                        shown)
                : new ComparedTrees(
                        conversion.at(state, path, like, effect -> {}).in(shown.context(), state), shown);
    }

    /** Returns both trees as a function changes them. */
    public ComparedTrees each(UnaryOperator<Tree> change) {
        return new ComparedTrees(change.apply(from), change.apply(to));
    }
}
