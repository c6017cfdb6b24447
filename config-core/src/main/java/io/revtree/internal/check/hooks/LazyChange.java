package io.revtree.internal.check.hooks;

import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.internal.tree.diff.NodeChange;
import org.jspecify.annotations.Nullable;

/** A change as hooks see it. Its {@link ConfigChange} is built when the first hook asks for it. For one thread. */
final class LazyChange {

    private final NodeChange change;
    private @Nullable ConfigChange configChange;

    LazyChange(NodeChange change) {
        this.change = change;
    }

    ChangeKind kind() {
        return change.kind();
    }

    /** Returns the path of the changed node or list. */
    String path() {
        return change.path().toString();
    }

    /** Returns the change: an UPDATE has the node's own fields, all others have everything below it too. */
    ConfigChange get() {
        ConfigChange known = configChange;
        if (known == null) {
            known = change.kind() == ChangeKind.UPDATE ? change.toConfigChange() : change.toDeepConfigChange();
            configChange = known;
        }
        return known;
    }
}
