package io.revtree.internal.workflow.reconciler.fleet;

import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.pattern.PathPattern;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.input.ReadableTargets;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The nodes of one head that match some patterns and that one caller may read, each in its group. Immutable. */
final class TargetGroups {

    private record Group(String id, List<String> paths) {}

    private final BlobId commit;
    private final List<TargetPattern> patterns;
    private final @Nullable GroupField field;
    private final Map<String, Group> byId = new HashMap<>();
    private final Map<String, Group> byPath = new HashMap<>();
    private final Set<String> choices = new LinkedHashSet<>();
    private boolean isComplete = true;

    /** @param by the field whose values are the groups; null for the containers, which needs only the keys of the nodes */
    TargetGroups(
            CommitState head,
            List<TargetPattern> patterns,
            NodeSet readable,
            VisibleTargets visible,
            @Nullable String by) {
        this.commit = head.commit().id();
        this.patterns = patterns;
        this.field = by == null ? null : new GroupField(by, patterns, head, readable);
        for (TargetPattern pattern : patterns) {
            List<String> paths = new ArrayList<>();
            isComplete &= ReadableTargets.list(pattern, head.own().tree(), path -> {
                if (visible.isAll() || visible.has(path)) {
                    paths.add(path);
                }
            });
            for (String path : paths) {
                if (!byPath.containsKey(path)) {
                    add(path, field == null ? container(pattern, path) : field.groupOf(path));
                }
            }
            if (!paths.isEmpty()) {
                GroupField.choices(pattern, paths.get(0), head).forEach(choices::add);
            }
        }
    }

    private void add(String path, String id) {
        Group group = byId.computeIfAbsent(id, first -> new Group(id, new ArrayList<>()));
        group.paths.add(path);
        byPath.put(path, group);
    }

    /** Returns the group for the place of the last wildcard, so that the only router of each site is in {@code /sites}. */
    private static String container(TargetPattern pattern, String path) {
        List<String> segments = pattern.pattern().segments();
        int wildcard = segments.lastIndexOf(PathPattern.ONE);
        int end = path.length();
        for (int dropped = wildcard < 0 ? 1 : segments.size() - wildcard; dropped > 0; dropped--) {
            end = path.lastIndexOf('/', end - 1);
        }
        return end <= 0 ? "=/" : "=" + path.substring(0, end);
    }

    /** Returns whether these are the groups of a head and some patterns. Damage may have been repaired. */
    boolean isFor(CommitState head, List<TargetPattern> others) {
        return isComplete && commit.equals(head.commit().id()) && patterns.equals(others);
    }

    List<String> choices() {
        return List.copyOf(choices);
    }

    Set<String> ids() {
        return byId.keySet();
    }

    /** Returns the nodes of a group, in the order of the tree. */
    List<String> paths(String id) {
        Group group = byId.get(id);
        return group == null ? List.of() : group.paths;
    }

    boolean has(String path) {
        return byPath.containsKey(path);
    }

    /** Returns the group of a target. One whose node was removed has no value. */
    String idOf(TargetPattern pattern, String path) {
        Group group = byPath.get(path);
        return group != null ? group.id : field == null ? container(pattern, path) : GroupField.UNSET;
    }
}
