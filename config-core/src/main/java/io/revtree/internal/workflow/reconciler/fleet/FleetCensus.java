package io.revtree.internal.workflow.reconciler.fleet;

import io.revtree.internal.bridge.Fleet;
import io.revtree.internal.bridge.Fleet.FleetGroup;
import io.revtree.internal.bridge.Fleet.FleetTarget;
import io.revtree.internal.bridge.Fleet.State;
import io.revtree.internal.bridge.Fleet.StateCounts;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The states of the targets in each group, at one moment. Its cost follows the groups and the pending targets. Immutable. */
final class FleetCensus {

    /** The targets of one group. Those in no other state are applied. */
    private static final class Tally {
        final String id;
        final Map<State, Integer> counts = new EnumMap<>(State.class);
        final List<String> removed = new ArrayList<>();
        final long number;

        Tally(String id, int nodes) {
            this.id = id;
            add(State.APPLIED, nodes);
            boolean isNumber =
                    id.length() > 1 && id.length() < 19 && id.chars().skip(1).allMatch(c -> c >= '0' && c <= '9');
            this.number = isNumber ? Long.parseLong(id.substring(1)) : Long.MAX_VALUE;
        }

        int count(State state) {
            return counts.getOrDefault(state, 0);
        }

        int size() {
            return counts.values().stream().mapToInt(Integer::intValue).sum();
        }

        void add(State state, int more) {
            counts.merge(state, more, Integer::sum);
        }

        StateCounts toRecord() {
            return new StateCounts(
                    count(State.FAILING),
                    count(State.DRIFTED),
                    count(State.RUNNING),
                    count(State.DUE),
                    count(State.HELD),
                    count(State.APPLIED));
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
    private final Tally total = new Tally("", 0);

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
            tally.add(stateOf(path), 1);
            if (groups.has(path)) {
                tally.add(State.APPLIED, -1);
            } else {
                tally.removed.add(path);
            }
        });
        this.sorted = tallies.values().stream().sorted(TROUBLED_FIRST).toList();
        sorted.forEach(tally -> tally.counts.forEach(total::add));
    }

    TargetGroups groups() {
        return groups;
    }

    /** Returns a page of the groups. */
    Fleet page(int offset) {
        boolean isListed = total.size() <= Fleet.LISTED_MAX;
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
            return fleet(List.of(), 0);
        }
        // A pass for each state ends with the page, where sorting would need the whole group.
        Stream<FleetTarget> urgentFirst = Stream.of(State.values())
                .filter(state -> tally.count(state) > 0)
                .flatMap(state ->
                        targets(tally).filter(each -> each.state() == state).limit(tally.count(state)));
        return fleet(
                List.of(group(tally, urgentFirst.skip(offset).limit(Fleet.MEMBERS_MAX))),
                next(offset, Fleet.MEMBERS_MAX, tally.size()));
    }

    private static int next(int offset, int size, int count) {
        return offset < count - size ? offset + size : 0;
    }

    private Stream<FleetTarget> targets(Tally tally) {
        return Stream.concat(groups.paths(tally.id).stream(), tally.removed.stream())
                .map(path -> new FleetTarget(path, stateOf(path)));
    }

    private State stateOf(String path) {
        return pending.getOrDefault(path, State.APPLIED);
    }

    private Fleet fleet(List<FleetGroup> page, int nextOffset) {
        return new Fleet(groups.choices(), total.toRecord(), sorted.size(), page, nextOffset);
    }

    private static FleetGroup group(Tally tally, Stream<FleetTarget> targets) {
        return new FleetGroup(tally.id, tally.toRecord(), targets.toList());
    }
}
