package io.revtree.service;

import io.revtree.CommitId;
import io.revtree.FieldPath;
import org.jspecify.annotations.Nullable;

/**
 * One read with plain secrets, for the log of a server. It has no value.
 *
 * @param caller the name of the reader
 * @param commit the commit that was read
 * @param path the node
 * @param field the value in the node; null for the node as a whole
 * @param depth the levels of children that were read with the node; -1 for all
 */
public record Reveal(
        String caller,
        CommitId commit,
        String path,
        @Nullable FieldPath field,
        int depth) {}
