package io.revtree.service.bind;

import io.revtree.CommitId;
import org.jspecify.annotations.Nullable;

/**
 * The parameters by which the request for the next page differs from this one. An answer has that whole request: in JSON as a URL, in
 * protobuf as a message.
 *
 * @param at the commit that all pages read; null if the operation reads none
 * @param after the last item of this page
 */
public record NextPage(@Nullable CommitId at, String after) {

    /** An answer that is one page. */
    public interface Paged {

        /** Returns the way to the next page; null on the last page, and at a client. */
        @Nullable
        NextPage next();
    }
}
