package io.revtree.internal.workflow.deadline;

import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.records.Announcement.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One look at all records, sorted by the verdicts on their commits. Each list has the oldest commit first, so that commits which are rolled
 * back together do not return to each other's values on the way.
 *
 * @param beganNanos a moment before the records were read
 * @param all all records
 * @param landed the open records whose commits are on their branches
 * @param lapsed the open records whose commits never will be
 * @param unreadable the open records whose commits or branches cannot be read, each with that problem
 */
record Round(long beganNanos, List<Entry> all, List<Entry> landed, List<Entry> lapsed, List<Entry> unreadable) {
    static Round read(Repository repository, DeadlineRecords records) {
        long began = SystemCalls.nanoTime();
        List<Entry> all = records.read();
        Round round = new Round(began, all, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Whereabouts whereabouts = new Whereabouts(repository);
        for (Entry entry : round.open()) {
            try {
                Verdict verdict = whereabouts.of(entry);
                if (verdict != Verdict.UNDECIDED) {
                    (verdict == Verdict.LANDED ? round.landed : round.lapsed).add(entry);
                }
            } catch (RuntimeException e) {
                if (Settler.isPassing(e)) {
                    throw e;
                }
                round.unreadable.add(entry.toBuilder()
                        .setProblem("branch '" + entry.getBranch() + "' cannot be read: " + e.getMessage())
                        .build());
            }
        }
        return round;
    }

    /** Returns the open records whose commits are on their branches, or may be. */
    List<Entry> waiting() {
        return Stream.concat(landed.stream(), unreadable.stream()).toList();
    }

    List<Entry> open() {
        return all.stream().filter(entry -> !DeadlineRecords.hasEnded(entry)).toList();
    }

    static Set<String> transactions(List<Entry> entries) {
        return entries.stream().map(Entry::getTransaction).collect(Collectors.toSet());
    }
}
