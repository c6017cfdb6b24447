package io.revtree.internal.tree.prolly;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.store.BlobId;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jspecify.annotations.Nullable;

/** Random edits of prolly maps, compared with a TreeMap. */
class ProllyMapTest {

    private static final ChunkRules SMALL =
            new ChunkRules(new ChunkRules.Cut(2, 3, 5), new ChunkRules.Cut(2, 2, 4), 17, -4);

    /** Key space that maps a number to a key. */
    private enum Keys {
        FEW(40),
        MANY(3_000),
        HOSTILE(300),
        HUGE(24),
        BINARY(256);

        final int count;

        Keys(int count) {
            this.count = count;
        }

        Key key(int number) {
            return switch (this) {
                case FEW -> TestMaps.key("k" + number);
                case MANY -> TestMaps.key(number, 5);
                // prefixes of each other, zeros, and the empty key
                case HOSTILE -> Key.of(hostile(number));
                case HUGE -> TestMaps.key("x".repeat(4_090) + number);
                case BINARY -> Key.of(new byte[] {(byte) (number ^ 0x55), (byte) 0xff});
            };
        }

        private static byte[] hostile(int number) {
            byte[] key = new byte[number % 30];
            int kind = number / 30;
            for (int i = 0; i < key.length; i++) {
                key[i] = (byte) (kind == 0 ? 0 : kind == 1 ? 0xff : kind == 2 ? 'a' : i == key.length - 1 ? kind : 0);
            }
            return key;
        }
    }

    record Script(Keys keys, long seed, int batches, int editsMax, double removals, int lengthMax, boolean small) {

        ChunkRules rules() {
            return small ? SMALL : ChunkRules.DEFAULT;
        }
    }

    @Provide
    Arbitrary<Script> scripts() {
        return Combinators.combine(
                        Arbitraries.of(Keys.class),
                        Arbitraries.longs(),
                        Arbitraries.integers().between(1, 12),
                        Arbitraries.integers().between(1, 400),
                        Arbitraries.doubles().between(0, 0.9),
                        Arbitraries.integers().between(0, 230),
                        Arbitraries.of(true, false))
                .as(Script::new)
                .withoutEdgeCases();
    }

    private static NavigableMap<Key, @Nullable TestValue> edits(Script script, Random random) {
        NavigableMap<Key, @Nullable TestValue> edits = new TreeMap<>();
        int count = random.nextInt(4) == 0 ? 1 : 1 + random.nextInt(script.editsMax);
        for (int i = 0; i < count; i++) {
            Key key = script.keys.key(random.nextInt(script.keys.count));
            boolean removed = random.nextDouble() < script.removals;
            edits.put(key, removed ? null : TestValue.of(random.nextInt(50), random.nextInt(script.lengthMax + 1)));
        }
        return edits;
    }

    private static void applyTo(Map<Key, TestValue> model, Map<Key, @Nullable TestValue> edits) {
        edits.forEach((key, value) -> {
            if (value == null) {
                model.remove(key);
            } else {
                model.put(key, value);
            }
        });
    }

    @Property(tries = 250)
    void aMapHoldsWhatATreeMapHoldsInTheOnlyFormForItsKeys(@ForAll("scripts") Script script) {
        try (TestMaps bench = new TestMaps(KvStores.open("memory:"), script.rules(), 1 << 16)) {
            Random random = new Random(script.seed);
            TreeMap<Key, TestValue> model = new TreeMap<>();
            ProllyMap<TestValue> map = bench.empty();
            ProllyMap<TestValue> written = bench.empty();
            for (int batch = 0; batch < script.batches; batch++) {
                NavigableMap<Key, @Nullable TestValue> edits = edits(script, random);
                applyTo(model, edits);
                map = TestMaps.apply(map, edits);
                assertThat(map.size()).isEqualTo(model.size());
                assertThat(TestMaps.content(map)).isEqualTo(model);
                assertThat(TestMaps.faults(map)).isEmpty();
                assertThat(TestMaps.identity(map)).isEqualTo(TestMaps.identity(bench.of(model)));
                for (Key key : edits.keySet()) {
                    assertThat(map.get(key)).isEqualTo(model.get(key));
                }
                if (random.nextBoolean()) {
                    bench.write(map, written);
                    written = map;
                    map = random.nextBoolean() ? map : bench.reread(map);
                    assertThat(TestMaps.content(bench.reopened().reread(map))).isEqualTo(model);
                }
            }
        }
    }

    @Property(tries = 200)
    void theOrderOfEditsDoesNotChangeAMap(@ForAll("scripts") Script script) {
        try (TestMaps bench = new TestMaps(KvStores.open("memory:"), script.rules(), 1 << 20)) {
            Random random = new Random(script.seed);
            TreeMap<Key, TestValue> model = new TreeMap<>();
            applyTo(model, edits(script, random));
            List<Key> order = new ArrayList<>(model.keySet());
            Collections.shuffle(order, random);
            ProllyMap<TestValue> map = bench.empty();
            for (Key key : order) {
                Key passing = script.keys.key(random.nextInt(script.keys.count));
                map = map.apply(List.of(new MapEdit<>(passing, TestValue.of(99, 20))));
                map = map.apply(List.of(new MapEdit<>(key, TestValue.of(7, 3))));
                map = map.apply(List.of(new MapEdit<>(passing, null)));
                map = map.apply(List.of(new MapEdit<>(key, null)));
            }
            assertThat(map.isEmpty()).isTrue();
            for (Key key : order) {
                map = map.apply(List.of(new MapEdit<>(key, model.get(key))));
            }
            assertThat(TestMaps.identity(map)).isEqualTo(TestMaps.identity(bench.of(model)));
        }
    }

    @Property(tries = 300)
    void aDiffFindsExactlyTheDifferences(@ForAll("scripts") Script script) {
        try (TestMaps bench = new TestMaps(KvStores.open("memory:"), script.rules(), 1 << 20)) {
            Random random = new Random(script.seed);
            TreeMap<Key, TestValue> left = new TreeMap<>();
            for (int i = 0; i < script.batches; i++) {
                applyTo(left, edits(script, random));
            }
            TreeMap<Key, TestValue> right = random.nextInt(5) == 0 ? new TreeMap<>() : new TreeMap<>(left);
            applyTo(right, edits(script, random));
            ProllyMap<TestValue> a = bench.of(left);
            ProllyMap<TestValue> b =
                    random.nextBoolean() ? bench.of(right) : TestMaps.apply(a, editsBetween(left, right));
            bench.write(a, null);
            bench.write(b, null);

            List<Difference<TestValue>> due = new ArrayList<>();
            Set<Key> keys = new TreeSet<>(left.keySet());
            keys.addAll(right.keySet());
            for (Key key : keys) {
                TestValue before = left.get(key);
                TestValue after = right.get(key);
                if (before == null || !before.equals(after)) {
                    due.add(new Difference<>(key, before, after));
                }
            }
            assertThat(all(a.diff(b))).isEqualTo(due);
            TestMaps other = bench.reopened();
            assertThat(all(other.reread(a).diff(other.reread(b)))).isEqualTo(due);
            assertThat(a.isSameAs(b)).isEqualTo(due.isEmpty());

            MapDiff<TestValue> leaping = a.diff(b);
            int expected = 0;
            while (expected < due.size()) {
                int to = expected + random.nextInt(due.size() - expected);
                leaping.skipTo(due.get(to).key());
                assertThat(leaping.next()).isEqualTo(due.get(to));
                expected = to + 1;
            }
            assertThat(leaping.hasNext()).isFalse();
        }
    }

    private static NavigableMap<Key, @Nullable TestValue> editsBetween(
            NavigableMap<Key, TestValue> from, NavigableMap<Key, TestValue> to) {
        NavigableMap<Key, @Nullable TestValue> edits = new TreeMap<>(to);
        from.keySet().forEach(key -> edits.putIfAbsent(key, null));
        return edits;
    }

    private static List<Difference<TestValue>> all(Iterator<Difference<TestValue>> iterator) {
        List<Difference<TestValue>> differences = new ArrayList<>();
        iterator.forEachRemaining(differences::add);
        return differences;
    }

    @Property(tries = 300)
    void aMapWritesOnlyObjectsThatTheOtherLacksAndHasTheIdOfItsContent(@ForAll("scripts") Script script) {
        try (TestMaps bench = new TestMaps(KvStores.open("memory:"), script.rules(), 1 << 16)) {
            Random random = new Random(script.seed);
            ProllyMap<TestValue> written = bench.empty();
            List<ProllyMap<TestValue>> history = new ArrayList<>(List.of(written));
            for (int batch = 0; batch < script.batches; batch++) {
                // Usually a change of the newest state, sometimes of an old one, as after a restore.
                ProllyMap<TestValue> from =
                        random.nextInt(4) == 0 ? history.get(random.nextInt(history.size())) : written;
                ProllyMap<TestValue> map = TestMaps.apply(from, edits(script, random));
                Set<BlobId> before = bench.reachable(written);
                Map<BlobId, byte[]> added = bench.write(map, written);
                added.forEach(TestMaps::assertHashesToItsId);
                Set<BlobId> both = new HashSet<>(before);
                both.addAll(added.keySet());
                assertThat(both).containsAll(bench.reachable(map));
                assertThat(bench.reachable(map)).containsAll(added.keySet());
                if (from == written) {
                    // A value may also be stored under another key; a chunk cannot, because it holds its keys.
                    Set<BlobId> chunks = new HashSet<>();
                    added.forEach((id, stored) -> {
                        if (stored[2] == ObjectKind.CHUNK.code()) {
                            chunks.add(id);
                        }
                    });
                    assertThat(Collections.disjoint(chunks, before)).isTrue();
                }
                assertThat(TestMaps.content(bench.reopened().reread(map))).isEqualTo(TestMaps.content(map));
                written = map;
                history.add(map);
            }
        }
    }

    @Property(tries = 200)
    void iterationStartsAtAnyKey(@ForAll("scripts") Script script) {
        try (TestMaps bench = new TestMaps(KvStores.open("memory:"), script.rules(), 1 << 16)) {
            Random random = new Random(script.seed);
            TreeMap<Key, TestValue> model = new TreeMap<>();
            applyTo(model, edits(script, random));
            ProllyMap<TestValue> fresh = bench.of(model);
            bench.write(fresh, null);
            ProllyMap<TestValue> map = bench.reopened().reread(fresh);
            for (int i = 0; i < 20; i++) {
                Key key = script.keys.key(random.nextInt(script.keys.count));
                assertThat(map.get(key)).isEqualTo(model.get(key));
                assertThat(keys(map.cursorFrom(key)))
                        .containsExactlyElementsOf(model.tailMap(key, true).keySet());
                assertThat(keys(map.cursorAfter(key)))
                        .containsExactlyElementsOf(model.tailMap(key, false).keySet());
                assertThat(content(map.cursorFrom(key), random.nextInt(40)))
                        .containsExactlyEntriesOf(model.tailMap(key, true));
            }
        }
    }

    private static List<Key> keys(MapCursor<TestValue> cursor) {
        List<Key> keys = new ArrayList<>();
        while (cursor.next()) {
            keys.add(cursor.key());
        }
        return keys;
    }

    /** Returns what a cursor passes: some entries one by one, and the others at once. */
    private static Map<Key, TestValue> content(MapCursor<TestValue> cursor, int steps) {
        Map<Key, TestValue> content = new LinkedHashMap<>();
        for (int i = 0; i < steps && cursor.next(); i++) {
            content.put(cursor.key(), cursor.value());
        }
        cursor.forEachRemaining(entry -> content.put(entry.key(), entry.value()));
        return content;
    }
}
