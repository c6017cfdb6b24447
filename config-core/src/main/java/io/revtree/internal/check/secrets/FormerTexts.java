package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.NodePair;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The links from sealed texts to the texts that replaced them with the same value. They identify a text in a file after the key and
 * the history are gone. A link consists of two hashes; plain values get none, since their hashes could be guessed. Not thread-safe.
 */
public final class FormerTexts {

    private static final int HASH_BYTES = 12;

    private final @Nullable TreeSecrets secrets;
    private final Map<ByteString, ByteString> successors = new LinkedHashMap<>();

    /**
     * Reads links.
     *
     * @param secrets null for a tree without secrets
     * @param encoded any number of results of {@link #encoded}, joined
     */
    public FormerTexts(@Nullable TreeSecrets secrets, ByteString encoded) {
        this.secrets = secrets;
        for (int at = HASH_BYTES; at + HASH_BYTES <= encoded.size(); at += 2 * HASH_BYTES) {
            successors.put(encoded.substring(at - HASH_BYTES, at), encoded.substring(at, at + HASH_BYTES));
        }
    }

    public ByteString encoded() {
        return ByteString.copyFrom(successors.entrySet().stream()
                .map(link -> link.getKey().concat(link.getValue()))
                .toList());
    }

    /** Links the texts of two hashed trees that differ only in their sealing, and returns this object. */
    public FormerTexts link(Tree before, Tree after) {
        if (secrets != null) {
            secrets.changes(before, after).forEach(this::link);
        }
        return this;
    }

    /** Links the texts of two nodes that differ only in their sealing. */
    public void link(NodePair pair) {
        if (secrets == null) {
            return;
        }
        List<SecretValue> before = secrets.in(pair.place(), pair.before());
        List<SecretValue> after = secrets.in(pair.place(), pair.after());
        for (int i = 0; i < before.size() && before.size() == after.size(); i++) {
            SecretValue old = before.get(i);
            if (old.isSealed() && !old.bytes().equals(after.get(i).bytes())) {
                successors.put(hash(old), hash(after.get(i)));
            }
        }
    }

    /** Returns a hashed tree in which each former text is replaced by its successor in another tree. */
    public Tree renewed(Tree tree, Tree model) {
        if (secrets == null || successors.isEmpty()) {
            return tree;
        }
        List<NodePair> differing = secrets.changes(model, tree);
        Map<ByteString, ByteString> present = new HashMap<>();
        for (NodePair pair : differing) {
            secrets.in(pair.place(), pair.before()).forEach(value -> present.put(hash(value), value.bytes()));
        }
        return secrets.replaced(tree, differing, value -> {
            ByteString hash = hash(value);
            // A rollback can bring a text back, so links can form a circle.
            for (int left = successors.size(); left > 0 && hash != null && !present.containsKey(hash); left--) {
                hash = successors.get(hash);
            }
            return present.getOrDefault(hash, value.bytes());
        });
    }

    private static ByteString hash(SecretValue value) {
        return ByteString.copyFrom(
                Envelope.newDigest().digest(value.withContext().toByteArray()), 0, HASH_BYTES);
    }
}
