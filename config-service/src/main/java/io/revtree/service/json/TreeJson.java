package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.Conflict;
import io.revtree.SchemaChange;
import io.revtree.Violation;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.service.FirstChanges;
import io.revtree.service.RepeatedNodes;
import io.revtree.service.TreeService;
import io.revtree.service.bind.Adapter;
import io.revtree.service.bind.Member;
import io.revtree.service.bind.NextPage;
import io.revtree.service.bind.RecordType;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writer of the JSON of answers. A record is written by its {@link RecordType}, and a message by its own schema. Thread-safe. */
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

    /** The writer of values that have no nodes. */
    public static final TreeJson PLAIN = new TreeJson((out, node) -> {
        throw new IllegalStateException("a node needs the schemas of a tree");
    });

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

    /** Writes a member, unless its value is null. */
    public void member(JsonWriter out, String name, @Nullable Object value) throws IOException {
        if (value != null) {
            value(out.name(name), value);
        }
    }

    /** Writes the members of a record into an open object. The URL of a next page is left to the server. */
    @SuppressWarnings("unchecked") // the member has the type of the items
    public void members(JsonWriter out, Object record) throws IOException {
        for (Member member : RecordType.of(record.getClass()).members()) {
            Object value = member.inJsonOf(record);
            if (value == null || value instanceof NextPage) {
                continue;
            }
            if (member.has(Adapter.INLINE)) {
                members(out, value);
            } else if (value instanceof List && member.itemType() == Conflict.class) {
                conflicts(out, (List<Conflict>) value);
            } else {
                value(out.name(member.name()), adapted(member, value));
            }
        }
    }

    private static Object adapted(Member member, Object value) {
        if (member.has(Adapter.SECONDS)) {
            return BigDecimal.valueOf(((Duration) value).plusNanos(999_999).toMillis(), 3);
        } else if (member.has(Adapter.SORTED)) {
            return new TreeMap<>((Map<?, ?>) value);
        }
        return value instanceof Enum || value instanceof Duration ? member.text(value) : value;
    }

    /** Writes a record, a node, a list, a map or a single value. */
    public void value(JsonWriter out, Object value) throws IOException {
        if (value instanceof Boolean flag) {
            out.value(flag);
        } else if (value instanceof Number number) {
            out.value(number);
        } else if (value instanceof Message node) {
            nodes.write(out, node);
        } else if (value instanceof List<?> items) {
            out.beginArray();
            for (Object item : items) {
                value(out, item);
            }
            out.endArray();
        } else if (value instanceof Map<?, ?> map) {
            out.beginObject();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                member(out, entry.getKey().toString(), entry.getValue());
            }
            out.endObject();
        } else if (value instanceof ConfigChange change) {
            changeMembers(out.beginObject(), change, FieldNames.PROTO);
            out.endObject();
        } else if (RecordType.hasMembers(value.getClass())) {
            members(out.beginObject(), value);
            out.endObject();
        } else {
            out.value(value.toString());
        }
    }

    /** Writes a commit with its changes. */
    public void commit(JsonWriter out, Commit commit, FirstChanges changes) throws IOException {
        out.beginObject();
        members(out, commit);
        members(out, changes);
        out.endObject();
    }

    /** Writes the member {@code schema_changes}, unless there are none. */
    public static void schemaChanges(JsonWriter out, List<SchemaChange> changes) throws IOException {
        PLAIN.member(out, "schema_changes", changes.isEmpty() ? null : changes);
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
            CommitId reverted = conflict.reverted();
            if (reverted != null) {
                out.name("reverted").value(reverted.toString());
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

    private static void conflictValue(JsonWriter out, String side, Conflict.@Nullable Value value) throws IOException {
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
        PLAIN.member(out, "violations", first);
    }

    /** Writes a list of texts as a member. */
    public static void texts(JsonWriter out, String name, List<String> texts) throws IOException {
        PLAIN.member(out, name, texts);
    }
}
