package io.revtree.internal.check.secrets;

import io.revtree.Keyring;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.SetState;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The private keys of a commit, limited to the nodes whose secrets its author may reveal. Elsewhere, the keys would tell the author
 * whether a guess equals a secret, or would move a secret to a node where the author may reveal it. Thread-safe.
 *
 * @param keyring null if the program has none
 * @param limits the keys are used for the nodes that are in all of these sets
 */
public record CommitKeys(@Nullable Keyring keyring, List<NodeSet> limits) {

    public static final CommitKeys NONE = new CommitKeys(null, List.of());

    /** Returns the keys for a secret; null for none. */
    @Nullable
    Keyring of(SecretValue value) {
        return keyring == null || areWithheldFrom(value) ? null : keyring;
    }

    /** Returns whether the author may not reveal a secret, whatever keys the program has. */
    public boolean areWithheldFrom(SecretValue value) {
        return limits.stream()
                .anyMatch(
                        set -> set == NodeSet.NONE || !state(set, value.place()).has());
    }

    private static SetState state(NodeSet set, LazyPath place) {
        if (place.isRoot()) {
            return set.root(place.type());
        }
        SetState field = state(set, place.parent()).below(place.field());
        Key key = place.key();
        return key == null ? field : field.below(key);
    }
}
