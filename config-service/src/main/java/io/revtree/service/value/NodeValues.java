package io.revtree.service.value;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Access to the values of a node by their field paths. A path that does not fit is a {@link RequestException}, since clients take the
 * path of any other fault for that of a node.
 */
public final class NodeValues {

    private NodeValues() {}

    /** Returns a node as the value from which field paths lead. */
    public static NestedValue of(Schema schema, Message node) {
        return Bridge.valueOf(schema, node);
    }

    /** Parses a field path. */
    public static FieldPath path(String text) {
        return checked(() -> FieldPath.parse(text));
    }

    /** Returns the value at a path among the own fields of a node, which may be unset. */
    public static NestedValue own(NestedValue node, FieldPath field) {
        return checked(() -> node.refusingChildren(field).at(field));
    }

    /**
     * Returns a value for a reader. A field without presence has its default.
     *
     * @param path the path of the node, for the error
     * @throws NodeNotFoundException if the value is unset
     */
    public static NestedValue present(String path, NestedValue node, FieldPath field) {
        NestedValue value = own(node, field).orDefault();
        if (value.value() == null) {
            throw new NodeNotFoundException(path, field + " is not set");
        }
        return value;
    }

    /** Returns the place at a path among the own fields of a node, to give it a value. */
    public static NestedValue toEdit(NestedValue node, FieldPath field) {
        if (field.steps().isEmpty()) {
            throw RequestException.malformed("the field is empty; leave it out to name the whole node");
        }
        return checked(() -> editable(node.refusingChildren(field).toEdit(field)));
    }

    /**
     * Returns the update that gives one place a value.
     *
     * @param value the value in protobuf's JSON mapping; null clears a field, and removes an entry or an element
     * @throws io.revtree.internal.proto.json.InvalidJsonException if the value does not fit the place
     */
    public static MaskedValues with(NestedValue node, FieldPath field, @Nullable JsonSource value) {
        NestedValue place = toEdit(node, field);
        return MaskedValues.of(place, value == null ? null : place.read(value));
    }

    /** Returns the fields from a node to a place if only plain sub-messages lead there, and otherwise none. */
    public static List<FieldDescriptor> plainFields(NestedValue place) {
        List<FieldDescriptor> fields = new ArrayList<>(2);
        NestedValue part = place;
        for (NestedValue above = part.above(); above != null; part = above, above = part.above()) {
            Descriptor owner = above.messageType();
            FieldDescriptor field = part.field();
            if (field == null || owner == null || !JsonCodec.hasFieldsAsMembers(owner)) {
                return List.of();
            }
            fields.add(0, field);
        }
        return Collections.unmodifiableList(fields);
    }

    /** Refuses a field that the schema does not have, which an update keeps as it is stored. */
    static NestedValue editable(NestedValue place) {
        if (place.field() == null && place.messageType() == null) {
            throw RequestException.unfit(place.path() + ": the schema does not have this field; add it there first");
        }
        return place;
    }

    /** Runs a use of field paths, and turns its faults into refusals of the request. */
    public static <T> T checked(Supplier<T> use) {
        try {
            return use.get();
        } catch (InvalidPathException e) {
            RequestException refusal = RequestException.unfit(
                    RequestException.problemIn(String.valueOf(e.getMessage()), NestedValue.NODE_NAME));
            refusal.initCause(e.getCause());
            throw refusal;
        }
    }
}
