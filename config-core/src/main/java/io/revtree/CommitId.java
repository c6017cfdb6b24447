package io.revtree;

import io.revtree.store.BlobId;

/**
 * The id of a commit: a hash of everything in it, including its parents and its tree. As a text it is its 64 hex digits, so every
 * method that takes a revision takes it.
 *
 * @param blob the SHA-256 hash
 */
public record CommitId(BlobId blob) implements CharSequence {

    private static final int HEX_DIGITS = 64;

    /**
     * Parses the id of a commit.
     *
     * @param hex 64 hex digits
     * @return the id
     * @throws IllegalArgumentException for any other text
     */
    public static CommitId parse(String hex) {
        return new CommitId(BlobId.parse(hex));
    }

    @Override
    public int length() {
        return HEX_DIGITS;
    }

    @Override
    public char charAt(int index) {
        return toString().charAt(index);
    }

    @Override
    public String subSequence(int start, int end) {
        return toString().substring(start, end);
    }

    /** Returns the id as 64 lower-case hex digits. */
    @Override
    public String toString() {
        return blob.toString();
    }
}
