package io.revtree.protovalidate;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToLongFunction;

/**
 * A message that is being checked.
 *
 * @param message its own fields
 * @param place its position in the node
 * @param childFields the fields whose values are nodes, and so are not in {@code message}; none inside a node
 * @param children returns the number of children in such a field, by the field's number
 * @param spareSteps the steps that are left for {@link StepLimit}
 */
record Subject(
        Message message,
        LazyFieldPath place,
        Set<FieldDescriptor> childFields,
        IntToLongFunction children,
        AtomicLong spareSteps) {

    /** Returns a message inside this one. */
    Subject inner(Message value, LazyFieldPath there) {
        return new Subject(value, there, Set.of(), number -> 0, spareSteps);
    }

    long count(FieldDescriptor childField) {
        return children.applyAsLong(childField.getNumber());
    }

    /** Returns whether a field would be set in the whole message. */
    boolean has(FieldDescriptor field) {
        if (childFields.contains(field)) {
            return count(field) > 0;
        }
        return field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field);
    }
}
