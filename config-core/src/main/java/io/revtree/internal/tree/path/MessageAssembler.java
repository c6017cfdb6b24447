package io.revtree.internal.tree.path;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigView;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.util.memory.WorkMemory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Assembles messages from nodes and their descendants, up to {@link ConfigView#READ_BYTES_MAX} of encoded fields in
 * total. Each read has its own assembler. Not thread-safe.
 */
public final class MessageAssembler {

    /** One step from the starting path towards the current node: a field and, for a container, its child. */
    private record Step(ChildField field, @Nullable MapEntry<Node> child) {}

    private final ConfigPath path;
    private final List<Step> way = new ArrayList<>();
    private final WorkMemory.Tally memory = new WorkMemory.Tally();
    private long bytes;

    /** The current child if {@code path} names a container; otherwise null. */
    private @Nullable Step listed;

    /** Creates an assembler that starts at a path, which its exceptions name. */
    public MessageAssembler(ConfigPath path) {
        this.path = path;
    }

    /** Returns the path of the current node; after a fault, that of the damaged one. */
    ConfigPath place() {
        ConfigPath place = listed == null ? path : within(path, listed);
        for (Step step : way) {
            if (place.segments().size() > ConfigPath.SEGMENTS_MAX - 2) {
                break; // deeper than any path leads
            }
            place = within(place.field(step.field.name()), step);
        }
        return place;
    }

    private static ConfigPath within(ConfigPath at, Step step) {
        return step.child == null ? at : at.with(step.field.key().format(step.child.key()));
    }

    /** Returns a child of the container at the starting path; {@code readHooks} are the container's. */
    Message listed(ChildField field, MapEntry<Node> child, int depth, @Nullable ReadHooks readHooks) {
        listed = readHooks == null ? null : new Step(field, child); // a hook may ask for the place
        try {
            return message(child.value(), depth, below(readHooks, field, child), field);
        } catch (CorruptObjectException e) {
            listed = new Step(field, child);
            throw DamageLocation.at(place(), e);
        }
    }

    private static @Nullable ReadHooks below(@Nullable ReadHooks readHooks, ChildField field, MapEntry<Node> child) {
        return readHooks == null ? null : ReadHooks.below(readHooks, field, child.key());
    }

    /** Returns a node as it is stored, with {@code depth} levels of children; with all if that is negative. */
    public Message message(Node node, int depth) {
        return message(node, depth, null, null);
    }

    /**
     * Returns a node as readers get it.
     *
     * @param readHooks null for the stored fields
     * @param of the field that contains the node; null for the root
     */
    @SuppressWarnings("ReferenceEquality") // any other message from a hook takes memory, even an equal one
    public Message message(Node node, int depth, @Nullable ReadHooks readHooks, @Nullable ChildField of) {
        if (way.size() > ConfigPath.SEGMENTS_MAX) {
            throw new CorruptObjectException("nodes stand within nodes, deeper than any path leads");
        }
        memory.add(Node.messageBytes(node));
        Message own = node.message();
        bytes += node.ownBytes();
        if (readHooks != null) {
            own = readHooks.seen(own, node.type(), of, this::place);
            bytes += own == node.message() ? 0 : own.getSerializedSize();
        }
        if (bytes > ConfigView.READ_BYTES_MAX) {
            throw new LimitExceededException(
                    path.toString(),
                    "more than " + ConfigView.READ_BYTES_MAX
                            + " bytes in one answer; read it by stream(container) or by pages, or with less depth");
        }
        if (depth == 0 || node.childArray().length == 0) {
            return own;
        }
        Message.Builder builder = own.toBuilder();
        for (Child child : node.childArray()) {
            if (child instanceof Child.Single single) {
                ChildField field = single.field();
                way.add(new Step(field, null));
                ReadHooks below = ReadHooks.below(readHooks, field);
                builder.setField(field.descriptor(), message(single.node(), depth - 1, below, field));
                way.remove(way.size() - 1);
            } else if (child instanceof Child.Many many) {
                addChildren(builder, many, depth - 1, ReadHooks.below(readHooks, many.field()));
            }
        }
        return builder.buildPartial();
    }

    private void addChildren(Message.Builder builder, Child.Many many, int depth, @Nullable ReadHooks readHooks) {
        ChildField field = many.field();
        int level = way.size();
        way.add(new Step(field, null));
        many.container().entries(null).forEachRemaining(entry -> {
            ReadHooks below = below(readHooks, field, entry);
            if (depth != 0 || below != null) {
                way.set(level, new Step(field, entry));
            }
            builder.addRepeatedField(field.descriptor(), message(entry.value(), depth, below, field));
        });
        way.remove(level);
    }
}
