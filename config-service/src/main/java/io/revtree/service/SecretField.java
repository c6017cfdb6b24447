package io.revtree.service;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.value.NodeValues;
import java.util.Objects;

/** The type of a field that a value is sealed for. */
public final class SecretField {

    private SecretField() {}

    /** Returns whether a field that {@link TreeHead#seal} accepts has bytes, and not a string. */
    public static boolean isBytes(TreeState state, String path, FieldPath field) {
        Message node = state.exists(path)
                ? state.get(path, 0)
                : DynamicMessage.getDefaultInstance(state.place(path).type());
        NestedValue place = NodeValues.of(state.schema(), node).toEditWithNewElements(field);
        Descriptor wrapper = place.messageType();
        return wrapper == null
                ? Objects.requireNonNull(place.field()).getType() == FieldDescriptor.Type.BYTES
                : wrapper.getFullName().equals("google.protobuf.BytesValue");
    }
}
