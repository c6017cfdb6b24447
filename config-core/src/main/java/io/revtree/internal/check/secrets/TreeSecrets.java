package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.Keyring;
import io.revtree.SecretException;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.MarkedFields;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.spi.NodeRules;
import io.revtree.spi.SecretCipher;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The secrets of one schema: where they stand, and the public key that seals them. It finds nodes and fields by their
 * numbers, so it takes trees with the types of any program. Thread-safe.
 */
public final class TreeSecrets {

    /** The rules on values, which must judge a secret while it is still plain. */
    @FunctionalInterface
    public interface Rules {

        /** Returns the rules of a schema that own fields break at a place; none if it has no rules. */
        List<NodeRules.Breach> breaches(BlobId schema, LazyPath place, byte[] own);
    }

    private final BlobId id;
    private final TreeSchema schema;
    private final TreeContext context;
    private final Rules rules;
    private final MarkedFields marked;
    private final Map<String, Descriptor> packedTypes = new HashMap<>();
    private final NodeWalk walk;
    private final boolean sealsScalars;
    private final @Nullable String keyId;
    private volatile SecretCipher.@Nullable Encrypter encrypter;

    /** @param context types that have all of the schema, under its names */
    TreeSecrets(BlobId id, TreeSchema schema, TreeContext context, Rules rules) {
        this.id = id;
        this.schema = schema;
        this.context = context;
        this.rules = rules;
        this.sealsScalars = FileForm.hasPlainSpelling(schema.root().descriptor().getFile());
        this.marked = new MarkedFields(schema.root(), schema.secretFields());
        this.walk = new NodeWalk(context.rootType(), marked::canBeIn);
        schema.root()
                .codec()
                .anyTypes(schema.root().descriptor())
                .forEach(type -> packedTypes.put(type.getFullName(), type));
        String key = schema.sealingKey();
        this.keyId = key == null ? null : Keyring.idOf(key);
    }

    public TreeSchema schema() {
        return schema;
    }

    /** Returns the context in which a tree shows all nodes that can have secrets. */
    public TreeContext context() {
        return context;
    }

    /** Returns the id of the key; null if the schema has none. */
    public @Nullable String keyId() {
        return keyId;
    }

    /** Returns whether numbers and bools in free JSON are sealed. Other schemas have them refused, as {@link UnquotedSecretCheck}. */
    boolean sealsScalars() {
        return sealsScalars;
    }

    boolean isMarked(FieldDescriptor field) {
        return schema.secretFields().contains(field.getFullName());
    }

    boolean leadsToSecret(FieldDescriptor field) {
        return marked.searched(field.getContainingType()).contains(field);
    }

    @Nullable
    Descriptor packedType(String name) {
        return packedTypes.get(name);
    }

    /** Returns the walk over the nodes of a tree that can have secrets. */
    private NodeWalk walkOf(Tree tree) {
        return tree.context() == context ? walk : new NodeWalk(tree.context().rootType(), type -> true);
    }

    /**
     * Returns the nodes that can have secrets, and whose own fields differ between two hashed trees.
     *
     * @param before null for all nodes
     */
    public List<NodePair> changes(@Nullable Tree before, Tree after) {
        List<NodePair> changes = new ArrayList<>();
        WorkMemory.Tally memory = new WorkMemory.Tally();
        walkOf(after).between(before, after, pair -> {
            if (!pair.keepsOwn()) {
                memory.add(2 * pair.heapBytes());
                changes.add(pair);
            }
        });
        return changes;
    }

    /** Returns whether a node has a secret in the earlier of two hashed trees that it lacks in the later one. */
    public boolean dropsAny(Tree before, Tree after) {
        return changes(before, after).stream()
                .anyMatch(pair ->
                        !Set.copyOf(in(pair.place(), pair.after())).containsAll(in(pair.place(), pair.before())));
    }

    /** Returns the nodes at some places of a tree, with their children without keys, or for true with all below them. */
    List<NodePair> nodesAt(Tree tree, Map<LazyPath, Boolean> places) {
        NodeWalk search = walkOf(tree);
        Map<LazyPath, NodePair> nodes = new LinkedHashMap<>();
        places.forEach((place, isWhole) -> {
            Node node = place.in(tree);
            if (node != null) {
                nodes.put(place, new NodePair(place, null, node));
                for (ChildField field : place.type().children()) {
                    if (isWhole || field.form() == ChildField.Form.LISTED) {
                        search.within(place, node, field)
                                .forEach(below -> nodes.put(below, new NodePair(below, null, below.in(tree))));
                    }
                }
            }
        });
        return List.copyOf(nodes.values());
    }

    /** Returns the nearest node at or above a place whose path has no position, and so means the same node in all trees. */
    static LazyPath withoutPositions(LazyPath place) {
        LazyPath top = place;
        for (LazyPath above = place; !above.isRoot(); above = above.parent()) {
            top = above.hasPosition() ? above.parent() : top;
        }
        return top;
    }

    /** Returns the secrets in the own fields of a node; none for null. */
    public List<SecretValue> in(LazyPath place, @Nullable Node node) {
        return node == null ? List.of() : in(place, node.own());
    }

    /** Returns the secrets in encoded own fields. */
    public List<SecretValue> in(LazyPath place, byte[] own) {
        List<SecretValue> values = new ArrayList<>(1);
        byte[] _ = replaced(place, own, value -> {
            values.add(value);
            return value.bytes();
        });
        return values;
    }

    /** Returns the numbers and bools in the secret Structs and Values among the own fields of a node; none for null. */
    List<SecretValue> unquotedIn(LazyPath place, @Nullable Node node) {
        LazyPath typed = place.typedBy(schema.root());
        return node == null || typed == null
                ? List.of()
                : new SecretScan(this, typed, node.own(), SecretValue::bytes).unquoted();
    }

    /** Returns own fields with other values for their secrets; the same array if none differs. */
    byte[] replaced(LazyPath place, byte[] own, Function<SecretValue, ByteString> change) {
        LazyPath typed = place.typedBy(schema.root());
        return typed == null || !marked.canBeIn(typed.type()) ? own : new SecretScan(this, typed, own, change).result();
    }

    /** Returns a hashed tree with other values for the secrets of some nodes, which are the later ones of the pairs. */
    Tree replaced(Tree tree, List<NodePair> nodes, Function<SecretValue, ByteString> change) {
        return withFields(tree, nodes, (pair, own) -> replaced(pair.place(), own, change));
    }

    /** Function from the own fields of the later node of a pair to its new ones; the same array keeps them. */
    @FunctionalInterface
    public interface Rewrite {
        byte[] of(NodePair pair, byte[] own);
    }

    /** Returns a hashed tree with other own fields in some nodes, which are the later ones of the pairs. */
    @SuppressWarnings("ReferenceEquality") // a rewrite returns the same array if nothing changes
    public static Tree withFields(Tree tree, Iterable<NodePair> nodes, Rewrite rewrite) {
        Node root = tree.root();
        for (NodePair pair : nodes) {
            Node node = pair.after();
            if (node != null) {
                byte[] own = node.own();
                byte[] changed = rewrite.of(pair, own);
                root = changed == own
                        ? root
                        : pair.place().changedIn(root, pair.place().key(), old -> old.withOwn(changed));
            }
        }
        return tree.withRoot(root).hash();
    }

    /** Returns the rules that own fields break at a place, which has the types of the schema. */
    List<NodeRules.Breach> breaches(LazyPath place, byte[] own) {
        return breaches(id, place, own);
    }

    /** Returns the rules of another schema that own fields break. */
    public List<NodeRules.Breach> breaches(BlobId other, LazyPath place, byte[] own) {
        return rules.breaches(other, place, own);
    }

    /**
     * Returns a new sealed text for a plain value.
     *
     * @throws SecretException if there is no key, or the program cannot encrypt
     */
    ByteString sealed(SecretValue plain) {
        if (plain.kind() == SecretValue.Kind.UNREADABLE) {
            throw refusal(
                    plain,
                    "is secret, but has content that the schema cannot read, such as an unknown field or an Any of an unknown type; add that to the schema");
        }
        byte[] ciphertext = encrypter(plain)
                .encrypt(plain.bytes().toByteArray(), plain.context().toByteArray());
        return SealedForm.of(Objects.requireNonNull(keyId), plain.context(), ciphertext)
                .text();
    }

    private SecretCipher.Encrypter encrypter(SecretValue plain) {
        SecretCipher.Encrypter known = encrypter;
        if (known != null) {
            return known;
        }
        String key = schema.sealingKey();
        if (key == null) {
            throw refusal(
                    plain,
                    "is secret, but the schema has no key to seal it with; run revtree keygen FILE, and revtree schema --seal-with FILE");
        }
        try {
            known = SecretCipher.load().encrypter(key);
        } catch (SecretException e) {
            throw refusal(plain, "cannot be sealed: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw refusal(
                    plain,
                    "cannot be sealed with the key of the schema: " + e.getMessage()
                            + "; run revtree schema --seal-with FILE");
        }
        encrypter = known;
        return known;
    }

    static SecretException refusal(SecretValue value, String problem) {
        return new SecretException(value.place().toString(), value.field() + " " + problem);
    }
}
