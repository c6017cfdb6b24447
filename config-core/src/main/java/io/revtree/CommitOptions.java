package io.revtree;

import io.revtree.history.CommitInfo;
import org.jspecify.annotations.Nullable;

/**
 * The author and the message for commits, both optional, and whether their edits are strict. {@link ConfigBranch#with} returns a branch whose commits have
 * them. Immutable.
 */
public final class CommitOptions {

    private static final CommitOptions STANDARD = new CommitOptions(null, null, false);

    private final @Nullable String author;
    private final @Nullable String message;
    private final boolean strict;

    private CommitOptions(@Nullable String author, @Nullable String message, boolean strict) {
        this.strict = strict;
        this.author = author;
        this.message = message;
    }

    /**
     * Returns options that set nothing.
     *
     * @return the options
     */
    public static CommitOptions standard() {
        return STANDARD;
    }

    /**
     * Returns these options with an author.
     *
     * @param name who makes the commits, at most 1 KiB of UTF-8
     * @return the changed options
     * @throws LimitExceededException if the name is too long
     */
    public CommitOptions author(String name) {
        return new CommitOptions(CommitInfo.checkAuthor(name), message, strict);
    }

    /**
     * Returns these options with a message.
     *
     * @param text why the commits are made, at most 64 KiB of UTF-8
     * @return the changed options
     * @throws LimitExceededException if the text is too long
     */
    public CommitOptions message(String text) {
        return new CommitOptions(author, CommitInfo.checkMessage(text), strict);
    }

    /**
     * Returns these options with all edits {@link ConfigEditor#strict strict}, also those of transactions. Merges,
     * reverts, restores and the edits of hooks can still change READ_ONLY fields.
     *
     * @return the changed options
     */
    public CommitOptions strict() {
        return new CommitOptions(author, message, true);
    }

    boolean isStrict() {
        return strict;
    }

    String authorOr(String other) {
        return author == null ? other : author;
    }

    @Nullable
    String message() {
        return message;
    }

    String messageOr(String other) {
        return message == null ? other : message;
    }

    /** Returns these options, with those of others where these set nothing. */
    CommitOptions or(CommitOptions others) {
        return new CommitOptions(
                author == null ? others.author : author,
                message == null ? others.message : message,
                strict || others.strict);
    }

    /** Returns what is set, for logs. */
    @Override
    public String toString() {
        return "author " + (author == null ? "unset" : "'" + author + "'") + ", message "
                + (message == null ? "unset" : "'" + message + "'");
    }
}
