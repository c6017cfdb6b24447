package io.revtree.internal.workflow.apply;

import com.google.protobuf.ByteString;
import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.ContentionException;
import io.revtree.FaultKind;
import io.revtree.apply.FolderProtos.Pattern;
import io.revtree.apply.FolderProtos.Receipt;
import io.revtree.apply.FolderProtos.Records;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderStatus;
import io.revtree.folder.Folders;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.TreeSettings;
import io.revtree.internal.fault.FolderException;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.workflow.apply.FolderRecords.Export;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.internal.workflow.records.Workflow;
import io.revtree.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The folders of an open tree, by their records in the store, and the events that all of their bases follow. Thread-safe. */
public final class StoredFolders implements Folders, Workflow {

    static final int TRIES_MAX = 20;

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.apply.StoredFolders");

    private final Repository repository;

    public StoredFolders(Repository repository) {
        this.repository = repository;
    }

    @Override
    public List<FolderStatus> list() {
        return names().stream()
                .map(this::status)
                .filter(folder -> folder.exported() != null || !folder.bases().isEmpty())
                .toList();
    }

    private FolderStatus status(String name) {
        FolderRecords records = new FolderRecords(repository, name);
        Records read = records.read();
        List<FolderStatus.Base> bases = records.anchored(read).stream()
                .filter(each -> each.application().getIsSettled()
                        || repository.commits().isKept(each.anchor()))
                .map(each -> new FolderStatus.Base(
                        each.application().getBranch(), each.anchor().commit()))
                .toList();
        Export export = records.export(read);
        return new FolderStatus(
                name, bases, export == null ? null : export.anchor().commit());
    }

    @Override
    public List<String> patterns(String name, CommitId commit) {
        Folder.checkName(name);
        if (repository.reloadFormatVersion() == StoreMeta.VERSION_FIRST) {
            return List.of();
        }
        FolderRecords records = new FolderRecords(repository, name);
        Records read = records.read();
        List<Pattern> patterns =
                new ArrayList<>(records.export(read) == null ? List.of() : read.getExportPatternsList());
        read.getApplicationsList().forEach(each -> patterns.addAll(each.getPatternsList()));
        return Coverage.of(rootType(repository.find(commit.toString())), patterns)
                .inPresentNames()
                .distinct()
                .toList();
    }

    private NodeType rootType(CommitObject commit) {
        return repository.tree(commit).context().rootType();
    }

    @Override
    public boolean keepExport(String name, CommitId commit, List<String> patterns) {
        Folder.checkName(name);
        repository.checkOpen();
        if (repository.reloadFormatVersion() == StoreMeta.VERSION_FIRST) {
            return false;
        }
        CommitObject exported = repository.find(commit.toString());
        new FolderRecords(repository, name).keepExport(exported, new Coverage(rootType(exported), patterns));
        return true;
    }

    @Override
    public void forget(String name) {
        Folder.checkName(name);
        repository.checkOpen();
        if (!new FolderRecords(repository, name).forget()) {
            List<String> others =
                    list().stream().map(FolderStatus::name).limit(10).toList();
            throw new FolderException(
                    FaultKind.NOT_FOUND,
                    null,
                    "there is no folder '" + name + "'; "
                            + (others.isEmpty()
                                    ? "none has been exported or applied"
                                    : "there are " + String.join(", ", others)));
        }
    }

    /** Takes the changes of a commit out of the base of the folder that made it, so that applying makes them again. */
    @Override
    public void rolledBack(String branch, CommitObject target, CommitObject by) {
        ByteString id = RecordIds.bytes(target.id());
        FolderRollback rollback = new FolderRollback(repository, target, by);
        for (String name : FolderRecords.names(repository, HeadRef.PREFIX)) {
            FolderRecords records = new FolderRecords(repository, name);
            records.settle();
            Records read = records.read();
            if (read.getReceiptsList().stream().map(Receipt::getCommit).anyMatch(id::equals)) {
                Export export = records.export(read);
                if (export != null && isBetween(target, export.anchor(), by)) {
                    records.moveExport(export, by, rollback.of(export.content()));
                }
                moveBase(records, branch, by, (base, anchor) -> base.hasRollbacks());
                records.markRolledBack(target.id());
            }
        }
    }

    private boolean isBetween(CommitObject first, CommitObject commit, CommitObject end) {
        return commit.sequence() >= first.sequence()
                && commit.sequence() < end.sequence()
                && repository.commits().isFirstParentAncestor(commit, end);
    }

    /**
     * Moves the bases of a branch to its head if secrets were marked or the key was changed, so that neither their records nor the
     * commits that they keep have the old values.
     */
    @Override
    public void schemaChanged(String branch, CommitObject head) {
        forEachLogging("keep their old secrets until the next prune", records -> followSchema(records, branch, head));
    }

    private void followSchema(FolderRecords records, String branch, CommitObject head) {
        moveBase(records, branch, head, (base, anchor) -> !sealsAlike(anchor, head));
    }

    /**
     * Releases the commits that only dead processes and deleted branches have needed, and those with secrets that have been sealed
     * anew since. A failure is only logged.
     */
    @Override
    public void beforePrune() {
        forEachLogging("may keep more commits than they need", records -> {
            Map<String, CommitObject> heads = repository.branches();
            heads.forEach((branch, head) -> followSchema(records, branch, head));
            Export export = records.export(records.read());
            if (export != null) {
                followSchema(records, export, heads);
            }
            records.settle();
        });
    }

    /** Moves an export to the head of a branch that has sealed its secrets anew; to that of the main branch, if that has the export. */
    private void followSchema(FolderRecords records, Export export, Map<String, CommitObject> heads) {
        Stream.concat(Stream.ofNullable(heads.get(TreeSettings.BRANCH)), heads.values().stream())
                .filter(head -> repository.commits().descendsFrom(head, export.anchor()))
                .findFirst()
                .filter(head -> !sealsAlike(export.anchor(), head))
                .ifPresent(head -> records.moveExport(
                        export, head, Contents.at(repository, head).moved(export.content())));
    }

    private void forEachLogging(String consequence, Consumer<FolderRecords> action) {
        SortedSet<String> names;
        try {
            names = names();
        } catch (StoreException e) {
            LOG.warn("The records of folders cannot be listed: {}", e.getMessage());
            return;
        }
        for (String name : names) {
            try {
                action.accept(new FolderRecords(repository, name));
            } catch (ConfigException | StoreException e) {
                LOG.warn("The records of the folder {} {}: {}", name, consequence, e.getMessage());
            }
        }
    }

    private boolean sealsAlike(CommitObject one, CommitObject other) {
        TreeSchema was = repository.schemas().read(one.schema());
        TreeSchema now = repository.schemas().read(other.schema());
        return was.secretFields().containsAll(now.secretFields()) && Objects.equals(was.sealingKey(), now.sealingKey());
    }

    private void moveBase(
            FolderRecords records, String branch, CommitObject head, BiPredicate<Base, CommitObject> isOutdated) {
        Retries tries = new Retries(TRIES_MAX);
        while (tries.next()) {
            Base base = new Base(repository, records, branch, head);
            CommitObject anchor = base.anchor();
            if (anchor == null || !isOutdated.test(base, anchor)) {
                return;
            }
            if (base.moveToHead()) {
                records.settle();
                return;
            }
        }
        throw contention();
    }

    static ContentionException contention() {
        return new ContentionException("others applied the same folder " + TRIES_MAX + " times in a row; try again");
    }

    private SortedSet<String> names() {
        SortedSet<String> names = FolderRecords.names(repository, HeadRef.PREFIX);
        names.addAll(FolderRecords.names(repository, TagRef.PREFIX));
        return names;
    }
}
