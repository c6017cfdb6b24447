package io.revtree;

import io.revtree.store.BlobId;
import java.util.HexFormat;

/**
 * The id of a change: a hash of the tree's identity, the target branch, the own fields of each changed node before and
 * after, and the change of the schema. Commits to other nodes do not alter it. A {@link ConfigPreview} tells it, and
 * {@link CommitOptions#expect} lets only that change land.
 *
 * @param blob the SHA-256 hash
 */
public record ChangeId(BlobId blob) {

    /** Message for an expected id that is null. Taking null for "any change" would commit what nobody has seen. */
    static final String ABSENT = "the expected change id is null; a preview with conflicts has none";

    private static final int DIGITS = 2 * BlobId.BYTES;

    /**
     * Parses the id of a change. A part of an id is refused, since another change could be made to begin like it.
     *
     * @param hex 64 hex digits
     * @return the id
     * @throws IllegalArgumentException for any other text
     */
    public static ChangeId parse(String hex) {
        if (hex.length() != DIGITS || !hex.chars().allMatch(HexFormat::isHexDigit)) {
            throw new IllegalArgumentException("a change id has " + DIGITS + " hex digits, but this one has "
                    + (hex.length() == DIGITS ? "other" : hex.length())
                    + " characters; give the whole id, as a dry run or the review of a proposal shows it");
        }
        return new ChangeId(BlobId.parse(hex));
    }

    /** Returns the id as 64 lower-case hex digits. */
    @Override
    public String toString() {
        return blob.toString();
    }
}
