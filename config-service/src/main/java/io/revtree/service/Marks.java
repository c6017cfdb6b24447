package io.revtree.service;

import io.revtree.ConfigPath;
import io.revtree.service.request.RequestException;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A request for the {@link Mark marks} of a place and of some of its children. It reads only targets that are not applied, so a
 * client can repeat it every second. Immutable.
 */
public final class Marks {

    /** The greatest number of children in one request. */
    public static final int CHILDREN_MAX = 200;

    /** The greatest number of targets that are counted for the place. */
    private static final int COUNTED_MAX = 10_000;

    /** The greatest number that are counted for each child if the place has more. */
    private static final int COUNTED_FOR_CHILD_MAX = 100;

    private final ConfigPath place;
    private final List<String> children;

    /**
     * Creates a request. The caller knows that the places exist: an absent target would count as applied.
     *
     * @param path the place
     * @param children the last segments of the paths of children
     * @throws RequestException if there are too many children, or one is not a single segment
     */
    public Marks(String path, List<String> children) {
        if (children.size() > CHILDREN_MAX) {
            throw RequestException.malformed("give child at most " + CHILDREN_MAX + " times, not " + children.size());
        }
        for (String child : children) {
            if (ConfigPath.parse("/" + child).segments().size() > 1) {
                throw RequestException.malformed("a child is one segment of a path; write a / within a key as %2F");
            }
        }
        this.place = ConfigPath.parse(path);
        this.children = children.stream().distinct().toList();
    }

    /**
     * Returns the marks of one reconciler.
     *
     * @param reconcilers the reconcilers of the tree
     * @param status the status of the one
     * @return the mark of the place and those of the children, as far as the pattern reaches them
     */
    public List<Mark> of(Reconcilers reconcilers, ReconcilerStatus status) {
        if (status.problem() != null) {
            return List.of();
        }
        List<String> pattern = ConfigPath.parse(status.pattern()).segments();
        if (!reaches(pattern, place)) {
            return List.of();
        }
        Page<TargetStatus> pending = pending(reconcilers, status, upTo(pattern.size(), place), COUNTED_MAX);
        int depth = place.segments().size();
        boolean isInTarget = depth >= pattern.size();
        Map<String, List<TargetStatus>> byChild = isInTarget
                ? Map.of()
                : pending.items().stream()
                        .collect(Collectors.groupingBy(target ->
                                ConfigPath.parse(target.path()).segments().get(depth)));
        List<Mark> marks = new ArrayList<>(List.of(mark(place, pattern, pending)));
        for (String segment : children) {
            ConfigPath child = place.with(segment);
            if (!reaches(pattern, child)) {
                continue;
            }
            if (isInTarget) {
                marks.add(mark(child, pattern, pending));
            } else if (pending.isLast()) {
                marks.add(mark(child, pattern, new Page<>(byChild.getOrDefault(segment, List.of()), null)));
            } else {
                marks.add(mark(child, pattern, pending(reconcilers, status, child, COUNTED_FOR_CHILD_MAX)));
            }
        }
        return Collections.unmodifiableList(marks);
    }

    private static Page<TargetStatus> pending(
            Reconcilers reconcilers, ReconcilerStatus status, ConfigPath below, int limit) {
        return status.hasArrived()
                ? new Page<>(List.of(), null)
                : Page.ofTargets(reconcilers, status.name(), new TargetQuery(below.toString(), true, null, limit));
    }

    /** Returns whether a place is above, at or inside of a node that the pattern matches. No reconciler's pattern has {@code **}. */
    private static boolean reaches(List<String> pattern, ConfigPath path) {
        List<String> segments = path.segments();
        return IntStream.range(0, Math.min(pattern.size(), segments.size()))
                .allMatch(i -> pattern.get(i).equals("*") || pattern.get(i).equals(segments.get(i)));
    }

    private static ConfigPath upTo(int depth, ConfigPath path) {
        return path.segments().size() > depth ? upTo(depth, path.above()) : path;
    }

    private static Mark mark(ConfigPath path, List<String> pattern, Page<TargetStatus> pending) {
        List<TargetStatus> all = pending.items();
        List<TargetStatus> due =
                all.stream().filter(each -> each.state() != State.DRIFTED).toList();
        int failing = (int) due.stream().filter(each -> each.error() != null).count();
        Mark.Target target = null;
        if (path.segments().size() >= pattern.size()) {
            String node = upTo(pattern.size(), path).toString();
            target = all.isEmpty()
                    ? new Mark.Target(node, State.APPLIED, null)
                    : new Mark.Target(node, all.get(0).state(), all.get(0).error());
        }
        return new Mark(path.toString(), due.size(), failing, all.size() - due.size(), pending.isLast(), target);
    }
}
