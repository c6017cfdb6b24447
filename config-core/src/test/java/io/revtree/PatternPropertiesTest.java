package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.internal.tree.diff.PatternScope;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Searches, diffs, listeners, rights, targets and folders match the same nodes as a naive model. The tree is recursive, and has
 * renamed fields, keys with several names, and a container without keys.
 */
class PatternPropertiesTest {

    private static final long SEED = Long.getLong("revtree.seed", 1);
    private static final int ROUNDS = Rounds.of(600);

    // The names of a segment; the first is the tree's own.
    private static final List<String> LANES = List.of("lanes", "tracks");
    private static final List<String> SPARE = List.of("spare", "reserve");
    private static final List<String> PORTS = List.of("ports");
    private static final List<String> NOTES = List.of("notes");
    private static final List<String> SLOW = List.of("SLOW", "%53LOW");
    private static final List<String> FAST = List.of("FAST", "TEN_GIG", "QUICK");
    private static final List<String> PORT = List.of("FAST,%2A", "TEN_GIG,%2a", "QUICK,%2A");

    /** A path of the model, with all names of each segment. */
    private record ModelPath(List<List<String>> segments) {

        ModelPath with(List<String> names) {
            return new ModelPath(
                    Stream.concat(segments.stream(), Stream.of(names)).toList());
        }

        boolean isInList() {
            return segments.contains(NOTES);
        }

        ModelPath list() {
            return new ModelPath(segments.subList(0, segments.size() - 1));
        }

        boolean matches(String pattern) {
            return matches(ConfigPath.parse(pattern).segments(), 0);
        }

        private boolean matches(List<String> pattern, int at) {
            if (pattern.isEmpty()) {
                return at == segments.size();
            }
            String first = pattern.get(0);
            List<String> rest = pattern.subList(1, pattern.size());
            if (first.equals("**")) {
                return IntStream.rangeClosed(at, segments.size()).anyMatch(next -> matches(rest, next));
            }
            return at < segments.size()
                    && (first.equals("*") || segments.get(at).contains(first))
                    && matches(rest, at + 1);
        }

        String text() {
            return segments.stream().map(names -> names.get(0)).collect(Collectors.joining("/", "/", ""));
        }
    }

    private final Random random = new Random(SEED);
    private final KvStore store = Sample.store();

    /** All nodes of the filled tree, in the order of a search. */
    private final List<ModelPath> nodes = new ArrayList<>();

    private final String content = content(new ModelPath(List.of()), 3);
    private final ConfigRoot root;

    /** The empty tree before the renaming. */
    private final ConfigSnapshot first;

    PatternPropertiesTest() {
        Schema older = schema("tracks", "reserve", "QUICK");
        ConfigRoot.builder(store, older)
                .create(DynamicMessage.getDefaultInstance(older.root()))
                .close();
        root = ConfigRoot.load(store);
        first = root.head();
        try (ConfigRoot program =
                ConfigRoot.builder(store, schema("lanes", "spare", "FAST")).load()) {
            program.upgradeSchema("rename");
        }
        root.refresh();
    }

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static Schema schema(String lanes, String spare, String fast) {
        return new ProtoFile("proto3")
                .enumeration("Speed", "SLOW", fast)
                .alias("TEN_GIG", 1)
                .message("Leaf", "enum.t.Speed speed = 1", "string name = 2", "string mark = 3")
                .message(
                        "Root",
                        "enum.t.Speed speed = 1",
                        "string mark = 2",
                        "repeated .t.Root " + lanes + " = 3",
                        ".t.Root " + spare + " = 4",
                        "repeated .t.Leaf ports = 5",
                        "repeated .t.Leaf notes = 6")
                .schema()
                .child("t.Root." + lanes, "speed")
                .child("t.Root." + spare)
                .child("t.Root.ports", "speed", "name")
                .child("t.Root.notes")
                .build();
    }

    /** Adds a subtree to the model and returns its text. Every node has a mark, by which a read shows that it is visible. */
    private String content(ModelPath at, int depth) {
        nodes.add(at);
        if (depth == 0) {
            return "mark: 'x'";
        }
        return "mark: 'x' lanes {%s} lanes {speed: FAST %s} spare {%s} ports {speed: FAST name: '*' %s} notes {%s}"
                .formatted(
                        content(at.with(LANES).with(SLOW), depth - 1),
                        content(at.with(LANES).with(FAST), depth - 1),
                        content(at.with(SPARE), depth - 1),
                        content(at.with(PORTS).with(PORT), 0),
                        content(at.with(NOTES).with(List.of("0")), 0));
    }

    private ConfigSnapshot fill() throws TextFormat.ParseException {
        Message.Builder tree = DynamicMessage.newBuilder(root.head().schema().root());
        TextFormat.merge(content, tree);
        root.replaceSubtree("/", tree.build());
        return root.head();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns a pattern that matches at least one node. */
    private String fittingPattern() {
        return any(nodes).segments.stream()
                .map(names -> switch (random.nextInt(8)) {
                    case 0, 1 -> "*";
                    case 2 -> "**";
                    case 3 -> any(names) + "/**";
                    default -> any(names);
                })
                .collect(Collectors.joining("/", "/", ""));
    }

    /** Returns a pattern that may also end at a container, or match nothing. */
    private String pattern() {
        ConfigPath fitting = ConfigPath.parse(fittingPattern());
        return any(List.of(fitting, fitting, fitting.above(), fitting.with(any(FAST)), fitting.with("*")))
                .toString();
    }

    private String filePattern() {
        return any(nodes.stream().filter(node -> !node.isInList()).toList()).segments.stream()
                .map(names -> List.of(SLOW, FAST, PORT).contains(names) && random.nextBoolean() ? "*" : any(names))
                .collect(Collectors.joining("/", "/", ""));
    }

    private List<String> some(Supplier<String> patterns) {
        return Stream.generate(patterns).limit(1 + random.nextInt(3)).toList();
    }

    private List<String> paths(Predicate<ModelPath> test) {
        return nodes.stream().filter(test).map(ModelPath::text).toList();
    }

    /** Returns whether a call refuses its pattern, which it may only do with one that matches no node. */
    private boolean isRefused(String pattern, Runnable call) {
        try {
            call.run();
            return false;
        } catch (NodeNotFoundException mistake) {
            assertThat(paths(node -> node.matches(pattern)))
                    .as("%s, seed %d", pattern, SEED)
                    .isEmpty();
            return true;
        }
    }

    /** Returns the paths of the matching changes. A container without keys changes as a whole. */
    private List<String> changed(String pattern) {
        return nodes.stream()
                .filter(node ->
                        node.matches(pattern) || (node.isInList() && node.list().matches(pattern)))
                .map(node -> (node.isInList() ? node.list() : node).text())
                .toList();
    }

    private static void assertSamePaths(Object patterns, Stream<String> actual, List<String> expected) {
        assertThat(actual.sorted().toList())
                .as("%s, seed %d", patterns, SEED)
                .isEqualTo(expected.stream().sorted().toList());
    }

    @Test
    void aSearchFindsTheMatchingNodesInOrderFromAnyStart() throws Exception {
        ConfigSnapshot tree = fill();
        for (int round = 0; round < ROUNDS; round++) {
            String pattern = pattern();
            int start = random.nextInt(nodes.size());
            if (isRefused(pattern, () -> tree.find(pattern).close())) {
                continue;
            }
            assertThat(tree.find(pattern).map(FoundNode::path))
                    .as("%s, seed %d", pattern, SEED)
                    .isEqualTo(paths(node -> node.matches(pattern)));
            assertThat(tree.findAfter(pattern, nodes.get(start).text()).map(FoundNode::path))
                    .as("%s after %s, seed %d", pattern, nodes.get(start).text(), SEED)
                    .isEqualTo(paths(node -> node.matches(pattern) && nodes.indexOf(node) > start));
        }
    }

    @Test
    void aDiffHasTheMatchingChanges() throws Exception {
        fill();
        ConfigDiff diff = root.diff("main~1", "main");
        for (int round = 0; round < ROUNDS; round++) {
            String pattern = pattern();
            if (!isRefused(pattern, () -> diff.changes(pattern))) {
                assertSamePaths(pattern, diff.changes(pattern).stream().map(ConfigChange::path), changed(pattern));
            }
        }
    }

    @Test
    void eachOfManyListenersGetsItsOwnChanges() throws Exception {
        Map<String, CompletableFuture<ConfigEvent>> events = new HashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            String pattern = fittingPattern();
            CompletableFuture<ConfigEvent> event = new CompletableFuture<>();
            Registration listener = root.watch(pattern, event::complete);
            if (random.nextInt(3) == 0) {
                listener.close();
            } else {
                events.put(pattern, event);
            }
        }
        fill();
        for (var each : events.entrySet()) {
            assertThat(each.getValue()).as("%s, seed %d", each.getKey(), SEED).succeedsWithin(Duration.ofMinutes(1));
            Committed event = (Committed) each.getValue().get();
            assertSamePaths(each.getKey(), event.changes().stream().map(ConfigChange::path), changed(each.getKey()));
        }
    }

    @Test
    void aRegionHasTheMatchingNodesWhicheverSchemaItWasMadeIn() throws Exception {
        ConfigSnapshot tree = fill();
        for (int round = 0; round < ROUNDS; round++) {
            List<String> early = some(this::fittingPattern);
            List<String> late = some(this::fittingPattern);
            Region region = first.region(early).union(tree.region(late));
            List<String> patterns = Stream.concat(early.stream(), late.stream()).toList();
            // A position grants nothing: a container without keys is in a region as a whole, or not at all.
            List<String> expected = paths(node -> patterns.stream()
                    .anyMatch(pattern -> node.isInList()
                            ? node.list().matches(pattern)
                                    || node.list().with(List.of()).matches(pattern)
                            : node.matches(pattern)));
            assertSamePaths(
                    patterns, paths(node -> region.extent(tree, node.text()).hasPlace()).stream(), expected);
            Stream<FoundNode> read = tree.within(region)
                    .find("/**")
                    .filter(node -> node.message().toString().contains("mark"));
            assertSamePaths(patterns, read.map(FoundNode::path), expected);
        }
    }

    @Test
    void theTargetsOfAReconcilerAreTheMatchingNodesOutsideOfLists() throws Exception {
        Tree tree = fill().whole();
        for (int round = 0; round < ROUNDS; round++) {
            String pattern = pattern();
            List<ConfigPath> targets = new ArrayList<>();
            TreeDiff.between(tree.emptied(), tree, PatternScope.ofRoot(PathPattern.parse(pattern), targets::add));
            assertSamePaths(
                    pattern,
                    targets.stream().map(ConfigPath::toString),
                    paths(node -> node.matches(pattern) && !node.isInList()));
        }
    }

    @Test
    void theMatchingNodesOfAFolderHaveFiles() {
        for (int round = 0; round < ROUNDS; round++) {
            List<String> patterns = some(this::filePattern);
            FilePatterns files = FilePatterns.of(root.head().schema(), patterns);
            assertSamePaths(
                    patterns,
                    paths(node -> files.isFile(node.text())).stream(),
                    paths(node -> patterns.stream().anyMatch(node::matches)));
        }
    }
}
