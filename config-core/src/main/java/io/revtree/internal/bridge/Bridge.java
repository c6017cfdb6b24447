package io.revtree.internal.bridge;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.ConfigView;
import io.revtree.FieldPath;
import io.revtree.FoundNode;
import io.revtree.LogPage;
import io.revtree.LogQuery;
import io.revtree.NodePath;
import io.revtree.NodePattern;
import io.revtree.PreparedCommit;
import io.revtree.Region;
import io.revtree.Schema;
import io.revtree.SchemaChange;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.PatternBinding;
import io.revtree.internal.commit.repository.UserName;
import io.revtree.internal.proto.evolution.SchemaChanges;
import io.revtree.internal.proto.evolution.SchemaHazards;
import io.revtree.internal.proto.evolution.SchemaMigration;
import io.revtree.internal.proto.evolution.SecretChanges;
import io.revtree.internal.proto.evolution.SecretComparison;
import io.revtree.internal.proto.extension.Renumbering;
import io.revtree.internal.proto.extension.SchemaStep;
import io.revtree.internal.proto.rewrite.Steps;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.ChangedLeaf;
import io.revtree.internal.proto.value.LeafDiff;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.workflow.deadline.Listing;
import io.revtree.internal.workflow.reconciler.ledger.Ledger;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.proposal.ProposalRecords;
import io.revtree.status.Confirmations;
import io.revtree.status.Reconcilers;
import java.lang.reflect.Constructor;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations of the public classes that only Revtree's own modules may call. Here they add no public name, which would be for ever. */
@SuppressWarnings("exports") // each module sees the results that it needs
public interface Bridge {

    /** The implementation, which stands beside the public classes and is not public itself. */
    Bridge CORE = load();

    private static Bridge load() {
        try {
            Constructor<? extends Bridge> hidden = Class.forName("io.revtree.CoreBridge")
                    .asSubclass(Bridge.class)
                    .getDeclaredConstructor();
            hidden.setAccessible(true);
            return hidden.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(
                    "the jar of config-core lacks io.revtree.CoreBridge; keep that class when shrinking it", e);
        }
    }

    /** Returns a schema as the core has compiled it, for the other classes of this package. */
    TreeSchema compiled(Schema schema);

    /** Checks a typed pattern against the schema of a view, and returns it for the methods that take a string. */
    String checked(ConfigView view, NodePattern<?> pattern);

    /** Returns the typed path of a node in a view of the core, which equals the one that its user would build. */
    <M extends Message> NodePath<M> typedPath(ConfigView view, ConfigPath path, Class<M> type);

    /** Returns the public form of a stored schema, for the other classes of this package. */
    Schema stored(TreeSchema schema);

    /** Returns a node as a value. */
    static NestedValue valueOf(Schema schema, Message node) {
        return NestedValue.of(ValueTypes.of(CORE.compiled(schema)), node);
    }

    /** Returns the smallest differences within a changed node, in the order of its JSON; none if it was added or removed. */
    static List<ChangedLeaf> leaves(Schema schema, ConfigChange change) {
        return LeafDiff.of(ValueTypes.of(CORE.compiled(schema)), change);
    }

    /** Returns how the secrets of two stored versions of a schema differ. */
    static SecretChanges secretChanges(Schema older, Schema newer) {
        return SecretComparison.changes(CORE.compiled(older), CORE.compiled(newer));
    }

    /** Returns whether a newer schema gives a field or an enum value another name. */
    static boolean renames(Schema older, Schema newer) {
        return SchemaChanges.renames(CORE.compiled(older), CORE.compiled(newer));
    }

    /** Returns the changes between two stored schemas. */
    static List<SchemaChange> changes(Schema older, Schema newer) {
        return SchemaChanges.between(CORE.compiled(older), CORE.compiled(newer));
    }

    /** Returns the warning for stored fields that become secrets. */
    static String plainHistoryWarning(List<String> fields) {
        return SchemaHazards.plainHistory(fields);
    }

    /** Returns a warning for each kind of program that can use only the older one of two stored schemas. */
    static List<String> lockOutWarnings(Schema older, Schema newer) {
        return SchemaHazards.lockOuts(CORE.compiled(older), CORE.compiled(newer));
    }

    /** Returns whether two schemas are known to be one stored version, without comparing them. */
    static boolean isSame(Schema one, Schema other) {
        return CORE.compiled(one) == CORE.compiled(other);
    }

    /** Returns the target whose failure has caused a rollback, or several with commas; null if its message names none. */
    static @Nullable String failedTargetOf(Commit rollback) {
        return Listing.targetIn(rollback.message());
    }

    /** Returns the lines of the lists in a rollback's message: the places that stay, and the violations that remain. */
    static List<String> listsOfRollback(Commit rollback) {
        return Listing.linesIn(rollback.message());
    }

    /** Returns whether a new field of a stored message can have a number. */
    static boolean isFree(Schema schema, Descriptor type, int number) {
        return CORE.compiled(schema).isFree(type, number);
    }

    /** See {@link SchemaStep#beyondExtension}. */
    static @Nullable String beyondExtension(Schema older, Schema newer) {
        return new SchemaStep(CORE.compiled(older), CORE.compiled(newer)).beyondExtension();
    }

    /** See {@link SchemaStep#hasNewSecret}. */
    static boolean hasNewSecret(Schema older, Schema newer, Message message) {
        return new SchemaStep(CORE.compiled(older), CORE.compiled(newer)).hasNewSecret(message);
    }

    /** See {@link Renumbering#onto}. */
    static FileDescriptorSet renumbered(Schema older, Schema extended, Schema target) {
        return Renumbering.onto(new SchemaStep(CORE.compiled(older), CORE.compiled(extended)), CORE.compiled(target));
    }

    /** Returns whether a stored schema has migrations. */
    static boolean hasMigrations(Schema schema) {
        return !CORE.compiled(schema).migrations().isEmpty();
    }

    /**
     * Returns a hash of the steps after which older texts mean something else: they map values, or move them away from a name that the
     * schema still has. Returns null if the migrations of a stored schema have no such step.
     */
    static @Nullable String mappingsHash(Schema schema) {
        ByteWriter steps = new ByteWriter();
        CORE.compiled(schema).migrations().rewrites().stream()
                .flatMap(Steps::of)
                .filter(step ->
                        step.getMappingsCount() > 0 || SchemaMigration.leavesNameInUse(step, CORE.compiled(schema)))
                .forEach(step -> steps.bytes(step.toByteArray()));
        byte[] bytes = steps.toByteArray();
        return bytes.length == 0
                ? null
                : HexFormat.of().formatHex(Envelope.newDigest().digest(bytes));
    }

    /** Returns whether a stored schema has a migration that another one lacks. */
    static boolean bringsMigration(Schema from, Schema to) {
        return !CORE.compiled(from).migrations().includes(CORE.compiled(to).migrations());
    }

    /** Returns the full name of the removed field into which a pattern leads; null if there is none. */
    static @Nullable String removedFieldIn(Schema schema, String pattern) {
        return Objects.toString(PatternBinding.removedFieldIn(CORE.compiled(schema), PathPattern.parse(pattern)), null);
    }

    /** Returns whether a pattern can match a node, or a container without keys, by the names of one schema. */
    static boolean fits(Schema schema, String pattern) {
        return PatternBinding.fits(
                PathPattern.parse(pattern), CORE.compiled(schema).root());
    }

    /** Returns whether a field of a schema's node takes values from layers. */
    static boolean isInheritable(Schema schema, FieldDescriptor field) {
        return CORE.compiled(schema).inheritance().pairs().stream()
                .anyMatch(pair -> pair.heir().getFullName().equals(field.getFullName()));
    }

    /** Returns whether the field with a full name takes values from layers, or gives them to heirs. */
    static boolean isPaired(Schema schema, String field) {
        return CORE.compiled(schema).inheritance().pairs().stream()
                .anyMatch(pair -> pair.heir().getFullName().equals(field)
                        || pair.layer().getFullName().equals(field));
    }

    /** Returns whether nodes of a type can be layers. */
    static boolean isLayer(Schema schema, Descriptor type) {
        return CORE.compiled(schema).inheritance().isLayer(type.getFullName());
    }

    /** Prepares an {@linkplain ConfigBranch#upgradeSchema upgrade} to another schema than that of the root. */
    PreparedCommit prepareUpgrade(ConfigBranch branch, Schema newer, String message);

    /**
     * Begins a transaction whose commit also upgrades the schema. It is merged with the commits since its base, and refused if one of them
     * has changed the schema.
     */
    ConfigTransaction beginUpgrade(ConfigBranch branch, String base, Schema newer);

    /** Returns differences with the values that a migration has dropped, as a watch tells them. No rewrite may lie between their states. */
    ConfigDiff unconverted(ConfigDiff diff);

    /** Registers a reconciler, and returns its records. With settings for agents, the servers run it. */
    Ledger register(
            ConfigRoot root,
            String name,
            String pattern,
            String branch,
            Class<? extends Message> type,
            InstanceOptions policy,
            @Nullable AgentSettings agents);

    /** Returns the names of all reconcilers, by one call of the store. */
    List<String> reconcilerNames(ConfigRoot root);

    /** Returns the records of a reconciler that the servers run; null if there is no such reconciler. */
    @Nullable
    Ledger ledgerForAgents(ConfigRoot root, String name);

    /** A commit as a preview has drafted it. */
    interface PreviewedCommit {

        /** Returns whether its schema or that of the head has inheritance. */
        boolean inherits();

        /** Returns its change. */
        ConfigDiff diff();

        /** Returns the state that it would leave. Only the nodes and the schema are valid, since the state has no commit yet. */
        ConfigSnapshot after();

        /** Returns the reach for each reconciler of the branch, given the nodes and the moves that the caller sees. */
        List<Reach> count(Region readable, Map<String, String> moves);
    }

    /** Returns options by which each preview without conflicts passes on its commit. Only a count reads the records of reconcilers. */
    CommitOptions observingPreviews(ConfigRoot root, Consumer<PreviewedCommit> previewed);

    /** Returns what {@link PreviewedCommit#count} does for a commit that has landed on a branch. */
    List<Reach> reach(ConfigRoot root, Region readable, String branch, CommitId commit, Map<String, String> moves);

    /** Passes the path of each removed node to an action. Unlike {@link ConfigDiff#forEach}, this decodes no node. */
    void forEachRemoval(ConfigDiff diff, Consumer<String> action);

    /** Returns the first digits of a commit's id, as texts for people have it. */
    static String shortId(CommitId id) {
        return CommitObject.shortId(id.blob());
    }

    /** Returns a path and all paths above it, ending with the root. */
    static Stream<String> pathAndAncestors(String path) {
        return Stream.concat(
                Stream.iterate(ConfigPath.parse(path), at -> !at.isRoot(), ConfigPath::above)
                        .map(ConfigPath::toString),
                Stream.of("/"));
    }

    /** Returns the largest groups of failures of each reconciler. */
    List<FailureGroup> failures(ConfigRoot root, Region readable);

    /** Returns a page of the readable targets of a branch, in groups. */
    Fleet fleet(ConfigRoot root, Region readable, FleetQuery query);

    /**
     * Returns {@link #reconcilers(ConfigRoot, Region)} for a server.
     *
     * @param isProtected whether a commit has changed nodes that only a proposal may change on a branch, so that its revert is a proposal too
     * @param steered the names of the reconcilers whose waves and halts the caller sees, without their hidden parts
     */
    Reconcilers reconcilers(
            ConfigRoot root, Region readable, BiPredicate<String, CommitId> isProtected, Set<String> steered);

    /** Returns the targets of a reconciler that commits have made due, as far as they are known. */
    Map<CommitId, OwnTargets> ownTargets(ConfigRoot root, Region readable, String name, List<CommitId> commits);

    /**
     * Returns the {@linkplain ConfigSnapshot#effective effective} state for a caller.
     *
     * @param refusal returns the exception for an action that the caller may not take, such as "read /roles/core, from which …"
     */
    ConfigSnapshot effective(ConfigSnapshot state, Function<String, RuntimeException> refusal);

    /** Returns the {@linkplain ConfigDiff#effective effective} differences in the same way. */
    ConfigDiff effective(ConfigDiff diff, Function<String, RuntimeException> refusal);

    /**
     * Returns the commits of a log that changed effective values at the path of a query. The lazy stream throws the refusal when it
     * reaches a state in which an heir there has a hidden layer.
     */
    Stream<Commit> effectiveLog(ConfigSnapshot state, LogQuery query, Function<String, RuntimeException> refusal);

    /** Returns the first page of that log. A page that has commits ends before a refusal. */
    LogPage effectiveLog(ConfigSnapshot state, LogQuery query, int limit, Function<String, RuntimeException> refusal);

    /** Returns the layers of a node in an effective state, with their values; null unless it is a visible heir. */
    @Nullable
    Heritage heritage(ConfigSnapshot effective, String path);

    /** Returns the heirs of a node in an effective state; null if none is visible. */
    @Nullable
    Heirs heirs(ConfigSnapshot effective, String path);

    /** Returns whether the schema of either side of a difference has inheritance. */
    boolean inherits(ConfigDiff diff);

    /** Passes on the effective change of each heir that a caller may read with all its layers, in path order. That of an added heir is an update, from its own values to its effective ones. */
    void forEachHeir(ConfigDiff diff, Region readable, Consumer<ConfigChange> action);

    /** Returns whether the schema lets the readable part of a difference change heirs that {@link #forEachHeir} leaves out. */
    boolean mayHideHeirs(ConfigDiff diff, Region readable);

    /** Returns whether a node may inherit another secret after a change, once one of some waiting changes is rolled back. */
    boolean mayUncoverSecret(CommitGuard.Change change, Supplier<Stream<ConfigDiff>> waiting);

    /**
     * Refuses a change after which the rollback of a waiting commit would change a protected heir in a new way.
     *
     * @param readable the nodes that the refusal may name
     */
    void checkRollbacks(CommitGuard.Change change, Region protect, Region readable);

    /** Returns the differences of two whole states as a guard would see them. */
    CommitGuard.Change asChange(ConfigDiff diff);

    /** Returns all places of a region that {@link CommitGuard.Change#firstEffectiveChange} can find, in a change that the core has made. */
    Collection<ChangedPlace> places(CommitGuard.Change change, Region in);

    /** Does the same as {@link SchemaStep#beyondExtension} for such a change, and also reads the stored nodes for values of the new fields. */
    @Nullable
    String beyondExtension(CommitGuard.Change change);

    /** Returns the lines for the reviewer of such a change if its schema is an extension; otherwise null. */
    @Nullable
    List<SchemaChange> extension(CommitGuard.Change change);

    /** Returns a digest of the effective values before such a change: those of the changed heirs, and those at and below some paths. */
    String inputsDigest(CommitGuard.Change change, List<String> reads);

    /** Returns the refs with the sessions of browsers. */
    SessionRefs sessions(ConfigRoot root);

    /** Returns whether other processes can write the store of a root. */
    boolean hasSharedStore(ConfigRoot root);

    /** Returns the records for notifications. */
    EventRecords events(ConfigRoot root);

    /** Returns the author of commits that name none. */
    static String defaultAuthor() {
        return UserName.current();
    }

    /**
     * Returns whether a prune has left a gap in the log of a state after a commit. A log shows only the net change of a gap, as a change of
     * the next commit.
     */
    boolean isPrunedSince(ConfigSnapshot state, Commit earlier);

    /** Returns whether the commit of a state is an upgrade of the schema. Such a commit may seal secrets anew, but changes no value. */
    boolean isSchemaUpgrade(ConfigSnapshot state);

    /**
     * Returns the own fields of a node in an earlier revision, with the types of a transaction that brings some of them back. A secret that
     * was only sealed anew since has its present text. The commit treats the other secrets as those of a restore.
     *
     * @param field the wanted value, which must fit the type that a migration has given it; other values that do not fit are left out
     */
    Message recall(ConfigTransaction transaction, String path, FieldPath field, String revision);

    /** Prepares edits as {@link ConfigBranch#prepare} does, for a request that has refreshed the branch. That saves a read of the head. */
    PreparedCommit prepareRefreshed(ConfigBranch branch, Consumer<ConfigTransaction> edits);

    /**
     * Makes a transaction conflict with each visible change of others that passes a test, and with any change of the schema. Unlike a
     * required container, this lets an edit of many nodes land while others write among them.
     */
    void forbid(ConfigTransaction transaction, Predicate<ConfigChange> changes);

    /**
     * Makes an edit for each item, in their order. If they have many secrets, all cores seal these: the edits are then rehearsed in a copy
     * of the transaction first, and must have no other effect there.
     */
    <T> void editEach(ConfigTransaction transaction, Collection<T> items, BiConsumer<T, ConfigTransaction> edit);

    /** Returns the sequence of the commit that another one has rolled back for want of confirmation; 0 for none. */
    static long rollsBack(Commit commit) {
        return CommitObject.rollsBack(commit.transactionId());
    }

    /** Returns whether a root was given private keys. */
    boolean hasKeyring(ConfigRoot root);

    /** Returns the records of proposals. The service judges rights and approvals. */
    ProposalRecords proposalRecords(ConfigRoot root);

    /** Returns the reconcilers with only some of their targets, which alone are listed, counted and retried. */
    Reconcilers reconcilers(ConfigRoot root, Region targets);

    /**
     * Returns the confirmations for a caller who sees a region. Commits of others that changed nothing in it do not exist for the caller, and
     * texts that can tell of other nodes are left out.
     */
    Confirmations confirmations(ConfigRoot root, String caller, Region visible);

    /**
     * Prepares a merge whose commit is announced before it is sent. A caller that records the id can tell after a crash whether it has landed.
     *
     * @param announcer gets the new head of each attempt, while other commits of the branch wait. If it throws, nothing is sent
     */
    PreparedCommit prepareAnnouncedMerge(ConfigBranch branch, String revision, Consumer<Commit> announcer);

    /** Returns options with the rights of the author. Other options cannot remove the guard. The rollback of an unconfirmed commit has none. */
    CommitOptions guardedBy(CommitOptions options, CommitGuard rights);

    /**
     * Returns the first place at which a message has something that a snapshot would hide; null if it has only visible nodes, and the keys of
     * those above them.
     *
     * @param path the node that the message is for; or a container, for a new child of it
     */
    @Nullable
    String firstHidden(ConfigSnapshot state, String path, Message message);

    /** Continues a search after a path, without reading the nodes before it. There need not be a node at that path. */
    Stream<FoundNode> findAfter(ConfigSnapshot state, String pattern, String after);

    /** Returns the first changed place in one region and outside of another; null if there is none. Other places are not compared. */
    @Nullable
    String firstChange(ConfigDiff diff, Region in, Region notIn);
}
