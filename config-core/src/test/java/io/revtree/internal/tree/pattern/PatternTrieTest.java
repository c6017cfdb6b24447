package io.revtree.internal.tree.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.NodeNotFoundException;
import io.revtree.sample.Device;
import io.revtree.sample.Port;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** Tests that a trie of many patterns matches the same changes as each pattern alone. */
class PatternTrieTest {

    private static final List<String> SEGMENTS = List.of("*", "**", "devices", "ports", "health", "a", "b", "1", "2");

    @RepeatedTest(20)
    void aPatternMatchesTheSameNodesInADiffAsInFind(RepetitionInfo repetition) {
        long seed = Long.getLong("revtree.seed", 1) + repetition.getCurrentRepetition() - 1;
        Random random = new Random(seed);
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(store, Voltha.getDefaultInstance())) {
            Voltha.Builder tree = Voltha.newBuilder().setInstanceId("x");
            tree.getHealthBuilder();
            for (String id : List.of("a", "b", "c")) {
                Device.Builder device = tree.addDevicesBuilder().setId(id);
                for (int port = 0; port < 4; port++) {
                    device.addPorts(Port.newBuilder().setPortNo(port));
                }
            }
            root.replaceSubtree("/", tree.build());
            List<ConfigChange> all = root.diff("main~1", "main").changes();
            for (int i = 0; i < 200; i++) {
                StringBuilder pattern = new StringBuilder();
                int length = 1 + random.nextInt(5);
                for (int j = 0; j < length; j++) {
                    pattern.append('/').append(SEGMENTS.get(random.nextInt(SEGMENTS.size())));
                }
                List<String> found = new ArrayList<>();
                try {
                    root.find(pattern.toString()).forEach(node -> found.add(node.path()));
                } catch (NodeNotFoundException mistake) {
                    assertThatThrownBy(() -> root.diff("main~1", "main").changes(pattern.toString()))
                            .hasMessage(mistake.getMessage());
                    continue;
                }
                assertThat(root.diff("main~1", "main").changes(pattern.toString()).stream()
                                .map(ConfigChange::path))
                        .as("%s, seed %d", pattern, seed)
                        .containsExactlyInAnyOrderElementsOf(found);
            }
            assertThat(all).hasSize(1 + 1 + 3 + 12);
        }
    }

    @Test
    void removingAPatternLeavesOthersWithTheSamePrefix() {
        PatternTrie<String> patterns = new PatternTrie<>();
        List<String> texts = List.of("/", "/**", "/a", "/a/*", "/a/**", "/a/**/b", "/*/b");
        texts.forEach(text -> patterns.add(PathPattern.parse(text), text));
        for (int removed = 0; removed < texts.size(); removed++) {
            patterns.remove(PathPattern.parse(texts.get(removed)));
            for (String kept : texts.subList(removed + 1, texts.size())) {
                assertThat(patterns.add(PathPattern.parse(kept), "added again")).isEqualTo(kept);
            }
        }
        assertThat(patterns.isEmpty()).isTrue();
    }

    @Test
    void aChangedPathVisitsAsManyNodesWithTenThousandPatternsAsWithTen() {
        int few = visited(10);
        assertThat(few).isEqualTo(5); // the root, adapters, the key, and the node behind each of the two matching **
        assertThat(visited(10_000)).isEqualTo(few);
    }

    /** Returns how many nodes are visited for one path, among patterns for other paths and two that match. */
    private static int visited(int others) {
        List<String> patterns = new ArrayList<>(List.of("/adapters/a", "/adapters/**"));
        for (int i = 0; i < others; i++) {
            patterns.add("/adapters/x" + i);
            patterns.add("/adapters/x" + i + "/**");
            patterns.add("/devices/*/ports/" + i);
            patterns.add("/devices/d" + i + "/**/ports");
        }
        PatternState<?> at = PatternTrie.of(
                        patterns.stream().map(PathPattern::parse).toList())
                .start();
        int visited = at.positions.size();
        for (String segment : List.of("adapters", "a")) {
            at = at.below(List.of(segment));
            visited += at.positions.size();
        }
        return visited;
    }
}
