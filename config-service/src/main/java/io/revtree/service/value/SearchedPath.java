package io.revtree.service.value;

import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Struct;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.SecretException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The check of a searched field and value against the schema, so that a mistake does not pass for "no such node". It walks an empty node.
 * Behind an Any, the rest of the path must fit one of the schema's types. A comparison with a secret is refused, in whichever type.
 */
final class SearchedPath {

    private static final FieldPath NEW_ELEMENT = FieldPath.NODE.with(new FieldPath.Append());

    private final FieldCondition condition;
    private final List<FieldPath.Step> steps;
    private final Schema schema;

    /** False if the search only asks whether the place is set. */
    private final boolean comparesValue;

    /** The outcomes of the walks behind an Any, by their first steps. Without them, the time would be exponential in the number of Any. */
    private final Map<Start, Supplier<NestedValue>> behindAny = new HashMap<>();

    private final Map<RequestException, Integer> refusedSteps = new HashMap<>();

    /**
     * The beginning of a walk.
     *
     * @param step the position of its first step
     * @param isMarked whether the way there has a field that is marked as a secret
     */
    private record Start(int step, boolean isMarked) {}

    private SearchedPath(FieldCondition condition, Schema schema, boolean comparesValue) {
        this.comparesValue = comparesValue;
        this.condition = condition;
        this.steps = condition.operands().path().steps();
        this.schema = schema;
    }

    /**
     * Returns an unset place with the type of the searched value.
     *
     * @throws RequestException if the type has no such place, or the value does not fit there
     * @throws SecretException if the search compares a secret
     */
    static NestedValue declared(FieldCondition condition, NestedValue emptyNode, Schema schema) {
        FieldAssignment wanted = condition.operands();
        if (wanted.path().steps().contains(new FieldPath.Append())) {
            throw RequestException.unfit(wanted.written() + ": only an edit takes [+]; [*] stands for any element");
        }
        if (!wanted.path().steps().stream().allMatch(FieldPath.Name.class::isInstance)) {
            NestedValue _ = NodeValues.checked(() -> emptyNode.refusingChildren(wanted.path()));
        }
        return new SearchedPath(condition, schema, condition.comparesValue()).walk(emptyNode, new Start(0, false));
    }

    private NestedValue walk(NestedValue from, Start start) {
        NestedValue place = from;
        for (int i = start.step(); i < steps.size(); i++) {
            boolean isMarked = start.isMarked() || place.isSecret();
            if (place.isAny()) {
                return inAny(place.codec(), new Start(i, isMarked));
            }
            if (place.isFree()) {
                if (isMarked && steps.subList(i, steps.size()).stream().anyMatch(FieldPath.Match.class::isInstance)) {
                    throw comparesSecret();
                }
                return fitting(
                        NodeValues.of(schema, Struct.getDefaultInstance()).at(FieldPath.parse("member")), isMarked);
            }
            FieldDescriptor field = place.field();
            if (field != null && field.isMapField() && steps.get(i) instanceof FieldPath.Name) {
                return fitting(step(place, new FieldPath(steps.subList(i, steps.size())), i), isMarked);
            }
            place = next(place, i, isMarked);
        }
        return fitting(place, start.isMarked());
    }

    private NestedValue next(NestedValue place, int i, boolean isMarked) {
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
            FieldCondition key = new FieldCondition(
                    FieldCondition.Operator.EQUAL,
                    new FieldAssignment(match.field(), NodeValues.path(match.field()), "null"));
            try {
                NestedValue _ =
                        new SearchedPath(key, schema, !match.value().isEmpty()).walk(element, new Start(0, isMarked));
            } catch (RequestException e) {
                refusedSteps.put(e, i);
                throw e;
            }
        }
        return element;
    }

    private NestedValue step(NestedValue place, FieldPath step, int i) {
        try {
            return place.at(step);
        } catch (InvalidPathException e) {
            throw refusal(i, RequestException.problemIn(String.valueOf(e.getMessage()), e.path()));
        }
    }

    private NestedValue inAny(JsonCodec codec, Start start) {
        Supplier<NestedValue> known = behindAny.get(start);
        if (known == null) {
            try {
                NestedValue place = inSomeType(codec, start);
                known = () -> place;
            } catch (RequestException e) {
                known = () -> {
                    throw e;
                };
            }
            behindAny.put(start, known);
        }
        return known.get();
    }

    private NestedValue inSomeType(JsonCodec codec, Start start) {
        int i = start.step();
        String name = steps.get(i) instanceof FieldPath.Name plain
                ? plain.name()
                : steps.get(i) instanceof FieldPath.Key key ? key.key() : null;
        if (name == null) {
            throw refusal(i, "is not a list; name one of its fields");
        }
        Collection<Descriptor> types = codec.anyTypes(schema.root());
        List<Descriptor> candidates = types.stream()
                .filter(type -> JsonCodec.hasFieldsAsMembers(type) && codec.field(type, name) != null)
                .sorted(Comparator.comparing(Descriptor::getFullName))
                .toList();
        NestedValue found = null;
        RequestException furthest = null;
        for (Descriptor type : candidates) {
            try {
                NestedValue place = walk(NodeValues.of(schema, DynamicMessage.getDefaultInstance(type)), start);
                found = found == null ? place : found; // a later type may have a secret of this name
            } catch (RequestException e) {
                furthest = furthest == null || reach(e) > reach(furthest) ? e : furthest;
            }
        }
        if (name.equals("value")) {
            return inOwnType(codec, start);
        }
        if (found != null) {
            return found;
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

    /** Returns the member {@code value} of an Any, which can have any of protobuf's own types, and so another Any. */
    private NestedValue inOwnType(JsonCodec codec, Start start) {
        if (comparesValue && start.isMarked()) {
            throw comparesSecret();
        }
        if (start.step() + 1 < steps.size() && !schema.secretFields().isEmpty()) {
            try {
                NestedValue _ = inAny(codec, new Start(start.step() + 1, start.isMarked()));
            } catch (RequestException e) {
                // A Struct can have the rest of the path.
            }
        }
        return NodeValues.of(schema, Any.getDefaultInstance());
    }

    /** Returns how many steps fit before a refusal: all, if the value was refused. The type that fits longest was probably meant. */
    private int reach(RequestException refusal) {
        return refusedSteps.getOrDefault(refusal, steps.size());
    }

    private NestedValue fitting(NestedValue place, boolean isBelowMark) {
        boolean holdsTexts = place.isText() || place.isWholeList() || place.messageType() != null;
        if (comparesValue && holdsTexts && (isBelowMark || place.isSecret() || reachesSecret(place))) {
            throw comparesSecret();
        }
        condition.check(place);
        return place;
    }

    /** Returns whether a message at a place can have a secret. The type alone decides, so that a client can ask without the value. */
    private boolean reachesSecret(NestedValue place) {
        FieldDescriptor own = place.field();
        Descriptor first = place.isWholeList() && own != null ? typeOf(own) : place.messageType();
        if (first == null || schema.secretFields().isEmpty()) {
            return false;
        }
        Set<Descriptor> seen = new HashSet<>(Set.of(first));
        Deque<Descriptor> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            Descriptor type = open.remove();
            if (type.getFullName().equals(Any.getDescriptor().getFullName())
                    || type.getFields().stream().anyMatch(schema::isSecret)) {
                return true;
            }
            type.getFields().stream()
                    .map(SearchedPath::typeOf)
                    .filter(inner -> inner != null && seen.add(inner))
                    .forEach(open::add);
        }
        return false;
    }

    private static @Nullable Descriptor typeOf(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE ? field.getMessageType() : null;
    }

    /** Returns the refusal of a secret. It names only fields, since a selector on the way may have a value too. */
    private SecretException comparesSecret() {
        List<FieldPath.Step> unselected = steps.stream()
                .map(step -> step instanceof FieldPath.Match ? new FieldPath.Each() : step)
                .toList();
        return new SecretException(
                null,
                new FieldPath(unselected)
                        + " is a secret or contains one, and a search cannot compare sealed values; search by other fields,"
                        + " or with the value null for an unset secret");
    }

    /** Returns the refusal of a step, at the place that it starts from. */
    private RequestException refusal(int step, String problem) {
        RequestException refusal =
                RequestException.unfit(step == 0 ? problem : new FieldPath(steps.subList(0, step)) + ": " + problem);
        refusedSteps.put(refusal, step);
        return refusal;
    }
}
