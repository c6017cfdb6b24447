package io.revtree.internal.workflow.deadline;

import io.revtree.CommitId;
import io.revtree.ConfigObserver;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.workflow.records.RecordIds;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the observer and the log of each deadline that has ended, once, however often this process sees its record. Thread-safe. */
final class Endings {
    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.deadline.Keeper");

    /** Far more than the records that a tree keeps. */
    private static final int KNOWN_MAX = 10_000;

    private final ConfigObserver observer;

    /** The last states of the ended records by their transactions, the least recently seen first. */
    private final Map<String, Entry.State> known = new LinkedHashMap<>();

    Endings(ConfigObserver observer) {
        this.observer = observer;
    }

    void report(Entry ended) {
        if (!note(ended)) {
            return;
        }
        CommitId commit = new CommitId(RecordIds.id(ended.getCommit()));
        if (ended.getState() == Entry.State.TAKEN_BACK) {
            LOG.info("Commit {} on branch {} was rolled back: {}", commit, ended.getBranch(), ended.getReason());
        }
        observer.deadlineEnded(ended.getBranch(), commit, ended.getState() == Entry.State.CONFIRMED);
    }

    /** Returns whether this process has seen a record end as confirmed, whatever the store says by now. */
    synchronized boolean wasConfirmed(Entry entry) {
        return known.get(entry.getTransaction()) == Entry.State.CONFIRMED;
    }

    private synchronized boolean note(Entry ended) {
        boolean isNew = known.remove(ended.getTransaction()) == null;
        known.put(ended.getTransaction(), ended.getState());
        if (known.size() > KNOWN_MAX) {
            known.remove(known.keySet().iterator().next());
        }
        return isNew;
    }
}
