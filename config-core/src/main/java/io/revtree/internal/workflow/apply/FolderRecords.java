package io.revtree.internal.workflow.apply;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.PrunedRevisionException;
import io.revtree.apply.FolderProtos.Application;
import io.revtree.apply.FolderProtos.Content;
import io.revtree.apply.FolderProtos.Receipt;
import io.revtree.apply.FolderProtos.Records;
import io.revtree.apply.FolderProtos.Undo;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.records.Announcement;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.records.SideTags;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The side branch and the tags of one folder. Thread-safe.
 *
 * <p>An application is recorded in the steps of an {@link Announcement}, but has a verdict of its own: its record holds for exactly the
 * heads that descend from its commit, on any branch. So the base and the change appear together. Any writer {@linkplain #settle settles}
 * the record: it tags the commit, or drops the record if the commit cannot land any more.
 */
final class FolderRecords {

    /** The number of a folder's commits that are remembered, for plans that are applied twice and commits that are rolled back. */
    static final int RECEIPTS_MAX = 1_000;

    private static final String EXPORT = "export";

    /** A record with its commit. */
    record Anchored(Application application, CommitObject anchor) {}

    /**
     * An export of a folder.
     *
     * @param id the commit that its files name
     * @param anchor the anchor of its content
     * @param isMoved whether that anchor is later than the export
     */
    record Export(ByteString id, CommitObject anchor, Content content, boolean isMoved) {}

    private static final Comparator<Anchored> NEWEST_FIRST = Comparator.comparing(
                    Anchored::anchor, Commits.NEWEST_FIRST)
            .thenComparingLong(each -> -each.application.getNumber());

    private final Repository repository;
    private final String name;
    private final SideBranch<Records> side;
    private final SideTags tags;

    FolderRecords(Repository repository, String name) {
        this.repository = repository;
        this.name = name;
        this.side = new SideBranch<>(
                repository,
                SideRefs.FOLDER + name,
                Records.getDefaultInstance(),
                tree -> (Records) tree.read(ConfigPath.ROOT, -1),
                (records, tree) -> tree.put(ConfigPath.ROOT, records, false));
        this.tags = new SideTags(repository, SideRefs.FOLDER + name + "/");
    }

    /** Returns the names of the folders that have refs of one kind. */
    static SortedSet<String> names(Repository repository, String kind) {
        repository.checkOpen();
        return namesAfter(repository, kind + SideRefs.FOLDER, "/");
    }

    private static SortedSet<String> namesAfter(Repository repository, String prefix, String endRegex) {
        return repository.store().listRefs(prefix).keySet().stream()
                .map(ref -> ref.substring(prefix.length()).split(endRegex, 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the records of all other folders. */
    List<FolderRecords> others() {
        return names(repository, HeadRef.PREFIX).stream()
                .filter(other -> !other.equals(name))
                .map(other -> new FolderRecords(repository, other))
                .toList();
    }

    /** Returns the transactions of the commits that can be rolled back, or whose rollback the folders may not have followed yet. */
    Set<String> transactionsWithDeadlines() {
        return namesAfter(repository, TagRef.PREFIX + SideRefs.DEADLINE_TAGS, "[.]");
    }

    /** Reads the newest records. */
    Records read() {
        return orEmpty(repository.reloadFormatVersion() == StoreMeta.VERSION_FIRST ? null : side.read());
    }

    private static Records orEmpty(@Nullable Records records) {
        return records == null ? Records.getDefaultInstance() : records;
    }

    /** Returns the applications whose commits are in the store, newest first. */
    List<Anchored> anchored(Records records) {
        Map<BlobId, CommitObject> commits = repository
                .commits()
                .findById(records.getApplicationsList().stream()
                        .map(FolderRecords::anchorId)
                        .toList());
        List<Anchored> found = new ArrayList<>();
        for (Application application : records.getApplicationsList()) {
            // The second look throws if the commit is damaged.
            CommitObject anchor = commits.computeIfAbsent(anchorId(application), repository.commits()::find);
            if (anchor != null) {
                found.add(new Anchored(application, anchor));
            }
        }
        found.sort(NEWEST_FIRST);
        return found;
    }

    private static BlobId anchorId(Application application) {
        return RecordIds.id(application.getAnchor());
    }

    /** Returns the first of some applications that holds for the head of a branch; null if none does. */
    @Nullable
    Anchored newest(List<Anchored> applications, String branch, CommitObject head) {
        for (Anchored each : applications) {
            if (!each.application.getExcludedBranchesList().contains(branch)
                    && repository.commits().descendsFrom(head, each.anchor)) {
                return each;
            }
        }
        return null;
    }

    /**
     * Writes a record, as step 1 of {@link Announcement}.
     *
     * @param sentOn the head on which its commit goes out; null if its anchor has landed already
     * @param rolledBack the commits whose receipts are marked in the same transaction
     * @param isCurrent the condition, which is tested in that transaction
     * @return false if the condition does not hold, and nothing was recorded
     */
    boolean add(
            Application.Builder application,
            @Nullable CommitObject sentOn,
            Set<ByteString> rolledBack,
            Predicate<Records> isCurrent) {
        String id = HexFormat.of().formatHex(SystemCalls.random(2).array());
        application.setId(id).setSentOn(sentOn == null ? ByteString.EMPTY : RecordIds.bytes(sentOn.id()));
        Records written = side.commit(records -> {
            if (has(records, id) || !isCurrent.test(records)) {
                return records;
            }
            long number = records.getApplicationsList().stream()
                    .mapToLong(Application::getNumber)
                    .max()
                    .orElse(0);
            return marked(records, rolledBack)
                    .addApplications(application.setNumber(number + 1))
                    .build();
        });
        if (!has(written, id)) {
            return false;
        }
        if (sentOn != null) {
            tags.hold(id + SideRefs.SINCE, sentOn);
        }
        return true;
    }

    /** Notes that a commit of the folder was rolled back. */
    void markRolledBack(BlobId commit) {
        Records _ = side.commitIfExists(
                records -> marked(records, Set.of(RecordIds.bytes(commit))).build());
    }

    private static Records.Builder marked(Records records, Set<ByteString> rolledBack) {
        Records.Builder edited = records.toBuilder();
        List<Receipt.Builder> receipts = new ArrayList<>(edited.getReceiptsBuilderList());
        edited.getApplicationsBuilderList().stream()
                .filter(Application.Builder::hasReceipt)
                .forEach(application -> receipts.add(application.getReceiptBuilder()));
        receipts.stream()
                .filter(receipt -> rolledBack.contains(receipt.getCommit()))
                .forEach(receipt -> receipt.setIsTakenBack(true));
        return edited;
    }

    private static boolean has(Records records, String id) {
        return records.getApplicationsList().stream()
                .anyMatch(each -> each.getId().equals(id));
    }

    /** Decides the open records, and drops the records and tags that no branch needs. It writes nothing if there are none. */
    void settle() {
        // The order of these reads matters: tags, records, heads, deadlines.
        Set<String> listed = tags.list();
        Records records = read();
        List<Map.Entry<String, CommitObject>> heads = heads();
        Set<String> waiting = transactionsWithDeadlines();

        Set<String> landed = new HashSet<>();
        List<Anchored> held = new ArrayList<>();
        for (Anchored each : anchored(records)) {
            if (each.application.getIsSettled() || tagIfLanded(each, heads, records)) {
                held.add(each);
                landed.add(each.application.getId());
            }
        }
        Set<String> needed = new HashSet<>();
        for (Map.Entry<String, CommitObject> head : heads) {
            Anchored base = newest(held, head.getKey(), head.getValue());
            if (base != null) {
                needed.add(base.application.getId());
            }
        }
        Set<String> dropped = records.getApplicationsList().stream()
                .filter(each -> !needed.contains(each.getId()))
                .filter(each -> landed.contains(each.getId()) || !canStillLand(each, heads))
                .map(Application::getId)
                .collect(Collectors.toSet());

        Set<String> decided = held.stream()
                .flatMap(each -> each.application.getUndosList().stream())
                .map(Undo::getTransaction)
                .filter(transaction -> !waiting.contains(transaction))
                .collect(Collectors.toSet());
        Export export = records.hasMovedExport() ? export(records) : null;
        boolean dropsExport = records.hasMovedExport() && (export == null || !export.isMoved);

        // Dropped records may have values that have become secrets, so the history of the side branch goes with them.
        Records settled = orEmpty(side.commitIfExists(
                now -> {
                    Records.Builder next = settled(now, landed, dropped, decided);
                    boolean isStale = dropsExport && next.getMovedExport().equals(records.getMovedExport());
                    return (isStale ? next.clearMovedExport().clearMovedFrom() : next).build();
                },
                () -> !dropped.isEmpty() || !decided.isEmpty() || dropsExport));
        held.stream()
                .filter(each -> !each.application.getIsSettled())
                .forEach(each -> listed.add(each.application.getId()));
        listed.remove(EXPORT);
        for (Application each : settled.getApplicationsList()) {
            listed.remove(each.getId());
            if (!each.getIsSettled()) {
                listed.remove(each.getId() + SideRefs.SINCE);
            }
        }
        listed.forEach(tag -> tags.release(tag, null));
    }

    /** Returns the heads of the branches, also of the deleted ones that can be brought back. */
    private List<Map.Entry<String, CommitObject>> heads() {
        List<Map.Entry<String, CommitObject>> heads =
                new ArrayList<>(repository.branches().entrySet());
        repository
                .deletedBranches()
                .forEach(deleted -> heads.add(Map.entry(
                        deleted.name(),
                        repository.commits().read(deleted.commit().id().blob()))));
        return heads;
    }

    private boolean tagIfLanded(Anchored open, List<Map.Entry<String, CommitObject>> heads, Records records) {
        if (heads.stream().noneMatch(head -> repository.commits().descendsFrom(head.getValue(), open.anchor))) {
            return false;
        }
        try {
            tags.hold(open.application.getId(), open.anchor);
        } catch (PrunedRevisionException e) {
            return false;
        }
        Export export = export(records);
        if (export != null && export.id.equals(open.application.getExported())) {
            tags.release(EXPORT, export.anchor.id());
        }
        return true;
    }

    private static boolean canStillLand(Application application, List<Map.Entry<String, CommitObject>> heads) {
        return heads.stream()
                .anyMatch(head -> head.getKey().equals(application.getBranch())
                        && RecordIds.bytes(head.getValue().id()).equals(application.getSentOn()));
    }

    private static Records.Builder settled(
            Records records, Set<String> landed, Set<String> dropped, Set<String> decided) {
        List<Receipt> receipts = new ArrayList<>(records.getReceiptsList());
        Records.Builder settled = records.toBuilder().clearApplications().clearReceipts();
        for (Application each : records.getApplicationsList()) {
            boolean hasLanded = landed.contains(each.getId());
            if (hasLanded && each.hasReceipt()) {
                receipts.add(each.getReceipt());
            }
            if (!dropped.contains(each.getId())) {
                settled.addApplications(
                        hasLanded
                                ? each.toBuilder()
                                        .setIsSettled(true)
                                        .clearSentOn()
                                        .clearReceipt()
                                        .clearUndos()
                                        .addAllUndos(each.getUndosList().stream()
                                                .filter(undo -> !decided.contains(undo.getTransaction()))
                                                .toList())
                                        .build()
                                : each);
            }
        }
        return settled.addAllReceipts(receipts.subList(Math.max(0, receipts.size() - RECEIPTS_MAX), receipts.size()));
    }

    /** Returns the export that is kept; null if there is none. */
    @Nullable
    Export export(Records records) {
        String ref = tags.ref(EXPORT);
        byte[] value = repository.store().readRef(ref);
        BlobId id = value == null ? null : TagRef.parse(ref, value).commit();
        CommitObject anchor = id == null ? null : repository.commits().find(id);
        if (anchor == null) {
            return null;
        }
        return !records.getMovedFrom().isEmpty()
                        && records.getMovedExport().getAnchor().equals(RecordIds.bytes(anchor.id()))
                ? new Export(records.getMovedFrom(), anchor, records.getMovedExport(), true)
                : new Export(
                        RecordIds.bytes(anchor.id()),
                        anchor,
                        Contents.of(anchor, records.getExportPatternsList()),
                        false);
    }

    void keepExport(CommitObject commit, Coverage coverage) {
        Records _ = side.commit(records -> records.toBuilder()
                .clearExportPatterns()
                .addAllExportPatterns(coverage.encoded())
                .clearMovedFrom()
                .build());
        tags.hold(EXPORT, commit);
    }

    /** Keeps an export as a content with a later anchor, and releases its present one. */
    void moveExport(Export export, CommitObject anchor, Content content) {
        Records _ = side.commitIfExists(
                records -> records.toBuilder()
                        .setMovedFrom(export.id)
                        .setMovedExport(content)
                        .build(),
                () -> true);
        tags.hold(EXPORT, anchor);
    }

    /** Deletes the bases and their tags; returns false if there were none. The receipts stay, since they show that an export is outdated. */
    boolean forget() {
        Set<String> listed = tags.list();
        Records records;
        try {
            records = read();
        } catch (CorruptObjectException e) {
            records = Records.getDefaultInstance(); // forgetting is the remedy for damaged records
        }
        Records.Builder rest = Records.newBuilder().addAllReceipts(records.getReceiptsList());
        boolean existed = rest.getReceiptsCount() == 0
                ? side.delete()
                : side.commitIfExists(old -> rest.build(), () -> true) != null && records.getApplicationsCount() > 0;
        listed.forEach(tag -> tags.release(tag, null));
        return existed || !listed.isEmpty();
    }
}
