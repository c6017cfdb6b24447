package io.revtree.protovalidate;

import build.buf.validate.FieldRules;
import build.buf.validate.Ignore;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Translation of {@code (validate.rules)}, the annotation of protoc-gen-validate (PGV), to protovalidate. It goes by
 * name, because equal numbers mean different rules in the two.
 */
final class PgvRules {

    /** Number of {@code rules} on a field, of {@code required} on a oneof, and of {@code disabled} on a message. */
    static final int OPTION = 1071;

    /** Number of {@code ignored} on a message. */
    static final int IGNORED = 1072;

    static final String TYPE = "validate.FieldRules";

    /** The meaning of {@code strict: false}. It allows the empty text, which protovalidate refuses. */
    private static final String LOOSE_HEADER = "^[^\\x00\\n\\r]*$";

    private final FieldRules.Builder rules = FieldRules.newBuilder();
    private boolean skipsEmpty;
    private boolean skipsContent;

    private PgvRules(Message old) {
        RuleAnnotations.refuseUnknown(old);
        old.getAllFields().forEach((kind, value) -> {
            if (kind.getName().equals("message")) {
                addAll((Message) value, null);
            } else {
                FieldDescriptor same = counterpart(kind, FieldRules.getDescriptor());
                Message.Builder typed = rules.newBuilderForField(same);
                addAll((Message) value, typed);
                // PGV takes any.required on every message, and Envoy relies on that.
                if (!typed.getAllFields().isEmpty()) {
                    rules.setField(same, typed.build());
                }
            }
        });
        if (rules.getString().getEmail()) {
            rules.getStringBuilder().clearEmail();
            rules.addAllCel(PgvEmail.RULES);
        }
        if (rules.getString().hasWellKnownRegex()
                && rules.getString().hasStrict()
                && !rules.getString().getStrict()) {
            if (rules.getString().hasPattern()) {
                throw new Unenforceable("(validate.rules) has both well_known_regex and pattern; remove one");
            }
            rules.getStringBuilder().clearWellKnownRegex().clearStrict().setPattern(LOOSE_HEADER);
        }
    }

    /** Returns the rules of a field, given as a message of {@link #TYPE}. */
    static FieldAnnotation translate(Message old, FieldDescriptor field) {
        PgvRules translated = new PgvRules(old);
        if (field.getContainingOneof() != null || field.isRepeated()) {
            // PGV asks for a message only once its case of the oneof is chosen, or its element exists.
            // An optional field of proto3 is a oneof of its own.
            translated.rules.clearRequired();
        }
        return new FieldAnnotation(translated.rules.build(), translated.skipsEmpty, translated.skipsContent);
    }

    /** Translates the rules of one type into {@code typed}, which is null for those of messages. */
    private void addAll(Message old, Message.@Nullable Builder typed) {
        RuleAnnotations.refuseUnknown(old);
        old.getAllFields().forEach((rule, value) -> {
            boolean isOn = Boolean.TRUE.equals(value);
            switch (rule.getName()) {
                case "required" -> rules.setRequired(rules.getRequired() || isOn);
                case "skip" -> skipsContent = isOn;
                case "ignore_empty" -> skipsEmpty = isOn;
                case "no_sparse" -> {
                    if (isOn) {
                        throw new Unenforceable("no_sparse has no counterpart in protovalidate; remove it");
                    }
                }
                default -> {
                    if (typed == null) {
                        throw noCounterpart(rule);
                    }
                    copy(rule, value, typed);
                }
            }
        });
    }

    private static void copy(FieldDescriptor rule, Object value, Message.Builder typed) {
        FieldDescriptor same = counterpart(rule, typed.getDescriptorForType());
        if (value instanceof List<?> values) {
            values.forEach(each -> typed.addRepeatedField(same, converted(each, same, typed)));
        } else {
            typed.setField(same, converted(value, same, typed));
        }
    }

    private static Object converted(Object value, FieldDescriptor same, Message.Builder typed) {
        if (value instanceof EnumValueDescriptor known) {
            EnumValueDescriptor found = same.getEnumType().findValueByName("KNOWN_REGEX_" + known.getName());
            return found == null ? same.getDefaultValue() : found;
        }
        if (!(value instanceof Message message)) {
            return value;
        }
        if (!message.getDescriptorForType().getFullName().equals(TYPE)) {
            return typed.newBuilderForField(same).mergeFrom(message).build();
        }
        PgvRules element = new PgvRules(message);
        if (element.skipsContent) {
            element.rules.setIgnore(Ignore.IGNORE_ALWAYS);
        } else if (element.skipsEmpty) {
            element.rules.setIgnore(Ignore.IGNORE_IF_ZERO_VALUE);
        }
        return element.rules.clearRequired().build();
    }

    private static FieldDescriptor counterpart(FieldDescriptor rule, Descriptor rules) {
        FieldDescriptor same = rules.findFieldByName(rule.getName());
        if (same == null || same.getType() != rule.getType() || same.isRepeated() != rule.isRepeated()) {
            throw noCounterpart(rule);
        }
        return same;
    }

    private static Unenforceable noCounterpart(FieldDescriptor rule) {
        return new Unenforceable(rule.getFullName() + " has no counterpart in protovalidate; remove it");
    }
}
