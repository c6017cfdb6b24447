package io.revtree.status;

import io.revtree.CommitId;
import java.util.List;

/**
 * The targets that an operator has freed from their waves. Immutable.
 *
 * @param freed the number of targets that were held
 * @param commits the held commits that these targets get, the newest first
 * @param isComplete false if other commits may be sent too, which are too many to list, pruned or hidden
 */
public record FreedTargets(long freed, List<CommitId> commits, boolean isComplete) {}
