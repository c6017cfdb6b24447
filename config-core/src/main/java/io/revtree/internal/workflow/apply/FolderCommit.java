package io.revtree.internal.workflow.apply;

import io.revtree.ChangeId;
import io.revtree.CommitId;
import io.revtree.CommitOutcome;
import io.revtree.ConfigException;
import io.revtree.ConfigPreview;
import io.revtree.Conflict;
import io.revtree.ContentionException;
import io.revtree.FaultKind;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.NodeNotFoundException;
import io.revtree.PrunedRevisionException;
import io.revtree.RuleViolationException;
import io.revtree.SecretException;
import io.revtree.UnexpectedChangeException;
import io.revtree.apply.FolderProtos.Application;
import io.revtree.apply.FolderProtos.Content;
import io.revtree.apply.FolderProtos.Receipt;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.folder.PreparedApply;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.secrets.FileSecrets;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.CommitAttempt;
import io.revtree.internal.commit.branch.Draft;
import io.revtree.internal.commit.branch.HookedAttempt;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.write.BranchWriter;
import io.revtree.internal.commit.write.ConflictDecider;
import io.revtree.internal.fault.FolderException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.thread.Retries;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.store.BlobId;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commit that applies a folder. Not thread-safe.
 *
 * <p>Each try finds the base once, and merges the files anew into each head on which the commit is drafted. The base is found again
 * before the commit goes out, and before a refusal counts. If another application has replaced it, the next try begins.
 */
public final class FolderCommit implements PreparedApply {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.apply.FolderCommit");

    private final BranchWriter writer;
    private final Repository repository;
    private final Folder folder;
    private final ApplyOptions options;
    private final boolean isStrict;
    private final ConflictDecider decider;
    private final IntConsumer progress;
    private final FolderRecords records;
    private final String message;

    /** The files, and the schema by which they were put together. */
    private @Nullable FileTree files;

    private @Nullable BlobId schemaOfFiles;
    private @Nullable FolderReport report;

    public FolderCommit(
            BranchWriter writer,
            Folder folder,
            ApplyOptions options,
            boolean isStrict,
            Function<Conflict, MergeChoice> decide,
            IntConsumer progress) {
        this.writer = writer;
        this.repository = writer.repository();
        this.folder = folder;
        this.options = options;
        this.isStrict = isStrict;
        this.decider = new ConflictDecider(writer, decide);
        this.progress = progress;
        this.records = new FolderRecords(repository, folder.name());
        this.message = "apply folder " + folder.name();
    }

    @Override
    public FolderReport report() {
        if (report == null) {
            throw new IllegalStateException("a report follows a preview or a commit; call one of them first");
        }
        return report;
    }

    @Override
    public ConfigPreview preview() {
        return retrying(Try::preview);
    }

    @Override
    public CommitOutcome submit() {
        if (repository.reloadFormatVersion() == StoreMeta.VERSION_FIRST) {
            throw new FolderException(
                    FaultKind.INVALID,
                    null,
                    "applying a folder needs format version 2, and the tree has version 1; run revtree upgrade");
        }
        return retrying(Try::submit);
    }

    /** Runs tries until one has a result or a refusal that holds. */
    private <R> R retrying(Function<Try, @Nullable R> work) {
        writer.checkMayCommit();
        Retries tries = new Retries(StoredFolders.TRIES_MAX);
        while (tries.next()) {
            Try attempt = new Try();
            try {
                R result = work.apply(attempt);
                if (result != null) {
                    return result;
                }
            } catch (MergeConflictException
                    | UnexpectedChangeException
                    | RuleViolationException
                    | FolderException
                    | PrunedRevisionException e) {
                if (attempt.holdsFor(writer.branch().refresh())) {
                    throw e;
                }
            }
        }
        throw StoredFolders.contention();
    }

    private Base baseOf(BranchHead head) {
        return new Base(repository, records, writer.branch().name(), head.commit());
    }

    private FileTree filesFor(BranchHead head) {
        BlobId schema = head.commit().schema();
        if (files == null || files.tree().context() != head.tree().context() || !schema.equals(schemaOfFiles)) {
            FileTree given = FileTree.of(folder, head.tree(), progress);
            TreeSecrets secrets =
                    repository.secrets().of(repository.programSchema().next(schema));
            files = secrets == null ? given : given.with(FileSecrets.admit(secrets, given.tree(), head.tree()));
            schemaOfFiles = schema;
        }
        return files;
    }

    /** A preview or a commit with one base. Its results are null if that base was replaced meanwhile. */
    private final class Try implements CommitAttempt {
        private final CommitInfo info = writer.infos().apply(message);
        private final BranchHead start = writer.branch().refresh();
        private final Base base = baseOf(start);
        private final BaseSearch.Found found = new BaseSearch(repository, start, base, folder).run();
        private Function<Conflict, MergeChoice> decide = decider;
        private volatile @Nullable FolderMerge merge;
        private volatile boolean hasRecorded;
        private volatile boolean isOutdated;

        boolean holdsFor(BranchHead head) {
            return base.isSameAs(baseOf(head));
        }

        /** Returns whether the folder has made the change of a plan since it was planned, and reports that. */
        private boolean isApplied() {
            ChangeId expected = info.expected();
            CommitId commit =
                    expected == null || options.plannedAt() < 0 ? null : base.commitOf(expected, options.plannedAt());
            if (commit != null) {
                try {
                    report = mergeInto(start).report(List.of(), commit);
                } catch (SecretException | NodeNotFoundException e) {
                    // The plan is applied, although its files no longer fit the tree.
                    report = new FolderReport(
                            found.origin(), found.commit(), List.of(), List.of(), List.of(), commit, true, List.of());
                }
            }
            return commit != null;
        }

        private FolderMerge mergeInto(BranchHead head) {
            return new FolderMerge(repository, head, base, found, filesFor(head), options, writer.keys());
        }

        @Nullable
        ConfigPreview preview() {
            if (isApplied()) {
                return new ConfigPreview(List.of(), List.of());
            }
            ConfigPreview preview = decider.preview(message, listing -> {
                decide = listing;
                return this;
            });
            BranchHead now = writer.branch().refresh();
            if (now != start && !holdsFor(now)) {
                return null;
            }
            report = Objects.requireNonNull(merge).report(preview.conflicts(), null);
            return preview;
        }

        @Nullable
        CommitOutcome submit() {
            if (isApplied()) {
                CommitObject head = start.commit();
                return new CommitOutcome(CommitOutcome.Kind.UNCHANGED, head.commit(), new CommitId(head.id()));
            }
            FileTree _ = filesFor(start); // other commits of this process do not wait for that
            try {
                Draft draft = writer.branch()
                        .hooks()
                        .callingFunctions(() -> HookedAttempt.commit(writer.branch(), info, this, null));
                CommitOutcome outcome = draft.outcome();
                if (outcome.kind() == CommitOutcome.Kind.UNCHANGED && !recordAt(draft.base())) {
                    return null;
                }
                return outcome;
            } catch (ContentionException e) {
                if (isOutdated) {
                    return null;
                }
                throw e;
            } finally {
                if (hasRecorded) {
                    settleQuietly();
                }
            }
        }

        @Override
        public BranchUpdate onto(BranchHead head) {
            FolderMerge made = repository.reading(start.commit(), () -> mergeInto(head));
            Tree result = repository.reading(start.commit(), () -> made.merge(decide));
            if (isStrict) {
                made.checkReadOnly();
            }
            merge = made;
            return new BranchUpdate.Change(result);
        }

        @Override
        public Consumer<Draft> announcer() {
            return draft -> {
                CommitObject commit = draft.next().commit();
                Application.Builder next = base.successor(folder.exported())
                        .setReceipt(Receipt.newBuilder()
                                .setCommit(RecordIds.bytes(commit.id()))
                                .setSequence(commit.sequence())
                                .setChangeId(RecordIds.bytes(
                                        writer.branch().changeId(draft, info).blob()))
                                .setHasDeadline(info.deadline() != null));
                FolderMerge made = Objects.requireNonNull(merge);
                report = made.report(
                        List.of(), null); // a commit that has landed must not appear to fail by a later read
                Content content = made.nextBase(draft.next());
                if (info.deadline() != null) {
                    next.addUndos(made.undo(commit, content));
                }
                Base current = baseOf(draft.base());
                hasRecorded = true;
                if (!base.isSameAs(current) || !current.replace(content, next)) {
                    isOutdated = true;
                    throw StoredFolders.contention();
                }
            };
        }

        /** Records files that leave the tree as it is, unless they are the base already. Returns false if the base is outdated. */
        private boolean recordAt(BranchHead head) {
            FolderMerge made = Objects.requireNonNull(merge);
            Base current = baseOf(head);
            Application.Builder next = base.successor(folder.exported());
            if (!base.isSameAs(current) || !(made.keepsBase(next) || current.replace(made.nextBase(head), next))) {
                return false;
            }
            records.settle();
            report = made.report(List.of(), null);
            return true;
        }

        private void settleQuietly() {
            try {
                records.settle();
            } catch (ConfigException | StoreException e) {
                LOG.warn(
                        "The record of the folder {} is left to the next apply or prune: {}",
                        folder.name(),
                        e.getMessage());
            }
        }
    }
}
