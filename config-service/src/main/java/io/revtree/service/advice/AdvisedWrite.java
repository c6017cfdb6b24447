package io.revtree.service.advice;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.ConfigRoot;
import io.revtree.FoundNode;
import io.revtree.PrunedRevisionException;
import io.revtree.Schema;
import io.revtree.folder.FolderStatus;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.Reach;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.access.Permit;
import io.revtree.service.filter.ReadFilter;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Search;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.review.ProposalBranches;
import io.revtree.service.value.Arguments;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A write as advisors see it. Its change is read on request, and within the caller's rights. Not thread-safe. */
public final class AdvisedWrite {

    private final ConfigRoot root;
    private final HaltCandidates halts;
    private final Permit permit;
    private final TreeService service;
    private final TreeHead head;
    private final Schema schema;
    private final Intent intent;
    private final WriteOptions options;
    private final Outcome outcome;
    private final WrittenChange change;
    private @Nullable List<ConfigChange> firstChanges;

    /** @param head the state on which the write began */
    public AdvisedWrite(
            ConfigRoot root,
            HaltCandidates halts,
            Permit permit,
            TreeService service,
            TreeHead head,
            Intent intent,
            WriteOptions options,
            Outcome outcome,
            WrittenChange change) {
        this.root = root;
        this.halts = halts;
        this.permit = permit;
        this.service = service;
        this.head = head;
        this.schema = head.schema();
        this.intent = intent;
        this.options = options;
        this.outcome = outcome;
        this.change = change;
    }

    TreeService service() {
        return service;
    }

    String branch() {
        return head.branch();
    }

    /** Returns the schema on which the write began. Unlike the states, it costs no read. */
    Schema schema() {
        return schema;
    }

    /** Returns the type of the nodes that an edit names by its path or pattern. Unlike the states, it costs no read. */
    Descriptor typeOf(Edit edit) {
        return intent.where() == null ? head.place(edit.path()).type() : head.typeOf(edit.path());
    }

    String author() {
        return permit.caller().name().isEmpty()
                ? Bridge.CORE.proposalRecords(root).author()
                : permit.caller().name();
    }

    Intent intent() {
        return intent;
    }

    WriteOptions options() {
        return options;
    }

    Outcome outcome() {
        return outcome;
    }

    TreeState before() {
        return change.before();
    }

    TreeState after() {
        return change.after();
    }

    ConfigDiff diff() {
        return change.diff();
    }

    /** Returns the change of an earlier commit; null for the first one, and if its parent was pruned. */
    @Nullable
    ConfigDiff diffOf(Commit commit) {
        try {
            return commit.parents().isEmpty()
                    ? null
                    : new ReadFilter(root, permit)
                            .diff(root.diff(
                                    commit.parents().get(0).toString(),
                                    commit.id().toString()));
        } catch (PrunedRevisionException e) {
            return null;
        }
    }

    /** Returns whether the write moves its branch, or would. */
    boolean hasChange() {
        return outcome.isCommitted()
                || (outcome.changeId() != null && !outcome.changes().isEmpty());
    }

    /** Returns whether the write gives or merges a schema. The answer costs no read. */
    boolean mayChangeSchema() {
        return intent.schema() != null || change.mergesSchema();
    }

    Schema olderSchema() {
        return intent.schema() == null ? before().schema() : schema();
    }

    /** Returns the schema after the write. That of a request is known even if its dry run is refused, and so has no state. */
    Schema newerSchema() {
        Intent.NewSchema asked = intent.schema();
        return asked == null ? after().schema() : asked.result();
    }

    /** Returns whether a node changes that the caller may read. Across a migration, the search would convert the tree again. */
    boolean changesNodes() {
        return outcome.isPreviewed()
                ? outcome.changes().count() > 0
                : hasChange() && !diff().changes(1).isEmpty();
    }

    /** Returns the names of the folders that the tree remembers; none for a caller who reads only a part of the tree. */
    List<String> folders() {
        return permit.readsAll()
                ? root.folders().list().stream()
                        .map(FolderStatus::name)
                        .distinct()
                        .toList()
                : List.of();
    }

    /** Returns the patterns of a folder as the commit of the write spells them; none if it has made none. */
    List<String> newPatternsOf(String folder) {
        Commit made = outcome.commit();
        return made == null ? List.of() : root.folders().patterns(folder, made.id());
    }

    /** Returns whether the write is a review whose values can be compared. Across a migration, that would convert the tree again. */
    boolean reviewsValues() {
        return intent.isReview() && hasChange() && !Bridge.bringsMigration(before().schema(), after().schema());
    }

    /** Returns whether the change has values that somebody has written anew, unlike those of a revert or of a plain merge. */
    boolean writesValues() {
        return hasChange() && (!intent.edits().isEmpty() || intent.folder() != null || reviewsValues());
    }

    /** Returns the changes whose layers are looked up. */
    List<ConfigChange> firstChanges() {
        if (firstChanges == null) {
            firstChanges = writesValues() ? changes(LayerLookup.NODES_MAX) : List.of();
        }
        return firstChanges;
    }

    /** The diff of a commit is read from the store, so the changes in its outcome are taken if they are complete. */
    private List<ConfigChange> changes(int max) {
        FirstChanges known = outcome.changes();
        return outcome.isCommitted() && known.count() > 0 && known.shown().size() == known.count()
                ? known.page(0, max).shown()
                : diff().changes(max);
    }

    /** Returns the first nodes of an edit: that of its path, or those that its pattern selects. */
    List<String> nodesOf(String path, int max) {
        List<String> where = intent.where();
        if (where == null) {
            return List.of(after().place(path).path().toString());
        }
        try (Stream<FoundNode> nodes = before().find(new Search(path, where, null))) {
            return nodes.limit(max).map(FoundNode::path).toList();
        }
    }

    /** Returns the targets that the change makes due. */
    List<Reach> reach() {
        Commit made = outcome.commit();
        return made == null
                ? outcome.reach()
                : Bridge.CORE.reach(root, permit.readable(), branch(), made.id(), diff().moves());
    }

    List<String> haltCandidates() {
        return outcome.isCommitted() ? halts.recent() : halts.present();
    }

    /** Returns the open proposals of the branch that others have made. */
    List<Long> proposalsOfOthers() {
        return ProposalBranches.ofOthers(root, permit, branch());
    }

    /** Returns the command that reverts the commit of the write; null if it has made none. */
    @Nullable
    String revertCommand() {
        Commit made = outcome.commit();
        return made == null ? null : onBranch("revert " + Bridge.shortId(made.id()));
    }

    /** Returns a command for the branch of the write. */
    String onBranch(String command) {
        boolean isDefault = branch().equals("main") && branch().equals(service.branch());
        return command + (isDefault ? "" : " --branch " + Arguments.quoted(branch()));
    }
}
