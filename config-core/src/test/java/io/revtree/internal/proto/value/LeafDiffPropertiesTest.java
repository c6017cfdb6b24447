package io.revtree.internal.proto.value;

import static io.revtree.internal.proto.value.Listeners.KEYED;
import static io.revtree.internal.proto.value.Listeners.SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.FieldPath;
import io.revtree.FieldValue;
import io.revtree.Rounds;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.value.ChangedLeaf.Kind;
import io.revtree.sample.Gateways.Listener;
import io.revtree.sample.Gateways.Match;
import io.revtree.sample.Gateways.Route;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The leaves of random changes tell all of the change. Values come from a small set, so that equal and similar elements are common. */
class LeafDiffPropertiesTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final int TRIES = Rounds.of(1_600);

    @Test
    void theOldValueAndTheLeavesGiveTheNewValue() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + TRIES; seed++) {
            Random random = new Random(seed);
            Schema schema = random.nextBoolean() ? SCHEMA : KEYED;
            int names = random.nextBoolean() ? 4 : 1000;
            List<Route> routes = IntStream.range(0, random.nextInt(8))
                    .mapToObj(i -> route(random, names))
                    .toList();
            Listener before = Listeners.withRoutes(routes);
            Listener after = Listeners.withRoutes(edited(routes, random, names));

            List<ChangedLeaf> leaves = Bridge.leaves(schema, LeafDiffTest.change(before, after));

            assertThat(new Replay(leaves).of(json(schema, before), "", ""))
                    .as("seed %d", seed)
                    .isEqualTo(json(schema, after));
            for (ChangedLeaf leaf : leaves) {
                assertTypable(schema, before, leaf.before(), seed);
                assertTypable(schema, after, leaf.after(), seed);
            }
        }
    }

    private static void assertTypable(Schema schema, Listener node, @Nullable FieldValue value, int seed) {
        if (value != null) {
            FieldValue typed = schema.get(node, FieldPath.parse(value.path().toString()));
            assertThat(typed.pointer() + typed.json()).as("seed %d", seed).isEqualTo(value.pointer() + value.json());
        }
    }

    private static JsonElement json(Schema schema, Listener node) {
        return JsonParser.parseString(schema.get(node, FieldPath.NODE).json());
    }

    private static Route route(Random random, int names) {
        Match.Builder match = Match.newBuilder().setPrefix("/" + random.nextInt(names));
        random.ints(random.nextInt(4), 0, 3).forEach(method -> match.addMethods("M" + method));
        return Route.newBuilder()
                .setName("r" + random.nextInt(names))
                .setMatch(match)
                .setCluster("c" + random.nextInt(2))
                .setPriorityValue(random.nextInt(2))
                .build();
    }

    private static List<Route> edited(List<Route> routes, Random random, int names) {
        List<Route> edited = new ArrayList<>(routes);
        for (int edits = random.nextInt(5); edits > 0; edits--) {
            int at = edited.isEmpty() ? 0 : random.nextInt(edited.size());
            Route other = route(random, names);
            switch (edited.isEmpty() ? 0 : random.nextInt(6)) {
                case 0 -> edited.add(at, other);
                case 1 -> edited.remove(at);
                case 2 -> Collections.swap(edited, at, random.nextInt(edited.size()));
                case 3 -> edited.add(0, edited.remove(at));
                case 4 ->
                    edited.set(
                            at,
                            edited.get(at).toBuilder()
                                    .setMatch(other.getMatch())
                                    .build());
                default ->
                    edited.set(
                            at,
                            edited.get(at).toBuilder()
                                    .setPriority(other.getPriority())
                                    .build());
            }
        }
        return edited;
    }

    /** Applies leaves to JSON. It knows no alignment: elements that no leaf names fill the free positions in their old order. */
    private static final class Replay {

        private final Map<String, ChangedLeaf> byOldPointer = new HashMap<>();
        private final List<FieldValue> added = new ArrayList<>();

        Replay(List<ChangedLeaf> leaves) {
            for (ChangedLeaf leaf : leaves) {
                FieldValue before = leaf.before();
                if (before == null) {
                    added.add(leaf.subject());
                } else {
                    assertThat(byOldPointer.put(before.pointer(), leaf)).isNull();
                }
            }
        }

        JsonElement of(JsonElement old, String oldPointer, String pointer) {
            ChangedLeaf leaf = byOldPointer.get(oldPointer);
            if (leaf != null && leaf.kind() == Kind.CHANGED) {
                assertThat(leaf.subject().pointer()).isEqualTo(pointer);
                return JsonParser.parseString(leaf.subject().json());
            }
            if (old instanceof JsonArray array) {
                return list(array, oldPointer, pointer);
            }
            return old instanceof JsonObject object ? object(object, oldPointer, pointer) : old;
        }

        private JsonObject object(JsonObject old, String oldPointer, String pointer) {
            JsonObject object = old.deepCopy();
            List.of("routes", "methods").forEach(list -> object.asMap().putIfAbsent(list, new JsonArray()));
            object.asMap().keySet().removeIf(name -> kindAt(oldPointer + "/" + name) == Kind.REMOVED);
            object.asMap().replaceAll((name, value) -> of(value, oldPointer + "/" + name, pointer + "/" + name));
            object.asMap().putAll(addedIn(pointer));
            object.asMap().values().removeIf(new JsonArray()::equals);
            return object;
        }

        private JsonArray list(JsonArray old, String oldPointer, String pointer) {
            Map<String, JsonElement> placed = addedIn(pointer);
            List<Integer> staying = new ArrayList<>();
            for (int i = 0; i < old.size(); i++) {
                Kind kind = kindAt(oldPointer + "/" + i);
                if (kind == Kind.MOVED) {
                    int position = Objects.requireNonNull(byOldPointer.get(oldPointer + "/" + i))
                            .subject()
                            .position();
                    placed.put("" + position, of(old.get(i), oldPointer + "/" + i, pointer + "/" + position));
                } else if (kind != Kind.REMOVED) {
                    staying.add(i);
                }
            }
            JsonArray list = new JsonArray();
            for (int position = 0, size = placed.size() + staying.size(); position < size; position++) {
                int from = placed.containsKey("" + position) ? -1 : staying.removeFirst();
                list.add(
                        from < 0
                                ? placed.get("" + position)
                                : of(old.get(from), oldPointer + "/" + from, pointer + "/" + position));
            }
            return list;
        }

        private @Nullable Kind kindAt(String oldPointer) {
            ChangedLeaf leaf = byOldPointer.get(oldPointer);
            return leaf == null ? null : leaf.kind();
        }

        private Map<String, JsonElement> addedIn(String pointer) {
            Map<String, JsonElement> parts = new HashMap<>();
            for (FieldValue value : added) {
                if (value.pointer().lastIndexOf('/') == pointer.length()
                        && value.pointer().startsWith(pointer)) {
                    parts.put(value.pointer().substring(pointer.length() + 1), JsonParser.parseString(value.json()));
                }
            }
            return parts;
        }
    }
}
