package io.revtree;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A selection of the commits of a log, by path, author, time and message. A commit must meet all conditions. Immutable.
 *
 * <pre>{@code
 * root.log(LogQuery.ALL.withPath(DEVICES.child("olt-01").deep()).withAuthors("anna").withSince(monday))
 * }</pre>
 *
 * @param path the node, container or pattern, with everything below it, that a commit must have changed; null for any change
 * @param authors texts of which the author must contain one, in upper or lower case; empty for all authors. A leading
 *     {@code ^} stands for the beginning of the author and a trailing {@code $} for the end; no other character is special
 * @param since the earliest time of a commit, inclusive; null for no limit
 * @param until the latest time of a commit, inclusive; null for no limit
 * @param message a text that the message must contain, in upper or lower case; null for any message
 * @param nodes the typed nodes that a commit must have changed, in place of a path; null for any change
 */
public record LogQuery(
        @Nullable String path,
        List<String> authors,
        @Nullable Instant since,
        @Nullable Instant until,
        @Nullable String message,
        @Nullable NodePattern<?> nodes) {

    /** The query that selects every commit. */
    public static final LogQuery ALL = new LogQuery(null, List.of(), null, null, null, null);

    /** Copies the list of authors. */
    public LogQuery {
        authors = List.copyOf(authors);
    }

    /**
     * Returns this query for the commits that changed a place.
     *
     * @param place a node, a container or a pattern, each with everything below it; null for any change
     * @return the changed query
     */
    public LogQuery withPath(@Nullable String place) {
        return new LogQuery(place, authors, since, until, message, null);
    }

    /**
     * Returns this query for the commits that changed typed nodes.
     *
     * @param changed the nodes, whose descendants count only after {@link NodePattern#deep deep()}
     * @return the changed query
     */
    public LogQuery withPath(NodePattern<?> changed) {
        return new LogQuery(null, authors, since, until, message, changed);
    }

    /**
     * Returns this query for the commits of any of these authors.
     *
     * @param names their whole names, in upper or lower case
     * @return the changed query
     */
    public LogQuery withAuthors(String... names) {
        return new LogQuery(
                path, Stream.of(names).map(name -> "^" + name + "$").toList(), since, until, message, nodes);
    }

    /**
     * Returns this query for the commits at or after a time. The walk over history ends there.
     *
     * @param time the earliest time; null for no limit
     * @return the changed query
     */
    public LogQuery withSince(@Nullable Instant time) {
        return new LogQuery(path, authors, time, until, message, nodes);
    }

    /**
     * Returns this query for the commits at or before a time. Later commits are skipped in O(log n) reads.
     *
     * @param time the latest time; null for no limit
     * @return the changed query
     */
    public LogQuery withUntil(@Nullable Instant time) {
        return new LogQuery(path, authors, since, time, message, nodes);
    }

    /**
     * Returns this query for the commits whose message contains a text, in upper or lower case.
     *
     * @param part the text, in which no character is special; null for any message
     * @return the changed query
     */
    public LogQuery withMessage(@Nullable String part) {
        return new LogQuery(path, authors, since, until, part, nodes);
    }
}
