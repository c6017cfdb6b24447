package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.Conflict;
import io.revtree.ConflictValue;
import io.revtree.SchemaChange;
import io.revtree.Violation;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.RepeatedNodes;
import io.revtree.service.TreeService;
import io.revtree.status.DeadlineStatus;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writer of the JSON of answers. Each message is written by its own schema. Thread-safe. */
public final class TreeJson {

    /** The released meanings of the member {@code fields} of a change. They differ within protobuf's own messages. */
    public enum FieldNames {
        /** Paths of protobuf fields, such as {@code timeout.seconds}, as in HTTP. */
        PROTO,
        /** Paths of JSON values, such as {@code timeout}, as in the shell. */
        JSON
    }

    /** The form of the nodes in answers. */
    @FunctionalInterface
    public interface NodeWriter {

        /** Writes a node as one JSON value. */
        void write(JsonWriter out, Message node) throws IOException;
    }

    private final NodeWriter nodes;

    /** The service that finds the leaves of changes; null if they are left out. */
    private final @Nullable TreeService tree;

    /** Creates a writer for the answers of a service. */
    public TreeJson(TreeService tree) {
        this.nodes = (out, node) -> out.jsonValue(tree.codec().line(node));
        this.tree = tree;
    }

    /** Creates a writer with another form of nodes, which is as thread-safe as that. Its reader finds the leaves of changes itself. */
    public TreeJson(NodeWriter nodes) {
        this.nodes = nodes;
        this.tree = null;
    }

    /** Writes a node. */
    public void node(JsonWriter out, Message message) throws IOException {
        nodes.write(out, message);
    }

    /** Writes a node as a member, unless it is null. */
    public void member(JsonWriter out, String name, @Nullable Message message) throws IOException {
        if (message != null) {
            node(out.name(name), message);
        }
    }

    /** Writes a commit without its changes. */
    public static void commit(JsonWriter out, Commit commit) throws IOException {
        out.beginObject();
        commitMembers(out, commit);
        out.endObject();
    }

    /** Writes a commit with its changes. */
    public void commit(JsonWriter out, Commit commit, FirstChanges changes) throws IOException {
        out.beginObject();
        commitMembers(out, commit);
        changes(out, changes);
        out.endObject();
    }

    /** Writes an object of commits by names. */
    public static void commits(JsonWriter out, Map<String, Commit> commits) throws IOException {
        out.beginObject();
        for (Map.Entry<String, Commit> each : commits.entrySet()) {
            commit(out.name(each.getKey()), each.getValue());
        }
        out.endObject();
    }

    /** Writes the members of a commit into an open object. */
    public static void commitMembers(JsonWriter out, Commit commit) throws IOException {
        out.name("id").value(commit.id().toString());
        texts(out, "parents", commit.parents().stream().map(CommitId::toString).toList());
        out.name("author").value(commit.author());
        out.name("message").value(commit.message());
        out.name("time").value(commit.time().toString());
        out.name("sequence").value(commit.sequence());
        out.name("revision").value(commit.revision().toString());
        out.name("transaction").value(commit.transactionId().toString());
    }

    /** Writes the members of an outcome into an open object. */
    public void outcomeMembers(JsonWriter out, Outcome outcome) throws IOException {
        Commit made = outcome.commit();
        if (made == null) {
            out.name("committed").value(false);
        } else {
            commitMembers(out, made);
        }
        out.name("outcome").value(outcome.kind().name().toLowerCase(Locale.ROOT));
        changes(out, outcome.changes());
        if (made == null) {
            conflicts(out, outcome.conflicts());
        }
        if (outcome.kind() == Outcome.Kind.PREVIEWED) {
            violations(out, outcome.violations(), outcome.violationCount());
        }
        changeId(out, outcome.changeId());
        Commit undone = outcome.undone();
        if (undone != null) {
            commit(out.name("undone"), undone);
        }
        member(out, "result", outcome.result());
        DeadlineStatus deadline = outcome.deadline();
        if (deadline != null) {
            DeadlineJson.status(out.name("deadline"), deadline);
        }
        if (!outcome.reliesOn().isEmpty()) {
            DeadlineJson.array(out.name("relies_on"), outcome.reliesOn());
        }
        Proposal proposal = outcome.proposal();
        if (proposal != null) {
            ProposalJson.proposal(out.name("proposal"), proposal);
        }
    }

    /** Writes the member {@code change_id}, unless the id is null. */
    public static void changeId(JsonWriter out, @Nullable ChangeId id) throws IOException {
        if (id != null) {
            out.name("change_id").value(id.toString());
        }
    }

    /** Writes the member {@code schema_changes}, unless there are none. */
    public static void schemaChanges(JsonWriter out, List<SchemaChange> changes) throws IOException {
        if (!changes.isEmpty()) {
            out.name("schema_changes").beginArray();
            for (SchemaChange change : changes) {
                out.beginObject().name("text").value(change.text());
                out.name("weakens").value(change.weakens()).endObject();
            }
            out.endArray();
        }
    }

    /** Writes the members {@code schema_changes}, {@code moves}, {@code change_count} and {@code changes}. */
    public void changes(JsonWriter out, FirstChanges changes) throws IOException {
        schemaChanges(out, changes.schema());
        if (!changes.moves().isEmpty()) {
            out.name("moves").beginObject();
            for (Map.Entry<String, String> move : new TreeMap<>(changes.moves()).entrySet()) {
                out.name(move.getKey()).value(move.getValue());
            }
            out.endObject();
        }
        out.name("change_count").value(changes.count());
        changes(out, changes.shown());
    }

    /** Writes the member {@code changes}. */
    public void changes(JsonWriter out, List<ConfigChange> changes) throws IOException {
        out.name("changes").beginArray();
        for (ConfigChange change : changes) {
            change(out, change);
        }
        out.endArray();
    }

    /** Writes a change. */
    public void change(JsonWriter out, ConfigChange change) throws IOException {
        out.beginObject();
        changeMembers(out, change, FieldNames.PROTO);
        out.endObject();
    }

    /** Writes the members of a change into an open object. */
    public void changeMembers(JsonWriter out, ConfigChange change, FieldNames names) throws IOException {
        out.name("path").value(change.path());
        out.name("kind").value(change.kind().name());
        member(out, "before", change.before());
        member(out, "after", change.after());
        texts(out, "fields", names == FieldNames.PROTO ? change.changedFieldPaths() : FieldValues.valuePaths(change));
        if (tree != null && change.before() != null && change.after() != null) {
            LeafJson.changes(out, tree.leaves(change));
        }
    }

    /** Writes the member {@code conflicts}. */
    public void conflicts(JsonWriter out, List<Conflict> conflicts) throws IOException {
        out.name("conflicts").beginArray();
        RepeatedNodes repeated = new RepeatedNodes();
        for (Conflict conflict : conflicts) {
            out.beginObject();
            out.name("path").value(conflict.path());
            if (!conflict.field().isEmpty()) {
                out.name("field").value(conflict.field());
                oneof(out, conflict);
            }
            if (repeated.areShown(conflict)) {
                member(out, "base", conflict.base());
                member(out, "ours", conflict.ours());
                member(out, "theirs", conflict.theirs());
            }
            out.name("values").beginObject();
            if (conflict.field().isEmpty()) {
                conflictNode(out, "base", conflict.base());
                conflictNode(out, "ours", conflict.ours());
                conflictNode(out, "theirs", conflict.theirs());
            } else {
                conflictValue(out, "base", conflict.values().base());
                conflictValue(out, "ours", conflict.values().ours());
                conflictValue(out, "theirs", conflict.values().theirs());
            }
            out.endObject();
            out.endObject();
        }
        out.endArray();
    }

    private void conflictNode(JsonWriter out, String side, @Nullable Message node) throws IOException {
        if (node != null) {
            out.name(side).beginObject().name("field").value("").name("pointer").value("");
            member(out, "value", node);
            out.endObject();
        }
    }

    private static void conflictValue(JsonWriter out, String side, @Nullable ConflictValue value) throws IOException {
        if (value != null) {
            out.name(side).beginObject().name("field").value(value.field());
            out.name("pointer").value(value.pointer());
            if (value.count() > 0) {
                out.name("count").value(value.count());
            }
            out.name("value").jsonValue(value.json()).endObject();
        }
    }

    /** Writes the member {@code oneof} if the field of a conflict belongs to a oneof of its node. */
    private static void oneof(JsonWriter out, Conflict conflict) throws IOException {
        Message node = conflict.ours();
        FieldDescriptor field =
                node == null ? null : node.getDescriptorForType().findFieldByName(conflict.field());
        if (field != null && field.getRealContainingOneof() != null) {
            texts(
                    out,
                    "oneof",
                    field.getRealContainingOneof().getFields().stream()
                            .map(FieldDescriptor::getName)
                            .toList());
        }
    }

    /** Writes the members {@code violation_count} and {@code violations}. */
    public static void violations(JsonWriter out, List<Violation> first, long count) throws IOException {
        out.name("violation_count").value(count);
        out.name("violations").beginArray();
        for (Violation violation : first) {
            violation(out, violation);
        }
        out.endArray();
    }

    /**
     * Writes a violation. Its value is a text, since a long one is cut short.
     *
     * @param out the writer
     * @param violation the violation
     * @throws IOException if the writer fails
     */
    public static void violation(JsonWriter out, Violation violation) throws IOException {
        out.beginObject();
        out.name("path").value(violation.path());
        out.name("field").value(violation.field());
        out.name("rule").value(violation.rule());
        out.name("message").value(violation.message());
        if (violation.value() != null) {
            out.name("value").value(violation.value());
        }
        out.endObject();
    }

    /** Writes a list of texts as a member. */
    public static void texts(JsonWriter out, String name, List<String> texts) throws IOException {
        out.name(name).beginArray();
        for (String text : texts) {
            out.value(text);
        }
        out.endArray();
    }
}
