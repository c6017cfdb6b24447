package io.revtree.deep;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.MergeChoice;
import io.revtree.Rounds;
import io.revtree.Schema;
import io.revtree.sample.Gateways.Gateway;
import io.revtree.sample.Gateways.Listener;
import io.revtree.sample.Gateways.Router;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random changes of a list, against a model in which each element has an identity that the merge does not see. Each edit writes a
 * value that nothing else has, so the test knows where it must land.
 */
class DeepMergePropertiesTest {

    private static final int RUNS = Rounds.of(400);
    private static final List<String> EDITED = List.of("prefix", "cluster", "retries", "timeout");

    enum Kind {
        /** Elements differ in name and prefix. */
        DISTINCT,
        /** The same, with the name as their merge key. */
        KEYED,
        /** The same, as the children of a container without keys. */
        CHILDREN,
        /** Elements differ in their prefix alone. */
        NEAR_EQUAL,
        /** Most elements are equal to others, and so are their merge keys. */
        EQUAL
    }

    private record Element(int id, Map<String, String> fields) {}

    /** One merge. */
    private static final class Trial {

        final Kind kind;
        final Random random;
        final List<Element> base = new ArrayList<>();

        /** The element that got each value which no other element has. */
        final Map<String, Integer> owners = new HashMap<>();

        int next = 100;

        Trial(Kind kind, long seed) {
            this.kind = kind;
            this.random = new Random(seed * 7919);
            for (int id = 2 + random.nextInt(7); id > 0; id--) {
                String name =
                        kind == Kind.NEAR_EQUAL ? "all" : kind == Kind.EQUAL ? "n" + random.nextInt(3) : fresh(id);
                String prefix = kind == Kind.EQUAL ? "all" : fresh(id);
                base.add(new Element(id, Map.of("name", name, "prefix", prefix, "cluster", "web", "timeout", "5")));
            }
        }

        String fresh(int id) {
            String value = Integer.toString(next++);
            owners.put(value, id);
            return value;
        }

        /**
         * Returns a side. Without distinct elements it has only edits or one other change, since more can give the very list that
         * a shorter history with other identities gives.
         */
        List<Element> side(boolean mayRemove) {
            List<Element> side = new ArrayList<>(base);
            boolean isDistinct = kind != Kind.NEAR_EQUAL && kind != Kind.EQUAL;
            boolean hasOnlyEdits = !isDistinct && random.nextBoolean();
            for (int left = isDistinct || hasOnlyEdits ? 1 + random.nextInt(3) : 1;
                    left > 0 && !side.isEmpty();
                    left--) {
                int at = random.nextInt(side.size());
                int change = hasOnlyEdits ? 0 : random.nextInt(mayRemove ? 7 : 5);
                if (change < 3) {
                    Map<String, String> fields = new TreeMap<>(side.get(at).fields);
                    fields.put(EDITED.get(random.nextInt(EDITED.size())), fresh(side.get(at).id));
                    side.set(at, new Element(side.get(at).id, fields));
                } else if (change == 3) {
                    side.add(random.nextInt(side.size() + 1), created());
                } else if (change == 4) {
                    Element moved = side.remove(at);
                    side.add(random.nextInt(side.size() + 1), moved);
                } else if (change == 5) {
                    side.remove(at);
                } else {
                    side.set(at, created());
                }
            }
            return contents(side).equals(contents(base)) ? base : side;
        }

        Element created() {
            int id = next++;
            return new Element(id, Map.of("name", fresh(id), "prefix", fresh(id), "cluster", "web", "timeout", "5"));
        }

        Gateway tree(List<Element> list) {
            if (kind == Kind.CHILDREN) {
                Gateway.Builder tree = Gateway.newBuilder();
                list.forEach(element -> tree.addSpares(Listener.newBuilder().putAllLabels(element.fields)));
                return tree.build();
            }
            return Merging.withRoutes(list.stream()
                    .map(element ->
                            Merging.route("r," + element.fields.toString().replaceAll("[{} ]", "")))
                    .toList());
        }

        List<Map<String, String>> contents(Gateway tree) throws InvalidProtocolBufferException {
            if (kind == Kind.CHILDREN) {
                return tree.getSparesList().stream().map(Listener::getLabelsMap).toList();
            }
            Router router =
                    tree.getListeners(0).getChains(0).getFilters(0).getConfig().unpack(Router.class);
            return router.getHosts(0).getRoutesList().stream()
                    .map(route -> {
                        Map<String, String> fields = new TreeMap<>(Map.of(
                                "name", route.getName(),
                                "prefix", route.getMatch().getPrefix(),
                                "cluster", route.getCluster(),
                                "timeout", Long.toString(route.getTimeout().getSeconds())));
                        if (route.hasRetries()) {
                            fields.put(
                                    "retries",
                                    Integer.toString(route.getRetries().getValue()));
                        }
                        return fields;
                    })
                    .toList();
        }

        static List<Map<String, String>> contents(List<Element> list) {
            return list.stream().map(Element::fields).toList();
        }
    }

    @ParameterizedTest
    @EnumSource
    void noEditIsLostOrLandsInAnotherElementAndTheSidesCanBeSwapped(Kind kind) throws InvalidProtocolBufferException {
        Schema schema = kind == Kind.KEYED || kind == Kind.EQUAL ? Merging.KEYED : Merging.DEEP;
        long first = Long.getLong("revtree.seed", 1);
        int merged = 0;
        try (Merging merging = new Merging(schema)) {
            for (long seed = first; seed < first + RUNS; seed++) {
                merged += check(merging, new Trial(kind, seed), "seed " + seed) ? 1 : 0;
            }
        }
        assertThat(merged).as("merges without conflicts").isGreaterThanOrEqualTo(RUNS / 3);
    }

    private static boolean check(Merging merging, Trial trial, String seed) throws InvalidProtocolBufferException {
        List<Element> base = trial.base;
        List<Element> ours = trial.side(true);
        // If both sides remove one of two equal elements, that is one change.
        List<Element> theirs = trial.side(trial.kind != Kind.EQUAL);
        String story = "%s%nbase %s%nours %s%ntheirs %s".formatted(seed, base, ours, theirs);
        Gateway baseTree = trial.tree(base);
        Gateway ourTree = trial.tree(ours);
        Gateway theirTree = trial.tree(theirs);

        assertThat(merging.of(baseTree, ourTree, baseTree)).as(story).isEqualTo(new Merging.Result(ourTree, List.of()));
        Merging.Result result = merging.of(baseTree, ourTree, theirTree);
        Merging.Result swapped = merging.of(baseTree, theirTree, ourTree, conflict -> MergeChoice.THEIRS);
        assertThat(swapped.tree()).as(story).isEqualTo(result.tree());
        assertThat(result.places()).as(story).doesNotHaveDuplicates();

        Merging.Result decided = result.conflicts().isEmpty()
                ? result
                : merging.of(
                        baseTree,
                        ourTree,
                        theirTree,
                        conflict -> trial.random.nextBoolean() ? MergeChoice.OURS : MergeChoice.THEIRS);
        List<Map<String, String>> contents = trial.contents(decided.tree());
        List<Integer> ids = new ArrayList<>();
        for (Map<String, String> fields : contents) {
            List<Integer> owners = fields.values().stream()
                    .map(trial.owners::get)
                    .filter(Objects::nonNull)
                    .distinct()
                    .toList();
            assertThat(owners).as(story).hasSizeLessThan(2);
            ids.addAll(owners);
        }
        if (trial.kind == Kind.KEYED) {
            assertThat(ids).as(story).doesNotHaveDuplicates();
        }
        if (!result.conflicts().isEmpty()) {
            return false;
        }
        assertThat(contents).as(story).containsExactlyInAnyOrderElementsOf(expected(base, ours, theirs, story));
        if (trial.kind != Kind.EQUAL) {
            checkOrder(ids(base), ids(ours), ids(theirs), ids, story);
            checkOrder(ids(base), ids(theirs), ids(ours), ids, story);
        }
        return true;
    }

    /** Returns the merged elements by their identities, and fails if the sides contradict each other. */
    private static List<Map<String, String>> expected(
            List<Element> base, List<Element> ours, List<Element> theirs, String story) {
        Set<Integer> all = new HashSet<>(ids(ours));
        all.addAll(ids(theirs));
        List<Map<String, String>> expected = new ArrayList<>();
        for (int id : all) {
            Map<String, String> before = fields(base, id);
            Map<String, String> mine = fields(ours, id);
            Map<String, String> other = fields(theirs, id);
            if (mine.isEmpty() || other.isEmpty()) {
                expected.add(changed(before, mine, other, story));
                continue;
            }
            Map<String, String> merged = new TreeMap<>(before);
            for (String name : EDITED) {
                merged.put(
                        name,
                        changed(
                                before.getOrDefault(name, ""),
                                mine.getOrDefault(name, ""),
                                other.getOrDefault(name, ""),
                                story));
            }
            merged.values().removeIf(String::isEmpty);
            expected.add(merged);
        }
        expected.removeIf(Map::isEmpty);
        return expected;
    }

    private static <T> T changed(T base, T ours, T theirs, String story) {
        assertThat(Objects.equals(base, ours) || Objects.equals(base, theirs))
                .as("a conflict was missed: " + story)
                .isTrue();
        return Objects.equals(base, ours) ? theirs : ours;
    }

    /** Checks that two elements have the order of one side, if the other side has the same or the base has another. */
    private static void checkOrder(
            List<Integer> base, List<Integer> one, List<Integer> other, List<Integer> merged, String story) {
        for (int first : merged) {
            for (int second : merged) {
                boolean isNew = !base.contains(first) && one.contains(first) && !base.contains(second);
                if (isBefore(one, first, second)
                        && (isNew || isBefore(other, first, second) || isBefore(base, second, first))) {
                    assertThat(isBefore(merged, first, second))
                            .as("%s%nmerged %s", story, merged)
                            .isTrue();
                }
            }
        }
    }

    private static boolean isBefore(List<Integer> ids, int first, int second) {
        return ids.contains(first) && ids.indexOf(first) < ids.indexOf(second);
    }

    private static List<Integer> ids(List<Element> list) {
        return list.stream().map(Element::id).toList();
    }

    private static Map<String, String> fields(List<Element> list, int id) {
        return list.stream()
                .filter(element -> element.id == id)
                .map(Element::fields)
                .findAny()
                .orElse(Map.of());
    }
}
