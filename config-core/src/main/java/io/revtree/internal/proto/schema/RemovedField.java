package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.Descriptor;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A field whose number a migration has freed.
 *
 * @param message the full name of the message that had it
 * @param isSecret whether its values were secrets, or could hold some
 * @param isMoved whether they are in another field now, so that a program must not read this one as unset
 */
public record RemovedField(String message, int number, String name, boolean isSecret, boolean isMoved) {

    static final Comparator<RemovedField> ORDER =
            Comparator.comparing(RemovedField::message).thenComparingInt(RemovedField::number);

    /** Returns this field in each successor of its message. Without one it stays as it is, since the message may come back. */
    public Stream<RemovedField> in(Map<String, Set<Descriptor>> successors) {
        Set<Descriptor> types = successors.get(message);
        return types == null
                ? Stream.of(this)
                : types.stream().map(type -> new RemovedField(type.getFullName(), number, name, isSecret, isMoved));
    }

    /** Returns the full name. */
    @Override
    public String toString() {
        return message + "." + name;
    }
}
