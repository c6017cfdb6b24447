package io.revtree.internal.tree.node;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.NodeType;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** A function that the own fields of an edit pass before they enter a tree. It seals secrets. */
@FunctionalInterface
public interface FieldFilter {

    /**
     * Returns the fields to store. Callers must not change the arrays.
     *
     * @param root the type of the root, whose names the path has
     * @param path the path of the node
     * @param stored the canonical fields that the node has now; none for a new node
     * @param given the canonical fields after the edit
     */
    byte[] admit(NodeType root, ConfigPath path, byte[] stored, byte[] given);

    /**
     * Returns the items for a loop of edits. If these prove costly, the filter has the rest of them rehearsed, to prepare its results.
     *
     * @param rehearsal makes the edits of some items through another filter, and drops the result
     */
    default <T> Iterable<T> ahead(Collection<T> items, BiConsumer<Stream<T>, FieldFilter> rehearsal) {
        return items;
    }
}
