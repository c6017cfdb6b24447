package io.revtree.server.message;

import com.google.protobuf.Message;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Readers of the fields of requests, in which an empty text and a zero mean unset. */
public final class RequestFields {

    private static final int ITEMS = 100;
    private static final int ITEMS_MAX = 1_000;

    /** The bound of {@code google.protobuf.Duration}: 10,000 years. */
    private static final long SECONDS_MAX = 315_576_000_000L;

    private RequestFields() {}

    public static @Nullable String optional(String value) {
        return value.isEmpty() ? null : value;
    }

    public static String required(String name, String value) {
        if (value.isEmpty()) {
            throw RequestException.malformed("the field " + name + " is missing");
        }
        return value;
    }

    public static int depth(int depth) {
        if (depth < -1) {
            throw RequestException.malformed("the field depth is a number of levels, or -1 for all, not " + depth);
        }
        return depth;
    }

    /** Returns the time in a field. */
    public static Duration duration(String name, com.google.protobuf.Duration time) {
        if (time.getSeconds() < -SECONDS_MAX || time.getSeconds() > SECONDS_MAX) {
            throw RequestException.malformed("the field " + name + " is not a valid duration; give at most a day");
        }
        return Duration.ofSeconds(time.getSeconds(), time.getNanos());
    }

    /** Returns the deadline in the fields {@code confirm_within} and {@code confirm_when_applied}; null if they are unset. */
    public static @Nullable Deadline deadline(boolean hasTime, com.google.protobuf.Duration within, String reconciler) {
        return WriteOptions.deadlineOf(hasTime ? duration("confirm_within", within) : null, optional(reconciler));
    }

    /** Returns how many items a page has. */
    public static int limit(int limit) {
        if (limit < 0 || limit > ITEMS_MAX) {
            throw RequestException.malformed("the field limit is 1 to " + ITEMS_MAX + ", not " + limit);
        }
        return limit == 0 ? ITEMS : limit;
    }

    /** Refuses the fields of a newer client, as HTTP refuses unknown parameters: one of them may be a condition. */
    public static void refuseUnknown(Message request) {
        Set<Integer> unknown = request.getUnknownFields().asMap().keySet();
        if (!unknown.isEmpty()) {
            throw RequestException.malformed(request.getDescriptorForType().getFullName() + " has no field "
                    + unknown.iterator().next() + " in this server; leave it unset, or upgrade the server");
        }
        for (Object value : request.getAllFields().values()) {
            if (value instanceof List<?> items) {
                items.stream().filter(Message.class::isInstance).forEach(item -> refuseUnknown((Message) item));
            }
        }
    }
}
