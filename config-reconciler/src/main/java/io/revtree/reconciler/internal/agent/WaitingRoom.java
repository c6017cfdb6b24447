package io.revtree.reconciler.internal.agent;

import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The pairing of the agents that wait at one server with the targets that may be called. Idle agents and the targets of absent ones cost no
 * time: an agent is looked at only when it arrives, or when a target below its prefix does. Thread-safe.
 */
final class WaitingRoom {

    enum Priority {
        /** Due because of a rollback. */
        URGENT,
        /** The target needs no wave, as after a revert. */
        FREE,
        RETRY,
        FRESH
    }

    private final Map<String, Set<WaitingAgent>> byPrefix = new LinkedHashMap<>();
    private final Map<Priority, Lane> byPriority = new EnumMap<>(Priority.class);
    private final Collection<Lane> lanes = byPriority.values();

    /** Adds an agent, or dismisses one that has left meanwhile. Returns whether there is a target for it. */
    synchronized boolean enter(WaitingAgent agent) {
        if (agent.hasLeft) {
            agent.answer.accept(null);
            return false;
        }
        byPrefix.computeIfAbsent(agent.prefix, first -> new LinkedHashSet<>(2)).add(agent);
        List<Lane> offering = lanes.stream()
                .filter(lane -> lane.targetsFor(agent).findAny().isPresent())
                .toList();
        offering.forEach(lane -> lane.candidates.add(agent));
        return !offering.isEmpty();
    }

    /** Dismisses an agent. One that a transaction has taken may still get its call. */
    synchronized void leave(WaitingAgent agent) {
        agent.hasLeft = true;
        if (remove(agent)) {
            agent.answer.accept(null);
        }
    }

    synchronized boolean has(WaitingAgent agent) {
        return byPrefix.getOrDefault(agent.prefix, Set.of()).contains(agent);
    }

    synchronized void dismissAll() {
        byPrefix.values().stream().flatMap(Set::stream).toList().forEach(this::leave);
    }

    /** Takes an agent out without an answer, and returns whether it was waiting. */
    synchronized boolean remove(WaitingAgent agent) {
        lanes.forEach(lane -> lane.candidates.remove(agent));
        Set<WaitingAgent> peers = byPrefix.get(agent.prefix);
        boolean wasWaiting = peers != null && peers.remove(agent);
        byPrefix.remove(agent.prefix, Set.of());
        return wasWaiting;
    }

    synchronized void offer(String target, Priority priority) {
        Lane lane = lane(priority);
        lane.targets.add(target);
        for (int end = target.length(); end >= 0; end = target.lastIndexOf('/', end - 1)) {
            String prefix = target.substring(0, end);
            if (byPrefix.containsKey(prefix)) {
                lane.newPrefixes.add(prefix);
            }
        }
    }

    synchronized void withdraw(String target) {
        lanes.forEach(lane -> lane.targets.remove(target));
    }

    synchronized void withdrawAll() {
        lanes.forEach(lane -> lane.targets.clear());
    }

    synchronized boolean mayHavePair(Priority priority) {
        return !withCandidates(priority).candidates.isEmpty();
    }

    /** Takes up to some agents out, each for another target. The targets stay on offer until the records have their calls. */
    synchronized Map<String, WaitingAgent> pair(Priority priority, int limit) {
        Lane lane = withCandidates(priority);
        Map<String, WaitingAgent> pairs = new LinkedHashMap<>();
        while (pairs.size() < limit && !lane.candidates.isEmpty()) {
            WaitingAgent agent = lane.candidates.iterator().next();
            lane.candidates.remove(agent);
            lane.targetsFor(agent).findFirst().ifPresent(target -> {
                pairs.put(target, agent);
                remove(agent);
                lane.targets.remove(target);
                lane.last = target;
            });
        }
        // Another agent gets its turn if the chosen one turns out to be gone.
        pairs.keySet().forEach(target -> offer(target, priority));
        return pairs;
    }

    private Lane withCandidates(Priority priority) {
        Lane lane = lane(priority);
        lane.newPrefixes.forEach(prefix -> lane.candidates.addAll(byPrefix.getOrDefault(prefix, Set.of())));
        lane.newPrefixes = new LinkedHashSet<>();
        return lane;
    }

    private Lane lane(Priority priority) {
        return byPriority.computeIfAbsent(priority, first -> new Lane());
    }

    /** The targets of one priority, and the agents for which there may be one. */
    private static final class Lane {
        private final NavigableSet<String> targets = new TreeSet<>();
        private final Set<WaitingAgent> candidates = new LinkedHashSet<>();

        /** The prefixes with new targets, whose agents are not among the candidates yet. */
        private Set<String> newPrefixes = new LinkedHashSet<>();

        /** A search begins after this target, so that one which keeps changing does not starve the others of its agent. */
        private String last = "";

        Stream<String> targetsFor(WaitingAgent agent) {
            return agent.among(targets, last);
        }
    }
}
