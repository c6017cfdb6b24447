package io.revtree.cli.load;

import io.revtree.FieldPath;
import io.revtree.Violation;
import io.revtree.cli.command.TreeConnection;
import io.revtree.service.Outcome;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.value.SourceLocation;
import org.jspecify.annotations.Nullable;

/** The input of an import, which becomes one commit. */
interface ImportInput {

    /**
     * Writes the input to a path.
     *
     * @param base the commit that is edited; the write is merged with the commits since
     */
    Outcome put(String path, String base, TreeConnection tree, WriteOptions options);

    /** Returns where the input has the value of a violation of the last {@link #put}; null if it does not have the node. */
    @Nullable
    SourceLocation locate(Violation violation);

    /** Returns whether the last {@link #put} has decided a field of a node, or with {@link FieldPath#NODE} the node's existence. */
    boolean decides(String path, FieldPath field);
}
