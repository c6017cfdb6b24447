package io.revtree.service.advice;

import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.NodeNotFoundException;
import io.revtree.service.TreeService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The changes of a commit or a dry run: the first ones, and those of a few further nodes on request. Not thread-safe. */
final class ChangeSample {
    private static final int FIRST_MAX = 50;
    private static final int LOOKUPS_MAX = 50;
    private static final int VALUES_PER_NODE_MAX = 200;

    private final TreeService service;
    private final Supplier<List<ConfigChange>> readFirst;
    private final Function<String, List<ConfigChange>> lookup;
    private final Map<String, Optional<ConfigChange>> byPath = new HashMap<>();
    private final Map<String, List<ValueChange>> values = new HashMap<>();
    private @Nullable List<ConfigChange> first;
    private int lookupsLeft;

    private ChangeSample(
            TreeService service,
            int effort,
            Supplier<List<ConfigChange>> readFirst,
            Function<String, List<ConfigChange>> lookup) {
        this.service = service;
        this.readFirst = readFirst;
        this.lookup = lookup;
        this.lookupsLeft = LOOKUPS_MAX * effort;
    }

    /** Most commits are only asked about single nodes, which is far cheaper in a large one. */
    private List<ConfigChange> first() {
        if (first == null) {
            first = readFirst.get();
            first.forEach(change -> byPath.put(change.path(), Optional.of(change)));
        }
        return first;
    }

    /** @param effort the factor for the number of further nodes */
    static ChangeSample of(TreeService service, ConfigDiff diff, int effort) {
        return new ChangeSample(service, effort, () -> diff.changes(FIRST_MAX), path -> {
            try {
                return diff.changesWithin(path, 1);
            } catch (NodeNotFoundException e) {
                return List.of(); // an older schema lacks the path
            }
        });
    }

    /** Returns a sample of a list, which may compute its changes while they are read. */
    static ChangeSample of(TreeService service, List<ConfigChange> all) {
        Map<String, Integer> positions = new HashMap<>();
        return new ChangeSample(service, 1, () -> all.stream().limit(FIRST_MAX).toList(), path -> {
            if (positions.isEmpty()) {
                all.forEach(change -> positions.put(change.path(), positions.size()));
            }
            return Stream.ofNullable(positions.get(path)).map(all::get).toList();
        });
    }

    /** Returns whether the first changes are all. */
    boolean isComplete() {
        return first().size() < FIRST_MAX;
    }

    /** Returns the paths of the first changes. */
    List<String> paths() {
        return first().stream().map(ConfigChange::path).toList();
    }

    /** Returns the change of a node; empty if it has none, or if the lookups are used up. */
    Optional<ConfigChange> change(String path) {
        if (!byPath.containsKey(path) && (first == null || !isComplete()) && lookupsLeft-- > 0) {
            byPath.put(
                    path,
                    lookup.apply(path).stream()
                            .filter(change -> change.path().equals(path))
                            .findFirst());
        }
        return byPath.getOrDefault(path, Optional.empty());
    }

    /** Returns the first changed values of a node. */
    List<ValueChange> at(String path) {
        return values.computeIfAbsent(
                path,
                absent -> change(path).stream()
                        .flatMap(change -> ValueChange.of(service, change).stream())
                        .limit(VALUES_PER_NODE_MAX)
                        .toList());
    }

    /** Returns whether a value is known to be unchanged. */
    boolean keeps(ValueChange value) {
        boolean isComplete = isComplete();
        List<ValueChange> changed = at(value.path());
        return changed.size() < VALUES_PER_NODE_MAX
                && changed.stream().noneMatch(each -> each.touches(value.field()))
                && (isComplete || byPath.containsKey(value.path()))
                && !followsAncestor(value.path());
    }

    /** Returns whether a node comes or goes with an ancestor. */
    boolean followsAncestor(String path) {
        return first().stream()
                .anyMatch(above -> above.kind() != ChangeKind.UPDATE && path.startsWith(above.path() + "/"));
    }
}
