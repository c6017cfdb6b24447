package io.revtree.server.resource;

import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.server.http.HttpFault;
import io.revtree.service.NodeLookup;
import io.revtree.service.TypedPath;
import io.revtree.service.request.Condition;
import io.revtree.service.request.ContentTag;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Write;
import io.revtree.service.value.NodeValues;
import io.revtree.service.value.SourceMap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reader of the edits and conditions in the body of {@code POST /v1/commits}. */
final class JsonEdits {

    private final JsonCodec codec;
    private final NodeLookup head;
    private final boolean inherits;
    private final List<SourceMap> sources = new ArrayList<>();

    /** @param head the state that is edited, whose schema gives the values their types */
    JsonEdits(JsonCodec codec, NodeLookup head) {
        this.codec = codec;
        this.head = head;
        this.inherits = !head.schema().layers().isEmpty();
    }

    Write read(JsonPart body) {
        List<JsonPart> edits = body.required("edits").items();
        if (edits.isEmpty()) {
            throw HttpFault.badRequest("a commit has 1 to " + Write.EDITS_MAX + " edits, not 0");
        }
        JsonPart required = body.member("require");
        JsonPart base = body.member("base");
        return new Write.Edits(
                        edits.stream().map(this::edit).toList(),
                        required == null
                                ? List.of()
                                : required.items().stream()
                                        .map(JsonEdits::condition)
                                        .toList(),
                        base == null ? null : base.text())
                .selecting(edits.stream().flatMap(JsonEdits::where).toList());
    }

    private static Stream<String> where(JsonPart edit) {
        JsonPart where = edit.member("where");
        if (where != null && where.items().isEmpty()) {
            throw where.refusal("the list is empty; give a condition, or leave it out");
        }
        return texts(where).stream();
    }

    private static Condition condition(JsonPart required) {
        if (required.isText()) {
            return new Condition.Unchanged(required.text());
        }
        required.refuseOthers("path", "etag", "depth", "exists");
        String path = required.required("path").text();
        JsonPart tag = required.member("etag");
        if (required.member("exists") != null) {
            required.refuseOthers("path", "exists");
            return flag(required, "exists") ? new Condition.Present(path) : new Condition.Absent(path);
        }
        if (tag == null || (tag.isText() && tag.text().isEmpty())) {
            required.refuseOthers("path", "etag");
            return new Condition.Unchanged(path);
        }
        List<String> tags = tag.parse().isJsonArray() ? texts(tag) : List.of(tag.text());
        if (tags.isEmpty()) {
            throw tag.refusal("the list is empty; give the tags of which one must match");
        }
        return new Condition.Tagged(path, tags.stream().map(ContentTag::bare).toList(), isWhole(required, false));
    }

    private Edit edit(JsonPart edit) {
        JsonPart field = edit.member("field");
        if (field != null) {
            return editOfValue(edit, NodeValues.path(field.text()));
        }
        JsonPart op = edit.member("op");
        switch (op != null && op.isText() ? op.text() : "") {
            case "add" -> edit.refuseOthers("op", "path", "where", "value", "depth", "needs_key");
            case "set", "update" -> edit.refuseOthers("op", "path", "where", "value", "fields");
            case "assign", "replace" -> edit.refuseOthers("op", "path", "where", "value");
            case "move" -> edit.refuseOthers("op", "path", "where", "to");
            default -> edit.refuseOthers("op", "path", "where", "value", "depth");
        }
        String name = edit.required("op").text();
        String path = edit.required("path").text();
        return switch (name) {
            case "put" -> new Edit.Put(path, value(edit.required("value"), path), isWhole(edit, false));
            case "add" -> {
                requireDepth(edit, true, "add takes the child with everything below it; leave depth out");
                yield new Edit.Add(path, value(edit.required("value"), path), flag(edit, "needs_key"));
            }
            case "remove" -> {
                requireDepth(edit, true, "remove takes everything below the node too; leave depth out");
                JsonPart value = edit.member("value");
                if (value != null) {
                    throw value.refusal("remove takes the whole node, and has no value; patch removes a field by null");
                }
                yield new Edit.Remove(path);
            }
            case "move" -> new Edit.Move(path, edit.required("to").text());
            case "replace" ->
                new Edit.PutChildren(
                        path,
                        edit.required("value").items().stream()
                                .map(child -> value(child, path))
                                .toList());
            default -> new Edit.Update(path, patch(edit, path));
        };
    }

    /** Reads an edit of one value inside a node. */
    private static Edit editOfValue(JsonPart edit, FieldPath field) {
        JsonPart op = edit.required("op");
        Patch patch = switch (op.text()) {
            case "put", "add" -> {
                edit.refuseOthers("op", "path", "where", "field", "value");
                FieldPath place = op.text().equals("add") ? field.with(new FieldPath.Append()) : field;
                yield new Patch.Value(place, edit.requiredOrNull("value"));
            }
            case "remove" -> {
                edit.refuseOthers("op", "path", "where", "field");
                yield new Patch.Value(field, null);
            }
            default -> throw op.refusal("only put, add and remove take a field");
        };
        return new Edit.Update(edit.required("path").text(), patch);
    }

    private Patch patch(JsonPart edit, String path) {
        JsonPart op = edit.required("op");
        return switch (op.text()) {
            case "patch" -> {
                requireDepth(edit, false, "patch changes the node's own fields alone; leave depth out");
                yield new Patch.Merge(edit.required("value"));
            }
            case "set" -> new Patch.Fields(fields(edit, path), texts(edit.required("fields")));
            case "update" -> new Patch.Leaves(edit.place(), fields(edit, path), texts(edit.member("fields")));
            case "assign" -> new Patch.Assigned(texts(edit.required("value")));
            default ->
                throw op.refusal(
                        "there is no such op; there are patch, put, add, remove and move, and assign, set, update and replace");
        };
    }

    private Message fields(JsonPart edit, String path) {
        JsonPart value = edit.required("value");
        return edit.member("where") == null ? value(value, path) : codec.read(value, head.typeOf(path));
    }

    private Message value(JsonPart value, String path) {
        TypedPath place = head.place(path);
        Message node = codec.read(value, place.type());
        if (inherits) {
            sources.add(
                    new SourceMap.Source("the body", value, head.schema()).of(place.path(), place.isContainer(), node));
        }
        return node;
    }

    /** Returns the texts of the nodes that were read, if the tree has inheritance. */
    List<SourceMap> sources() {
        return sources;
    }

    static List<String> texts(@Nullable JsonPart list) {
        return list == null
                ? List.of()
                : list.items().stream().map(JsonPart::text).toList();
    }

    private static boolean flag(JsonPart object, String name) {
        JsonPart flag = object.member(name);
        if (flag != null && (flag.isText() || !flag.scalar().matches("true|false"))) {
            throw flag.refusal("write true or false");
        }
        return flag != null && flag.scalar().equals("true");
    }

    /** Refuses a depth that contradicts an op which has only one. */
    private static void requireDepth(JsonPart edit, boolean isWhole, String problem) {
        if (isWhole(edit, isWhole) != isWhole) {
            throw edit.required("depth").refusal(problem);
        }
    }

    /** Returns whether the depth of an edit or a condition includes everything below its node. */
    private static boolean isWhole(JsonPart part, boolean otherwise) {
        JsonPart depth = part.member("depth");
        if (depth == null) {
            return otherwise;
        }
        return switch (depth.scalar()) {
            case "0" -> false;
            case "all", "-1" -> true;
            default -> throw depth.refusal("write 0 for the node's own fields, or \"all\" for everything below it too");
        };
    }
}
