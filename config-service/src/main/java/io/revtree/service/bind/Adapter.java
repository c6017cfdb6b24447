package io.revtree.service.bind;

/** A named treatment of a member. Most of those for answers preserve a released spelling. */
public enum Adapter {

    /** The parameter must be given, and must not be empty. For a list, the operation checks that itself. */
    REQUIRED,
    /** The parameter is a text that is too long or too private for a URL. HTTP has it as the only member of a JSON body. */
    IN_BODY,
    /** The parameter is the size of a page: 1 to 1,000, by default 100. */
    PAGE_LIMIT,
    /** The parameter is the number of changes to show, or {@code all}. It is 1,000 by default, and always in gRPC. */
    CHANGE_LIMIT,

    /** The members of the value stand in its owner. In protobuf they stay in their own message if a {@link Bind#field} is named. */
    INLINE,
    /** JSON has the constant in lower case. */
    LOWER_CASE,
    /** JSON has the duration as a number of seconds, rounded up to milliseconds, so that it is zero only when the time is over. */
    SECONDS,
    /** JSON has the map in the order of its keys. */
    SORTED,
    /** JSON lacks the list or map if it is empty. */
    OMIT_EMPTY,
    /** Protobuf has the changes with their leaves, as JSON always has. */
    WITH_LEAVES,

    /** JSON lacks the member. */
    NO_JSON,
    /** Protobuf lacks the member. */
    NO_PROTO
}
