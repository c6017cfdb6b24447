package io.revtree.service.request;

/** The way of a write to paths that are protected on its branch. */
public enum Passage {
    /** The write is refused if it changes a protected path. */
    DIRECT,
    /** The write of an admin lands without a review, and its message says so. */
    OVERRIDE,
    /** The write is made on a new branch, and opens a proposal whose title is its message. The branch itself stays as it is. */
    PROPOSAL;

    /**
     * Returns the way that the two flags of a request ask for.
     *
     * @param overrides whether the request skips the review
     * @param proposes whether the request asks for a review
     * @return the way
     * @throws RequestException if both are set
     */
    public static Passage of(boolean overrides, boolean proposes) {
        if (overrides && proposes) {
            throw RequestException.malformed("override skips the review that propose asks for; give one of them");
        }
        return overrides ? OVERRIDE : proposes ? PROPOSAL : DIRECT;
    }
}
