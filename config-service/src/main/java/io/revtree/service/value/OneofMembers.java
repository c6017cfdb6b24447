package io.revtree.service.value;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import java.util.HashMap;
import java.util.Map;

/** The members of oneofs to which one edit gives values. */
public final class OneofMembers {

    /** The member that each oneof got, by the pointer of its message and its name. */
    private final Map<String, String> oneofs = new HashMap<>();

    /** Notes a place, and refuses a second member of a oneof, which would displace the first. */
    public void add(String written, NestedValue place) {
        NestedValue part = place;
        for (NestedValue above = part.above(); above != null; part = above, above = part.above()) {
            FieldDescriptor field = part.field();
            OneofDescriptor oneof = field == null ? null : field.getRealContainingOneof();
            if (field != null && oneof != null) {
                String other = oneofs.put(above.pointer() + "/" + oneof.getName(), field.getName());
                if (other != null && !other.equals(field.getName())) {
                    throw RequestException.unfit(
                            written + ": is set together with " + other + "; only one of the two can be set");
                }
            }
        }
    }
}
