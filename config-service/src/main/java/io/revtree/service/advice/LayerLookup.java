package io.revtree.service.advice;

import io.revtree.NodeNotFoundException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.Heritage;
import io.revtree.service.TreeState;
import io.revtree.service.request.RequestException;
import org.jspecify.annotations.Nullable;

/** The questions about layers that the advisors share. */
public final class LayerLookup {

    /** The greatest number of nodes of one write whose layers are looked up. */
    public static final int NODES_MAX = 1_000;

    private LayerLookup() {}

    /** Returns the layers of a node with their values; null if they are hidden, or if the node is absent. */
    public static @Nullable Heritage heritage(TreeState state, String path) {
        try {
            return state.heritage(path);
        } catch (RequestException | NodeNotFoundException e) {
            return null;
        }
    }

    /** Returns whether a node can be a layer that comes after others. */
    static boolean canOverride(TreeState state, String path) {
        return Bridge.isLayer(state.schema(), state.place(path).type())
                && state.schema().layers().values().stream()
                        .noneMatch(named -> named.get(0).equals(path));
    }
}
