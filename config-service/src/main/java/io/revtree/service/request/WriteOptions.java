package io.revtree.service.request;

import io.revtree.ChangeId;
import org.jspecify.annotations.Nullable;

/**
 * The options that every write has.
 *
 * @param message the message of the commit; null for one that describes the write
 * @param isDryRun whether the commit is only previewed
 * @param expect the id that the change must have; null for any change
 * @param choices the decisions of conflicts
 * @param changesMax the number of changes that the outcome shows; with 0, those of a commit are not even counted
 * @param result the path of a node that the outcome of a dry run shows with everything below it; null for none. Only edits
 *     with a base can have one
 */
public record WriteOptions(
        @Nullable String message,
        boolean isDryRun,
        @Nullable ChangeId expect,
        Choices choices,
        int changesMax,
        @Nullable String result) {}
