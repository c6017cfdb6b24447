package io.revtree.internal.commit.refs;

import io.revtree.ContentionException;
import io.revtree.internal.util.thread.Retries;
import io.revtree.store.UnknownOutcomeException;
import org.jspecify.annotations.Nullable;

/** Bounded tries to write one ref, which tell at their end whether other writers or the store were in the way. Not thread-safe. */
public final class WriteTries {

    private final String ref;
    private final Retries retries;
    private @Nullable UnknownOutcomeException unconfirmed;

    public WriteTries(String ref, int max) {
        this.ref = ref;
        this.retries = new Retries(max);
    }

    /** Takes the next try, after a backoff; returns false if there is none. */
    public boolean next() {
        return retries.next();
    }

    /** Returns the number of tries taken. */
    public int made() {
        return retries.made();
    }

    /** Notes a try whose outcome the next read of the ref will show. */
    public void unconfirmed(UnknownOutcomeException fault) {
        unconfirmed = fault;
    }

    /** Returns the exception for the end of the tries. */
    public ContentionException exhausted() {
        return exhausted(ref, made(), unconfirmed);
    }

    static ContentionException exhausted(String ref, int tries, @Nullable UnknownOutcomeException unconfirmed) {
        return new ContentionException(
                unconfirmed == null
                        ? "the ref " + ref + " was moved by others " + tries + " times in a row; try again later"
                        : "the store confirmed none of " + tries + " writes of the ref " + ref + ": "
                                + unconfirmed.getMessage());
    }
}
