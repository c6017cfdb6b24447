package io.revtree.protovalidate;

import build.buf.validate.FieldRules;
import build.buf.validate.Ignore;
import build.buf.validate.MessageRules;
import build.buf.validate.OneofRules;
import build.buf.validate.PredefinedRules;
import build.buf.validate.Rule;
import build.buf.validate.ValidateProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reader of the rules on messages, oneofs and fields. It finds them by the numbers of their options, since a stored
 * schema can lack the declarations. Its methods throw {@link Unenforceable} for rules that it does not understand.
 */
final class RuleAnnotations {

    private static final int OPTION = ValidateProto.FIELD_FIELD_NUMBER;

    private static final FieldAnnotation IGNORED = FieldAnnotation.of(
            FieldRules.newBuilder().setIgnore(Ignore.IGNORE_ALWAYS).build());

    private final BareTypes types;
    private final @Nullable Descriptor pgv;

    RuleAnnotations(BareTypes types) {
        this.types = types;
        this.pgv = types.find(PgvRules.TYPE);
    }

    MessageRules of(Descriptor type) {
        MessageRules rules = (MessageRules) parse(types.message(type, OPTION), MessageRules.getDefaultInstance());
        refuseUnknown(rules);
        rules.getCelList().forEach(RuleAnnotations::refuseUnknown);
        rules.getOneofList().forEach(RuleAnnotations::refuseUnknown);
        return rules;
    }

    boolean isRequired(OneofDescriptor oneof) {
        OneofRules rules = (OneofRules) parse(types.message(oneof, OPTION), OneofRules.getDefaultInstance());
        refuseUnknown(rules);
        return rules.getRequired()
                || (pgv != null && types.flag(oneof, PgvRules.OPTION) && !isDisabled(oneof.getContainingType()));
    }

    /** Returns the rules of a field: none, those of one dialect, or those of both, which then both hold. */
    List<FieldAnnotation> of(FieldDescriptor field) {
        List<FieldAnnotation> all = new ArrayList<>();
        ByteString current = types.message(field, OPTION);
        if (current != null) {
            all.add(FieldAnnotation.of((FieldRules) parse(current, FieldRules.getDefaultInstance())));
        }
        if (isDisabled(field.getContainingType())) {
            return all.isEmpty() ? List.of(IGNORED) : all;
        }
        ByteString old = types.message(field, PgvRules.OPTION);
        if (old != null) {
            if (pgv == null) {
                throw new Unenforceable(
                        "the schema lacks the types of (validate.rules); import validate/validate.proto");
            }
            all.add(PgvRules.translate(parse(old, DynamicMessage.getDefaultInstance(pgv)), field));
        }
        return all;
    }

    /** Returns the expressions of a predefined rule, which is an extension of a message such as {@code StringRules}. */
    List<Rule> ofPredefined(FieldDescriptor extension) {
        ByteString option = types.message(extension, ValidateProto.PREDEFINED_FIELD_NUMBER);
        PredefinedRules rules = (PredefinedRules) parse(option, PredefinedRules.getDefaultInstance());
        refuseUnknown(rules);
        return rules.getCelList();
    }

    private boolean isDisabled(Descriptor type) {
        return pgv != null && (types.flag(type, PgvRules.OPTION) || types.flag(type, PgvRules.IGNORED));
    }

    private static Message parse(@Nullable ByteString bytes, Message empty) {
        try {
            return bytes == null
                    ? empty
                    : empty.newBuilderForType().mergeFrom(bytes).buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw new Unenforceable("its option is not a "
                    + empty.getDescriptorForType().getFullName() + "; give other options other numbers");
        }
    }

    static void refuseUnknown(Message rules) {
        Set<Integer> numbers = rules.getUnknownFields().asMap().keySet();
        if (!numbers.isEmpty()) {
            throw new Unenforceable("this release does not know the rule with number %s in %s; remove it, or upgrade"
                    .formatted(
                            numbers.iterator().next(),
                            rules.getDescriptorForType().getFullName()));
        }
    }
}
