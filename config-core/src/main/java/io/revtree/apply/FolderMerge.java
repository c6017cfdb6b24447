package io.revtree.apply;

import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.FaultKind;
import io.revtree.FolderException;
import io.revtree.Keyring;
import io.revtree.MergeChoice;
import io.revtree.ReadOnlyFieldException;
import io.revtree.apply.FolderProtos.Application;
import io.revtree.commit.BranchHead;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.FolderReport;
import io.revtree.history.CommitObject;
import io.revtree.repository.Repository;
import io.revtree.store.BlobId;
import io.revtree.tree.Node;
import io.revtree.tree.Tree;
import io.revtree.walk.NodeWalk;
import io.revtree.wire.DeepContent;
import io.revtree.wire.Fields;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The merge of a folder's files into one head. Immutable. */
final class FolderMerge {

    private static final int SHOWN_MAX = 10;

    private final Repository repository;
    private final BranchHead head;
    private final Base base;
    private final Coverage coverage;

    /** The sides with the folder's base. They have the next base, also where the files win everywhere. */
    private final Sides fromBase;

    /** The sides that are merged. */
    private final Sides sides;

    private final Tree result;

    FolderMerge(
            Repository repository,
            BranchHead head,
            Base base,
            FileTree files,
            ApplyOptions options,
            @Nullable Keyring keyring,
            Function<Conflict, MergeChoice> decide) {
        this.repository = repository;
        this.head = head;
        this.base = base;
        this.coverage = files.coverage();
        Tree tree = head.tree();
        BlobId schema = head.commit().schema();
        DeepContent content = new DeepContent(
                repository.schemas().read(repository.schemas().next(schema)).deepTypes());
        this.fromBase =
                new Sides(tree, base.tree(tree), base.coverage(tree.context().rootType()), files, options, content);
        // The files win everywhere if the tree has no changes against the base.
        this.sides = options.isExact() ? new Sides(tree, tree, coverage, files, options, content) : fromBase;
        refuseUnbased(sides.unbased());
        this.result = repository
                .merger(schema, keyring)
                .of(List.of(sides.base()), tree, sides.files(), decide)
                .orThrow()
                .seal();
    }

    private void refuseUnbased(List<String> places) {
        if (places.isEmpty()) {
            return;
        }
        String shown = String.join(", ", places.subList(0, Math.min(places.size(), SHOWN_MAX)))
                + (places.size() > SHOWN_MAX ? " and " + (places.size() - SHOWN_MAX) + " more" : "");
        String reason = base.origin() == FolderReport.Base.NONE
                ? "the folder was never applied to this branch, and the tree keeps no commit from which it was exported"
                : "the patterns of the folder did not cover them before, or another folder has the same name and needs"
                        + " its own";
        throw new FolderException(
                FaultKind.CONFLICT,
                null,
                "values differ between the files and the tree (" + shown
                        + "), and no base tells which side changed them: " + reason
                        + "; let the files win with --exact, or export the folder again");
    }

    Tree result() {
        return result;
    }

    /** Refuses changes of READ_ONLY fields. */
    void checkReadOnly() {
        new NodeWalk(result.context().rootType(), type -> true).between(head.tree(), result, pair -> {
            Node before = pair.before();
            Node after = pair.after();
            List<String> changed = before == null || after == null
                    ? List.of()
                    : Fields.readOnlyChanges(after.type().shape(), before.own(), after.own());
            if (!changed.isEmpty()) {
                throw new ReadOnlyFieldException(
                        pair.place().toString(),
                        "a strict edit cannot change READ_ONLY fields: " + String.join(", ", changed));
            }
        });
    }

    /** Returns whether the record of the base says all that a new one would. */
    boolean keepsBase(Application.Builder next) {
        Application recorded = base.recorded();
        return recorded != null
                && !fromBase.changesBase()
                && recorded.getExported().equals(next.getExported())
                && recorded.getPatternsList().equals(coverage.encoded());
    }

    /** Records the files as the next base; the parameters and the result are those of {@link Base#replace}. */
    boolean record(Base current, CommitObject anchor, Tree ofAnchor, Application.Builder next) {
        Tree files = fromBase.files().in(ofAnchor.context(), head.tree());
        return current.replace(anchor, ofAnchor, files, coverage, next);
    }

    /** Returns the findings of this merge, given the conflicts that are left. */
    FolderReport report(List<Conflict> conflicts) {
        Set<String> nodes = new HashSet<>();
        Set<String> subtrees = new HashSet<>(sides.removals());
        for (Conflict conflict : conflicts) {
            nodes.add(conflict.path());
            boolean isWhole = conflict.ours() == null || conflict.theirs() == null;
            String field = conflict.field().split("[.\\[]", 2)[0];
            subtrees.add(
                    isWhole
                            ? conflict.path()
                            : ConfigPath.parse(conflict.path()).field(field).toString());
        }
        List<ConfigChange> drift = repository.previewed(head.commit().schema(), sides.files(), result).stream()
                .filter(change -> !nodes.contains(change.path()))
                .filter(change -> isDrift(ConfigPath.parse(change.path()), subtrees))
                .toList();
        CommitObject commit = base.commit();
        return new FolderReport(
                base.origin(),
                commit == null ? null : new CommitId(commit.id()),
                drift,
                sides.removals(),
                sides.emptyPatterns(),
                null,
                fromBase.changesBase()
                        || !fromBase.removals().isEmpty()
                        || !fromBase.unbased().isEmpty());
    }

    private boolean isDrift(ConfigPath path, Set<String> excepted) {
        for (ConfigPath above = path; !above.isRoot(); above = above.above()) {
            if (excepted.contains(above.toString())) {
                return false;
            }
        }
        List<Coverage.Step> steps = coverage.steps(path);
        return steps == null || coverage.at(steps).isCovered();
    }
}
