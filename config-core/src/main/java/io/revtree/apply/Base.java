package io.revtree.apply;

import com.google.protobuf.ByteString;
import io.revtree.ChangeId;
import io.revtree.CommitId;
import io.revtree.MergeChoice;
import io.revtree.apply.FolderProtos.Application;
import io.revtree.apply.FolderProtos.Receipt;
import io.revtree.apply.FolderProtos.Records;
import io.revtree.apply.FolderRecords.Anchored;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.history.CommitObject;
import io.revtree.history.Commits;
import io.revtree.history.HistoryCuts;
import io.revtree.refs.SideRefs;
import io.revtree.refs.TagRef;
import io.revtree.repository.Repository;
import io.revtree.schema.NodeType;
import io.revtree.secrets.CopySealer;
import io.revtree.secrets.TreeSecrets;
import io.revtree.store.BlobId;
import io.revtree.tree.Tree;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The base of a folder for one head of a branch: the newest application among its ancestors, less the changes of the folder that were
 * taken back since; or the commit of an export that is newer than these. Immutable.
 */
final class Base {

    /** A commit of the folder, and the commit that took it back. */
    private record TakeBack(CommitObject taken, CommitObject by) {}

    private final Repository repository;
    private final FolderRecords store;
    private final String branch;
    private final CommitObject head;
    private final Records records;
    private final @Nullable Anchored applied;

    /** The commits after the anchor that took back a commit of the folder, oldest first. */
    private final List<TakeBack> takeBacks;

    /** Null unless the base is an export. */
    private final @Nullable CommitObject export;

    private final List<String> exportedPatterns;

    /**
     * Finds a base. The head must have been read before.
     *
     * @param folder the folder whose export counts; null for the base that the records have
     */
    Base(Repository repository, FolderRecords store, String branch, CommitObject head, @Nullable Folder folder) {
        this.repository = repository;
        this.store = store;
        this.branch = branch;
        this.head = head;
        // A deadline keeps its tags until the records of folders have followed it. So these are listed before the
        // records are read.
        boolean hasDeadlines = !repository
                .store()
                .listRefs(TagRef.PREFIX + SideRefs.DEADLINE_TAGS)
                .isEmpty();
        this.records = store.read();
        this.applied = store.newest(store.anchored(records), branch, head);
        this.takeBacks = applied != null && hasDeadlines ? takeBacksAfter(applied.anchor()) : List.of();
        CommitId exported = folder == null ? null : folder.exported();
        this.export = exported == null ? null : export(exported.blob());
        this.exportedPatterns = folder == null ? List.of() : folder.exportedPatterns();
    }

    private List<TakeBack> takeBacksAfter(CommitObject anchor) {
        List<Receipt> waiting = Stream.concat(
                        records.getReceiptsList().stream(),
                        records.getApplicationsList().stream().map(Application::getReceipt))
                .filter(Receipt::getHasDeadline)
                .toList();
        List<TakeBack> found = new ArrayList<>();
        HistoryCuts unused = repository.commits().reloadCuts(); // another process may have pruned
        Iterator<CommitObject> commits = repository.commits().firstParents(head, anchor.sequence(), 1);
        while (!waiting.isEmpty() && commits.hasNext()) {
            CommitObject commit = commits.next();
            if (Commits.NEWEST_FIRST.compare(commit, anchor) >= 0) {
                break;
            }
            for (Receipt receipt : waiting) {
                CommitObject taken = receipt.getSequence() == commit.takesBack()
                        ? repository
                                .commits()
                                .find(BlobId.of(receipt.getCommit().toByteArray()))
                        : null;
                if (taken != null && repository.commits().isFirstParentAncestor(taken, commit)) {
                    found.add(0, new TakeBack(taken, commit));
                }
            }
        }
        return found;
    }

    /** Returns the commit of an export if it is the base; otherwise null. */
    private @Nullable CommitObject export(BlobId id) {
        if (applied != null && applied.application().getExported().equals(FolderRecords.bytes(id))) {
            return null;
        }
        Commits commits = repository.commits();
        CommitObject commit = commits.find(id);
        if (commit == null || commit.isSide() || !commits.isKept(commit)) {
            return null;
        }
        if (applied == null) {
            return commit;
        }
        CommitObject last = takeBacks.isEmpty() ? applied.anchor() : takeBacks.get(takeBacks.size() - 1).by;
        return commits.descendsFrom(head, commit) && commits.descendsFrom(commit, last) ? commit : null;
    }

    FolderReport.Base origin() {
        return export != null
                ? FolderReport.Base.EXPORTED
                : applied != null ? FolderReport.Base.APPLIED : FolderReport.Base.NONE;
    }

    /** Returns the commit of the export or of the application; null without a base. */
    @Nullable
    CommitObject commit() {
        return export != null || applied == null ? export : applied.anchor();
    }

    /** Returns the record of the base, if it is the whole base; otherwise null. */
    @Nullable
    Application recorded() {
        return applied == null || export != null || !takeBacks.isEmpty() ? null : applied.application();
    }

    /** Returns whether another base has the same content for the same reasons. */
    boolean isSameAs(Base other) {
        return id(applied).equals(id(other.applied))
                && takeBacks.equals(other.takeBacks)
                && Objects.equals(export, other.export);
    }

    private static String id(@Nullable Anchored application) {
        return application == null ? "" : application.application().getId();
    }

    /** Returns the patterns of the base; none without one. */
    Coverage coverage(NodeType root) {
        if (export != null) {
            return new Coverage(root, exportedPatterns);
        }
        return Coverage.of(
                root, applied == null ? List.of() : applied.application().getPatternsList());
    }

    /** Returns a sealed tree, with the types of the head, whose covered nodes are the base. */
    Tree tree(Tree ofHead) {
        if (export != null || applied == null) {
            return export == null ? ofHead : treeOf(export, ofHead);
        }
        Tree tree = Differences.applied(
                treeOf(applied.anchor(), ofHead), applied.application().getDifferencesList());
        for (TakeBack each : takeBacks) {
            // A value can go back further than to its state before the commit, or stay because another commit has
            // changed it.
            tree = patched(tree, parent(each.by), each.by);
            tree = patched(tree, each.taken, parent(each.taken));
        }
        return tree;
    }

    private Tree treeOf(CommitObject commit, Tree types) {
        return repository.tree(commit).in(types.context());
    }

    private CommitObject parent(CommitObject commit) {
        return Objects.requireNonNull(repository.commits().ownParent(commit));
    }

    /** Returns a tree with the changes between two commits, at the places where it agrees with the first. */
    private Tree patched(Tree tree, CommitObject from, CommitObject to) {
        return repository
                .merger(head.schema(), null)
                .of(List.of(treeOf(from, tree)), tree, treeOf(to, tree), conflict -> MergeChoice.OURS)
                .tree()
                .seal();
    }

    /** Returns the commit after a sequence by which the folder has made a change, unless it was taken back; null for none. */
    @Nullable
    CommitId commitOf(ChangeId change, long after) {
        Stream<Receipt> open = store.anchored(records).stream()
                .filter(each ->
                        each.application().hasReceipt() && repository.commits().descendsFrom(head, each.anchor()))
                .map(each -> each.application().getReceipt());
        Set<ByteString> takenBack = takenBack();
        return Stream.concat(records.getReceiptsList().stream(), open)
                .filter(receipt -> receipt.getChangeId().equals(FolderRecords.bytes(change.blob())))
                .filter(receipt -> receipt.getSequence() > after && receipt.getSequence() <= head.sequence())
                .filter(receipt -> !receipt.getIsTakenBack() && !takenBack.contains(receipt.getCommit()))
                .map(receipt -> BlobId.of(receipt.getCommit().toByteArray()))
                .filter(this::isInHistory)
                .map(CommitId::new)
                .findFirst()
                .orElse(null);
    }

    /** Returns false for a commit of a deleted branch with the same name, as long as that can be told. */
    private boolean isInHistory(BlobId id) {
        Commits commits = repository.commits();
        HistoryCuts unused = commits.reloadCuts(); // another process may have pruned
        CommitObject commit = commits.find(id);
        return commit == null
                || commits.descendsFrom(head, commit)
                || commits.firstParents(head)
                        .takeWhile(each -> each.sequence() >= commit.sequence())
                        .noneMatch(each -> each.sequence() == commit.sequence());
    }

    private Set<ByteString> takenBack() {
        return takeBacks.stream()
                .map(each -> FolderRecords.bytes(each.taken.id()))
                .collect(Collectors.toSet());
    }

    /** Returns whether commits that the records do not know of have taken back changes of the folder. */
    boolean hasTakeBacks() {
        return !takeBacks.isEmpty();
    }

    /**
     * Records the base that follows this one.
     *
     * @param anchor the commit that is about to be sent on the head, or the head itself
     * @param ofAnchor the tree of that commit
     * @param files a sealed tree with the same context, whose covered nodes are the new base
     * @param application the fields of the record that only the caller knows
     * @return false if another base was recorded for the head meanwhile
     */
    boolean replace(
            CommitObject anchor, Tree ofAnchor, Tree files, Coverage coverage, Application.Builder application) {
        TreeSecrets secrets = repository.secrets().of(anchor.schema());
        CopySealer sealer = secrets == null
                ? null
                : new CopySealer(
                        secrets,
                        files.context().rootType(),
                        repository.settings().keyring());
        application
                .setAnchor(FolderRecords.bytes(anchor.id()))
                .setBranch(branch)
                .addAllPatterns(coverage.encoded())
                .addAllDifferences(Differences.between(ofAnchor, files, coverage, sealer));
        boolean isAtHead = anchor.id().equals(head.id());
        if (isAtHead) {
            // Other branches can have the same commit, but they did not get these files.
            repository.branches().forEach((name, other) -> {
                if (!name.equals(branch) && repository.commits().descendsFrom(other, head)) {
                    application.addExcludedBranches(name);
                }
            });
        }
        return store.add(
                application,
                isAtHead ? null : head,
                takenBack(),
                now -> id(store.newest(store.anchored(now), branch, head)).equals(id(applied)));
    }

    /** Records this base anew, at the head. Returns false as {@link #replace} does. */
    boolean moveToHead() {
        Tree ofHead = repository.withStoredNames(head, repository.tree(head));
        Application.Builder application = Application.newBuilder()
                .setExported(Objects.requireNonNull(applied).application().getExported());
        return replace(head, ofHead, tree(ofHead), coverage(ofHead.context().rootType()), application);
    }
}
