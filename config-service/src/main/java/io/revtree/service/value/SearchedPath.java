package io.revtree.service.value;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Struct;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.json.JsonCodec;
import io.revtree.json.Misspelling;
import io.revtree.service.request.RequestException;
import io.revtree.value.NestedValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The check of a searched field and value against the schema, so that a mistake does not pass for "no such node". It walks an empty node.
 * Behind an Any, the rest of the path must fit one of the schema's types.
 */
final class SearchedPath {

    private static final FieldPath NEW_ELEMENT = FieldPath.NODE.with(new FieldPath.Append());

    private final Assignment wanted;
    private final List<FieldPath.Step> steps;
    private final Schema schema;

    /** The outcomes of the walks behind an Any, by their first steps. Without them, the time would be exponential in the number of Any. */
    private final Map<Integer, Supplier<NestedValue>> behindAny = new HashMap<>();

    private SearchedPath(Assignment wanted, Schema schema) {
        this.wanted = wanted;
        this.steps = wanted.path().steps();
        this.schema = schema;
    }

    /**
     * Returns an unset place with the type of the searched value.
     *
     * @throws RequestException if the type has no such place, or the value does not fit there
     */
    static NestedValue declared(Assignment wanted, NestedValue emptyNode, Schema schema) {
        if (wanted.path().steps().contains(new FieldPath.Append())) {
            throw RequestException.unfit(wanted.written() + ": only an edit takes [+]; [*] stands for any element");
        }
        if (!wanted.path().steps().stream().allMatch(FieldPath.Name.class::isInstance)) {
            NestedValue unused = NodeValues.checked(() -> emptyNode.refusingChildren(wanted.path()));
        }
        return new SearchedPath(wanted, schema).walk(emptyNode, 0);
    }

    private NestedValue walk(NestedValue from, int first) {
        NestedValue place = from;
        for (int i = first; i < steps.size(); i++) {
            if (place.isAny()) {
                return inAny(place.codec(), i);
            }
            if (place.isFree()) {
                return fitting(
                        NodeValues.of(schema, Struct.getDefaultInstance()).at(FieldPath.parse("member")));
            }
            FieldDescriptor field = place.field();
            if (field != null && field.isMapField() && steps.get(i) instanceof FieldPath.Name) {
                return fitting(step(place, new FieldPath(steps.subList(i, steps.size())), i));
            }
            place = next(place, i);
        }
        return fitting(place);
    }

    private NestedValue next(NestedValue place, int i) {
        FieldPath.Step step = steps.get(i);
        FieldDescriptor field = place.field();
        if (field != null && field.isMapField() && step instanceof FieldPath.Each) {
            boolean isBool = field.getMessageType().findFieldByName("key").getType() == FieldDescriptor.Type.BOOL;
            return place.at(FieldPath.NODE.with(new FieldPath.Key(isBool ? "true" : "0")));
        }
        boolean namesElement = !(step instanceof FieldPath.Name || step instanceof FieldPath.Key);
        if (field == null || !place.isWholeList() || field.isMapField()) {
            if (step instanceof FieldPath.Each) {
                throw refusal(i, "is not a list or a map; leave out [*]");
            }
            return step(place, FieldPath.NODE.with(step), i);
        }
        if (!namesElement) {
            throw refusal(i, "is a list; name one element, as in [0] or [name=web], or any element with [*]");
        }
        NestedValue element = place.toEdit(NEW_ELEMENT);
        if (step instanceof FieldPath.Match match) {
            Assignment key = new Assignment(match.field(), NodeValues.path(match.field()), "null");
            NestedValue unused = new SearchedPath(key, schema).walk(element, 0);
        }
        return element;
    }

    private NestedValue step(NestedValue place, FieldPath step, int i) {
        try {
            return place.at(step);
        } catch (InvalidPathException e) {
            throw refusal(i, String.valueOf(e.getMessage()).substring((e.path() + ": ").length()));
        }
    }

    private NestedValue inAny(JsonCodec codec, int i) {
        Supplier<NestedValue> known = behindAny.get(i);
        if (known == null) {
            try {
                NestedValue place = inSomeType(codec, i);
                known = () -> place;
            } catch (RequestException e) {
                known = () -> {
                    throw e;
                };
            }
            behindAny.put(i, known);
        }
        return known.get();
    }

    private NestedValue inSomeType(JsonCodec codec, int i) {
        String name = steps.get(i) instanceof FieldPath.Name plain
                ? plain.name()
                : steps.get(i) instanceof FieldPath.Key key ? key.key() : null;
        if (name == null) {
            throw refusal(i, "is not a list; name one of its fields");
        }
        if (name.equals("value")) {
            return NodeValues.of(schema, Any.getDefaultInstance()); // it can hold any of protobuf's own types there
        }
        Collection<Descriptor> types = codec.anyTypes(schema.root());
        List<Descriptor> candidates = types.stream()
                .filter(type -> JsonCodec.hasFieldsAsMembers(type) && codec.field(type, name) != null)
                .sorted(Comparator.comparing(Descriptor::getFullName))
                .toList();
        RequestException furthest = null;
        for (Descriptor type : candidates) {
            try {
                return walk(NodeValues.of(schema, DynamicMessage.getDefaultInstance(type)), i);
            } catch (RequestException e) {
                furthest = furthest == null || reach(e) > reach(furthest) ? e : furthest;
            }
        }
        if (furthest != null) {
            throw furthest;
        }
        String near = Misspelling.nearest(
                name,
                types.stream()
                        .flatMap(type -> type.getFields().stream())
                        .map(FieldDescriptor::getName)
                        .distinct()
                        .sorted()
                        .toList());
        throw refusal(
                i, "no type of the schema has a field " + name + (near == null ? "" : "; did you mean " + near + "?"));
    }

    /** Returns the length of the path with which a refusal begins. The type that fits longest was probably meant. */
    private static int reach(RequestException refusal) {
        return Objects.requireNonNull(refusal.getMessage()).indexOf(": ");
    }

    private NestedValue fitting(NestedValue place) {
        if (!wanted.isNull()) {
            Object unused = wanted.valueFor(place);
        }
        return place;
    }

    /** Returns the refusal of a step, at the place that it starts from. */
    private RequestException refusal(int step, String problem) {
        return RequestException.unfit(step == 0 ? problem : new FieldPath(steps.subList(0, step)) + ": " + problem);
    }
}
