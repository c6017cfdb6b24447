package io.revtree.internal.bridge;

import io.revtree.ConfigView;

/** A view of another module that passes its reads on. Typed paths are checked against the schema of the view that it wraps. */
public interface WrappingView extends ConfigView {

    /** Returns the view that answers the reads. */
    ConfigView wrapped();
}
