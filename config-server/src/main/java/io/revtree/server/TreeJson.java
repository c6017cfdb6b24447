package io.revtree.server;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.ConfigSnapshot;
import io.revtree.Conflict;
import io.revtree.json.JsonCodec;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads and writes the JSON of nodes, commits, changes and conflicts, each by its own schema. Thread-safe. */
final class TreeJson {

    /**
     * Type of what a path names.
     *
     * @param type the type of the node, or of each child if the path names a container
     * @param isContainer whether the path names a container
     */
    record PathType(Descriptor type, boolean isContainer) {}

    private final JsonCodec codec;

    TreeJson(JsonCodec codec) {
        this.codec = codec;
    }

    JsonCodec codec() {
        return codec;
    }

    /** Returns the type that a path has by the schema of a state, whether or not there is a node. */
    static PathType type(ConfigSnapshot state, String path) {
        PathType current = new PathType(state.get("/").getDescriptorForType(), false);
        for (String segment : state.canonicalPath(path).segments()) {
            if (current.isContainer()) {
                current = new PathType(current.type(), false);
            } else {
                FieldDescriptor field = current.type().findFieldByName(segment);
                current = new PathType(field.getMessageType(), field.isRepeated());
            }
        }
        return current;
    }

    void node(JsonWriter out, Message message) throws IOException {
        out.jsonValue(codec.line(message));
    }

    /** Writes a commit without its changes. */
    static void commit(JsonWriter out, Commit commit) throws IOException {
        out.beginObject();
        members(out, commit);
        out.endObject();
    }

    /** Writes a commit with what it changed. */
    void commit(JsonWriter out, Commit commit, FirstChanges changes) throws IOException {
        out.beginObject();
        members(out, commit);
        changes(out, changes);
        out.endObject();
    }

    /** Writes a commit with the first ones of its changes. */
    void summary(JsonWriter out, Commit commit, List<ConfigChange> first) throws IOException {
        out.beginObject();
        members(out, commit);
        list(out, first);
        out.endObject();
    }

    private static void members(JsonWriter out, Commit commit) throws IOException {
        out.name("id").value(commit.id().toString());
        out.name("parents").beginArray();
        for (CommitId parent : commit.parents()) {
            out.value(parent.toString());
        }
        out.endArray();
        out.name("author").value(commit.author());
        out.name("message").value(commit.message());
        out.name("time").value(commit.time().toString());
        out.name("sequence").value(commit.sequence());
    }

    /** Writes the members {@code change_count} and {@code changes}. */
    void changes(JsonWriter out, FirstChanges changes) throws IOException {
        out.name("change_count").value(changes.count());
        list(out, changes.shown());
    }

    private void list(JsonWriter out, List<ConfigChange> changes) throws IOException {
        out.name("changes").beginArray();
        for (ConfigChange change : changes) {
            change(out, change);
        }
        out.endArray();
    }

    void change(JsonWriter out, ConfigChange change) throws IOException {
        out.beginObject();
        out.name("path").value(change.path());
        out.name("kind").value(change.kind().name());
        side(out, "before", change.before());
        side(out, "after", change.after());
        out.name("fields").beginArray();
        for (String field : change.changedFieldPaths()) {
            out.value(field);
        }
        out.endArray();
        out.endObject();
    }

    /** Writes the member {@code conflicts}. */
    void conflicts(JsonWriter out, List<Conflict> conflicts) throws IOException {
        out.name("conflicts").beginArray();
        for (Conflict conflict : conflicts) {
            out.beginObject();
            out.name("path").value(conflict.path());
            if (!conflict.field().isEmpty()) {
                out.name("field").value(conflict.field());
                oneof(out, conflict);
            }
            side(out, "base", conflict.base());
            side(out, "ours", conflict.ours());
            side(out, "theirs", conflict.theirs());
            out.endObject();
        }
        out.endArray();
    }

    /** Writes the member {@code oneof} if the field of a conflict belongs to a oneof of its node. */
    private static void oneof(JsonWriter out, Conflict conflict) throws IOException {
        Message node = conflict.ours();
        FieldDescriptor field =
                node == null ? null : node.getDescriptorForType().findFieldByName(conflict.field());
        if (field == null || field.getRealContainingOneof() == null) {
            return;
        }
        out.name("oneof").beginArray();
        for (FieldDescriptor member : field.getRealContainingOneof().getFields()) {
            out.value(member.getName());
        }
        out.endArray();
    }

    private void side(JsonWriter out, String name, @Nullable Message message) throws IOException {
        if (message != null) {
            out.name(name);
            node(out, message);
        }
    }
}
