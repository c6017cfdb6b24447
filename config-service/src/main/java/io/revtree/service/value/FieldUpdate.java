package io.revtree.service.value;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import java.util.List;

/**
 * New values for some fields of a message.
 *
 * @param message the new values
 * @param mask the proto paths of the fields to change; a field in the mask that the message does not set is cleared
 */
public record FieldUpdate(Message message, FieldMask mask) {

    /** Returns the update of the fields with the given paths. */
    public static FieldUpdate of(Message message, List<String> paths) {
        return new FieldUpdate(
                message, FieldMask.newBuilder().addAllPaths(paths).build());
    }
}
