package io.revtree.internal.proto.option;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Comparison of two versions of a rule on values. It knows bounds, lists of values and exemptions; any other edit may weaken. */
final class RuleStrength {

    /** The fields that exempt values from other rules. The {@code oneof} of a message does so for its unset fields. */
    private static final Set<String> EXEMPTIONS =
            Set.of("ignore", "ignore_empty", "skip", "skipped", "disabled", "strict", "oneof");

    private RuleStrength() {}

    /** Returns whether the newer version may accept a value that the older one refuses. Both have the same type. */
    static boolean weakens(Message was, Message now) {
        if (was.equals(now)) {
            return false;
        }
        return !was.getUnknownFields().equals(now.getUnknownFields())
                || (hasBound(was) && (mayExcludeRange(was) || mayExcludeRange(now)))
                || Stream.concat(was.getAllFields().keySet().stream(), now.getAllFields().keySet().stream())
                        .anyMatch(field -> weakens(
                                field,
                                was.getAllFields().get(field),
                                now.getAllFields().get(field)));
    }

    private static boolean weakens(FieldDescriptor field, @Nullable Object was, @Nullable Object now) {
        String name = field.isExtension() ? "" : field.getName();
        if (Objects.equals(was, now) || name.equals("example")) {
            return false;
        } else if (EXEMPTIONS.contains(name)) {
            return now != null || field.isRepeated();
        } else if (isRules(field)) {
            Message none = DynamicMessage.getDefaultInstance(field.getMessageType());
            return weakens(was == null ? none : (Message) was, now == null ? none : (Message) now);
        } else if (was == null || now == null) {
            return was != null;
        } else if (was instanceof List<?> older && now instanceof List<?> newer && !field.isExtension()) {
            return name.equals("in") ? !older.containsAll(newer) : !newer.containsAll(older);
        } else if (name.matches("lte?|max_.*")) {
            return !isAtMost(field, now, was);
        }
        return !(name.matches("gte?|min_.*") && isAtMost(field, was, now));
    }

    /** Returns whether a field holds further rules, and not a value such as a duration. */
    private static boolean isRules(FieldDescriptor field) {
        return !field.isRepeated()
                && SchemaTypes.isMessage(field)
                && field.getMessageType().getFile() == field.getContainingType().getFile();
    }

    private static boolean hasBound(Message rules) {
        return setFields(rules, "[gl]te?").findAny().isPresent();
    }

    /** Returns whether a lower bound may lie above an upper one, which allows the values outside of both. */
    private static boolean mayExcludeRange(Message rules) {
        return setFields(rules, "gte?")
                .anyMatch(lower -> setFields(rules, "lte?")
                        .anyMatch(upper -> !isAtMost(lower, rules.getField(lower), rules.getField(upper))));
    }

    private static Stream<FieldDescriptor> setFields(Message rules, String names) {
        return rules.getAllFields().keySet().stream()
                .filter(field -> !field.isExtension() && field.getName().matches(names));
    }

    /** Returns whether both values of a field are numbers, and the first is not the greater one. */
    private static boolean isAtMost(FieldDescriptor field, Object one, Object other) {
        return one instanceof Number first
                && other instanceof Number second
                && switch (field.getType()) {
                    case FLOAT, DOUBLE -> first.doubleValue() <= second.doubleValue();
                    case UINT32, FIXED32, UINT64, FIXED64 ->
                        Long.compareUnsigned(first.longValue(), second.longValue()) <= 0;
                    default -> first.longValue() <= second.longValue();
                };
    }
}
