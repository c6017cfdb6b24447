package io.revtree.server.message;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.service.FirstChanges;
import io.revtree.service.bind.Adapter;
import io.revtree.service.bind.Member;
import io.revtree.service.bind.RecordType;
import io.revtree.service.request.RequestException;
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
    private static Duration duration(String name, com.google.protobuf.Duration time) {
        if (time.getSeconds() < -SECONDS_MAX || time.getSeconds() > SECONDS_MAX) {
            throw RequestException.malformed("the field " + name + " is not a valid duration; give at most a day");
        }
        return Duration.ofSeconds(time.getSeconds(), time.getNanos());
    }

    /** Returns the record that the fields of a request stand for. A field that its message does not declare is unset. */
    public static <R> R read(Class<R> type, Message request) {
        return RecordType.create(type, member -> {
            FieldDescriptor field = request.getDescriptorForType().findFieldByName(member.field());
            boolean isSet = field != null && (field.isRepeated() || request.hasField(field));
            return isSet ? given(member, request.getField(field)) : unset(member);
        });
    }

    private static @Nullable Object given(Member member, Object value) {
        if (member.has(Adapter.PAGE_LIMIT)) {
            return limit((Integer) value);
        } else if (value instanceof Number number && number.longValue() < 0) {
            throw RequestException.malformed("the field " + member.field() + " must not be negative");
        } else if (value instanceof com.google.protobuf.Duration time) {
            return duration(member.name(), time);
        }
        return value instanceof String text ? member.parse(member.raw(), text) : value;
    }

    private static @Nullable Object unset(Member member) {
        if (member.has(Adapter.REQUIRED)) {
            throw RequestException.malformed("the field " + member.field() + " is missing");
        } else if (member.has(Adapter.PAGE_LIMIT)) {
            return ITEMS;
        } else if (member.has(Adapter.CHANGE_LIMIT)) {
            return FirstChanges.STANDARD_MAX;
        } else if (member.raw() == boolean.class) {
            return false;
        } else if (member.raw().isPrimitive()) {
            return member.defaultNumber();
        }
        return member.raw() == List.class ? List.of() : member.otherwise();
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
