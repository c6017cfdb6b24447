package io.revtree.service.root;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.ConfigRoot;
import io.revtree.Divergence;
import io.revtree.Maintenance;
import io.revtree.Maintenance.DeletedBranch;
import io.revtree.NodeNotFoundException;
import io.revtree.PreparedCommit;
import io.revtree.PrunedRevisionException;
import io.revtree.Region;
import io.revtree.Schema;
import io.revtree.TransactionId;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.FailureGroup;
import io.revtree.internal.bridge.Fleet;
import io.revtree.internal.bridge.FleetQuery;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.Comparison;
import io.revtree.service.Feed;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.Proposals;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.access.Access;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import io.revtree.service.advice.HaltCandidates;
import io.revtree.service.filter.FolderRights;
import io.revtree.service.filter.PermittedConfirmations;
import io.revtree.service.filter.PermittedReconcilers;
import io.revtree.service.filter.PreviewProbe;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.filter.RefRights;
import io.revtree.service.request.DiffRequest;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.review.ProposalBranches;
import io.revtree.service.review.RootProposals;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.Reconcilers;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The service on an open root, which it does not close. Thread-safe. */
public final class RootService implements TreeService {

    private final ConfigRoot root;
    private final CommitOptions options;
    private final JsonCodec codec;
    private final Permit permit;
    private final ReadFilter filter;

    /** Shared by all callers. */
    final HaltCandidates halts;

    /**
     * Creates a service whose commits have the root's author. Its user has the root, and so may reveal what that can.
     *
     * @param isStrict whether edits of READ_ONLY fields are refused
     */
    public RootService(ConfigRoot root, boolean isStrict) {
        this(
                root,
                isStrict ? CommitOptions.standard().strict() : CommitOptions.standard(),
                JsonCodec.ofSchemas(root::schemaOf, Schema::root, Schema::anyTypes)
                        .withSecrets(type -> root.schemaOf(type).secretFields()),
                Access.byRoles(root).permit(new Identity("", Identity.Ceiling.ADMIN), Audit.NONE),
                new HaltCandidates(root));
    }

    private RootService(ConfigRoot root, CommitOptions options, JsonCodec codec, Permit permit, HaltCandidates halts) {
        this.halts = halts;
        this.root = root;
        this.options = options;
        this.codec = codec;
        this.permit = permit;
        this.filter = new ReadFilter(root, permit);
    }

    /** Returns the service for a caller who may do everything but reveal. */
    public TreeService as(String caller) {
        return as(Access.byRoles(root).permit(new Identity(caller, Identity.Ceiling.ANONYMOUS_ADMIN), Audit.NONE));
    }

    /** Returns the service for one caller, who is the author of its commits. The call is cheap enough for each request. */
    public TreeService as(Permit permit) {
        return new RootService(root, options.author(permit.caller().name()), codec, permit, halts);
    }

    /** Returns whether a caller may create and delete a branch, whether that exists or not. */
    public boolean mayManageBranch(Permit caller, String name) {
        if (!caller.isByRules()) {
            return caller.writesAnywhere();
        }
        try {
            checkDeletion(caller, name);
            return true;
        } catch (RequestException e) {
            return false;
        }
    }

    private void checkDeletion(Permit caller, String branch) {
        new RefRights(root, caller).checkBranch(branch);
        ProposalBranches.check(root, caller, branch);
        ProposalBranches.checkDeletion(root, options.author(caller.caller().name()), caller, branch);
    }

    /** Returns whether a caller may confirm a waiting commit, or roll it back. */
    public boolean mayDecide(Permit caller, DeadlineStatus waiting) {
        return caller.isByRules()
                ? new PermittedConfirmations(root, caller).mayDecide(waiting)
                : caller.writesAnywhere();
    }

    @Override
    public boolean canReveal() {
        return permit.revealable() != Region.NONE && Bridge.CORE.hasKeyring(root);
    }

    @Override
    public String branch() {
        return root.name();
    }

    @Override
    public String storeId() {
        return Maintenance.storeId(root);
    }

    private ConfigBranch branch(@Nullable String name) {
        return name == null || name.equals(root.name()) ? root : root.branch(name);
    }

    @Override
    public TreeHead head(@Nullable String branch) {
        return branchHead(branch);
    }

    RootHead branchHead(@Nullable String branch) {
        return branchHead(branch, false);
    }

    RootHead branchHead(@Nullable String branch, boolean opensProposal) {
        return new RootHead(root, branch(branch).with(options), codec, filter, this, opensProposal);
    }

    @Override
    public TreeState at(@Nullable String revision) {
        return new SnapshotState(root, revision == null ? root.refresh() : root.at(revision), codec, filter);
    }

    @Override
    public Comparison diff(DiffRequest request) {
        Commit mergeBase = mergeBase(request);
        ConfigDiff diff = diff(request, mergeBase);
        String path = request.path();
        if (path == null) {
            return new Comparison(diff::forEach, mergeBase, diff.schemaChanges());
        }
        String place = diff.canonicalPath(path).toString();
        if (filter.hides()) {
            requireInEither(place, orBranch(request.to()), request.from());
        }
        return new Comparison(
                action -> diff.forEachWithin(place, action),
                mergeBase,
                place.equals("/") ? diff.schemaChanges() : List.of());
    }

    /** Refuses a path that may not be read. It is spelled by one of the two schemas. */
    private void requireInEither(String path, String to, String from) {
        if (filter.extent(root.at(to), path) == Region.Extent.NONE
                && filter.extent(root.at(from), path) == Region.Extent.NONE) {
            throw permit.refusal("read " + path);
        }
    }

    @Override
    public String jsonPatch(DiffRequest request) {
        if (request.path() != null) {
            throw RequestException.malformed("a JSON Patch covers the whole tree; leave out path");
        }
        return diff(request, mergeBase(request)).toJsonPatch();
    }

    private @Nullable Commit mergeBase(DiffRequest request) {
        return request.isFromMergeBase() ? filter.commit(root.mergeBase(request.from(), orBranch(request.to()))) : null;
    }

    private ConfigDiff diff(DiffRequest request, @Nullable Commit mergeBase) {
        ConfigDiff own = filter.diff(
                root.diff(mergeBase == null ? request.from() : mergeBase.id().toString(), orBranch(request.to())));
        if (!request.isEffective()) {
            return own;
        }
        ConfigDiff effective = Bridge.CORE.effective(own, permit::refusal);
        if (filter.hides()) { // a hidden layer is refused before the answer begins
            var _ = effective.changesWithin(Objects.requireNonNullElse(request.path(), "/"), 1);
        }
        return effective;
    }

    private String orBranch(@Nullable String revision) {
        return revision == null ? root.name() : revision;
    }

    @Override
    public @Nullable FirstChanges changes(Commit commit, int max) {
        ConfigDiff diff = diffOf(commit);
        return diff == null ? null : RootHead.first(diff, max);
    }

    @Override
    public List<ConfigChange> summary(Commit commit, @Nullable String path, int max) {
        try {
            ConfigDiff diff = diffOf(commit);
            return diff == null ? List.of() : diff.changesWithin(path == null ? "/" : path, max);
        } catch (PrunedRevisionException | NodeNotFoundException e) {
            return List.of();
        }
    }

    /** Returns the changes of a commit; null for the first one, and if its parent was pruned. */
    private @Nullable ConfigDiff diffOf(Commit commit) {
        try {
            return commit.parents().isEmpty()
                    ? null
                    : filter.diff(root.diff(
                            commit.parents().get(0).toString(), commit.id().toString()));
        } catch (PrunedRevisionException e) {
            return null;
        }
    }

    @Override
    public boolean landed(TransactionId transaction) {
        return root.landed(transaction);
    }

    @Override
    public SortedMap<String, Commit> refs(RefKind kind, String begins, int limit) {
        SortedMap<String, Commit> refs =
                new TreeMap<>(kind == RefKind.TAG ? root.tags(begins, limit) : root.branches(begins, limit));
        refs.replaceAll((name, commit) -> filter.commit(commit));
        return refs;
    }

    @Override
    public @Nullable Commit ref(RefKind kind, String name) {
        Commit commit = new RootRefs(root, kind).find(name);
        return commit == null ? null : filter.commit(commit);
    }

    @Override
    public Divergence divergence(String revision, String base) {
        return root.divergence(revision, base);
    }

    @Override
    public List<DeletedBranch> deletedBranches() {
        return Maintenance.deletedBranches(root).stream()
                .map(each -> new DeletedBranch(each.name(), filter.commit(each.commit()), each.until()))
                .toList();
    }

    @Override
    public Commit setRef(RefKind kind, String name, @Nullable String revision, RefCondition condition) {
        if (!permit.isByRules()) {
            return new RootRefs(root, kind).set(name, orBranch(revision), condition);
        }
        RefRights rights = new RefRights(root, permit);
        if (kind == RefKind.BRANCH) {
            rights.checkNewBranch(name);
            ProposalBranches.check(root, permit, name);
        } else {
            rights.checkNewTag(name);
        }
        // A tag that another caller creates meanwhile must not be moved.
        RefCondition absent = kind == RefKind.TAG ? new RefCondition(true, condition.commits()) : condition;
        Commit named = new RootRefs(root, kind).set(name, orBranch(revision), absent);
        if (kind == RefKind.BRANCH) {
            rights.noteCreated(name, named);
        }
        return filter.commit(named);
    }

    @Override
    public void deleteRef(RefKind kind, String name, RefCondition condition) {
        if (permit.isByRules() && kind == RefKind.TAG) {
            permit.requireAdmin("delete a tag");
        } else if (permit.isByRules()) {
            checkDeletion(permit, name);
        }
        new RootRefs(root, kind).delete(name, condition);
    }

    @Override
    public Feed feed(@Nullable String branch, String pattern) {
        return new RootFeed(root, branch(branch), pattern, codec, permit);
    }

    @Override
    public Reconcilers reconcilers() {
        return permit.isAdmin() ? permit.reconcilers() : new PermittedReconcilers(root, filter);
    }

    @Override
    public Map<CommitId, OwnTargets> ownTargets(String reconciler, List<CommitId> commits) {
        return Bridge.CORE.ownTargets(root, permit.readable(), reconciler, commits);
    }

    @Override
    public List<FailureGroup> failures() {
        return Bridge.CORE.failures(root, permit.readable());
    }

    @Override
    public Fleet fleet(FleetQuery query) {
        return Bridge.CORE.fleet(root, permit.readable(), query);
    }

    @Override
    public Confirmations confirmations() {
        if (permit.isByRules()) {
            return new PermittedConfirmations(root, permit);
        }
        String caller = permit.caller().name();
        return caller.isEmpty() ? root.confirmations() : root.confirmations(caller);
    }

    @Override
    public Proposals proposals() {
        return new RootProposals(root, options, permit, new RootProposals.Merger() {
            @Override
            public Outcome advise(
                    String branch, CommitId merged, Outcome preview, PreviewProbe probe, WriteOptions how) {
                return branchHead(branch).advising().ofReview(merged, preview, probe, how);
            }

            @Override
            public Outcome submit(String branch, CommitId merged, PreparedCommit merge, WriteOptions how) {
                RootHead head = branchHead(branch);
                return head.advising().ofReview(merged, head.end(merge, how), new PreviewProbe(root, filter), how);
            }
        });
    }

    @Override
    public boolean keepExport(String folder, String revision, List<String> patterns, List<String> previous) {
        var exported = root.at(revision);
        new FolderRights(root, permit, root.head()).checkExport(folder, exported, patterns, previous);
        return root.folders().keepExport(folder, exported.commit().id(), patterns);
    }

    @Override
    public Schema schemaOf(Descriptor type) {
        return root.schemaOf(type);
    }

    @Override
    public JsonCodec codec() {
        return codec;
    }
}
