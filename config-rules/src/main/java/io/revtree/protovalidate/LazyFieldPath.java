package io.revtree.protovalidate;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.spi.NodeRules.Breach;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A position in a node. It only becomes a {@link FieldPath} if a rule is broken there, so a valid value costs no copies.
 *
 * @param parent the position above; null for the node itself
 * @param step the step from there; null for the node itself
 * @param depth the number of steps
 */
record LazyFieldPath(@Nullable LazyFieldPath parent, FieldPath.@Nullable Step step, int depth) {

    static final LazyFieldPath NODE = new LazyFieldPath(null, null, 0);

    LazyFieldPath field(String name) {
        return with(new FieldPath.Name(name));
    }

    LazyFieldPath index(int position) {
        return with(new FieldPath.Index(position));
    }

    LazyFieldPath key(String key) {
        return with(new FieldPath.Key(key));
    }

    /** Returns the position of an element of the list here, or of the value of an entry of the map here. */
    LazyFieldPath element(FieldDescriptor field, int position, Object element) {
        if (!field.isMapField()) {
            return index(position);
        }
        FieldDescriptor key = field.getMessageType().findFieldByNumber(1);
        return key(keyText(key.getType(), ((Message) element).getField(key)));
    }

    private LazyFieldPath with(FieldPath.Step next) {
        return new LazyFieldPath(this, next, depth + 1);
    }

    FieldPath path() {
        Deque<FieldPath.Step> steps = new ArrayDeque<>();
        for (LazyFieldPath place = this; place != null && place.step != null; place = place.parent) {
            steps.push(place.step);
        }
        return new FieldPath(List.copyOf(steps));
    }

    /** Returns the breach of a rule that has judged the value here. */
    Breach breach(String rule, String message) {
        FieldPath path = path();
        return new Breach(path, rule, message, List.of(path));
    }

    /** Returns the breach of a rule that has judged no value, or a key. */
    Breach breachWithoutValue(String rule, String message) {
        return new Breach(path(), rule, message, List.of());
    }

    /** Returns the breach of a rule that has judged some fields of the message here. */
    Breach breach(String rule, String message, Collection<FieldDescriptor> fields) {
        return new Breach(
                path(),
                rule,
                message,
                fields.stream().map(read -> field(read.getName()).path()).toList());
    }

    /** Returns the key of a map as JSON has it. */
    static String keyText(FieldDescriptor.Type type, Object key) {
        return switch (type) {
            case UINT32, FIXED32 -> Integer.toUnsignedString(((Number) key).intValue());
            case UINT64, FIXED64 -> Long.toUnsignedString((Long) key);
            default -> key.toString();
        };
    }
}
