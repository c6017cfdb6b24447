package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import io.revtree.status.DeadlineStatus;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writer of the JSON of commits that have a deadline. It writes no member that is null. */
public final class DeadlineJson {

    private DeadlineJson() {}

    /**
     * Writes the state of a commit as an object. Its member {@code left} has seconds, rounded up to milliseconds, so that it is zero only
     * when the time is over.
     *
     * @param out the writer, before a value
     * @param status the state
     * @throws IOException if the writer fails
     */
    public static void status(JsonWriter out, DeadlineStatus status) throws IOException {
        members(out.beginObject(), status);
        out.endObject();
    }

    /**
     * Writes the members of {@link #status}.
     *
     * @param out the writer, in an object
     * @param status the state
     * @throws IOException if the writer fails
     */
    public static void members(JsonWriter out, DeadlineStatus status) throws IOException {
        text(out, "commit", status.commit());
        text(out, "branch", status.branch());
        text(out, "author", status.author());
        text(out, "subject", status.subject());
        text(out, "state", status.state());
        text(out, "deadline", status.deadline());
        out.name("left")
                .value(BigDecimal.valueOf(status.left().plusNanos(999_999).toMillis(), 3));
        out.name("overdue").value(status.isOverdue());
        text(out, "reconciler", status.reconciler());
        text(out, "reason", status.reason());
        text(out, "result", status.result());
        text(out, "problem", status.problem());
    }

    /**
     * Writes an object with the states of commits as its member {@code items}.
     *
     * @param out the writer, before a value
     * @param all the states
     * @throws IOException if the writer fails
     */
    public static void list(JsonWriter out, List<DeadlineStatus> all) throws IOException {
        array(out.beginObject().name("items"), all);
        out.endObject();
    }

    /**
     * Writes the states of commits as an array.
     *
     * @param out the writer, before a value
     * @param all the states
     * @throws IOException if the writer fails
     */
    public static void array(JsonWriter out, List<DeadlineStatus> all) throws IOException {
        out.beginArray();
        for (DeadlineStatus status : all) {
            status(out, status);
        }
        out.endArray();
    }

    private static void text(JsonWriter out, String name, @Nullable Object value) throws IOException {
        if (value != null) {
            out.name(name).value(value.toString());
        }
    }
}
