package io.revtree.internal.history.index;

import java.util.ArrayList;
import java.util.List;

/**
 * The sizes of spans. A span of a size ends at a commit whose sequence is a multiple of that size.
 *
 * @param smallest the number of commits in the smallest spans, at most 256; each commit is a part
 * @param parts the number of parts of a larger span, each a span of the next smaller size
 */
public record SpanSizes(int smallest, int parts) {

    /** The sizes of the format: 256, 4,096, 65,536 and 1,048,576. Tests take smaller ones. */
    public static final SpanSizes STANDARD = new SpanSizes(256, 16);

    private static final int LARGER_SIZES = 3;

    /** Returns the greatest sequence up to this one at which spans end. */
    long floor(long sequence) {
        return sequence - sequence % smallest;
    }

    /** Returns the size of the largest span that ends at a sequence. */
    long largestAt(long sequence) {
        long size = smallest;
        for (int i = 0; i < LARGER_SIZES && sequence % (size * parts) == 0; i++) {
            size *= parts;
        }
        return size;
    }

    /** Returns the size of each part of a span. */
    long partOf(long size) {
        return size == smallest ? 1 : size / parts;
    }

    /** Returns the sequences at which the fewest spans end that cover all history below a smallest span: descending, and then 0. */
    List<Long> below(long sequence) {
        List<Long> ends = new ArrayList<>();
        for (long end = sequence - smallest; end > 0; end -= largestAt(end)) {
            ends.add(end);
        }
        ends.add(0L);
        return ends;
    }
}
