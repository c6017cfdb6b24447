package io.revtree.service.notify;

import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.internal.bridge.EventRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The commits along the first parents of the served branch. A position is the id and the sequence of one. */
record CommitEvents(ConfigRoot root, EventRecords records, Region paths) implements EventSource {

    private static final int READ_AT_ONCE = 256;

    @Override
    public Map<String, Long> present() {
        return at(root.refresh().commit());
    }

    @Override
    public List<Advance> after(Map<String, Long> position) {
        Commit head = root.refresh().commit();
        long sequence = position.values().stream().findAny().orElse(Long.MAX_VALUE);
        if (sequence >= head.sequence()) {
            return position.equals(at(head)) ? List.of() : List.of(gap(position, at(head), head));
        }
        List<Advance> steps = new ArrayList<>();
        Map<String, Long> last = position;
        for (Commit commit : records.commitsAfter(sequence, head, READ_AT_ONCE)) {
            String parent = commit.parents().get(0).toString();
            if (!last.containsKey(parent)) {
                steps.add(gap(last, Map.of(parent, commit.sequence() - 1), commit));
            }
            last = at(commit);
            steps.add(new Advance(commit.id().toString(), last, () -> event(parent, commit)));
        }
        return steps;
    }

    private static Map<String, Long> at(Commit commit) {
        return Map.of(commit.id().toString(), commit.sequence());
    }

    private static Advance gap(Map<String, Long> from, Map<String, Long> to, Commit next) {
        return Advance.gap(
                EventKind.COMMIT,
                to + " after " + from,
                to,
                next.time(),
                "commits were pruned, or the branch was replaced");
    }

    private @Nullable Notification event(String parent, Commit commit) {
        String id = commit.id().toString();
        Notification event = new Notification("commit", commit.time(), "Commit on " + root.name(), "/commit/" + id)
                .with("branch", root.name())
                .with("commit", id)
                .with("author", commit.author())
                .with("title", commit.message());
        return ChangeCounter.describe(root, parent, id, paths, event) ? event : null;
    }
}
