package io.revtree.internal.check.gate;

import io.revtree.Violation;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A commit at the gate, exactly as it would land. Both trees are hashed, have one context, and may not be in the store.
 *
 * @param branch the name of the branch
 * @param info the author, the message and the expected change
 * @param before the tree of the head; an empty one for the first commit
 * @param compared returns the tree from which a preview and a change id count the change: that of the head, converted if the commit
 *     brings a migration
 * @param unconverted the tree of the head with its own types if the commit brings a rewrite, so that {@code before} is converted; else null
 * @param after the tree that the branch would have
 * @param schemaBefore the schema that the head links; null for the first commit
 * @param schemaAfter the schema that the commit would link
 * @param moves false if the branch would stay where it is
 * @param found the violations that were found before the gate, as by sealing
 */
public record Candidate(
        String branch,
        CommitInfo info,
        Tree before,
        Supplier<Tree> compared,
        @Nullable Tree unconverted,
        Tree after,
        @Nullable BlobId schemaBefore,
        BlobId schemaAfter,
        boolean moves,
        List<Violation> found) {}
