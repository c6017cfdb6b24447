package io.revtree.service.notify;

import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.EventRecords;
import io.revtree.proposal.ProposalProtos.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The beginnings and ends of proposals. A position has the serial number of an ended proposal, and the ids and times of the announced
 * open ones, since proposals do not open in the order of their ids.
 */
record ProposalEvents(ConfigRoot root, EventRecords records, Region paths) implements EventSource {

    @Override
    public Map<String, Long> present() {
        EndedRecords<Entry> entries = read();
        Map<String, Long> position = new HashMap<>(Map.of(EndedRecords.ENDED, entries.last()));
        entries.all().stream()
                .filter(ProposalEvents::isOpen)
                .forEach(entry -> position.put(id(entry), entry.getTime()));
        return position;
    }

    @Override
    public List<Advance> after(Map<String, Long> position) {
        EndedRecords<Entry> entries = read();
        Set<String> kept = entries.all().stream().map(ProposalEvents::id).collect(Collectors.toSet());
        Map<String, Long> next = new HashMap<>(position);
        next.keySet().removeIf(name -> !name.equals(EndedRecords.ENDED) && !kept.contains(name));
        Instant now = records.clock().instant();
        List<Advance> steps = new ArrayList<>(entries.after(next, now, entry -> {
            List<Advance> both = new ArrayList<>();
            announce(entry, next, both);
            next.remove(id(entry));
            next.put(EndedRecords.ENDED, entry.getEnded());
            both.add(new Advance("end " + entry.getToken(), next, () -> end(entry, now)));
            return both;
        }));
        entries.all().stream().filter(ProposalEvents::isOpen).forEach(entry -> announce(entry, next, steps));
        return steps;
    }

    private EndedRecords<Entry> read() {
        List<Entry> all = records.proposals();
        // The process of a landing may have died before it recorded the end. A search records it, for the next read.
        all.stream()
                .filter(entry -> entry.getLandingsCount() > 0)
                .forEach(entry -> Bridge.CORE.proposalRecords(root).find(entry.getId()));
        return new EndedRecords<>(EventKind.PROPOSAL, all, Entry::getEnded);
    }

    private static boolean isOpen(Entry entry) {
        return entry.getState() == Entry.State.OPEN;
    }

    private static String id(Entry entry) {
        return String.valueOf(entry.getId());
    }

    private void announce(Entry entry, Map<String, Long> position, List<Advance> steps) {
        if (!Objects.equals(position.put(id(entry), entry.getTime()), entry.getTime())) {
            steps.add(new Advance(
                    "open " + entry.getToken(),
                    position,
                    () -> event(entry, "opened", Notification.time(entry.getTime()))));
        }
    }

    private @Nullable Notification end(Entry entry, Instant now) {
        String verb = entry.getState() == Entry.State.LANDED ? "landed" : "rejected";
        Notification event = event(entry, verb, now);
        return event == null
                ? null
                : event.with("reason", verb + " by " + entry.getEndedBy()).with("commit", entry.getCommit());
    }

    private @Nullable Notification event(Entry entry, String verb, Instant time) {
        return about(
                root,
                paths,
                entry,
                new Notification(
                        "proposal." + verb, time, "Proposal " + id(entry) + " " + verb, "/proposals/" + id(entry)));
    }

    /** Adds the facts of a proposal to an event; returns null if its change misses the paths. */
    static @Nullable Notification about(ConfigRoot root, Region paths, Entry entry, Notification event) {
        event.with("proposal", entry.getId())
                .with("branch", entry.getInto())
                .with("author", entry.getProposer())
                .with("title", entry.getTitle());
        boolean isUnknown = entry.getBase().isEmpty() || entry.getHead().isEmpty();
        return isUnknown || ChangeCounter.describe(root, entry.getBase(), entry.getHead(), paths, event) ? event : null;
    }
}
