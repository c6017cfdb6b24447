package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.evolution.SchemaCompatibility;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.store.BlobId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The secrets of the schemas that the commits of an open tree link. Thread-safe. */
public final class SecretsBySchema {

    private static final int SCHEMAS_MAX = 16;

    /** A text that counts as sealed, and has no value. */
    static final ByteString HIDDEN = ByteString.copyFromUtf8(SealedText.PREFIX + "…");

    private final Function<BlobId, TreeSchema> schemas;
    private final Function<BlobId, TreeContext> contexts;
    private final TreeSecrets.Rules rules;
    private final Map<BlobId, TreeSecrets> recent = new LinkedHashMap<>(SCHEMAS_MAX, 0.75f, true);

    /** @param contexts returns types that have all of a schema that commits link, under its names */
    public SecretsBySchema(
            Function<BlobId, TreeSchema> schemas, Function<BlobId, TreeContext> contexts, TreeSecrets.Rules rules) {
        this.schemas = schemas;
        this.contexts = contexts;
        this.rules = rules;
    }

    /** Returns the secrets of a schema; null if it has none. */
    public @Nullable TreeSecrets of(BlobId id) {
        TreeSchema schema = schemas.apply(id);
        return schema.hasSecrets() ? secrets(id, schema, contexts.apply(id)) : null;
    }

    /** Returns the secrets of a schema, also if it has none. */
    public TreeSecrets ofAny(BlobId id) {
        return secrets(id, schemas.apply(id), contexts.apply(id));
    }

    private synchronized TreeSecrets secrets(BlobId id, TreeSchema schema, TreeContext context) {
        TreeSecrets secrets = recent.compute(
                id,
                (same, known) -> known != null && known.schema() == schema && known.context() == context
                        ? known
                        : new TreeSecrets(id, schema, context, rules));
        if (recent.size() > SCHEMAS_MAX) {
            recent.remove(recent.keySet().iterator().next());
        }
        return secrets;
    }

    /** Returns whether a change of the schema seals the stored values anew, because it brings another key or a further mark. */
    public boolean reseals(BlobId earlier, BlobId later) {
        if (earlier.equals(later)) {
            return false;
        }
        TreeSchema was = schemas.apply(earlier);
        TreeSchema now = schemas.apply(later);
        return now.hasSecrets()
                && !(Objects.equals(was.sealingKey(), now.sealingKey())
                        && was.secretFields().containsAll(now.secretFields()));
    }

    /** Returns whether a value that was sealed under one schema is a secret with the same rules under a later one; false in doubt. */
    public boolean sealsAlike(BlobId earlier, BlobId later) {
        TreeSchema was = schemas.apply(earlier);
        TreeSchema now = schemas.apply(later);
        return now.secretFields().containsAll(was.secretFields())
                && (!now.hasRules() || SchemaCompatibility.haveSameRules(now, was));
    }

    /**
     * Returns the changes between two hashed trees for a preview. A state from before a field was marked has plain values,
     * which these changes hide.
     */
    public List<ConfigChange> changesWithoutPlain(BlobId schema, Tree before, Tree after) {
        return withoutPlain(schema, before, after, TreeDiff::changes);
    }

    /** Compares the two trees of such a preview in another way. */
    public <R> R withoutPlain(BlobId schema, Tree before, Tree after, BiFunction<Tree, Tree, R> comparison) {
        TreeSecrets secrets = of(schema);
        if (secrets == null) {
            return comparison.apply(before, after);
        }
        List<NodePair> changes = secrets.changes(before, after);
        return comparison.apply(
                secrets.replaced(
                        before, changes.stream().map(NodePair::reversed).toList(), SecretsBySchema::hidden),
                secrets.replaced(after, changes, SecretsBySchema::hidden));
    }

    /** Returns the own fields of a node for a conflict, hidden in the same way; null if the node does not exist. */
    public @Nullable Message nodeWithoutPlain(BlobId schema, Tree tree, ConfigPath path) {
        Node node = tree.find(path);
        TreeSecrets secrets = of(schema);
        if (node == null || secrets == null) {
            return node == null ? null : node.message();
        }
        LazyPath place = LazyPath.of(tree.context().rootType(), path);
        return node.type().parse(secrets.replaced(place, node.own(), SecretsBySchema::hidden));
    }

    static ByteString hidden(SecretValue value) {
        return value.isSealed() ? value.bytes() : HIDDEN;
    }
}
