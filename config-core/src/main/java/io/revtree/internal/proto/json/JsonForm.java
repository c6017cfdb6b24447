package io.revtree.internal.proto.json;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.function.Predicate;

/**
 * The differences of a text from protobuf's JSON mapping.
 *
 * @param isWhole whether to write null for a required field that is unset, and to obey {@code revtree.plain_spelling}, outside of an Any
 * @param isNative whether integers are numbers, and fields without presence are always there
 * @param isFile whether the outermost message has its {@link FileForm}
 * @param levels the levels of children that the message was read with, or -1 for all. A container below them is not known to be empty
 * @param holdsChildren tells the fields of a node that lead one level down
 */
record JsonForm(
        boolean isWhole, boolean isNative, boolean isFile, int levels, Predicate<FieldDescriptor> holdsChildren) {
    static final JsonForm STANDARD = new JsonForm(false, false, false, -1, field -> false);

    JsonForm whole(boolean whole) {
        return new JsonForm(whole && !isNative, isNative, isFile, levels, holdsChildren);
    }

    JsonForm file(boolean file) {
        return new JsonForm(isWhole, isNative, file, levels, holdsChildren);
    }
}
