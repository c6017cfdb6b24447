package io.revtree.internal.proto.wire;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The wire format of one message type: everything needed to read, normalize and compare its messages. There are two
 * shapes for a type, because a field can be a child in a node, but is plain data in a message inside a node. Created by
 * {@link Shapes}. Thread-safe.
 */
public final class MessageShape {

    /** The shape of a message whose type is not known. */
    static final MessageShape UNKNOWN = new MessageShape("an unknown message", 0, false);

    private static final int DENSE_MAX = 1024;

    private final String fullName;
    private final @Nullable FieldShape[] dense;
    private final Map<Integer, FieldShape> sparse = new HashMap<>();
    private final List<FieldShape> fields = new ArrayList<>();
    private final boolean atomic;
    private boolean guarded;

    MessageShape(String fullName, int numberMax, boolean atomic) {
        this.fullName = fullName;
        this.atomic = atomic;
        this.dense = new FieldShape[Math.min(numberMax, DENSE_MAX) + 1];
    }

    void add(FieldShape field) {
        fields.add(field);
        if (field.number < dense.length) {
            dense[field.number] = field;
        } else {
            sparse.put(field.number, field);
        }
    }

    void guard() {
        guarded = true;
    }

    /** Returns the full name of the message type. */
    public String fullName() {
        return fullName;
    }

    /** Returns the role of the field with a number, or null if there is no such field. */
    public @Nullable FieldRole role(int number) {
        FieldShape field = field(number);
        return field == null ? null : field.role;
    }

    /** Returns the fields in the order of their declaration. */
    Collection<FieldShape> fields() {
        return Collections.unmodifiableList(fields);
    }

    @Nullable
    FieldShape field(int number) {
        if (number < dense.length) {
            return dense[number];
        }
        return sparse.isEmpty() ? null : sparse.get(number);
    }

    /** Returns the field with a number, which must exist. */
    FieldShape known(int number) {
        return Objects.requireNonNull(field(number), fullName);
    }

    @Nullable
    FieldShape field(String name) {
        for (FieldShape field : fields) {
            if (field.name.equals(name)) {
                return field;
            }
        }
        return null;
    }

    /** Returns whether two different changes of such a message, inside a node, conflict as a whole. */
    boolean isAtomic() {
        return atomic;
    }

    /** Returns whether this message, or one inside it, has a READ_ONLY field. */
    boolean isGuarded() {
        return guarded;
    }
}
