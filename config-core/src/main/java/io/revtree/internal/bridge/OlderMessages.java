package io.revtree.internal.bridge;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.proto.wire.FieldRole;
import io.revtree.internal.proto.wire.Shapes;
import io.revtree.internal.tree.walk.ForwardConversion;
import io.revtree.internal.tree.walk.ForwardConversion.Effect;
import io.revtree.internal.tree.walk.ForwardConversion.Rewritten;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Converts the messages of nodes from before a migration, as the files of a folder have them. Not thread-safe. */
public final class OlderMessages {

    private final NodeType types;
    private final ForwardConversion conversion;
    private final Shapes shapes = new Shapes(field -> FieldRole.OWN, type -> false);

    private OlderMessages(TreeSchema older, TreeSchema newer) {
        this.types = older.root();
        this.conversion = new ForwardConversion(newer, older.migrations().era());
    }

    /** Returns the conversion between two stored schemas; null unless the newer one has further migrations. */
    public static @Nullable OlderMessages between(Schema older, Schema newer) {
        return Bridge.bringsMigration(older, newer) && !Bridge.bringsMigration(newer, older)
                ? new OlderMessages(Bridge.CORE.compiled(older), Bridge.CORE.compiled(newer))
                : null;
    }

    /** Returns the message of a node with its newer type; null if the two types contradict each other. */
    public @Nullable Message converted(ConfigPath path, Message older, Descriptor type) {
        try {
            return DynamicMessage.newBuilder(type)
                    .mergeFrom(converted(path, older, effect -> {}))
                    .buildPartial();
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    private byte[] converted(ConfigPath path, Message older, Consumer<Effect> effects) {
        byte[] canonical = Canonical.encode(shapes.plain(older.getDescriptorForType()), older.toByteArray());
        return conversion.message(types, path, canonical, effects);
    }

    /** Returns whether the conversion loses a value of a message that an earlier version of it lacks. */
    public boolean losesEdit(ConfigPath path, Message older, @Nullable Message earlier) {
        return !(earlier == null ? Set.of() : lost(path, earlier)).containsAll(lost(path, older));
    }

    private Set<Object> lost(ConfigPath path, Message older) {
        Set<Object> values = new HashSet<>();
        byte[] _ = converted(path, older, effect -> {
            if (!(effect instanceof Rewritten each) || each.value().problem() != null) {
                values.add(effect.value());
            }
        });
        return values;
    }
}
