package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.ChangedPlace;
import io.revtree.internal.bridge.CommitGuard;
import io.revtree.internal.bridge.EventRecords;
import io.revtree.internal.bridge.FailureGroup;
import io.revtree.internal.bridge.Fleet;
import io.revtree.internal.bridge.FleetQuery;
import io.revtree.internal.bridge.Heirs;
import io.revtree.internal.bridge.Heritage;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.bridge.Reach;
import io.revtree.internal.bridge.SessionRefs;
import io.revtree.internal.check.gate.Candidate;
import io.revtree.internal.check.gate.ChangeHash;
import io.revtree.internal.check.gate.RulesBySchema;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.proto.extension.SchemaStep;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.proposal.ProposalRecords;
import io.revtree.status.Confirmations;
import io.revtree.status.Reconcilers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link Bridge} to the package-private members of the public classes. It is loaded by its name. */
final class CoreBridge implements Bridge {

    @Override
    public TreeSchema compiled(Schema schema) {
        return schema.tree();
    }

    @Override
    public String checked(ConfigView view, NodePattern<?> pattern) {
        return CheckedPath.text(view, pattern.segments.nodes());
    }

    @Override
    public <M extends Message> NodePath<M> typedPath(ConfigView view, ConfigPath path, Class<M> type) {
        return CheckedPath.located(((AbstractConfigView) view).tree().context().rootType(), path, type);
    }

    @Override
    public Schema stored(TreeSchema schema) {
        return Schema.ofStored(schema);
    }

    @Override
    public PreparedCommit prepareUpgrade(ConfigBranch branch, Schema newer, String message) {
        return branch.prepareUpgrade(newer.tree(), message);
    }

    @Override
    public ConfigTransaction beginUpgrade(ConfigBranch branch, String base, Schema newer) {
        return branch.beginUpgrade(base, newer.tree());
    }

    @Override
    public PreparedCommit prepareRefreshed(ConfigBranch branch, Consumer<ConfigTransaction> edits) {
        return branch.prepareRefreshed(edits);
    }

    @Override
    public ConfigDiff unconverted(ConfigDiff diff) {
        return diff.unconverted();
    }

    @Override
    public Ledger register(
            ConfigRoot root,
            String name,
            String pattern,
            String branch,
            Class<? extends Message> type,
            InstanceOptions policy,
            @Nullable AgentSettings agents) {
        return root.parts().ledgers().register(name, pattern, branch, type, policy, agents);
    }

    @Override
    public List<String> reconcilerNames(ConfigRoot root) {
        return root.parts().ledgers().names();
    }

    @Override
    public @Nullable Ledger ledgerForAgents(ConfigRoot root, String name) {
        return root.parts().ledgers().forAgents(name);
    }

    @Override
    public CommitOptions observingPreviews(ConfigRoot root, Consumer<PreviewedCommit> previewed) {
        return CommitOptions.standard().onPreview(commit -> previewed.accept(new Previewed(root.parts(), commit)));
    }

    private record Previewed(RootParts parts, Candidate commit) implements PreviewedCommit {

        @Override
        public List<Reach> count(Region readable, Map<String, String> moves) {
            return parts.ledgers().within(readable.set()).reach(commit, moves);
        }

        @Override
        public boolean inherits() {
            return parts.repository().checks().rules().schemasOf(commit).inherits();
        }

        @Override
        public ConfigDiff diff() {
            RulesBySchema rules = parts.repository().checks().rules();
            return parts.repository()
                    .secrets()
                    .withoutPlain(
                            commit.schemaAfter(),
                            commit.compared().get(),
                            commit.after(),
                            (from, to) -> ConfigDiff.of(from, to, rules.schemasOf(commit), rules, () -> head().tree()));
        }

        @Override
        public ConfigSnapshot after() {
            Repository repository = parts.repository();
            BranchHead head = head();
            Tree tree = commit.after().in(repository.storedContext(commit.schemaAfter()), head.tree());
            return new ConfigSnapshot(
                    repository, parts.index(), head.commit().showing(tree.id(), commit.schemaAfter()), tree);
        }

        private BranchHead head() {
            return parts.branches().open(commit.branch()).head();
        }
    }

    @Override
    public List<Reach> reach(
            ConfigRoot root, Region readable, String branch, CommitId commit, Map<String, String> moves) {
        return root.parts().ledgers().within(readable.set()).reach(branch, commit, moves);
    }

    @Override
    public void forEachRemoval(ConfigDiff diff, Consumer<String> action) {
        diff.forEachRemoval(action);
    }

    @Override
    public ConfigSnapshot effective(ConfigSnapshot state, Function<String, RuntimeException> refusal) {
        return state.effective(refusal);
    }

    @Override
    public ConfigDiff effective(ConfigDiff diff, Function<String, RuntimeException> refusal) {
        return diff.effective(refusal);
    }

    @Override
    public Stream<Commit> effectiveLog(
            ConfigSnapshot state, LogQuery query, Function<String, RuntimeException> refusal) {
        return state.effectiveSearch(query, refusal).all();
    }

    @Override
    public LogPage effectiveLog(
            ConfigSnapshot state, LogQuery query, int limit, Function<String, RuntimeException> refusal) {
        return state.effectiveSearch(query, refusal).page(limit);
    }

    @Override
    public @Nullable Heritage heritage(ConfigSnapshot effective, String path) {
        return effective.ofInheritance(path, EffectiveReads::heritage);
    }

    @Override
    public @Nullable Heirs heirs(ConfigSnapshot effective, String path) {
        return effective.ofInheritance(path, EffectiveReads::heirs);
    }

    @Override
    public boolean inherits(ConfigDiff diff) {
        return diff.inherits();
    }

    @Override
    public void forEachHeir(ConfigDiff diff, Region readable, Consumer<ConfigChange> action) {
        diff.forEachHeir(readable, action);
    }

    @Override
    public boolean mayHideHeirs(ConfigDiff diff, Region readable) {
        return diff.mayHideHeirs(readable);
    }

    @Override
    public boolean mayUncoverSecret(CommitGuard.Change change, Supplier<Stream<ConfigDiff>> waiting) {
        return change instanceof GuardedChange guarded && guarded.mayUncoverSecret(waiting);
    }

    @Override
    public void checkRollbacks(CommitGuard.Change change, Region protect, Region readable) {
        ((GuardedChange) change).checkRollbacks(protect, readable);
    }

    @Override
    public String inputsDigest(CommitGuard.Change change, List<String> reads) {
        return ChangeHash.ofInputs(
                ((GuardedChange) change).trees(),
                reads.stream().map(ConfigPath::parse).toList());
    }

    @Override
    public CommitGuard.Change asChange(ConfigDiff diff) {
        return diff.asChange();
    }

    @Override
    public @Nullable String beyondExtension(CommitGuard.Change change) {
        return ((GuardedChange) change).beyondExtension();
    }

    @Override
    public @Nullable List<SchemaChange> extension(CommitGuard.Change change) {
        SchemaStep step = ((GuardedChange) change).schemaStep();
        return step == null || step.beyondExtension() != null ? null : step.summary();
    }

    @Override
    public Collection<ChangedPlace> places(CommitGuard.Change change, Region in) {
        return ((GuardedChange) change).places(in);
    }

    @Override
    public List<FailureGroup> failures(ConfigRoot root, Region readable) {
        return root.parts().ledgers().within(readable.set()).failures();
    }

    @Override
    public Fleet fleet(ConfigRoot root, Region readable, FleetQuery query) {
        return root.parts().ledgers().within(readable.set()).fleet(query);
    }

    @Override
    public Reconcilers reconcilers(
            ConfigRoot root, Region readable, BiPredicate<String, CommitId> isProtected, Set<String> steered) {
        return root.parts().ledgers().within(readable.set()).served(isProtected, steered);
    }

    @Override
    public Map<CommitId, OwnTargets> ownTargets(ConfigRoot root, Region readable, String name, List<CommitId> commits) {
        return root.parts().ledgers().within(readable.set()).ownTargets(name, commits);
    }

    @Override
    public EventRecords events(ConfigRoot root) {
        RootParts parts = root.parts();
        return new EventRecords(parts.repository(), parts.ledgers(), parts.deadlines());
    }

    @Override
    public SessionRefs sessions(ConfigRoot root) {
        return new SessionRefs(root.parts().repository());
    }

    @Override
    public boolean hasSharedStore(ConfigRoot root) {
        return root.parts().repository().store().isShared();
    }

    @Override
    public boolean isPrunedSince(ConfigSnapshot state, Commit earlier) {
        return state.isPrunedSince(earlier);
    }

    @Override
    public boolean isSchemaUpgrade(ConfigSnapshot state) {
        return state.isSchemaUpgrade();
    }

    @Override
    public Message recall(ConfigTransaction transaction, String path, FieldPath field, String revision) {
        return transaction.recall(path, field, revision);
    }

    @Override
    public void forbid(ConfigTransaction transaction, Predicate<ConfigChange> changes) {
        transaction.forbid(changes);
    }

    @Override
    public <T> void editEach(
            ConfigTransaction transaction, Collection<T> items, BiConsumer<T, ConfigTransaction> edit) {
        transaction.editEach(items, edit);
    }

    @Override
    public boolean hasKeyring(ConfigRoot root) {
        return root.repository().settings().keyring() != null;
    }

    @Override
    public ProposalRecords proposalRecords(ConfigRoot root) {
        root.repository().checkOpen();
        return root.parts().proposals();
    }

    @Override
    public Reconcilers reconcilers(ConfigRoot root, Region targets) {
        return root.parts().ledgers().within(targets.set());
    }

    @Override
    public Confirmations confirmations(ConfigRoot root, String caller, Region visible) {
        return root.confirmations(caller, visible);
    }

    @Override
    public PreparedCommit prepareAnnouncedMerge(ConfigBranch branch, String revision, Consumer<Commit> announcer) {
        return branch.prepareAnnouncedMerge(revision, announcer);
    }

    @Override
    public CommitOptions guardedBy(CommitOptions options, CommitGuard rights) {
        return options.guardedBy(rights);
    }

    @Override
    public @Nullable String firstHidden(ConfigSnapshot state, String path, Message message) {
        return state.firstHidden(path, message);
    }

    @Override
    public Stream<FoundNode> findAfter(ConfigSnapshot state, String pattern, String after) {
        return state.findAfter(pattern, after);
    }

    @Override
    public @Nullable String firstChange(ConfigDiff diff, Region in, Region notIn) {
        return diff.firstChange(in, notIn);
    }
}
