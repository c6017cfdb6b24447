package io.revtree.service;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.Divergence;
import io.revtree.Maintenance.DeletedBranch;
import io.revtree.NodeNotFoundException;
import io.revtree.PrunedRevisionException;
import io.revtree.Schema;
import io.revtree.SchemaChange;
import io.revtree.TransactionId;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.FailureGroup;
import io.revtree.internal.bridge.Fleet;
import io.revtree.internal.bridge.FleetQuery;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.ChangedLeaf;
import io.revtree.service.request.DiffRequest;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.value.NodeValues;
import io.revtree.status.Confirmations;
import io.revtree.status.Reconcilers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A tree as one caller sees it. HTTP, gRPC and the shell translate to these calls, so a request means the same at each of
 * them. One implementation works on a {@link ConfigRoot}, the other asks a server. Thread-safe.
 */
public interface TreeService {

    /** Returns the name of the branch that a request without one means. */
    String branch();

    /** Returns the id of the tree, which its copies and backups share. */
    String storeId();

    /**
     * Reads the newest state of a branch from the store. Writes begin here.
     *
     * @param branch the name of the branch; null for {@link #branch()}
     */
    TreeHead head(@Nullable String branch);

    /**
     * Returns a state.
     *
     * @param revision a branch, a tag or a commit's id, perhaps with {@code ~n}; null for the newest one of {@link #branch()}
     */
    TreeState at(@Nullable String revision);

    /** Compares two states. Unknown revisions and paths are refused before any change is read. */
    Comparison diff(DiffRequest request);

    /** Returns the JSON Patch (RFC 6902) between two states. The request must not have a path. */
    String jsonPatch(DiffRequest request);

    /**
     * Returns the changes of a commit against its first parent.
     *
     * @param max the number of changes to read; the others are only counted
     * @return null for the first commit, and if the parent was pruned
     */
    @Nullable
    FirstChanges changes(Commit commit, int max);

    /**
     * Returns the first changes of a commit without counting the others, which is quicker than {@link #changes}. There are none
     * for the first commit, for one whose parent was pruned, and for one whose schema does not have the path yet.
     *
     * @param path the place whose changes are wanted, with everything below it; null for all
     */
    List<ConfigChange> summary(Commit commit, @Nullable String path, int max);

    /** Returns the first changes of effective values, as {@link #summary} does for own ones. */
    default List<ConfigChange> effectiveSummary(Commit commit, @Nullable String path, int max) {
        if (commit.parents().isEmpty()) {
            return List.of();
        }
        try {
            List<ConfigChange> first = new ArrayList<>();
            diff(new DiffRequest(commit.parents().get(0).toString(), commit.id().toString(), path, false, true))
                    .first(max)
                    .changes()
                    .forEach(first::add);
            return Collections.unmodifiableList(first);
        } catch (PrunedRevisionException | NodeNotFoundException e) {
            return List.of();
        }
    }

    /** Returns the changes that a commit has made to the schema. There are none for the first commit, and if the parent was pruned. */
    default List<SchemaChange> schemaChanges(Commit commit) {
        try {
            return commit.parents().isEmpty()
                    ? List.of()
                    : diff(new DiffRequest(
                                    commit.parents().get(0).toString(),
                                    commit.id().toString(),
                                    null,
                                    false))
                            .schema();
        } catch (PrunedRevisionException e) {
            return List.of();
        }
    }

    /** Returns whether the caller may reveal secrets, and the service has a private key. */
    boolean canReveal();

    /** Returns whether the commit of a transaction has landed. */
    boolean landed(TransactionId transaction);

    /** Returns all tags or all branches with their commits. */
    default SortedMap<String, Commit> refs(RefKind kind) {
        return refs(kind, "", Integer.MAX_VALUE);
    }

    /**
     * Returns the first tags or branches whose names begin with a text, with their commits.
     *
     * @param limit the most names to return; {@link Integer#MAX_VALUE} for all
     */
    SortedMap<String, Commit> refs(RefKind kind, String begins, int limit);

    /** Returns the commit of one tag or branch; null if there is none with this name. */
    @Nullable
    Commit ref(RefKind kind, String name);

    /** Counts the commits by which a revision is ahead of another one and behind it. */
    Divergence divergence(String revision, String base);

    /** Returns the deleted branches that can be brought back. */
    List<DeletedBranch> deletedBranches();

    /**
     * Creates or moves a tag, or creates a branch.
     *
     * @param revision the commit that the name shall stand for; null for the newest one of {@link #branch()}
     * @return the commit that the name stands for
     */
    Commit setRef(RefKind kind, String name, @Nullable String revision, RefCondition condition);

    /** Deletes a tag or a branch. */
    void deleteRef(RefKind kind, String name, RefCondition condition);

    /**
     * Returns the changes of a branch that match a pattern. A pattern that the schema cannot match is refused.
     *
     * @param branch the name of the branch; null for {@link #branch()}
     */
    Feed feed(@Nullable String branch, String pattern);

    /**
     * Returns the reconcilers of the tree, in whichever process they run.
     *
     * @return the reconcilers; at a server, the author of a pause is the caller
     */
    Reconcilers reconcilers();

    /**
     * Returns the targets that commits have made due.
     *
     * @param reconciler the name of a reconciler
     * @param commits at most 100 commits
     * @return the targets by commit, as far as they are known; only a server counts them, so a client knows none
     */
    default Map<CommitId, OwnTargets> ownTargets(String reconciler, List<CommitId> commits) {
        return Map.of();
    }

    /** Returns the largest groups of failures of each reconciler. Only a server traces them, so a client knows none. */
    default List<FailureGroup> failures() {
        return List.of();
    }

    /** Returns a page of the targets of a branch, in groups. Only a server counts them, so a client knows none. */
    default Fleet fleet(FleetQuery query) {
        return Fleet.EMPTY;
    }

    /**
     * Returns the commits that wait for a confirmation.
     *
     * @return the means to list, confirm and roll back, for this caller
     */
    Confirmations confirmations();

    /**
     * Returns the proposals of the tree.
     *
     * @return the means to propose, review and land, for this caller
     */
    Proposals proposals();

    /**
     * Keeps a commit from prunes, as the base of a folder that was exported from it, until the folder is applied or exported again.
     *
     * @param folder the name of the folder
     * @param revision the exported commit
     * @param patterns the patterns of the export; the caller needs the right to write all that they cover
     * @param previous the patterns that the folder had before. If the tree has recorded other patterns than those of the export under its name,
     *     and none of these, the export is taken for another folder, and refused
     * @return whether the commit is kept; false in a tree of format version 1
     */
    boolean keepExport(String folder, String revision, List<String> patterns, List<String> previous);

    /** Returns the schema by which a message of an answer was read. */
    Schema schemaOf(Descriptor type);

    /** Returns the smallest differences within a change of an answer; none for an added or removed node. */
    default List<ChangedLeaf> leaves(ConfigChange change) {
        Message node = change.before() == null ? null : change.after();
        return node == null ? List.of() : Bridge.leaves(schemaOf(node.getDescriptorForType()), change);
    }

    /** Returns the JSON codec for the messages of answers, which reads and writes each by its own schema. */
    JsonCodec codec();

    /** Returns the codec of the native form, for single nodes that were read with some levels of children; -1 for all. */
    default JsonCodec nativeCodec(int levels) {
        Map<FieldDescriptor, Boolean> known = new ConcurrentHashMap<>();
        return codec().nativeForm(levels, field -> known.computeIfAbsent(field, this::holdsChildren));
    }

    private boolean holdsChildren(FieldDescriptor field) {
        Descriptor type = field.getContainingType();
        return NodeValues.of(schemaOf(type), DynamicMessage.getDefaultInstance(type))
                .at(NodeValues.path(field.getName()))
                .holdsChildren();
    }

    /** Returns the codec for the values of a write, whose errors quote no secret of the branch that is written. */
    default JsonCodec codecFor(TreeState head) {
        return codec().withSecrets(type -> head.withOwnSecrets(schemaOf(type)).secretFields());
    }
}
