package io.revtree.internal.check.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CipherPrefetcherTest {

    private final AtomicLong count = new AtomicLong();
    private final CipherPrefetcher prefetcher = new CipherPrefetcher(count::get, "sealed");

    @Test
    void tasksRunOnSeveralThreadsAtOnce() {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        CompletableFuture<Boolean> met =
                new CompletableFuture<Boolean>().completeOnTimeout(false, 30, TimeUnit.SECONDS);

        prefetcher.prefetch(tasks -> IntStream.range(0, 100)
                .forEach(i -> tasks.execute(() -> {
                    threads.add(Thread.currentThread());
                    if (threads.size() > 1) {
                        met.complete(true);
                    }
                    met.join();
                })));

        assertThat(met).isCompletedWithValue(true);
    }

    @Test
    void fewTasksAreLeftToTheCaller() {
        prefetcher.prefetch(tasks ->
                IntStream.range(1, CipherPrefetcher.PARALLEL_MIN).forEach(i -> tasks.execute(count::incrementAndGet)));

        assertThat(count).hasValue(0);
    }

    @Test
    void onlyALoopThatUsesTheCipherIsRehearsedAndOnlyOnce() {
        List<Integer> items = IntStream.range(0, 100).boxed().toList();
        List<Integer> rehearsed = new ArrayList<>();
        Iterable<Integer> loop = prefetcher.prefetching(items, (rest, tasks) -> rest.forEach(rehearsed::add));

        loop.forEach(item -> count.incrementAndGet());

        assertThat(loop).containsExactlyElementsOf(items);
        assertThat(rehearsed).isEqualTo(items.subList(CipherPrefetcher.PARALLEL_MIN, 100));
    }

    @Test
    void tasksDoNotPileUpAndAFailureEndsTheRehearsal() {
        prefetcher.prefetch(tasks -> IntStream.range(0, 1_000_000)
                .forEach(i -> tasks.execute(() -> {
                    count.incrementAndGet();
                    throw new IllegalStateException();
                })));

        assertThat(count).hasValueBetween(1, 100_000);
    }
}
