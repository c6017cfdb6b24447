package io.revtree;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.util.memory.WorkMemory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Writes the difference of two trees as a JSON Patch (RFC 6902). Operations are applied in sequence and shift array
 * indices. Removals therefore come first, in reverse order, so that the elements before each one are still as in the
 * first tree. Additions and changes follow in path order, so that the elements before each one are already as in the
 * second tree.
 */
final class JsonPatch {

    private final Tree from;
    private final Tree to;
    private final JsonCodec json;
    private final List<String> removals = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    private final WorkMemory.Tally memory = new WorkMemory.Tally();

    /** Path of the last subtree added, removed or replaced as a whole; that operation covers all changes below it. */
    private @Nullable ConfigPath whole;

    JsonPatch(Tree from, Tree to) {
        this.from = from;
        this.to = to;
        this.json = rootType().codec();
        TreeDiff.between(from, to, this::add);
    }

    private NodeType rootType() {
        return to.context().rootType();
    }

    private void add(NodeChange change) {
        ConfigPath path = change.path();
        if (whole != null && path.startsWith(whole)) {
            return;
        }
        switch (change.kind()) {
            case UPDATE -> update(change);
            case LIST -> container(path);
            case ADD, REMOVE -> child(change);
        }
    }

    private void update(NodeChange change) {
        ConfigPath path = change.path();
        Node before = change.before();
        Node after = change.after();
        if (before != null && after != null) {
            compare(pointer(to, path), json.element(before.message()), json.element(after.message()));
        }
    }

    private void compare(String pointer, JsonElement before, JsonElement after) {
        if (before.toString().equals(after.toString())) {
            return;
        }
        if (!before.isJsonObject() || !after.isJsonObject()) {
            others.add(operation("replace", pointer, after));
            return;
        }
        JsonObject was = before.getAsJsonObject();
        JsonObject is = after.getAsJsonObject();
        for (String name : was.keySet()) {
            if (!is.has(name)) {
                others.add(operation("remove", pointer + "/" + escaped(name), null));
            }
        }
        for (String name : is.keySet()) {
            String member = pointer + "/" + escaped(name);
            if (was.has(name)) {
                compare(member, was.get(name), is.get(name));
            } else {
                others.add(operation("add", member, is.get(name)));
            }
        }
    }

    private void child(NodeChange change) {
        ConfigPath path = change.path();
        whole = path;
        ConfigPath container = containerOf(path);
        boolean added = change.kind() == ChangeKind.ADD;
        if (container != null && (added ? from : to).count(container) == 0) {
            container(container);
        } else if (added) {
            others.add(operation("add", pointer(to, path), json.line(to.read(path, -1))));
        } else {
            removals.add(operation("remove", pointer(from, path), null));
        }
    }

    /** Records one operation that adds, replaces or removes a whole container. */
    private void container(ConfigPath path) {
        whole = path;
        if (to.count(path) == 0) {
            removals.add(operation("remove", pointer(from, path), null));
            return;
        }
        StringJoiner children = new StringJoiner(",", "[", "]");
        to.list(path, -1).forEach(child -> children.add(counted(json.line(child))));
        others.add(operation(from.count(path) == 0 ? "add" : "replace", pointer(to, path), children));
    }

    /** Returns the path of the container that holds a node; null for a single child. */
    private @Nullable ConfigPath containerOf(ConfigPath path) {
        NodeType type = rootType();
        ConfigPath above = ConfigPath.ROOT;
        List<String> segments = path.segments();
        for (int i = 0; i < segments.size(); i++) {
            ChildField field = field(type, segments.get(i));
            above = above.with(segments.get(i));
            if (field.isContainer()) {
                if (++i == segments.size() - 1) {
                    return above;
                }
                above = above.with(segments.get(i));
            }
            type = field.type();
        }
        return null;
    }

    /** Returns the JSON Pointer (RFC 6901) for a path in a tree. */
    private String pointer(Tree tree, ConfigPath path) {
        StringBuilder pointer = new StringBuilder();
        NodeType type = rootType();
        ConfigPath above = ConfigPath.ROOT;
        List<String> segments = path.segments();
        for (int i = 0; i < segments.size(); i++) {
            ChildField field = field(type, segments.get(i));
            pointer.append('/').append(escaped(field.name()));
            above = above.with(segments.get(i));
            if (field.isContainer() && ++i < segments.size()) {
                above = above.with(segments.get(i));
                pointer.append('/').append(tree.rank(above));
            }
            type = field.type();
        }
        return pointer.toString();
    }

    private static ChildField field(NodeType type, String name) {
        ChildField field = type.child(name);
        if (field == null) {
            throw new IllegalStateException(type + " has no child field " + name + ", though a diff names it");
        }
        return field;
    }

    private static String escaped(String name) {
        return name.replace("~", "~0").replace("/", "~1");
    }

    /** @param value prints as JSON; null for none */
    private String operation(String op, String pointer, @Nullable Object value) {
        return counted("{\"op\":\"" + op + "\",\"path\":" + new JsonPrimitive(pointer)
                + (value == null ? "" : ",\"value\":" + value) + "}");
    }

    /** Announces a text with its copies in the whole patch and in an answer. */
    private String counted(String text) {
        memory.add(4L * text.length());
        return text;
    }

    @Override
    public String toString() {
        StringJoiner patch = new StringJoiner(",", "[", "]");
        List<String> backwards = new ArrayList<>(removals);
        Collections.reverse(backwards);
        backwards.forEach(patch::add);
        others.forEach(patch::add);
        return patch.toString();
    }
}
