package io.revtree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a log. A page of a search by author, time or message ends after {@value #SEARCHED_MAX} commits of history, so it can
 * be short or empty although another page follows.
 *
 * @param commits the selected commits, newest first
 * @param next the commit whose snapshot has the next page of the same query; null on the last page
 */
public record LogPage(List<Commit> commits, @Nullable Commit next) {

    /** Number of commits that one page searches by author, time or message. */
    public static final int SEARCHED_MAX = 20_000;

    /** Copies the list of commits. */
    public LogPage {
        commits = List.copyOf(commits);
    }
}
