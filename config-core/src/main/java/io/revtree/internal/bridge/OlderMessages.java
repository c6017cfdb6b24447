package io.revtree.internal.bridge;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.Schema;
import io.revtree.internal.proto.evolution.MissingFields;
import io.revtree.internal.proto.schema.RemovedValues;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.proto.wire.FieldRole;
import io.revtree.internal.proto.wire.Shapes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts messages of a schema from before a migration, also in a client, which does not get the migrations. Not thread-safe. */
public final class OlderMessages {

    private final RemovedValues removed;
    private final Shapes shapes = new Shapes(field -> FieldRole.OWN, type -> false);

    private OlderMessages(RemovedValues removed) {
        this.removed = removed;
    }

    /** Returns the conversion between two schemas; null if the newer one has all fields of the older one. */
    public static @Nullable OlderMessages between(Schema older, Schema newer) {
        RemovedValues removed = MissingFields.valuesOf(Bridge.CORE.compiled(older), Bridge.CORE.compiled(newer));
        return removed == null ? null : new OlderMessages(removed);
    }

    /** Returns a message with its newer type; null if the two types contradict each other. */
    public @Nullable Message converted(Message older, Descriptor type) {
        try {
            return DynamicMessage.newBuilder(type)
                    .mergeFrom(removed.without(type, older.toByteArray(), new ArrayList<>()))
                    .buildPartial();
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    /** Returns whether a message has a value in a removed field that an earlier version of it lacks. The type is the newer one. */
    public boolean setsRemovedField(Message older, @Nullable Message earlier, Descriptor type) {
        return !new HashSet<>(earlier == null ? List.of() : values(earlier, type)).containsAll(values(older, type));
    }

    private List<RemovedValues.Value> values(Message older, Descriptor type) {
        byte[] canonical = Canonical.encode(shapes.plain(older.getDescriptorForType()), older.toByteArray());
        return removed.in(type, canonical);
    }
}
