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
class CipherAheadTest {

    private final AtomicLong count = new AtomicLong();
    private final CipherAhead ahead = new CipherAhead(count::get, "sealed");

    @Test
    void tasksRunOnSeveralThreadsAtOnce() {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        CompletableFuture<Boolean> met =
                new CompletableFuture<Boolean>().completeOnTimeout(false, 30, TimeUnit.SECONDS);

        ahead.run(tasks -> IntStream.range(0, 100)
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
        ahead.run(tasks -> IntStream.range(1, CipherAhead.MANY).forEach(i -> tasks.execute(count::incrementAndGet)));

        assertThat(count).hasValue(0);
    }

    @Test
    void onlyALoopThatUsesTheCipherIsRehearsedAndOnlyOnce() {
        List<Integer> items = IntStream.range(0, 100).boxed().toList();
        List<Integer> rehearsed = new ArrayList<>();
        Iterable<Integer> loop = ahead.over(items, (rest, tasks) -> rest.forEach(rehearsed::add));

        loop.forEach(item -> count.incrementAndGet());

        assertThat(loop).containsExactlyElementsOf(items);
        assertThat(rehearsed).isEqualTo(items.subList(CipherAhead.MANY, 100));
    }

    @Test
    void tasksDoNotPileUpAndAFailureEndsTheRehearsal() {
        ahead.run(tasks -> IntStream.range(0, 1_000_000)
                .forEach(i -> tasks.execute(() -> {
                    count.incrementAndGet();
                    throw new IllegalStateException();
                })));

        assertThat(count).hasValueBetween(1, 100_000);
    }
}
