package io.revtree.reconciler.internal.engine;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.ConfigView;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.reconciler.Target;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The JSON object that a program gets for one call. docs/reference/drivers.md lists its members. Thread-safe.
 *
 * @param shared the nodes and containers that every call reads
 * @param isContainer tells which of these are containers
 * @param readsReferences whether a call also reads the nodes that its target refers to
 */
public record CallInput(JsonCodec codec, List<String> shared, Predicate<String> isContainer, boolean readsReferences) {

    /** The heap for the JSON of small values, as objects and as text. */
    private static final long HEAP_PER_BYTE = 16;

    /** Returns the input for a target, given the view in which each path is read. */
    public JsonObject of(Target<Message> target, Function<String, ConfigView> views) {
        boolean isNative = target instanceof AssignedTarget<?> assigned && assigned.isNative();
        JsonObject input = (isNative ? with(codec.nativeForm()) : this).write(target, views);
        if (isNative) {
            input.addProperty("native", true);
        }
        return input;
    }

    private CallInput with(JsonCodec other) {
        return new CallInput(other, shared, isContainer, readsReferences);
    }

    private JsonObject write(Target<Message> target, Function<String, ConfigView> views) {
        WorkMemory.Tally memory = new WorkMemory.Tally();
        JsonObject input = new JsonObject();
        input.addProperty("path", target.path());
        input.add("wanted", json(memory, target.isRemoved() ? null : target.wanted()));
        input.add("applied", json(memory, target.applied()));
        input.addProperty("removed", target.isRemoved());
        input.addProperty("certain", target.isCertain());
        input.addProperty("attempt", target.attempt());
        input.addProperty("number", target.number());
        input.addProperty("commit", target.commit().toString());
        input.add("reads", reads(memory, target, views));
        if (target.movedTo() != null) {
            input.addProperty("moved_to", target.movedTo());
        }
        if (target.movedFrom() != null) {
            input.addProperty("moved_from", target.movedFrom());
        }
        Message tried = target.tried();
        if (tried != null) {
            input.add("tried", json(memory, tried));
        }
        return input;
    }

    private JsonObject reads(WorkMemory.Tally memory, Target<Message> target, Function<String, ConfigView> views) {
        JsonObject reads = new JsonObject();
        shared.forEach(path -> reads.add(path, read(memory, views.apply(path), path, isContainer.test(path))));
        if (readsReferences) {
            target.references().forEach(path -> reads.add(path, read(memory, views.apply(path), path, false)));
        }
        return reads;
    }

    private JsonElement read(WorkMemory.Tally memory, ConfigView view, String path, boolean hasChildren) {
        if (!view.exists(path)) {
            return JsonNull.INSTANCE;
        }
        if (!hasChildren) {
            return json(memory, view.getDeep(path));
        }
        JsonArray children = new JsonArray();
        CallInput items = with(codec.asFile(false));
        view.list(path, -1).forEach(child -> children.add(items.json(memory, child)));
        return children;
    }

    private JsonElement json(WorkMemory.Tally memory, @Nullable Message node) {
        memory.add(node == null ? 0 : HEAP_PER_BYTE * node.getSerializedSize());
        return node == null ? JsonNull.INSTANCE : codec.element(node);
    }
}
