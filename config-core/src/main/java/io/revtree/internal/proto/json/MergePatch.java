package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * JSON Merge Patch (RFC 7396) for the JSON of messages. It knows what the RFC does not: a field has two names, the key
 * of a map can have several spellings, and a member of a oneof displaces the others.
 *
 * <p>The result has the names as the patch spells them, so that the errors of {@link MessageReader} point into the
 * patch. It also keeps a null whose name means nothing, for that reader to refuse.
 */
final class MergePatch {

    private static final Set<String> NOT_FIELDS = Set.of(OpaqueForm.TYPE, OpaqueForm.BYTES, MessageWriter.UNKNOWN);

    private final JsonTypes types;

    MergePatch(JsonTypes types) {
        this.types = types;
    }

    /**
     * Returns a value with the changes of a patch.
     *
     * @param target the value as {@link MessageWriter} writes it, which is used up; null if there is none
     * @param type the type of its message; null for free JSON
     */
    JsonElement apply(@Nullable JsonElement target, JsonElement patch, @Nullable Descriptor type) {
        if (!(patch instanceof JsonObject changes)) {
            return patch;
        }
        JsonObject present = target instanceof JsonObject object ? object : new JsonObject();
        if (type != null && JsonTypes.isAny(type)) {
            return any(present, changes);
        }
        refusePartOfBytes(present, changes);
        return type != null && JsonTypes.isObject(type) ? fields(present, changes, type) : free(present, changes, null);
    }

    private static void refusePartOfBytes(JsonObject target, JsonObject changes) {
        if (OpaqueForm.isOpaque(target) && !changes.has(OpaqueForm.BYTES) && hasFields(changes)) {
            throw new UnfitJsonException("the present value is available only as bytes, so a patch cannot change"
                    + " a part of it; replace all of it by adding \"" + OpaqueForm.BYTES + "\": null");
        }
    }

    private static boolean hasFields(JsonObject object) {
        return object.keySet().stream()
                .anyMatch(name -> !name.equals(OpaqueForm.TYPE) && !name.equals(OpaqueForm.BYTES));
    }

    /** Patches an object whose members are not fields; those that are objects have the given type. */
    private JsonObject free(JsonObject target, JsonObject changes, @Nullable Descriptor type) {
        changes.asMap().forEach((name, change) -> {
            if (change.isJsonNull()) {
                target.remove(name);
            } else {
                target.add(name, within(name, () -> apply(target.get(name), change, type)));
            }
        });
        return target;
    }

    private JsonObject fields(JsonObject target, JsonObject changes, Descriptor type) {
        JsonObject changed = new JsonObject();
        Set<FieldDescriptor> named = new HashSet<>();
        changes.asMap().forEach((name, change) -> {
            FieldDescriptor field = types.field(type, name);
            if (field == null) {
                target.remove(name);
                if (!change.isJsonNull() || !NOT_FIELDS.contains(name)) {
                    changed.add(name, change);
                }
            } else if (!named.add(field)) {
                throw MessageReader.givenTwice(field).in(name);
            } else if (change.isJsonNull()) {
                target.remove(field.getName());
            } else {
                changed.add(name, within(name, () -> field(target.remove(field.getName()), change, field)));
            }
        });
        for (String name : changed.keySet()) {
            FieldDescriptor field = types.field(type, name);
            OneofDescriptor oneof = field == null ? null : field.getContainingOneof();
            if (oneof != null) {
                oneof.getFields().forEach(other -> target.remove(other.getName()));
            }
        }
        target.asMap().putAll(changed.asMap());
        return target;
    }

    private JsonElement field(@Nullable JsonElement target, JsonElement change, FieldDescriptor field) {
        if (field.isMapField() && change instanceof JsonObject changes) {
            return entries(target instanceof JsonObject object ? object : new JsonObject(), changes, field);
        }
        return field.isRepeated() ? change : value(target, change, field);
    }

    private JsonElement value(@Nullable JsonElement target, JsonElement change, FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                ? apply(target, change, field.getMessageType())
                : change;
    }

    private JsonObject entries(JsonObject target, JsonObject changes, FieldDescriptor map) {
        FieldDescriptor keys = map.getMessageType().findFieldByName("key");
        FieldDescriptor values = map.getMessageType().findFieldByName("value");
        Map<String, String> spellings = new HashMap<>();
        changes.asMap().forEach((name, change) -> {
            String key = within(name, () -> Scalars.json(keys, Scalars.value(keys, new JsonPrimitive(name))))
                    .getAsString();
            String other = spellings.put(key, name);
            if (other != null) {
                throw new UnfitJsonException("is the same key as " + other + "; give it once").in(name);
            }
            JsonElement present = target.remove(key);
            if (!change.isJsonNull()) {
                target.add(name, within(name, () -> value(present, change, values)));
            }
        });
        return target;
    }

    /** Patches the content of an Any by the type that the patch names, or else by the one that it has. */
    private JsonObject any(JsonObject target, JsonObject given) {
        Descriptor before = typeOf(target);
        Descriptor type = given.has(OpaqueForm.TYPE) ? typeOf(given) : before;
        JsonObject changes = new JsonObject();
        changes.asMap().putAll(given.asMap());
        if (changes.get(OpaqueForm.BYTES) instanceof JsonPrimitive) {
            target.keySet().retainAll(Set.of(OpaqueForm.TYPE)); // new bytes replace all of the content
        }
        if (type != before && type != null && before != null && !OpaqueForm.isOpaque(target)) {
            keepCommonFields(target, changes, before, type);
        }
        refusePartOfBytes(target, changes);
        if (hasFields(changes)) {
            target.remove(OpaqueForm.BYTES); // those of the fields as they were
        }
        return type != null && JsonTypes.isObject(type) ? fields(target, changes, type) : free(target, changes, type);
    }

    private @Nullable Descriptor typeOf(JsonObject any) {
        return any.get(OpaqueForm.TYPE) instanceof JsonPrimitive url ? types.find(url.getAsString()) : null;
    }

    /** Removes from an Any that gets another type what only its present type has, and from the patch the nulls for that. */
    private void keepCommonFields(JsonObject target, JsonObject changes, Descriptor before, Descriptor type) {
        target.keySet().removeIf(name -> !hasField(before, name) || !hasField(type, name));
        changes.entrySet()
                .removeIf(change -> change.getValue().isJsonNull()
                        && !hasField(type, change.getKey())
                        && (JsonTypes.isObject(before)
                                ? hasField(before, change.getKey())
                                : change.getKey().equals("value")));
    }

    private boolean hasField(Descriptor type, String name) {
        return JsonTypes.isObject(type) && types.field(type, name) != null;
    }

    /** Returns the value of a member, and adds its name to the place of an error. */
    private static JsonElement within(String name, Supplier<JsonElement> value) {
        try {
            return value.get();
        } catch (UnfitJsonException e) {
            throw e.in(name);
        }
    }
}
