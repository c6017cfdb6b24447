package io.revtree.internal.workflow.apply;

import io.revtree.apply.FolderProtos.Application;
import io.revtree.apply.FolderProtos.Content;
import io.revtree.apply.FolderProtos.Undo;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.apply.Contents.Snapshot;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * A commit of a folder that was rolled back, and its effect on the folder's records. The parents of both commits must be kept.
 *
 * @param by the commit that rolled it back
 */
record FolderRollback(Repository repository, CommitObject target, CommitObject by) {

    /** Returns an application without the changes that the commit has made to the base. */
    Application of(Application application) {
        Contents contents = Contents.at(repository, by);
        List<Undo> undos = application.getUndosList();
        int own = undos.stream()
                .map(Undo::getTransaction)
                .toList()
                .indexOf(target.transaction().toString());
        Undo undo = own < 0 ? Undo.getDefaultInstance() : undos.get(own);
        UnaryOperator<Snapshot> change = undo.hasBefore() ? byRecord(contents, undo) : byHistory(contents);
        UnaryOperator<Content> undone = content -> contents.write(change.apply(contents.read(content)));

        Application.Builder next = Contents.with(application.toBuilder(), undone.apply(Contents.of(application)))
                .setIsLost(application.getIsLost() || undo.getLosesBase())
                .clearSupersededBy();
        // The rollback of a later commit must not return to the values of this one.
        for (Undo.Builder later : next.getUndosBuilderList().subList(own + 1, undos.size())) {
            if (later.hasBefore()) {
                later.setBefore(undone.apply(later.getBefore())).setAfter(undone.apply(later.getAfter()));
            }
        }
        return (own < 0 ? next : next.removeUndos(own)).build();
    }

    /** Returns the content of an export that was made while the commit waited, without its changes. */
    Content of(Content export) {
        Contents contents = Contents.at(repository, by);
        return contents.write(byHistory(contents).apply(contents.read(export)));
    }

    private static UnaryOperator<Snapshot> byRecord(Contents contents, Undo undo) {
        Snapshot before = contents.read(undo.getBefore());
        Tree after = contents.read(undo.getAfter()).tree();
        return files -> new Snapshot(
                contents.patched(files, after, before.tree()).tree(),
                files.coverage(),
                before.formerTexts().concat(files.formerTexts()));
    }

    /** Returns the change for a base that agreed with the tree wherever the commit changed it. */
    private UnaryOperator<Snapshot> byHistory(Contents contents) {
        // A value can go back further than to its state before the commit, or stay because another commit has changed
        // it.
        return files -> contents.patched(
                contents.patched(files, contents.treeOf(parent(by)), contents.treeOf(by)),
                contents.treeOf(target),
                contents.treeOf(parent(target)));
    }

    private CommitObject parent(CommitObject commit) {
        return Objects.requireNonNull(repository.commits().ownParent(commit));
    }
}
