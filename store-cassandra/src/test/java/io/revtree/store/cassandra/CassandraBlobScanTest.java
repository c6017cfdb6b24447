package io.revtree.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.ExecutionInfo;
import io.revtree.store.StoreUnavailableException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A scan of the ring")
class CassandraBlobScanTest {

    @Test
    @DisplayName("reads every token once")
    void readsEveryTokenOnce() {
        assertCoverTheRing(rangesReadFrom(range -> true));
    }

    @Test
    @DisplayName("splits ranges that take too long, and misses nothing")
    void splitsRangesThatTakeTooLong() {
        List<CassandraBlobScan.Range> read =
                rangesReadFrom(range -> width(range) < 0x1p58 || (range.above() > 0 && width(range) < 0x1p60));
        assertThat(read.size()).isGreaterThan(16);
        assertCoverTheRing(read);
    }

    @Test
    @DisplayName("gives up when the narrowest range takes too long")
    void givesUpWhenTheNarrowestRangeTakesTooLong() {
        assertThatThrownBy(() -> rangesReadFrom(range -> false)).isInstanceOf(StoreUnavailableException.class);
    }

    private static void assertCoverTheRing(List<CassandraBlobScan.Range> read) {
        List<CassandraBlobScan.Range> sorted = new ArrayList<>(read);
        sorted.sort(Comparator.comparingLong(CassandraBlobScan.Range::above));
        long end = Long.MIN_VALUE; // no partition has this token
        for (CassandraBlobScan.Range range : sorted) {
            assertThat(range.above()).isEqualTo(end);
            assertThat(range.last()).isGreaterThan(range.above());
            end = range.last();
        }
        assertThat(end).isEqualTo(Long.MAX_VALUE);
    }

    private static double width(CassandraBlobScan.Range range) {
        return (double) range.last() - (double) range.above();
    }

    /**
     * Returns the ranges that a scan reads successfully, from servers that are fast enough only for those that the
     * predicate accepts.
     */
    private static List<CassandraBlobScan.Range> rangesReadFrom(Predicate<CassandraBlobScan.Range> fastEnough) {
        List<CassandraBlobScan.Range> requested = new ArrayList<>();
        List<CassandraBlobScan.Range> read = new ArrayList<>();
        CassandraBlobScan scan = new CassandraBlobScan(
                "tree",
                range -> {
                    requested.add(range);
                    return proxyWith(BoundStatement.class, "none", "");
                },
                statement -> {
                    CassandraBlobScan.Range range = requested.get(requested.size() - 1);
                    if (!fastEnough.test(range)) {
                        throw new DriverTimeoutException("too slow for " + range);
                    }
                    read.add(range);
                    return emptyPage();
                },
                fault -> new StoreUnavailableException(String.valueOf(fault.getMessage()), fault),
                () -> {},
                Duration.ofMillis(1));
        assertThat(StreamSupport.stream(scan, false)).isEmpty();
        return read;
    }

    private static AsyncResultSet emptyPage() {
        ExecutionInfo last = proxyWith(ExecutionInfo.class, "getPagingState", null);
        return (AsyncResultSet) Proxy.newProxyInstance(
                CassandraBlobScanTest.class.getClassLoader(),
                new Class<?>[] {AsyncResultSet.class},
                (proxy, method, arguments) -> method.getName().equals("currentPage") ? List.of() : last);
    }

    private static <T> T proxyWith(Class<T> type, String name, @Nullable Object answer) {
        return type.cast(Proxy.newProxyInstance(
                CassandraBlobScanTest.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo(name);
                    return answer;
                }));
    }
}
