package io.revtree.internal.proto.value;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.FieldPath;
import io.revtree.internal.proto.json.Misspelling;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The fields of a message, by their proto names. A field that the schema does not have is named by its number. */
final class MessageFields extends Parts {

    private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,8}");

    private final Message message;
    private final int anyDepth;
    private final String typeUrl;
    private final Function<Message, Object> wrap;

    /**
     * Creates the parts of a message, or of the Any that holds it.
     *
     * @param typeUrl the URL in the Any; empty without one
     * @param wrap returns the new whole value for a changed message
     */
    MessageFields(NestedValue whole, Message message, int anyDepth, String typeUrl, Function<Message, Object> wrap) {
        super(whole);
        this.message = message;
        this.anyDepth = anyDepth;
        this.typeUrl = typeUrl;
        this.wrap = wrap;
    }

    @Override
    List<NestedValue> find() {
        List<NestedValue> all = new ArrayList<>();
        message.getAllFields().forEach((field, value) -> {
            if (!field.isExtension()) {
                all.add(new NestedValue(this, field.getName(), field, value));
            }
        });
        message.getUnknownFields().asMap().keySet().forEach(number -> all.add(unknown(number)));
        return List.copyOf(all);
    }

    private NestedValue unknown(int number) {
        UnknownFieldSet unknown = message.getUnknownFields();
        return new NestedValue(
                this,
                Integer.toString(number),
                null,
                unknown.hasField(number) ? new UnknownField(number, unknown.getField(number)) : null);
    }

    @Override
    NestedValue take(Deque<FieldPath.Step> steps) {
        String name = member(steps.pop(), "one of its fields");
        FieldDescriptor field = whole.types.codec().field(message.getDescriptorForType(), name);
        if (field != null) {
            boolean isSet = field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field);
            return new NestedValue(this, field.getName(), field, isSet ? message.getField(field) : null);
        }
        if (NUMBER.matcher(name).matches() && message.getUnknownFields().hasField(Integer.parseInt(name))) {
            return unknown(Integer.parseInt(name));
        }
        throw whole.refusal(Misspelling.noField(message.getDescriptorForType(), name));
    }

    @Override
    FieldPath.Step step(Object key) {
        return new FieldPath.Name((String) key);
    }

    @Override
    Object with(Object key, @Nullable Object part) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName((String) key);
        if (field != null) {
            return wrap.apply(withField(message, field, part));
        }
        int number = Integer.parseInt((String) key);
        UnknownFieldSet.Builder unknown =
                UnknownFieldSet.newBuilder(message.getUnknownFields()).clearField(number);
        if (part instanceof UnknownFieldSet.Field values) {
            unknown.addField(number, values);
        } else if (part != null) {
            throw whole.refusal("the schema does not have field " + number + "; add it, or clear the field");
        }
        return wrap.apply(message.toBuilder().setUnknownFields(unknown.build()).buildPartial());
    }

    @Override
    String form() {
        return "message " + typeUrl;
    }

    @Override
    int anyDepthOfParts() {
        return anyDepth == 0 ? 0 : anyDepth + 1;
    }
}
