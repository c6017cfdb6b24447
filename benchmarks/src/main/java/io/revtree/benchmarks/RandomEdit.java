package io.revtree.benchmarks;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One edit of a JSON document. It names its places in the unedited document, so the edits of two sides can be applied together. That
 * gives the result which both authors meant.
 *
 * @param place the names and positions that lead to the changed value; for an insertion, to the copied element
 * @param before the position in the same list before which an element is inserted or moved
 * @param value the new value, or the inserted element
 */
record RandomEdit(Kind kind, List<Object> place, int before, JsonElement value) {

    enum Kind {
        CHANGE,
        INSERT,
        REMOVE,
        MOVE
    }

    private record Found(List<Object> place, JsonElement value, int siblings) {}

    /** Returns an edit: of ten, five change a scalar, two insert a changed copy of an element, two remove one, and one moves one. */
    static RandomEdit of(JsonElement document, Random random) {
        List<Found> all = new ArrayList<>();
        collect(List.of(), document, 0, all);
        while (true) {
            int tenth = random.nextInt(10);
            Kind kind = tenth < 5 ? Kind.CHANGE : tenth < 7 ? Kind.INSERT : tenth < 9 ? Kind.REMOVE : Kind.MOVE;
            List<Found> fit = all.stream()
                    .filter(found -> kind == Kind.CHANGE
                            ? found.value.isJsonPrimitive()
                            : found.siblings > (kind == Kind.INSERT ? 0 : 1))
                    .toList();
            if (!fit.isEmpty()) {
                Found found = fit.get(random.nextInt(fit.size()));
                JsonElement value =
                        kind == Kind.CHANGE || kind == Kind.INSERT ? changed(found.value, random) : JsonNull.INSTANCE;
                int before = random.nextInt(found.siblings + 1);
                if (kind != Kind.MOVE
                        || !List.of(before, before - 1).contains(found.place.get(found.place.size() - 1))) {
                    return new RandomEdit(kind, found.place, before, value);
                }
            }
        }
    }

    private static void collect(List<Object> place, JsonElement value, int siblings, List<Found> all) {
        all.add(new Found(place, value, siblings));
        if (value instanceof JsonObject object) {
            object.asMap().forEach((name, member) -> collect(with(place, name), member, 0, all));
        } else if (value instanceof JsonArray array) {
            for (int i = 0; i < array.size(); i++) {
                collect(with(place, i), array.get(i), array.size(), all);
            }
        }
    }

    /** Returns a scalar with another value, or a copy of anything else in which up to two scalars have one. */
    private static JsonElement changed(JsonElement value, Random random) {
        if (value instanceof JsonPrimitive scalar) {
            int number = 1 + random.nextInt(999);
            if (scalar.isBoolean()) {
                return new JsonPrimitive(!scalar.getAsBoolean());
            }
            return scalar.isNumber()
                    ? new JsonPrimitive(scalar.getAsLong() + number)
                    : new JsonPrimitive(scalar.getAsString() + number);
        }
        List<Found> all = new ArrayList<>();
        collect(List.of(), value, 0, all);
        all.removeIf(found -> !found.value.isJsonPrimitive());
        return apply(
                value,
                random.ints(all.isEmpty() ? 0 : 2, 0, Math.max(1, all.size()))
                        .mapToObj(all::get)
                        .map(found -> new RandomEdit(Kind.CHANGE, found.place, 0, changed(found.value, random)))
                        .toList());
    }

    /** Returns whether no result can have both edits. */
    boolean contradicts(RandomEdit other) {
        if (place.equals(other.place) && kind == other.kind && kind != Kind.INSERT) {
            return kind == Kind.MOVE ? before != other.before : !value.equals(other.value);
        }
        return removes(other) || other.removes(this);
    }

    private boolean removes(RandomEdit other) {
        int length = other.place.size() - (other.kind == Kind.INSERT ? 1 : 0);
        return kind == Kind.REMOVE
                && length >= place.size()
                && other.place.subList(0, place.size()).equals(place);
    }

    /** Returns a document with edits that do not contradict each other. */
    static JsonElement apply(JsonElement document, List<RandomEdit> edits) {
        return apply(List.of(), document, edits.stream().distinct().toList());
    }

    private static JsonElement apply(List<Object> place, JsonElement value, List<RandomEdit> edits) {
        if (value instanceof JsonObject object) {
            JsonObject edited = new JsonObject();
            object.asMap().forEach((name, member) -> edited.add(name, apply(with(place, name), member, edits)));
            return edited;
        }
        if (value instanceof JsonArray array) {
            return applyToList(place, array, edits);
        }
        return edits.stream()
                .filter(edit -> edit.kind == Kind.CHANGE && edit.place.equals(place))
                .map(RandomEdit::value)
                .findFirst()
                .orElse(value);
    }

    private static JsonArray applyToList(List<Object> place, JsonArray list, List<RandomEdit> edits) {
        List<RandomEdit> here = edits.stream()
                .filter(edit -> edit.kind != Kind.CHANGE
                        && edit.place.subList(0, edit.place.size() - 1).equals(place))
                .toList();
        JsonArray edited = new JsonArray();
        for (int i = 0; i <= list.size(); i++) {
            boolean stays = i < list.size();
            for (RandomEdit edit : here) {
                int from = (Integer) edit.place.get(place.size());
                if (edit.kind != Kind.REMOVE && edit.before == i) {
                    edited.add(edit.kind == Kind.INSERT ? edit.value : apply(edit.place, list.get(from), edits));
                }
                stays &= edit.kind == Kind.INSERT || from != i;
            }
            if (stays) {
                edited.add(apply(with(place, i), list.get(i), edits));
            }
        }
        return edited;
    }

    private static List<Object> with(List<Object> place, Object step) {
        List<Object> longer = new ArrayList<>(place);
        longer.add(step);
        return longer;
    }
}
