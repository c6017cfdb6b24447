package io.revtree.server;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.json.JsonPart;
import io.revtree.server.CommitsResource.Edit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads the edits and conditions of one commit whose values are JSON. */
final class JsonEdits {

    private final TreeJson json;
    private final ConfigSnapshot head;

    /** The nodes that edits replace or remove with everything below them. */
    private final Set<ConfigPath> replaced = new HashSet<>();

    /** @param head the state that is edited */
    JsonEdits(TreeJson json, ConfigSnapshot head) {
        this.json = json;
        this.head = head;
    }

    /** Returns all that a body asks for: its conditions, then its edits. */
    List<Edit> read(JsonPart body) {
        List<JsonPart> given = body.required("edits").items();
        CommitsResource.checkCount(given.size());
        List<Edit> edits = given.stream().map(this::edit).toList();
        List<Edit> all = new ArrayList<>();
        JsonPart required = body.member("require");
        if (required != null) {
            required.items().forEach(each -> all.add(requirement(each)));
        }
        all.addAll(edits);
        return all;
    }

    private Edit requirement(JsonPart required) {
        if (required.isText()) {
            return Requirement.of(head.canonicalPath(required.text()), "", replaced);
        }
        required.refuseOthers("path", "etag");
        JsonPart tag = required.member("etag");
        return Requirement.of(
                head.canonicalPath(required.required("path").text()), tag == null ? "" : tag.text(), replaced);
    }

    private Edit edit(JsonPart edit) {
        edit.refuseOthers("op", "path", "value", "depth");
        JsonPart op = edit.required("op");
        String path = edit.required("path").text();
        return switch (op.text()) {
            case "patch" -> {
                requireDepth(edit, false, "patch changes the node's own fields alone; leave depth out");
                yield new Patch(path, edit.required("value"), json);
            }
            case "put" -> {
                boolean isWhole = isWhole(edit, false);
                if (isWhole) {
                    replaced.add(head.canonicalPath(path));
                }
                yield new Put(path, value(edit, path), isWhole);
            }
            case "add" -> {
                requireDepth(edit, true, "add takes the child with everything below it; leave depth out");
                Message value = value(edit, path);
                yield transaction -> transaction.add(path, value);
            }
            case "remove" -> {
                requireDepth(edit, true, "remove takes everything below the node too; leave depth out");
                JsonPart value = edit.member("value");
                if (value != null) {
                    throw value.refusal("remove takes the whole node, and has no value; patch removes a field by null");
                }
                replaced.add(head.canonicalPath(path));
                yield transaction -> transaction.remove(path);
            }
            default -> throw op.refusal("there is no such op; there are patch, put, add and remove");
        };
    }

    private Message value(JsonPart edit, String path) {
        return json.codec()
                .read(edit.required("value"), TreeJson.type(head, path).type());
    }

    /** Refuses a depth that contradicts an op which has only one. */
    private static void requireDepth(JsonPart edit, boolean isWhole, String problem) {
        if (isWhole(edit, isWhole) != isWhole) {
            throw edit.required("depth").refusal(problem);
        }
    }

    /** Returns whether the depth of an edit includes everything below its node. */
    private static boolean isWhole(JsonPart edit, boolean otherwise) {
        JsonPart depth = edit.member("depth");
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
