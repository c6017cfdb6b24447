package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.revtree.store.BlobId;
import io.revtree.store.ReadRetries;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Iterator over the ids of one tree's blobs, which reads the token ring range by range and page by page.
 *
 * <p>If a page takes the servers too long, for example because the range is full of tombstones, the range is split and
 * each half is read from its beginning. An id can therefore come twice. After another fault that may pass, the page is
 * read again. No resource on the servers is held between pages.
 */
final class CassandraBlobScan extends Spliterators.AbstractSpliterator<BlobId> {

    private static final int RANGES = 16;
    private static final long NARROWEST = 1L << 40;

    private final String tree;
    private final Function<Range, BoundStatement> statement;
    private final Function<BoundStatement, AsyncResultSet> execute;
    private final Function<RuntimeException, RuntimeException> translate;
    private final Runnable checkOpen;
    private final Duration timeout;
    private final Deque<Range> pending = new ArrayDeque<>();
    private @Nullable Page page;

    /**
     * Range of tokens, from {@code above} (exclusive) to {@code last} (inclusive). No partition has the lowest token,
     * so the ranges cover the whole ring.
     */
    record Range(long above, long last) {

        Range lowerHalf() {
            return new Range(above, middle());
        }

        Range upperHalf() {
            return new Range(middle(), last);
        }

        boolean isNarrow() {
            return last - above > 0 && last - above < NARROWEST; // a difference that overflows is wide
        }

        private long middle() {
            return (above >> 1) + (last >> 1);
        }
    }

    private record Page(Range range, @Nullable ByteBuffer next, Iterator<Row> rows) {}

    /**
     * @param statement binds the statement that reads a range, for all trees
     * @param execute executes a statement and throws the driver's exceptions
     * @param translate turns an exception of the driver into the one that the caller gets
     * @param checkOpen throws an exception if the store is closed
     * @param timeout the time in which a page is read again after faults
     */
    CassandraBlobScan(
            String tree,
            Function<Range, BoundStatement> statement,
            Function<BoundStatement, AsyncResultSet> execute,
            Function<RuntimeException, RuntimeException> translate,
            Runnable checkOpen,
            Duration timeout) {
        super(Long.MAX_VALUE, Spliterator.NONNULL);
        this.tree = tree;
        this.statement = statement;
        this.execute = execute;
        this.translate = translate;
        this.checkOpen = checkOpen;
        this.timeout = timeout;
        long width = Long.divideUnsigned(-1L, RANGES) + 1;
        for (int i = 0; i < RANGES; i++) {
            long above = Long.MIN_VALUE + i * width;
            pending.add(new Range(above, i == RANGES - 1 ? Long.MAX_VALUE : above + width));
        }
    }

    @Override
    public boolean tryAdvance(Consumer<? super BlobId> action) {
        while (true) {
            checkOpen.run();
            Page current = page;
            if (current != null && current.rows.hasNext()) {
                Row row = current.rows.next();
                if (tree.equals(row.getString(0))) {
                    action.accept(BlobId.of(CassandraStore.bytes(row.getByteBuffer(1))));
                    return true;
                }
            } else if (current != null && current.next != null) {
                page = read(current.range, current.next);
            } else if (!pending.isEmpty()) {
                page = read(pending.removeFirst(), null);
            } else {
                return false;
            }
        }
    }

    private Page read(Range range, @Nullable ByteBuffer from) {
        return ReadRetries.read(timeout, remaining -> {
            checkOpen.run();
            return readOnce(range, from);
        });
    }

    private Page readOnce(Range range, @Nullable ByteBuffer from) {
        try {
            BoundStatement bound = statement.apply(range);
            AsyncResultSet answer = execute.apply(from == null ? bound : bound.setPagingState(from));
            return new Page(
                    range,
                    answer.getExecutionInfo().getPagingState(),
                    answer.currentPage().iterator());
        } catch (RuntimeException e) {
            if (!CassandraFaults.isTooSlow(e) || range.isNarrow()) {
                throw translate.apply(e);
            }
            pending.addFirst(range.upperHalf());
            pending.addFirst(range.lowerHalf());
            return new Page(range, null, Collections.emptyIterator());
        }
    }
}
