package io.revtree.internal.check.hooks;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes that the before hooks of a commit have already seen: the values of {@code to} wherever it differs from
 * {@code from}. Both trees are hashed. Immutable.
 *
 * @param earlier changes that they saw before {@code from} was made, which has changes of others too; null for none
 */
public record SeenChanges(Tree from, Tree to, @Nullable SeenChanges earlier) {

    /** Returns whether these are all the changes that a commit makes to a head. */
    boolean isAll(Tree head, Tree made) {
        return earlier == null && from.root().isSameAs(head.root()) && to.root().isSameAs(made.root());
    }

    /** Returns whether a change of a hashed tree results in a value that was already seen. */
    boolean covers(NodeChange change) {
        boolean isCovered = switch (change.kind()) {
            case UPDATE -> isUpdated(change.path(), Objects.requireNonNull(change.after()));
            case ADD, REMOVE -> isAddedOrRemoved(change);
            case LIST -> isListed(change.path().above(), Objects.requireNonNull(change.list()), change.after());
        };
        return isCovered || (earlier != null && earlier.covers(change));
    }

    private boolean isUpdated(ConfigPath path, Node value) {
        Node before = from.findOrDefault(path);
        Node after = to.findOrDefault(path);
        if (before == null || after == null || !after.ownEquals(value)) {
            return false;
        }
        return !before.ownEquals(after) || (from.find(path) == null) != (to.find(path) == null);
    }

    private boolean isAddedOrRemoved(NodeChange change) {
        ConfigPath owner = change.path().above().above();
        if (from.findOrDefault(owner) == null || to.findOrDefault(owner) == null) {
            return false;
        }
        Node before = from.find(change.path());
        Node after = to.find(change.path());
        Node value = change.after();
        if ((before == null) != (change.before() == null) || (after == null) != (value == null)) {
            return false;
        }
        return after == null || value == null || after.isSameAs(value);
    }

    private boolean isListed(ConfigPath owner, ChildField list, @Nullable Node value) {
        Node before = from.findOrDefault(owner);
        Node after = to.findOrDefault(owner);
        if (before == null || after == null || value == null) {
            return false;
        }
        Child seen = after.child(list.number());
        return !Child.isSame(before.child(list.number()), seen) && Child.isSame(seen, value.child(list.number()));
    }
}
