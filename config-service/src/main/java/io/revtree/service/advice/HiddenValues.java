package io.revtree.service.advice;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.bridge.Heritage;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.TreeState;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.value.NodeValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The advice about new own values that hide more of the inherited ones than their writer may expect. An edit sees own values alone, so one
 * that appends to an inherited list, or sets a part of an inherited message, replaces all of it.
 *
 * @param state the state whose layers count
 * @param appends whether the write has appended to a list. One that gives a whole list means to replace the inherited one
 */
record HiddenValues(TreeState state, boolean appends) {

    private static final int NAMED_MAX = 5;

    static Stream<Advice> advice(AdvisedWrite write) {
        if (write.schema().layers().isEmpty()) {
            return Stream.empty();
        }
        boolean appends = write.intent().edits().stream().anyMatch(HiddenValues::appends);
        return write.firstChanges().stream().flatMap(change -> of(change, write, appends));
    }

    /** An imported export of effective values changes no device, but cuts every heir off from its layers. */
    static Stream<Advice> copies(AdvisedWrite write) {
        if (!write.intent().mayBeOutdated() || write.schema().layers().isEmpty()) {
            return Stream.empty();
        }
        Places copied = Places.ofSample();
        write.firstChanges().stream()
                .filter(change -> new HiddenValues(write.after(), false).copiesInherited(change))
                .limit(NAMED_MAX + 1)
                .forEach(change -> copied.add(change.path()));
        return copied.advice(
                AdviceCode.HIDES_INHERITED,
                places -> "the input copies inherited values into " + places
                        + ", so later changes of the layers no longer arrive there; if it is an export, make that without"
                        + " --effective");
    }

    /** Returns whether a change gives a node an own value that equals the one of its layers. */
    private boolean copiesInherited(ConfigChange change) {
        Message before = change.before();
        Message after = change.after();
        return change.kind() == ChangeKind.UPDATE
                && before != null
                && after != null
                && !before.getAllFields()
                        .keySet()
                        .containsAll(after.getAllFields().keySet())
                && offered(change.path(), null)
                        .anyMatch(inherited -> inherited.isOverridden()
                                && valueAt(before, inherited.field()).isJsonNull()
                                && valueAt(after, inherited.field())
                                        .equals(JsonSource.ofJson(inherited.json())
                                                .parse()));
    }

    /** Returns whether an edit appends to a list. */
    private static boolean appends(Edit edit) {
        return edit instanceof Edit.Update update
                && ((update.patch() instanceof Patch.Value one
                                && one.field().steps().contains(new FieldPath.Append()))
                        || (update.patch() instanceof Patch.Assigned assigned
                                && assigned.assignments().stream().anyMatch(each -> each.contains("[+]"))));
    }

    /** Returns the advice for one change. The state is read only if the change can hide a value. */
    private static Stream<Advice> of(ConfigChange change, AdvisedWrite write, boolean appends) {
        Message before = change.before();
        Message after = change.after();
        if (change.kind() != ChangeKind.UPDATE || before == null || after == null || !mayHide(before, after)) {
            return Stream.empty();
        }
        return new HiddenValues(write.before(), appends).ofUpdate(change.path(), before, after);
    }

    /** There is no advice for a writer who may not read the layers. */
    private Stream<Advice> ofUpdate(String path, Message before, Message after) {
        List<Advice> own = advice(path, before, after, offered(path, null), "the node loses ")
                .toList();
        return own.isEmpty() ? advice(path, before, after, offeredToHeirs(path), "its heirs lose ") : own.stream();
    }

    /** Returns the values that a node gets from the layers before one, or for null from all. */
    private Stream<Heritage.Offered> offered(String heir, @Nullable String layer) {
        return Optional.ofNullable(LayerLookup.heritage(state, heir)).stream()
                .flatMap(heritage -> heritage.values().stream()
                        .filter(value -> layer == null
                                || (!value.isOverridden()
                                        && heritage.layers().indexOf(value.layer())
                                                < heritage.layers().indexOf(layer))));
    }

    /** The first heirs of a layer stand for all. */
    private Stream<Heritage.Offered> offeredToHeirs(String layer) {
        return Optional.ofNullable(LayerLookup.canOverride(state, layer) ? state.heirs(layer) : null).stream()
                .flatMap(heirs -> heirs.all().paths().stream())
                .flatMap(heir -> offered(heir, layer))
                .distinct();
    }

    private Stream<Advice> advice(
            String path, Message before, Message after, Stream<Heritage.Offered> values, String loses) {
        return values.filter(inherited -> valueAt(before, inherited.field()).isJsonNull())
                .flatMap(inherited -> Stream.ofNullable(effect(inherited, valueAt(after, inherited.field()), loses))
                        .map(effect -> AdviceCode.HIDES_INHERITED.at(
                                path + " " + inherited.field(),
                                path + " " + inherited.field() + ": " + effect
                                        + ", or inherit again with rm --field")));
    }

    private static boolean mayHide(Message before, Message after) {
        Map<FieldDescriptor, Object> earlier = before.getAllFields();
        return after.getAllFields().entrySet().stream()
                .filter(field -> !field.getValue().equals(earlier.get(field.getKey())))
                .map(Map.Entry::getValue)
                .anyMatch(value -> value instanceof Message
                        || value instanceof List
                        || value.equals("")
                        || value.equals(ByteString.EMPTY));
    }

    private JsonElement valueAt(Message node, String field) {
        try {
            return NodeValues.of(state.schema(), node)
                    .at(FieldPath.parse(field))
                    .element();
        } catch (InvalidPathException otherShape) {
            return JsonNull.INSTANCE;
        }
    }

    private @Nullable String effect(Heritage.Offered offered, JsonElement own, String loses) {
        JsonElement inherited =
                own.isJsonNull() ? own : JsonSource.ofJson(offered.json()).parse();
        if (own.equals(new JsonPrimitive("")) && !own.equals(inherited)) {
            return "the empty text overrides the value of " + offered.layer() + "; give another value";
        }
        List<String> lost = lost("", inherited, own).limit(NAMED_MAX + 1).toList();
        return lost.isEmpty()
                ? null
                : "this overrides the whole value of " + offered.layer() + ", so " + loses
                        + String.join(", ", lost.subList(0, Math.min(NAMED_MAX, lost.size())))
                        + (lost.size() > NAMED_MAX ? " and more" : "")
                        + "; set these too";
    }

    private Stream<String> lost(String place, JsonElement inherited, @Nullable JsonElement own) {
        if (inherited instanceof JsonObject theirs && own instanceof JsonObject ours) {
            return theirs.entrySet().stream()
                    .flatMap(member -> lost(
                            (place.isEmpty() ? "" : place + ".") + member.getKey(),
                            member.getValue(),
                            ours.get(member.getKey())));
        } else if (appends && inherited instanceof JsonArray theirs && own instanceof JsonArray && !theirs.isEmpty()) {
            return Stream.of(place.isEmpty() ? "its elements" : "the elements of " + place);
        }
        return own == null ? Stream.of(place) : Stream.empty();
    }
}
