package io.revtree.service.request;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A condition under which a tag or a branch is set or deleted. It holds until the name is written.
 *
 * @param mustBeAbsent whether the name must not exist
 * @param commits the ids of which the name must stand for one; empty for any commit; null if it need not exist
 */
public record RefCondition(boolean mustBeAbsent, @Nullable List<String> commits) {

    /** The condition that always holds. */
    public static final RefCondition NONE = new RefCondition(false, null);
}
