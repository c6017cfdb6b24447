package io.revtree.internal.check.gate;

import io.revtree.ChangeId;
import io.revtree.TransactionId;
import io.revtree.internal.check.hooks.Guard;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.status.Deadline;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Transaction, author and message of a commit, and the change that it must make.
 *
 * @param transaction the id of the transaction that makes the commit
 * @param author who makes it
 * @param message why it is made; may be empty
 * @param expected the id of the only change that it may make, which is not stored; null for any change
 * @param leniency the violations of the tree's rules that it may have
 * @param sealing the secrets that it has sealed so far
 * @param deadline when the commit is rolled back unless it is confirmed; null for never
 * @param guard the rights of the author; null for all
 * @param previewed is given the commit by each preview that has no conflicts; null for nobody
 */
public record CommitInfo(
        TransactionId transaction,
        String author,
        String message,
        @Nullable ChangeId expected,
        Leniency leniency,
        Sealing sealing,
        @Nullable Deadline deadline,
        @Nullable Guard guard,
        @Nullable Consumer<Candidate> previewed) {

    /** The violations that a commit may have, from the fewest to the most. */
    public enum Leniency {
        /** Those that the state before had under its own rules. */
        NONE,
        /** Those that the state before has under the commit's rules. */
        KEEP_VIOLATIONS,
        /** All. */
        IGNORE_RULES;

        /** Returns a message whose first line says so if rules are ignored. */
        public String noteIn(String message) {
            return noted(message, this == IGNORE_RULES ? "rules ignored" : "");
        }
    }

    /** Returns a message whose first line ends in a note; the message itself for an empty note. */
    public static String noted(String message, String note) {
        if (note.isEmpty()) {
            return message;
        }
        String subject = message.lines().findFirst().orElse("");
        return checkMessage((subject + " (" + note + ")").stripLeading() + message.substring(subject.length()));
    }

    /** Describes a commit that may make any change. */
    public CommitInfo(TransactionId transaction, String author, String message) {
        this(transaction, author, message, null, Leniency.NONE, new Sealing(null), null, null, null);
    }

    /** Returns the same description with another transaction. */
    public CommitInfo in(TransactionId other) {
        return new CommitInfo(other, author, message, expected, leniency, sealing, deadline, guard, previewed);
    }

    /** Returns the same description with another message. */
    public CommitInfo saying(String other) {
        return new CommitInfo(transaction, author, other, expected, leniency, sealing, deadline, guard, previewed);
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
