package io.revtree.service.notify;

import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.bridge.EventRecords;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rollbacks of commits with a deadline, on all branches. A position is the serial number of an ended deadline. */
record RollbackEvents(ConfigRoot root, EventRecords records, Region paths) implements EventSource {

    @Override
    public Map<String, Long> present() {
        return Map.of(EndedRecords.ENDED, read().last());
    }

    @Override
    public List<Advance> after(Map<String, Long> position) {
        Map<String, Long> next = new HashMap<>(position);
        return read().after(next, records.clock().instant(), entry -> {
            next.put(EndedRecords.ENDED, entry.getEnded());
            return List.of(new Advance(entry.getTransaction(), next, () -> event(entry)));
        });
    }

    private EndedRecords<Entry> read() {
        return new EndedRecords<>(EventKind.ROLLBACK, records.deadlines(), Entry::getEnded);
    }

    /** The error of the failed target stays out, since a driver may print values. */
    private @Nullable Notification event(Entry entry) {
        if (entry.getState() != Entry.State.TAKEN_BACK) {
            return null;
        }
        String commit = Notification.hex(entry.getCommit());
        String route = "/commit/" + commit
                + (entry.getBranch().equals(root.name())
                        ? ""
                        : "?branch=" + URLEncoder.encode(entry.getBranch(), StandardCharsets.UTF_8));
        Notification event = new Notification(
                        "rollback", records.clock().instant(), "Rollback on " + entry.getBranch(), route)
                .with("branch", entry.getBranch())
                .with("commit", commit)
                .with("author", entry.getAuthor())
                .with("title", entry.getSubject())
                .with(
                        "reason",
                        entry.getReason()
                                + (entry.getFailedTarget().isEmpty() ? "" : " at " + entry.getFailedTarget()));
        return ChangeCounter.describe(root, Notification.hex(entry.getHead()), commit, paths, event) ? event : null;
    }
}
