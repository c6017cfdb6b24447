package io.revtree.cli.admin.reconcile;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.ConfigView;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.reconciler.Target;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.root.RootService;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON object that a program gets on stdin for one call. docs/guides/drivers.md lists its members. Thread-safe. */
final class CallInput {

    private final JsonCodec codec;
    private final boolean readsReferences;

    /** The paths that every call reads, with true for a container. */
    private final Map<String, Boolean> shared = new LinkedHashMap<>();

    /**
     * Prepares the input of all calls.
     *
     * @param paths the nodes and containers that every call reads
     * @param readsReferences whether a call also reads the nodes that its target refers to
     * @throws io.revtree.ConfigException if the schema does not have one of the paths
     */
    CallInput(ConfigRoot root, List<String> paths, boolean readsReferences) {
        TreeService service = new RootService(root, false);
        this.codec = service.codec();
        this.readsReferences = readsReferences;
        TreeState head = service.at(null);
        paths.forEach(path -> shared.put(path, head.place(path).isContainer()));
    }

    /** Returns the object as one line, with its line feed. */
    String of(Target<Message> target) {
        JsonObject input = new JsonObject();
        input.addProperty("path", target.path());
        input.add("wanted", json(target.isRemoved() ? null : target.wanted()));
        input.add("applied", json(target.applied()));
        input.addProperty("removed", target.isRemoved());
        input.addProperty("certain", target.isCertain());
        input.addProperty("attempt", target.attempt());
        input.addProperty("number", target.number());
        input.addProperty("commit", target.commit().toString());
        input.add("reads", reads(target));
        if (target.movedTo() != null) {
            input.addProperty("moved_to", target.movedTo());
        }
        if (target.movedFrom() != null) {
            input.addProperty("moved_from", target.movedFrom());
        }
        Message tried = target.tried();
        if (tried != null) {
            input.add("tried", json(tried));
        }
        return input + "\n";
    }

    /** Reads through the view of the target, so that a change of any result makes the target due. */
    private JsonObject reads(Target<Message> target) {
        JsonObject reads = new JsonObject();
        shared.forEach((path, isContainer) -> reads.add(path, read(target.view(), path, isContainer)));
        if (readsReferences) {
            target.references().forEach(path -> reads.add(path, read(target.view(), path, false)));
        }
        return reads;
    }

    private JsonElement read(ConfigView view, String path, boolean isContainer) {
        if (!view.exists(path)) {
            return JsonNull.INSTANCE;
        }
        if (!isContainer) {
            return json(view.getDeep(path));
        }
        JsonArray children = new JsonArray();
        view.list(path, -1).forEach(child -> children.add(json(child)));
        return children;
    }

    private JsonElement json(@Nullable Message node) {
        return node == null ? JsonNull.INSTANCE : codec.element(node);
    }
}
