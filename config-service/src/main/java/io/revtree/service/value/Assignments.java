package io.revtree.service.value;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The assignments of one edit, such as {@code config.log_level=DEBUG}, applied to a node in their order. Elements are removed last, so that
 * a position names the same element in all of them.
 */
public final class Assignments {

    private Message node;
    private final List<String> mask = new ArrayList<>();
    private final List<String> nullTexts = new ArrayList<>();

    /** The fields as they were written, by the pointers of the places that got a value. Each pointer ends with a slash. */
    private final NavigableMap<String, String> assigned = new TreeMap<>();

    /** The pointers of the elements to remove, in the same form. */
    private final NavigableSet<String> removed = new TreeSet<>();

    private final List<FieldPath> removals = new ArrayList<>();

    private final OneofMembers oneofs = new OneofMembers();

    /** True while each assignment gives a value to a {@linkplain NodeValues#plainFields plain field}. */
    private boolean arePlain = true;

    private Assignments(List<String> arguments, Message node, Schema schema, boolean hasChildren) {

        this.node = node;
        for (String argument : arguments) {
            NestedValue whole = NodeValues.of(schema, this.node);
            FieldAssignment assignment = FieldAssignment.parse(argument, node.getDescriptorForType(), whole.codec());
            NestedValue place;
            try {
                place = NodeValues.checked(
                        () -> placeOf(assignment, hasChildren ? whole : whole.refusingChildren(assignment.path())));
            } catch (RequestException e) {
                throw assignment.refusal(e, whole);
            }
            assign(assignment, place);
        }
        removals.sort(Comparator.comparing(Assignments::positions, Arrays::compare));
        for (int i = removals.size() - 1; i >= 0; i--) {
            this.node = schema.with(this.node, removals.get(i), null);
        }
    }

    /**
     * Applies assignments to the own fields of a node. The value {@code null} clears a field, and removes an entry or an element; in a text
     * field, it is an ordinary text.
     *
     * @throws RequestException if a field does not exist, or a value does not fit it
     */
    public static Assignments toSet(List<String> arguments, Message node, Schema schema) {
        return new Assignments(arguments, node, schema, false);
    }

    /** Returns a new node with the assigned values, which can be children too. */
    public static Message toAdd(List<String> arguments, Descriptor type, Schema schema) {
        return new Assignments(arguments, DynamicMessage.getDefaultInstance(type), schema, true).node;
    }

    /**
     * Returns assignments as a patch that does the same to all nodes of a type, so that they are read once; null if their result depends on
     * the node, as for an entry of a map.
     */
    public static Patch.@Nullable Fields forAll(List<String> arguments, Descriptor type, Schema schema) {
        try {
            Assignments all = toSet(arguments, DynamicMessage.getDefaultInstance(type), schema);
            return all.arePlain ? new Patch.Fields(all.node, all.mask) : null;
        } catch (RequestException e) {
            return null; // a node may have the element that the empty one lacks
        }
    }

    /** Returns the changed node, with the field of each assignment in the mask. */
    public MaskedValues update() {
        return MaskedValues.of(node, mask);
    }

    /** Returns the fields that got the text "null", which their writer may have meant to clear. */
    public List<String> nullTexts() {
        return List.copyOf(nullTexts);
    }

    /** Returns the place of an assignment. A member to remove is absent if free JSON has no object above it. */
    private static NestedValue placeOf(FieldAssignment assignment, NestedValue whole) {
        List<FieldPath.Step> steps = assignment.path().steps();
        try {
            return NodeValues.editable(whole.toEdit(assignment.path()));
        } catch (InvalidPathException e) {
            if (!assignment.isNull()) {
                throw e;
            }
            for (int end = steps.size() - 1; end > 0 && steps.get(end) instanceof FieldPath.Name; end--) {
                NestedValue above = freeOrNull(whole, new FieldPath(steps.subList(0, end)));
                if (above != null) {
                    return above.unset();
                }
            }
            throw e;
        }
    }

    private static @Nullable NestedValue freeOrNull(NestedValue whole, FieldPath path) {
        try {
            NestedValue value = whole.at(path);
            return value.isFree() ? value : null;
        } catch (InvalidPathException e) {
            return null;
        }
    }

    private void assign(FieldAssignment assignment, NestedValue place) {
        String pointer = place.pointer() + "/";
        boolean isElement = place.position() >= 0;
        boolean isText = !isElement && !place.isEntry() && isText(place.field());
        boolean clears = assignment.isNull() && !isText && !(isElement && place.value() == null);
        refuseTwice(assignment, place, pointer);
        mask.addAll(MaskedValues.maskPaths(place));
        arePlain &= !clears && !NodeValues.plainFields(place).isEmpty();
        if (clears && isElement) {
            removed.add(pointer);
            removals.add(place.pathByPositions());
            return;
        }
        Object value = clears ? null : NodeValues.checked(() -> assignment.valueFor(place));
        if (!clears || place.isEntry()) {
            assigned.put(pointer, assignment.written());
        }
        if (!clears) {
            oneofs.add(assignment.written(), place);
        }
        if (assignment.isNull() && isText) {
            nullTexts.add(assignment.written());
        }
        node = NodeValues.checked(() -> place.replacedBy(value));
    }

    private static boolean isText(@Nullable FieldDescriptor field) {
        return field != null && field.getJavaType() == FieldDescriptor.JavaType.STRING && !field.isRepeated();
    }

    /** Refuses an assignment that would undo an earlier one, or be undone by it. Only an entry can be given again, in one spelling. */
    private void refuseTwice(FieldAssignment assignment, NestedValue place, String pointer) {
        String earlier = assigned.get(pointer);
        if (place.isEntry() && earlier != null && !earlier.equals(assignment.written())) {
            throw RequestException.malformed(
                    assignment.written() + " is the same key as " + earlier + "; give it once");
        }
        boolean isTwice = (!place.isEntry() && hasAtOrBelow(assigned.navigableKeySet(), pointer))
                || hasAtOrBelow(removed, pointer);
        for (NestedValue above = place.above(); above != null && !removed.isEmpty(); above = above.above()) {
            isTwice |= removed.contains(above.pointer() + "/");
        }
        if (isTwice) {
            throw RequestException.malformed(place.path() + " is given twice");
        }
    }

    private static boolean hasAtOrBelow(NavigableSet<String> pointers, String pointer) {
        String next = pointers.ceiling(pointer);
        return next != null && next.startsWith(pointer);
    }

    /** Returns the positions in a path. In their order, a removal shifts no element that comes before. */
    private static int[] positions(FieldPath path) {
        return path.steps().stream()
                .mapToInt(step -> step instanceof FieldPath.Index index ? index.position() : -1)
                .toArray();
    }
}
