package io.revtree.internal.workflow.apply;

import com.google.protobuf.ByteString;
import io.revtree.ChangeId;
import io.revtree.CommitId;
import io.revtree.apply.FolderProtos.Application;
import io.revtree.apply.FolderProtos.Content;
import io.revtree.apply.FolderProtos.Receipt;
import io.revtree.apply.FolderProtos.Records;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.workflow.apply.FolderRecords.Anchored;
import io.revtree.internal.workflow.apply.FolderRecords.Export;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recorded base of a folder for one head of a branch: the newest application among its ancestors, less the changes of the folder
 * that were rolled back since. {@link BaseSearch} decides whether given files stem from it. Immutable.
 */
final class Base {

    private static final int EARLIER_EXPORTS_MAX = 100;

    private final Repository repository;
    private final FolderRecords store;
    private final String branch;
    private final CommitObject head;
    private final Records records;
    private final @Nullable Anchored applied;

    /** The commits after the anchor that rolled back a commit of the folder, oldest first. */
    private final List<FolderRollback> rollbacks;

    /** Finds a base. The head must have been read before. */
    Base(Repository repository, FolderRecords store, String branch, CommitObject head) {
        this.repository = repository;
        this.store = store;
        this.branch = branch;
        this.head = head;
        // A deadline keeps its tags until the records of folders have followed it. So these are listed before the
        // records are read.
        boolean hasDeadlines = !store.transactionsWithDeadlines().isEmpty();
        this.records = store.read();
        this.applied = store.newest(store.anchored(records), branch, head);
        this.rollbacks = applied != null && hasDeadlines ? rollbacksAfter(applied.anchor()) : List.of();
    }

    private List<FolderRollback> rollbacksAfter(CommitObject anchor) {
        List<Receipt> waiting = Stream.concat(
                        records.getReceiptsList().stream(),
                        records.getApplicationsList().stream().map(Application::getReceipt))
                .filter(Receipt::getHasDeadline)
                .toList();
        List<FolderRollback> found = new ArrayList<>();
        HistoryCuts _ = repository.commits().reloadCuts(); // another process may have pruned
        Iterator<CommitObject> commits = repository.commits().firstParents(head, anchor.sequence(), 1);
        while (!waiting.isEmpty() && commits.hasNext()) {
            CommitObject commit = commits.next();
            if (Commits.NEWEST_FIRST.compare(commit, anchor) >= 0) {
                break;
            }
            for (Receipt receipt : waiting) {
                CommitObject target = receipt.getSequence() == commit.rollsBack()
                        ? repository.commits().find(RecordIds.id(receipt.getCommit()))
                        : null;
                if (target != null && repository.commits().isFirstParentAncestor(target, commit)) {
                    found.add(0, new FolderRollback(repository, target, commit));
                }
            }
        }
        return found;
    }

    CommitObject head() {
        return head;
    }

    /** Returns the application, with the rollbacks since; null if there is none. */
    @Nullable
    Application application() {
        if (applied == null) {
            return null;
        }
        Application application = applied.application();
        for (FolderRollback each : rollbacks) {
            application = each.of(application);
        }
        return application;
    }

    /** Returns the anchor of {@link #application}; null if there is none. */
    @Nullable
    CommitObject anchor() {
        return applied == null
                ? null
                : rollbacks.isEmpty()
                        ? applied.anchor()
                        : rollbacks.get(rollbacks.size() - 1).by();
    }

    /** Returns the record of the base, if it is the whole base; otherwise null. */
    @Nullable
    Application recorded() {
        return applied == null || !rollbacks.isEmpty() ? null : applied.application();
    }

    @Nullable
    Export keptExport() {
        return store.export(records);
    }

    /** Returns whether an export has all that the application and the rollbacks since have done. */
    boolean isOlderThan(Export export) {
        Application recorded = recorded();
        return (recorded != null && recorded.getSupersededBy().equals(export.id()))
                || (!export.isMoved()
                        && repository.commits().descendsFrom(export.anchor(), Objects.requireNonNull(anchor())));
    }

    /** Returns whether the head has a commit of the folder that one of its ancestors lacks. */
    boolean hasCommitAfter(CommitObject ancestor) {
        Commits commits = repository.commits();
        List<BlobId> made = records.getReceiptsList().stream()
                .map(receipt -> RecordIds.id(receipt.getCommit()))
                .toList();
        return commits.findById(made).values().stream()
                .anyMatch(commit -> commits.descendsFrom(head, commit) && !commits.descendsFrom(ancestor, commit));
    }

    /** Returns the applications of all other folders that hold for the same head. */
    List<Application> ofOtherFolders() {
        return store.others().stream()
                .flatMap(other -> Stream.ofNullable(new Base(repository, other, branch, head).application()))
                .toList();
    }

    /** Returns whether another base has the same content for the same reasons. */
    boolean isSameAs(Base other) {
        return id(applied).equals(id(other.applied))
                && rollbacks.equals(other.rollbacks)
                && head.schema().equals(other.head.schema());
    }

    private static String id(@Nullable Anchored application) {
        return application == null ? "" : application.application().getId();
    }

    /** Returns the commit after a sequence by which the folder has made a change, unless it was rolled back; null for none. */
    @Nullable
    CommitId commitOf(ChangeId change, long after) {
        Stream<Receipt> open = store.anchored(records).stream()
                .filter(each ->
                        each.application().hasReceipt() && repository.commits().descendsFrom(head, each.anchor()))
                .map(each -> each.application().getReceipt());
        Set<ByteString> rolledBack = rolledBack();
        return Stream.concat(records.getReceiptsList().stream(), open)
                .filter(receipt -> receipt.getChangeId().equals(RecordIds.bytes(change.blob())))
                .filter(receipt -> receipt.getSequence() > after && receipt.getSequence() <= head.sequence())
                .filter(receipt -> !receipt.getIsTakenBack() && !rolledBack.contains(receipt.getCommit()))
                .map(receipt -> RecordIds.id(receipt.getCommit()))
                .filter(this::isInHistory)
                .map(CommitId::new)
                .findFirst()
                .orElse(null);
    }

    /** Returns false for a commit of a deleted branch with the same name, as long as that can be told. */
    private boolean isInHistory(BlobId id) {
        Commits commits = repository.commits();
        HistoryCuts _ = commits.reloadCuts(); // another process may have pruned
        CommitObject commit = commits.find(id);
        return commit == null
                || commits.descendsFrom(head, commit)
                || commits.firstParents(head)
                        .takeWhile(each -> each.sequence() >= commit.sequence())
                        .noneMatch(each -> each.sequence() == commit.sequence());
    }

    private Set<ByteString> rolledBack() {
        return rollbacks.stream()
                .map(each -> RecordIds.bytes(each.target().id()))
                .collect(Collectors.toSet());
    }

    /** Returns whether commits that the records do not know of have rolled back changes of the folder. */
    boolean hasRollbacks() {
        return !rollbacks.isEmpty();
    }

    /** Returns the fields that the next application inherits, if its files name an export, or none. */
    Application.Builder successor(@Nullable CommitId export) {
        ByteString exported = export == null ? ByteString.EMPTY : RecordIds.bytes(export.blob());
        Application last = Objects.requireNonNullElse(application(), Application.getDefaultInstance());
        List<ByteString> earlier = Stream.concat(last.getEarlierExportsList().stream(), Stream.of(last.getExported()))
                .filter(id -> !id.isEmpty() && !id.equals(exported))
                .toList();
        return Application.newBuilder()
                .setExported(exported)
                .addAllEarlierExports(
                        earlier.subList(Math.max(0, earlier.size() - EARLIER_EXPORTS_MAX), earlier.size()))
                .addAllUndos(last.getUndosList());
    }

    /**
     * Records the base that follows this one.
     *
     * @param content its anchor is the commit that is about to be sent on the head, or the head itself
     * @param application the other fields of the record
     * @return false if another base was recorded for the head meanwhile
     */
    boolean replace(Content content, Application.Builder application) {
        Contents.with(application, content).setBranch(branch);
        boolean isAtHead = content.getAnchor().equals(RecordIds.bytes(head.id()));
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
                rolledBack(),
                now -> id(store.newest(store.anchored(now), branch, head)).equals(id(applied)));
    }

    /** Records this base anew, at the head. Returns false as {@link #replace} does. */
    boolean moveToHead() {
        Application last = Objects.requireNonNull(application());
        Export export = keptExport();
        return replace(
                Contents.at(repository, head).moved(Contents.of(last)),
                last.toBuilder()
                        .clearIsSettled()
                        .clearReceipt()
                        .clearExcludedBranches()
                        .setSupersededBy(export != null && isOlderThan(export) ? export.id() : ByteString.EMPTY));
    }
}
