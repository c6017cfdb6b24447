package io.revtree.service;

import io.revtree.ConfigPath;
import io.revtree.service.request.RequestException;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.TargetStatus.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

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
        return status.problem() == null ? new Reading(reconcilers, status).marks() : List.of();
    }

    /** The reading of the marks of one reconciler. */
    private final class Reading {

        private final Reconcilers reconcilers;
        private final ReconcilerStatus status;

        /** The segments of the pattern before its first {@code **}. */
        private final List<String> pattern;

        /** True if the pattern has no {@code **}, so that the depth of a path tells whether it is a target. */
        private final boolean isWhole;

        Reading(Reconcilers reconcilers, ReconcilerStatus status) {
            this.reconcilers = reconcilers;
            this.status = status;
            List<String> all = ConfigPath.parse(status.pattern()).segments();
            pattern = all.stream().takeWhile(segment -> !segment.equals("**")).toList();
            isWhole = pattern.size() == all.size();
        }

        List<Mark> marks() {
            if (!reaches(place)) {
                return List.of();
            }
            Mark.Target outer = enclosing(place);
            Page<TargetStatus> pending = pending(place, COUNTED_MAX);
            int depth = place.segments().size();
            Map<String, List<TargetStatus>> byChild = new HashMap<>();
            for (TargetStatus target : pending.items()) {
                List<String> segments = ConfigPath.parse(target.path()).segments();
                if (segments.size() > depth) {
                    byChild.computeIfAbsent(segments.get(depth), any -> new ArrayList<>())
                            .add(target);
                }
            }
            List<Mark> marks = new ArrayList<>(List.of(mark(place, outer, pending)));
            for (String segment : children) {
                ConfigPath child = place.with(segment);
                if (reaches(child)) {
                    Page<TargetStatus> below = pending.isLast()
                            ? new Page<>(byChild.getOrDefault(segment, List.of()), null)
                            : pending(child, COUNTED_FOR_CHILD_MAX);
                    Mark.Target own = own(child, below.items());
                    marks.add(mark(child, own == null ? outer : own, below));
                }
            }
            return marks;
        }

        private Page<TargetStatus> pending(ConfigPath below, int limit) {
            return status.hasArrived()
                    ? new Page<>(List.of(), null)
                    : ReconcilerReads.page(
                            reconcilers, status.name(), new TargetQuery(below.toString(), true, null, limit));
        }

        /** Returns whether a place can be above, at or inside of a target. */
        private boolean reaches(ConfigPath path) {
            List<String> segments = path.segments();
            return IntStream.range(0, Math.min(pattern.size(), segments.size()))
                    .allMatch(i -> pattern.get(i).equals("*") || pattern.get(i).equals(segments.get(i)));
        }

        private boolean canBeTarget(ConfigPath path) {
            int depth = path.segments().size();
            return isWhole ? depth == pattern.size() : depth >= pattern.size();
        }

        /** Returns the nearest target at or above a path. */
        private Mark.@Nullable Target enclosing(ConfigPath path) {
            Mark.Target found = canBeTarget(path) ? ask(path) : null;
            return found != null || path.isRoot() ? found : enclosing(path.above());
        }

        /** Returns the target that a child is, without a further read if its pending targets tell. */
        private Mark.@Nullable Target own(ConfigPath child, List<TargetStatus> pending) {
            if (!canBeTarget(child)) {
                return null;
            }
            if (!isWhole) {
                return ask(child);
            }
            return pending.isEmpty() ? new Mark.Target(child.toString(), State.APPLIED, null) : target(pending.get(0));
        }

        private Mark.@Nullable Target ask(ConfigPath path) {
            TargetStatus found = reconcilers.target(status.name(), path.toString());
            return found == null ? null : target(found);
        }
    }

    private static Mark.Target target(TargetStatus status) {
        return new Mark.Target(status.path(), status.state(), status.error());
    }

    private static Mark mark(ConfigPath path, Mark.@Nullable Target target, Page<TargetStatus> pending) {
        List<Mark.Target> counted =
                pending.items().stream().map(Marks::target).collect(Collectors.toCollection(ArrayList::new));
        if (target != null
                && target.state() != State.APPLIED
                && ConfigPath.parse(target.path()).segments().size()
                        < path.segments().size()) {
            counted.add(target);
        }
        List<Mark.Target> due =
                counted.stream().filter(each -> each.state() != State.DRIFTED).toList();
        int failing = (int) due.stream().filter(each -> each.error() != null).count();
        return new Mark(path.toString(), due.size(), failing, counted.size() - due.size(), pending.isLast(), target);
    }
}
