package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import io.revtree.service.Mark;
import io.revtree.status.Arrival;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.TargetStatus;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writer of the JSON of reconcilers and their targets. Each method writes members into an open object, and none that is null. */
public final class ReconcilerJson {

    private ReconcilerJson() {}

    /**
     * Writes the members of a reconciler.
     *
     * @param out the writer
     * @param status its status
     * @throws IOException if the writer fails
     */
    public static void status(JsonWriter out, ReconcilerStatus status) throws IOException {
        out.name("name").value(status.name());
        out.name("pattern").value(status.pattern());
        out.name("branch").value(status.branch());
        text(out, "commit", status.commit());
        out.name("targets").value(status.targets());
        out.name("applied").value(status.applied());
        out.name("due").value(status.due());
        out.name("failing").value(status.failing());
        out.name("drifted").value(status.drifted());
        out.name("arrived").value(status.hasArrived());
        text(out, "oldest_due", status.oldestDue());
        text(out, "paused", status.paused());
        text(out, "instance", status.instance());
        text(out, "last_seen", status.lastSeen());
        text(out, "problem", status.problem());
    }

    /**
     * Writes the members of a target.
     *
     * @param out the writer
     * @param target its status
     * @throws IOException if the writer fails
     */
    public static void target(JsonWriter out, TargetStatus target) throws IOException {
        out.name("path").value(target.path());
        out.name("state").value(target.state().name());
        out.name("removed").value(target.isRemoved());
        text(out, "applied_commit", target.appliedCommit());
        text(out, "applied_at", target.appliedAt());
        text(out, "due_since", target.dueSince());
        out.name("attempts").value(target.attempts());
        text(out, "error", target.error());
        text(out, "next_try", target.nextTry());
        text(out, "last_attempt", target.lastAttempt());
    }

    /**
     * Writes the members of the arrival of a commit.
     *
     * @param out the writer
     * @param arrival the arrival
     * @throws IOException if the writer fails
     */
    public static void arrival(JsonWriter out, Arrival arrival) throws IOException {
        text(out, "commit", arrival.commit());
        out.name("on_branch").value(arrival.isOnBranch());
        out.name("targets").value(arrival.targets());
        out.name("waiting").value(arrival.waiting());
        out.name("failing").value(arrival.failing());
        out.name("complete").value(arrival.isComplete());
        text(out, "taken_back_by", arrival.takenBackBy());
    }

    /**
     * Writes the member {@code marks}.
     *
     * @param out the writer
     * @param marks the marks of one reconciler
     * @throws IOException if the writer fails
     */
    public static void marks(JsonWriter out, List<Mark> marks) throws IOException {
        out.name("marks").beginArray();
        for (Mark mark : marks) {
            out.beginObject();
            out.name("path").value(mark.path());
            out.name("due").value(mark.due());
            out.name("failing").value(mark.failing());
            out.name("drifted").value(mark.drifted());
            out.name("exact").value(mark.isExact());
            Mark.Target target = mark.target();
            if (target != null) {
                out.name("target").value(target.path());
                out.name("state").value(target.state().name());
                text(out, "error", target.error());
            }
            out.endObject();
        }
        out.endArray();
    }

    private static void text(JsonWriter out, String name, @Nullable Object value) throws IOException {
        if (value != null) {
            out.name(name).value(value.toString());
        }
    }
}
