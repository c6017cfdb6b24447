package io.revtree.service.root;

import com.google.protobuf.ByteString;
import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.CommitOutcome;
import io.revtree.ConfigBranch;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.ConfigException;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Conflict;
import io.revtree.FieldPath;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.PreparedCommit;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.folder.PreparedApply;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.FirstChanges;
import io.revtree.service.FolderOutcome;
import io.revtree.service.Outcome;
import io.revtree.service.SchemaOutcome;
import io.revtree.service.SecretField;
import io.revtree.service.TreeHead;
import io.revtree.service.filter.FolderRights;
import io.revtree.service.filter.NamedPaths;
import io.revtree.service.filter.PreviewProbe;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.filter.WriteGuard;
import io.revtree.service.filter.WriteResults;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.review.ProposalBranches;
import io.revtree.service.review.ProposalOpener;
import io.revtree.service.value.NodeValues;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.StoreException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The newest snapshot of a branch, and the writes to that branch. Every commit of every front end is made here. Thread-safe. */
final class RootHead extends SnapshotState implements TreeHead {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.service.root.BranchHead");

    private final ConfigBranch branch;
    private final WriteResults results;

    private final RootService service;

    /** True if this head makes the first commit of a new proposal, for which a right to propose suffices. */
    private final boolean opensProposal;

    RootHead(
            ConfigRoot root,
            ConfigBranch branch,
            JsonCodec codec,
            ReadFilter filter,
            RootService service,
            boolean opensProposal) {
        super(root, branch.refresh(), codec, filter);
        this.service = service;
        this.opensProposal = opensProposal;
        this.results = new WriteResults(filter, snapshot);
        this.branch = branch;
    }

    @Override
    public String branch() {
        return branch.name();
    }

    @Override
    public FolderOutcome plan(Folder folder, ApplyOptions how, WriteOptions options, IntConsumer progress) {
        if (!options.isDryRun()) {
            throw new IllegalArgumentException("a plan needs the options of a dry run");
        }
        refuseResult(options);
        new FolderRights(root, filter.permit(), snapshot).checkRead(folder.patterns());
        return merge(folder, how, CommitOptions.standard(), options, progress);
    }

    @Override
    public FolderOutcome apply(Folder folder, ApplyOptions how, WriteOptions options, IntConsumer progress) {
        refuseResult(options);
        if (options.passage() == Passage.PROPOSAL && options.deadline() != null) {
            throw RequestException.malformed(
                    "a folder cannot be proposed with a deadline, since its base would be lost; leave out the proposal or the deadline");
        }
        WriteGuard guard = guard(options);
        CommitOptions rights = guard.options();
        FolderRights folders = new FolderRights(root, filter.permit(), snapshot);
        folders.checkRead(folder.patterns());
        folders.checkWrite(folder.name(), folder.patterns(), guard.branch(), guard.granted());
        return isProposing(options)
                ? proposeFolder(folder, how, options, progress)
                : Advising.unlessFailing(
                        options, own -> merge(folder, how, rights, own, progress), FolderOutcome::outcome);
    }

    private static void refuseResult(WriteOptions options) {
        if (options.result() != null) {
            throw RequestException.malformed("result shows edits as they are merged; leave it out for a folder");
        }
    }

    private FolderOutcome merge(
            Folder folder, ApplyOptions how, CommitOptions rights, WriteOptions options, IntConsumer progress) {
        PreviewProbe probe = new PreviewProbe(root, filter);
        ConfigBranch target = target(rights, options).with(probe.options());
        return results.of(() -> {
            PreparedApply apply = new Deciding(root, target, options.choices(), results)
                    .merging(decide -> target.prepareApply(folder, how, decide, progress));
            Outcome outcome = end(apply, options);
            return new FolderOutcome(
                    advising(target).ofFolder(folder, apply.report(), outcome, probe, options), apply.report());
        });
    }

    /** The record of the folder holds for all descendants of its commit, and so for the target after the landing. */
    private FolderOutcome proposeFolder(Folder folder, ApplyOptions how, WriteOptions options, IntConsumer progress) {
        AtomicReference<FolderReport> report = new AtomicReference<>();
        Outcome outcome = propose(options, (head, own) -> {
            FolderOutcome applied = head.apply(folder, how, own, progress);
            report.set(applied.report());
            return applied.outcome();
        });
        return new FolderOutcome(outcome, Objects.requireNonNull(report.get()));
    }

    private static boolean isProposing(WriteOptions options) {
        return options.passage() == Passage.PROPOSAL && !options.isDryRun();
    }

    private Outcome propose(WriteOptions options, BiFunction<RootHead, WriteOptions, Outcome> write) {
        return new ProposalOpener(root, filter.permit())
                .ofWrite(
                        branch(),
                        snapshot.commit().id(),
                        options,
                        (name, own) -> write.apply(name.equals(branch()) ? this : service.branchHead(name, true), own));
    }

    @Override
    public SchemaOutcome changeSchema(SchemaWrite write, WriteOptions options, LongConsumer progress) {
        // The guard judges the commit too, but rules and migrations should not even be compiled for a caller without
        // the right.
        filter.permit()
                .requireSchemaChange(() -> write.migration() != null
                        ? "is a migration"
                        : Bridge.beyondExtension(schema(), schema().upgradedTo(write.schema())));
        if (write.edits() != null) {
            new NamedPaths(filter, snapshot, type -> write.schema()).check(write.edits());
        }
        SchemaCommit commit = new SchemaCommit(root, filter.permit(), schema(), write, options, progress);
        BiFunction<RootHead, WriteOptions, Outcome> run = (head, own) -> {
            PreviewProbe probe = new PreviewProbe(root, filter);
            ConfigBranch target = head.target(head.guard(own).options(), own).with(probe.options());
            return head.results.of(() -> {
                Outcome outcome = commit.run(target, own, head::end);
                return head.advising(target).ofSchema(commit.asked(), outcome, probe, own);
            });
        };
        return commit.reporting(
                isProposing(options)
                        ? propose(options, run)
                        : Advising.unlessFailing(options, own -> run.apply(this, own), Function.identity()));
    }

    @Override
    public String seal(String path, FieldPath field, ByteString plain) {
        if (plain.size() > SEALED_BYTES_MAX) {
            throw RequestException.unfit("the value has more than " + SEALED_BYTES_MAX + " bytes; seal a smaller one");
        }
        if (filter.permit().isByRules()
                && !filter.permit()
                        .proposable(filter.permit().judgedAs(branch()))
                        .extent(snapshot, path)
                        .hasPlace()) {
            throw filter.permit().refusal("seal a value for " + path, "propose or write");
        }
        String text = NodeValues.checked(() -> snapshot.seal(path, field.toString(), plain));
        return SecretField.isBytes(this, path, field)
                ? Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII))
                : text;
    }

    @Override
    public Outcome write(Write write, WriteOptions options) {
        if (options.result() != null
                && !(options.isDryRun() && write instanceof Write.Edits edits && edits.base() != null)) {
            throw RequestException.malformed("result needs base and dry_run; give both");
        }
        CommitOptions rights = guard(options).options();
        if (isProposing(options)) {
            return propose(options, (head, own) -> head.write(write, own));
        }
        new NamedPaths(filter, snapshot, this::schemaOf).check(write);
        return Advising.unlessFailing(
                options,
                own -> {
                    PreviewProbe probe = new PreviewProbe(root, filter);
                    ConfigBranch target = target(rights, own).with(probe.options());
                    return results.of(() -> advising(target).ofWrite(write, write(target, write, own), probe, own));
                },
                Function.identity());
    }

    Advising advising() {
        return advising(branch);
    }

    private Advising advising(ConfigBranch target) {
        return new Advising(service, this, target);
    }

    EditRun editRun(Write.Edits edits) {
        return new EditRun(
                edits, snapshot, this::schemaOf, codec, filter.permit().readable());
    }

    private WriteGuard guard(WriteOptions options) {
        ProposalBranches.check(root, filter.permit(), branch());
        return ProposalOpener.guard(filter.permit(), branch(), options.passage(), opensProposal);
    }

    private ConfigBranch target(CommitOptions rights, WriteOptions options) {
        return branch.with(filter.permit().limitingKey(rights)).with(commitOptions(options));
    }

    private Outcome write(ConfigBranch target, Write write, WriteOptions options) {
        Deciding choices = new Deciding(root, target, options.choices(), results);
        if (write instanceof Write.Edits edits) {
            return edit(target, edits.base(), editRun(edits), choices, options);
        }
        if (write instanceof Write.Bulk bulk) {
            BulkRun run = new BulkRun(bulk, this);
            return edit(target, null, run, choices, options).selecting(run.selection());
        }
        if (write instanceof Write.Restore restore) {
            // A caller who decides conflicts gets a merge; for others, any change of the place is a conflict.
            boolean isRequired = restore.base() != null && !options.choices().isGiven();
            Consumer<ConfigTransaction> edit =
                    transaction -> (isRequired ? transaction.require(restore.path()) : transaction)
                            .restore(restore.path(), restore.revision());
            return edit(target, restore.base(), edit, choices, options);
        }
        if (write instanceof Write.Merge merge) {
            return end(choices.merging(decide -> target.prepareMerge(merge.revision(), decide)), options);
        }
        if (write instanceof Write.Revert revert) {
            Function<Function<Conflict, MergeChoice>, PreparedCommit> prepare =
                    decide -> target.prepareRevert(revert.revisions(), decide);
            return end(
                    revert.revisions().size() == 1 ? choices.merging(prepare) : choices.mergingInSteps(prepare),
                    options);
        }
        if (write instanceof Write.CherryPick pick) {
            Function<ConfigBranch, PreparedCommit> prepare =
                    picking -> choices.merging(decide -> picking.prepareCherryPick(pick.revision(), decide));
            return end(
                    prepare.apply(
                            options.message() == null && filter.permit().hasPolicy()
                                    ? withReadableMessage(target, pick.revision(), prepare.apply(target))
                                    : target),
                    options);
        }
        Write.Undo undo = (Write.Undo) write;
        FieldPath field = undo.field();
        UndoEdits undoing = field == null
                ? new Undoing(root, snapshot, undo.path(), options.message())
                : new FieldUndoing(root, snapshot, undo.path(), field, options.message());
        return edit(target, snapshot.commit().id().toString(), undoing, choices, options)
                .undoing(undoing.undone());
    }

    /** Keeps a cherry-pick from copying a message that its author may not read, or those who read only the part that it brings. */
    private ConfigBranch withReadableMessage(ConfigBranch target, String revision, PreparedCommit pick) {
        Commit source = filter.state(root.at(revision)).commit();
        String id = source.id().toString();
        Set<String> brought =
                pick.preview().changes().stream().map(ConfigChange::path).collect(Collectors.toSet());
        boolean copies = !source.message().isEmpty()
                && root.diff(id + "~1", id).changes().stream()
                        .map(ConfigChange::path)
                        .allMatch(brought::contains);
        return target.with(CommitOptions.standard().message(copies ? source.message() : "cherry-pick " + revision));
    }

    private static CommitOptions commitOptions(WriteOptions options) {
        CommitOptions all = CommitOptions.standard();
        String message = options.message();
        ChangeId expected = options.expect();
        all = message == null ? all : all.message(message);
        all = options.ignoresRules() ? all.ignoreRules() : all;
        all = options.keepsViolations() ? all.keepViolations() : all;
        Deadline deadline = options.deadline();
        all = deadline == null ? all : all.deadline(deadline);
        return expected == null ? all : all.expect(expected);
    }

    /** Edits the newest state, again after each conflict; or edits a base, and merges that with the commits since. */
    private Outcome edit(
            ConfigBranch target,
            @Nullable String base,
            Consumer<ConfigTransaction> edits,
            Deciding choices,
            WriteOptions options) {
        if (base == null) {
            if (options.choices().isGiven()) {
                throw RequestException.malformed(
                        "take and onto decide conflicts with the commits since base; give base too");
            }
            return end(Bridge.CORE.prepareRefreshed(target, edits), options);
        }
        try (ConfigTransaction transaction = target.begin(base)) {
            edits.accept(transaction);
            List<Conflict> undecided = choices.rebase(transaction);
            if (!undecided.isEmpty() && !options.isDryRun()) {
                throw new MergeConflictException(undecided);
            }
            Outcome outcome = undecided.isEmpty()
                    ? end(transaction, options)
                    : Outcome.previewed(
                            results.preview(
                                    new ConfigPreview(transaction.preview().changes(), undecided)),
                            options.changesMax());
            String result = options.result();
            return result == null || !transaction.exists(result)
                    ? outcome
                    : outcome.leaving(transaction.getDeep(result));
        }
    }

    /** Previews or submits a commit. */
    Outcome end(PreparedCommit commit, WriteOptions options) {
        if (options.isDryRun()) {
            return Outcome.previewed(results.preview(commit.preview()), options.changesMax());
        }
        CommitOutcome outcome = commit.submit();
        if (outcome.kind() == CommitOutcome.Kind.UNCHANGED) {
            return Outcome.UNCHANGED;
        }
        Commit made = outcome.commit();
        if (options.passage() == Passage.OVERRIDE) {
            filter.permit()
                    .audit()
                    .record(
                            "override",
                            new TreeMap<>(Map.of(
                                    "branch", branch(), "commit", made.id().toString())));
        }
        // The author knows the message, whatever hooks have added to the change.
        return Outcome.committed(
                        filter.hides() ? made.withoutRevision(made.message()) : made,
                        landedChanges(outcome, options.changesMax()))
                .waiting(landedDeadline(made, options.deadline()));
    }

    /**
     * Returns the state of a landed commit's deadline; null if it has none. If the state is unreadable, the commit is said to wait as it
     * was asked to, so that it appears neither to fail nor to stay.
     */
    private @Nullable DeadlineStatus landedDeadline(Commit commit, @Nullable Deadline asked) {
        if (asked == null) {
            return null;
        }
        try {
            return root.confirmations().status(commit.id().toString());
        } catch (ConfigException | StoreException e) {
            LOG.warn("commit {} has landed, but its deadline cannot be read: {}", commit.id(), e.getMessage());
            return new DeadlineStatus(
                    commit.id(),
                    branch(),
                    commit.author(),
                    commit.message().lines().findFirst().orElse(""),
                    DeadlineStatus.State.WAITING,
                    commit.time().plus(asked.within()),
                    asked.within(),
                    asked.reconciler(),
                    null,
                    null,
                    null);
        }
    }

    /** Returns the changes of a landed commit; none if they are unreadable, so that it does not appear to fail. */
    private FirstChanges landedChanges(CommitOutcome outcome, int max) {
        try {
            return max == 0 ? FirstChanges.NONE : first(filter.diff(root.diff(outcome)), max);
        } catch (ConfigException | StoreException e) {
            LOG.warn(
                    "commit {} has landed, but its changes cannot be read: {}",
                    outcome.commit().id(),
                    e.getMessage());
            return FirstChanges.NONE;
        }
    }

    /** Reads the first changes into memory, and only counts the others. */
    static FirstChanges first(ConfigDiff diff, int max) {
        List<ConfigChange> first = diff.changes(max);
        return new FirstChanges(first, first.size() < max ? first.size() : diff.count(), diff.schemaChanges());
    }
}
