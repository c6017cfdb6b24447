package io.revtree.internal.util.diff3;

import org.jspecify.annotations.Nullable;

/**
 * The properties of a list's elements by which a merge recognizes them.
 *
 * @param <E> the type of the elements
 */
public interface Elements<E> {

    /** Returns an object that equals those of equal elements, and no others. */
    Object content(E element);

    /** Returns the merge key of an element; null if the list has no key, or the element does not set it. */
    @Nullable
    String key(E element);

    /** Returns the values within an element; none if the element merges only as a whole. */
    Leaves leaves(E element);

    /** Returns whether the elements are scalars. Their meaning can depend on their neighbours, as in a command line. */
    boolean areScalars();
}
