package io.revtree.history;

import io.revtree.ChangeId;
import io.revtree.LimitExceededException;
import io.revtree.TransactionId;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Transaction, author and message of a commit, and the change that it must make.
 *
 * @param transaction the id of the transaction that makes the commit
 * @param author who makes it
 * @param message why it is made; may be empty
 * @param expected the id of the only change that it may make, which is not stored; null for any change
 */
public record CommitInfo(
        TransactionId transaction,
        String author,
        String message,
        @Nullable ChangeId expected) {

    /** Describes a commit that may make any change. */
    public CommitInfo(TransactionId transaction, String author, String message) {
        this(transaction, author, message, null);
    }

    /**
     * Checks the length of an author.
     *
     * @return the same author
     * @throws LimitExceededException if it is too long
     */
    public static String checkAuthor(String author) {
        return check("author", author, CommitObject.AUTHOR_BYTES_MAX);
    }

    /**
     * Checks the length of a message.
     *
     * @return the same message
     * @throws LimitExceededException if it is too long
     */
    public static String checkMessage(String message) {
        return check("message", message, CommitObject.MESSAGE_BYTES_MAX);
    }

    private static String check(String what, String text, int bytesMax) {
        // A char takes at most three bytes, so most texts need not be encoded to be checked.
        if (text.length() > bytesMax / 3) {
            int bytes = text.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > bytesMax) {
                throw new LimitExceededException(
                        "/",
                        "the " + what + " of a commit has at most " + bytesMax + " bytes of UTF-8, not " + bytes
                                + "; shorten it");
            }
        }
        return text;
    }
}
