package io.revtree.internal.commit.repository;

import io.revtree.ConfigPath;
import io.revtree.RejectedChangeException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.HiddenChildren;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.internal.tree.walk.ForwardConversion.Effect;
import io.revtree.internal.tree.walk.UnfitValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The edit that restores a place to its state in a commit. Inside a container without keys it reads the commits since
 * then, which show whether a position still belongs to the same element.
 */
public final class RestoreEdit {

    private RestoreEdit() {}

    /**
     * Returns the edit.
     *
     * @param from the commit to restore from
     * @param newest the newest known commit of the trees that will be edited
     * @param context the context of these trees, whose schema the path follows
     */
    public static UnaryOperator<Tree> of(
            Repository repository, ConfigPath path, CommitObject from, CommitObject newest, TreeContext context) {
        if (repository.schemas().bringsMigration(newest.schema(), from.schema())) {
            throw new SchemaMismatchException("commit " + from.id()
                    + " has a migration that this branch lacks, so restoring from it would clear the fields that it has removed;"
                    + " merge the migration first");
        }
        Conversions conversions = repository.conversions();
        conversions.checkSource(from, newest);
        Tree source = repository.tree(from);
        Tree typed = conversions.typed(source, from.schema(), context, newest.schema(), source);
        ConfigPath list = typed.outermostList(path);
        ForwardConversion conversion = conversions.between(from.schema(), newest.schema());
        UnfitValues unfit = new UnfitValues();
        // The other elements of a list are only compared.
        Consumer<Effect> restored = effect -> {
            if (list == null || ConfigPath.parse(effect.place().toString()).startsWith(typed.spelled(path))) {
                unfit.accept(effect);
            }
        };
        Tree then = conversion == null ? typed : conversion.at(typed, list == null ? path : list, null, restored);
        unfit.refuseAny(UnfitValues.OF_HISTORY);
        List<Tree> between = list == null ? List.of() : statesSince(repository, list, from, newest, typed);
        if (source == typed) {
            return tree -> tree.restore(path, then, between);
        }
        // The check needs the state before, which an edit in place would overwrite.
        return tree -> HiddenChildren.refuse(tree, tree.shared().restore(path, then, between), source.context());
    }

    /**
     * Returns such an edit that refuses to change the descendants of a node that stays. Resetting them could lose later work, and leaving them
     * could pass half a device off as restored.
     */
    public static UnaryOperator<Tree> ofOwnFields(ConfigPath path, UnaryOperator<Tree> whole) {
        return tree -> {
            Tree restored = whole.apply(tree.shared()).hash();
            if (tree.exists(path)
                    && restored.exists(path)
                    && !tree.shared()
                            .update(path, restored.read(path, 0), false)
                            .hash()
                            .isSameAt(path, restored)) {
                throw new RejectedChangeException(
                        path.toString(),
                        "nodes below it have changed too; restore them with path.deep(), or set its own fields alone with"
                                + " update(path, root.at(revision).get(path))");
            }
            return restored;
        };
    }

    /** Returns the converted states of a container after a commit, oldest first; none if it is not in the log of the newest. */
    private static List<Tree> statesSince(
            Repository repository, ConfigPath list, CommitObject from, CommitObject newest, Tree typed) {
        Commits commits = repository.commits();
        if (!commits.isFirstParentAncestor(from, newest)) {
            return List.of();
        }
        Stream<CommitObject> log = Commits.stream(commits.firstParents(newest, from.sequence(), 1))
                .takeWhile(commit -> commit.sequence() > from.sequence());
        List<Tree> states = new ArrayList<>();
        ChangeSieve.of(log, commit -> typed.context(), (before, after) -> before.isSameAt(list, after))
                .forEach(commit -> {
                    ForwardConversion conversion = repository.conversions().between(commit.schema(), newest.schema());
                    Tree stored = repository.ancestor(commit, typed);
                    Tree tree = conversion == null ? stored : conversion.at(stored, list, null, effect -> {});
                    if (states.isEmpty() || !tree.isSameAt(list, states.get(states.size() - 1))) {
                        states.add(tree);
                    }
                });
        return Collections.unmodifiableList(states.reversed());
    }
}
