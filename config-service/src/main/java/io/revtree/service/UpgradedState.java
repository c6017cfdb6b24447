package io.revtree.service;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.FoundNode;
import io.revtree.Reference;
import io.revtree.Schema;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Search;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A commit as a newer schema reads it, for the edits that are stored with that schema. New containers are empty.
 *
 * @param schema the newer schema, with the marks of the stored one
 */
public record UpgradedState(TreeState stored, Schema schema) implements NodeLookup {

    /** Returns a state as an upgrade leaves it, or throws {@link io.revtree.SchemaMismatchException}. */
    public static UpgradedState of(TreeState stored, Schema newer) {
        return new UpgradedState(stored, stored.schema().upgradedTo(newer));
    }

    /** Returns the codec for the messages of a schema that no tree has yet. */
    public static JsonCodec codecOf(Schema schema) {
        return new JsonCodec(schema.root(), schema.anyTypes()).withSecrets(type -> schema.secretFields());
    }

    @Override
    public TypedPath place(String path) {
        return TypedPath.of(schema.root(), PathDeclaration.canonicalPath(schema, path));
    }

    private boolean isStored(String path) {
        return place(path).isIn(stored.schema().root());
    }

    @Override
    public boolean exists(String path) {
        return isStored(path) && stored.exists(path);
    }

    @Override
    public long count(String container) {
        return isStored(container) ? stored.count(container) : 0;
    }

    @Override
    public Stream<String> keys(String container) {
        return isStored(container) ? stored.keys(container) : Stream.empty();
    }

    @Override
    public Stream<FoundNode> find(Search search) {
        return stored.find(search).map(node -> new FoundNode(node.path(), typed(node.path(), node.message())));
    }

    @Override
    public Message get(String path, int depth) {
        return typed(path, stored.get(path, depth));
    }

    @Override
    public void referencesTo(String path, int limit, Consumer<Reference> out) {
        if (isStored(path) && stored.schema().hasRules()) {
            stored.referencesTo(path, limit, out);
        }
    }

    @Override
    public int editsMax() {
        return stored.editsMax();
    }

    private Message typed(String path, Message node) {
        try {
            return DynamicMessage.newBuilder(place(path).type())
                    .mergeFrom(node.toByteString())
                    .buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw RequestException.unfit(
                    path + " has unknown fields that the new schema cannot read; give the new fields other numbers");
        }
    }
}
