package io.revtree.internal.tree.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class ObjectCacheTest {

    private static final int THING_BYTES = 1_000;
    private static final long BYTES_MAX = 100_000;

    private final ObjectCache cache = new ObjectCache(BYTES_MAX);
    private final ObjectDecoder<String> decoder = new Texts();

    private static final class Texts implements ObjectDecoder<String> {

        @Override
        public ObjectKind kind() {
            return ObjectKind.NODE;
        }

        @Override
        public String decode(StoredObject object) {
            return object.toString();
        }

        @Override
        public long heapBytes(String value) {
            return value.equals("vast") ? BYTES_MAX : THING_BYTES;
        }
    }

    private static BlobId id(int number) {
        return BlobId.of(0, 0, 0, number);
    }

    @Test
    void aCacheNeverExceedsItsBound() {
        for (int i = 0; i < 10_000; i++) {
            cache.put(id(i), "thing " + i, decoder);
            assertThat(cache.bytes()).isLessThanOrEqualTo(BYTES_MAX + 2 * THING_BYTES);
        }
    }

    @Test
    void usedObjectsStayWhileOthersAreReadOnce() {
        Cached<String> used = cache.put(id(-1), "used", decoder);
        cache.put(id(-2), "unused", decoder);
        for (int i = 0; i < 1_000; i++) {
            cache.put(id(i), "thing " + i, decoder);
            if (i % 10 == 0) {
                assertThat(cache.follow(used.handle())).isEqualTo("used");
            }
        }
        assertThat(cache.get(id(-1), decoder)).isNotNull();
        assertThat(cache.get(id(-2), decoder)).isNull();
    }

    @Test
    void theGrowthOfCachedObjectsIsCounted() {
        List<Cached<String>> held = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            held.add(cache.put(id(i), "thing " + i, decoder));
        }
        cache.grew(BYTES_MAX);
        cache.put(id(20), "next", decoder);
        cache.grew(BYTES_MAX);
        assertThat(held)
                .allSatisfy(thing ->
                        assertThat(cache.get(thing.handle().id(), decoder)).isNull());
    }

    @Test
    void allCallersThatPutTheSameObjectGetOneInstance() {
        Cached<String> first = cache.put(id(1), "first", decoder);
        assertThat(cache.put(id(1), "second", decoder)).isSameAs(first);
    }

    @Test
    void objectsOfDifferentDecodersAreSeparate() {
        ObjectDecoder<String> other = new Texts();
        cache.put(id(1), "by the one", decoder);
        cache.put(id(1), "by the other", other);
        Cached<String> found = cache.get(id(1), decoder);
        assertThat(found).isNotNull().extracting(Cached::value).isEqualTo("by the one");
    }

    @Test
    void objectsLargerThanHalfOfTheCacheAreNotKept() {
        assertThat(cache.put(id(1), "vast", decoder).value()).isEqualTo("vast");
        assertThat(cache.get(id(1), decoder)).isNull();
        assertThat(cache.bytes()).isZero();
    }

    @Test
    void objectsCanBeRemoved() {
        cache.forget(cache.put(id(1), "thing", decoder).handle());
        assertThat(cache.get(id(1), decoder)).isNull();
        assertThat(cache.bytes()).isZero();
    }

    @Test
    void writtenObjectsCountTowardsTheBound() {
        for (int i = 0; i < 10_000; i++) {
            cache.putWritten(id(i), "thing " + i, decoder);
            assertThat(cache.bytes()).isLessThanOrEqualTo(BYTES_MAX + 2 * THING_BYTES);
        }
        assertThat(cache.get(id(0), decoder)).isNull();
        assertThat(cache.get(id(9_950), decoder)).as("in the old generation").isNotNull();
    }

    @Test
    void equalWrittenObjectsCountOnceAfterALookUp() {
        CacheHandle<String> first = cache.putWritten(id(1), "thing", decoder);
        long once = cache.bytes();
        CacheHandle<String> second = cache.putWritten(id(1), "thing", decoder);

        assertThat(Objects.requireNonNull(cache.get(id(1), decoder)).handle()).isSameAs(first);
        assertThat(cache.follow(second)).isEqualTo("thing");
        assertThat(cache.bytes()).isEqualTo(once);
    }

    @Test
    void aWrittenObjectCanBeRemovedFromBothGenerations() {
        CacheHandle<String> used = cache.putWritten(id(1), "used", decoder);
        CacheHandle<String> unused = cache.putWritten(id(2), "unused", decoder);
        cache.grew(BYTES_MAX / 2);
        assertThat(cache.follow(used)).isEqualTo("used");

        cache.forget(used);
        cache.forget(unused);

        assertThat(cache.get(id(1), decoder)).isNull();
        assertThat(cache.get(id(2), decoder)).isNull();
    }

    /** Each step names one of twelve objects, and writes it or forgets it, or looks it up. */
    @Property(tries = 300)
    void aLookUpFindsExactlyWhatIsWrittenAndNotForgotten(@ForAll List<@IntRange(min = 0, max = 47) Integer> steps) {
        ObjectCache roomy = new ObjectCache(BYTES_MAX);
        Map<Integer, CacheHandle<String>> kept = new HashMap<>();
        for (int step : steps) {
            int number = step % 12;
            if (step >= 36) {
                Cached<String> found = roomy.get(id(number), decoder);
                assertThat(found == null ? null : found.handle()).isSameAs(kept.get(number));
            } else if (kept.containsKey(number)) {
                roomy.forget(kept.remove(number));
            } else {
                kept.put(number, roomy.putWritten(id(number), "thing " + number, decoder));
            }
        }
        kept.values().forEach(roomy::forget);
        assertThat(roomy.bytes()).isZero();
    }
}
