package io.revtree.internal.workflow.reconciler.fleet;

import io.revtree.internal.bridge.Fleet;
import io.revtree.internal.bridge.Fleet.FleetGroup;
import io.revtree.internal.bridge.Fleet.FleetTarget;
import io.revtree.internal.bridge.Fleet.State;
import io.revtree.internal.bridge.Fleet.StateCounts;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The states of the targets in each group, at one moment. Its cost follows the groups and the pending targets. Immutable. */
final class FleetCensus {

    /** The targets of one group. Those in no other state are applied. */
    private static final class Tally {
        final String id;
        final int[] counts = new int[State.values().length];
        final List<String> removed = new ArrayList<>();
        final long number;

        Tally(String id, int nodes) {
            this.id = id;
            this.counts[State.APPLIED.ordinal()] = nodes;
            boolean isNumber =
                    id.length() > 1 && id.length() < 19 && id.chars().skip(1).allMatch(c -> c >= '0' && c <= '9');
            this.number = isNumber ? Long.parseLong(id.substring(1)) : Long.MAX_VALUE;
        }

        int count(State state) {
            return counts[state.ordinal()];
        }
    }

    private static final Comparator<Tally> TROUBLED_FIRST = Comparator.comparingInt(
                    (Tally group) -> -group.count(State.FAILING))
            .thenComparingInt(group -> -group.count(State.DRIFTED))
            .thenComparingLong(group -> group.number)
            .thenComparing(group -> group.id);

    private final TargetGroups groups;
    private final Map<String, State> pending = new HashMap<>();
    private final Map<String, Tally> tallies = new HashMap<>();
    private final List<Tally> sorted;
    private final int[] totals = new int[State.values().length];

    FleetCensus(TargetGroups groups, List<FleetReader.Part> parts) {
        this.groups = groups;
        groups.ids()
                .forEach(id -> tallies.put(id, new Tally(id, groups.paths(id).size())));
        Map<String, String> ids = new LinkedHashMap<>();
        for (FleetReader.Part part : parts) {
            TargetPattern pattern = part.pattern();
            part.pending().forEach((path, state) -> {
                pending.merge(path, state, (one, other) -> Collections.min(List.of(one, other)));
                ids.putIfAbsent(path, groups.idOf(pattern, path));
            });
        }
        ids.forEach((path, id) -> {
            Tally tally = tallies.computeIfAbsent(id, first -> new Tally(id, 0));
            tally.counts[stateOf(path).ordinal()]++;
            if (groups.has(path)) {
                tally.counts[State.APPLIED.ordinal()]--;
            } else {
                tally.removed.add(path);
            }
        });
        this.sorted = tallies.values().stream().sorted(TROUBLED_FIRST).toList();
        for (Tally tally : sorted) {
            for (int i = 0; i < totals.length; i++) {
                totals[i] += tally.counts[i];
            }
        }
    }

    TargetGroups groups() {
        return groups;
    }

    /** Returns a page of the groups. */
    Fleet page(int offset) {
        boolean isListed = Arrays.stream(totals).sum() <= Fleet.LISTED_MAX;
        List<FleetGroup> page = sorted.stream()
                .skip(offset)
                .limit(Fleet.GROUPS_MAX)
                .map(tally -> group(tally, isListed ? targets(tally) : Stream.empty()))
                .toList();
        return fleet(page, next(offset, Fleet.GROUPS_MAX, sorted.size()));
    }

    /** Returns a page of the targets of one group; no group if it has none. */
    Fleet page(String id, int offset) {
        Tally tally = tallies.get(id);
        if (tally == null) {
            return fleet(List.of(), null);
        }
        // A pass for each state ends with the page, where sorting would need the whole group.
        Stream<FleetTarget> urgentFirst = Stream.of(State.values())
                .filter(state -> tally.count(state) > 0)
                .flatMap(state ->
                        targets(tally).filter(each -> each.state() == state).limit(tally.count(state)));
        return fleet(
                List.of(group(tally, urgentFirst.skip(offset).limit(Fleet.MEMBERS_MAX))),
                next(offset, Fleet.MEMBERS_MAX, groups.paths(id).size() + tally.removed.size()));
    }

    private static @Nullable Integer next(int offset, int size, int count) {
        return offset < count - size ? offset + size : null;
    }

    private Stream<FleetTarget> targets(Tally tally) {
        return Stream.concat(groups.paths(tally.id).stream(), tally.removed.stream())
                .map(path -> new FleetTarget(path, stateOf(path)));
    }

    private State stateOf(String path) {
        return pending.getOrDefault(path, State.APPLIED);
    }

    private Fleet fleet(List<FleetGroup> page, @Nullable Integer nextOffset) {
        return new Fleet(groups.choices(), counts(totals), sorted.size(), page, nextOffset);
    }

    private static FleetGroup group(Tally tally, Stream<FleetTarget> targets) {
        return new FleetGroup(tally.id, counts(tally.counts), targets.toList());
    }

    private static StateCounts counts(int[] byState) {
        return new StateCounts(byState[0], byState[1], byState[2], byState[3], byState[4], byState[5]);
    }
}
