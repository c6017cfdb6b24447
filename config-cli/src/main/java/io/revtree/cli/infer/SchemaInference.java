package io.revtree.cli.infer;

import io.revtree.cli.infer.InferredMessage.InferredField;
import io.revtree.cli.infer.InferredMessage.InferredType;
import io.revtree.internal.bridge.StoredFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The choice of messages and fields for shapes. Each place gets the narrowest type from which its values come back equal. */
final class SchemaInference {
    /** The last words of the names of merge keys. */
    private static final Set<String> KEY_WORDS = Set.of(
            "name",
            "id",
            "sequence",
            "key",
            "address",
            "prefix",
            "ip",
            "host",
            "hostname",
            "interface",
            "port",
            "path",
            "number");

    /** Fields that unrelated things have in common. */
    private static final Set<String> GENERIC =
            Set.of("name", "id", "type", "enabled", "description", "value", "key", "label");

    private final BiConsumer<InferenceNote, String> notes;
    private final Map<Signature, InferredMessage> messages = new HashMap<>();
    private boolean needsPlainSpelling;

    /** The properties that places must have in common to share a message. */
    private record Signature(Set<InferredField> fields, String noun) {}

    SchemaInference(BiConsumer<InferenceNote, String> notes) {
        this.notes = notes;
    }

    /** Returns the .proto text of a root with these children. */
    String proto(List<InferredChild> children) {
        InferredMessage root =
                new InferredMessage(children.stream().map(this::child).toList());
        return new InferredProto(root).text(needsPlainSpelling);
    }

    private InferredField child(InferredChild child) {
        DataPlace place = DataPlace.ofNodes(child.name(), child.isContainer());
        LikelySecrets.mark(child.shape(), place);
        Map<String, String> names = InferredNames.fields(child.shape().members.keySet());
        String key = child.key().stream().map(names::get).collect(Collectors.joining(","));
        if (child.isContainer() && key.isEmpty()) {
            notes.accept(InferenceNote.NO_KEY, "/" + child.name());
        }
        child.key().forEach(name -> child.shape().member(name).traits.remove(ValueTrait.SECRET));
        return new InferredField(
                message(child.shape(), place, child.key()).within(child.isContainer() ? "repeated " : "", ""),
                child.name(),
                List.of("(revtree.child_node) = {" + (key.isEmpty() ? "" : "key: \"" + key + "\"") + "}"));
    }

    private InferredType message(DataShape shape, DataPlace place, List<String> key) {
        Map<String, String> names = InferredNames.fields(shape.members.keySet());
        Set<String> renamed = names.keySet().stream()
                .filter(name -> !name.equals(names.get(name)))
                .map(InferredNames::folded)
                .collect(Collectors.toSet());
        List<InferredField> fields = new ArrayList<>();
        shape.members.forEach((name, member) -> {
            boolean isTextKey = key.contains(name) && member.isOnly(ValueTrait.TEXT);
            InferredType type = isTextKey ? new InferredType("string", null, false) : field(member, place.member(name));
            List<String> options = new ArrayList<>();
            // Beside a renamed fooBar, foo_bar must give up its default JSON name.
            if (renamed.contains(InferredNames.folded(name))) {
                needsPlainSpelling = true;
                options.add("json_name = " + StoredFiles.quoted(name));
            }
            mergeKey(member, type).ifPresent(field -> options.add("(revtree.merge_key) = \"" + field + "\""));
            if (type.isSecret()) {
                options.add("(revtree.secret) = true");
                notes.accept(InferenceNote.SECRET, place.member(name).path());
            }
            fields.add(new InferredField(type, Objects.requireNonNull(names.get(name)), options));
        });
        boolean isDistinctive =
                fields.stream().filter(field -> !GENERIC.contains(field.name())).count() >= 2;
        InferredMessage message = messages.computeIfAbsent(
                new Signature(Set.copyOf(fields), isDistinctive ? "" : InferredNames.noun(place.name())),
                unused -> new InferredMessage(fields));
        message.places.add(place);
        return new InferredType("%s", message, false);
    }

    /** Returns the field that identifies the elements of a list: a unique one that is named like a key. */
    private static Optional<String> mergeKey(DataShape list, InferredType type) {
        InferredMessage element = type.message();
        Set<String> unique = list.uniqueMembers;
        if (element == null || unique == null) {
            return Optional.empty();
        }
        List<String> candidates = element.fields.stream()
                .filter(field -> !field.type().isSecret() && field.type().text().matches("optional (string|int..)"))
                .map(InferredField::name)
                .filter(unique::contains)
                .toList();
        String first = element.fields.get(0).name();
        Stream<String> leading =
                Stream.of(first).filter(name -> KEY_WORDS.contains(InferredNames.lastWord(InferredNames.snake(name))));
        return Stream.concat(leading, Stream.of("id", "name"))
                .filter(candidates::contains)
                .findFirst();
    }

    private InferredType field(DataShape shape, DataPlace place) {
        InferredType collection = collection(shape, place);
        InferredType type = collection == null ? single(shape, place, false) : collection;
        if ((shape.has(ValueTrait.NULL) && !type.text().equals("google.protobuf.Value"))
                || (collection != null && shape.has(ValueTrait.EMPTY))) {
            notes.accept(InferenceNote.DROPPED, place.path());
        }
        // Without presence, an export would leave out false, 0 and the empty text.
        return type.text().matches("\\w+") ? type.within("optional ", "") : type;
    }

    private @Nullable InferredType collection(DataShape shape, DataPlace place) {
        if (shape.isOnly(ValueTrait.LIST) && shape.elements != null) {
            return single(shape.elements, place.item(), true).within("repeated ", "");
        }
        if (shape.isOnly(ValueTrait.OBJECT) && (shape.entries != null || LikelyMaps.isMap(shape, place))) {
            needsPlainSpelling |= !shape.has(ValueTrait.TEXT_NAMES);
            return single(shape.becomeMap(), place.item(), true)
                    .within(shape.has(ValueTrait.TEXT_NAMES) ? "map<string, " : "map<int32, ", ">");
        }
        return null;
    }

    /** Returns a type that is neither repeated nor a map. For an item of these, null is a value rather than absence. */
    private InferredType single(DataShape shape, DataPlace place, boolean isItem) {
        if (isItem && shape.has(ValueTrait.NULL)) {
            return free("Value", shape, place);
        }
        if (shape.isOnly(ValueTrait.OBJECT)) {
            return shape.members.isEmpty() ? free("Struct", shape, place) : message(shape, place, List.of());
        }
        String scalar = shape.isScalar() ? scalar(shape, place) : null;
        return scalar == null
                ? free(shape.isOnly(ValueTrait.LIST) ? "ListValue" : "Value", shape, place)
                : new InferredType(scalar, null, scalar.equals("string") && shape.has(ValueTrait.SECRET));
    }

    /** Returns the scalar type of a shape; null if only free JSON holds all its values. */
    private @Nullable String scalar(DataShape shape, DataPlace place) {
        if (shape.isOnly(ValueTrait.BOOL)) {
            if (shape.has(ValueTrait.BOOL_WORD)) {
                needsPlainSpelling = true;
                notes.accept(InferenceNote.AS_BOOL, place.path());
            }
            return "bool";
        }
        if (shape.isOnly(ValueTrait.NUMBER) && !shape.has(ValueTrait.FRACTION) && !shape.has(ValueTrait.SECRET)) {
            needsPlainSpelling |= shape.has(ValueTrait.BEYOND_INT32);
            return shape.has(ValueTrait.BEYOND_INT32) ? "int64" : "int32";
        }
        if (needsQuotes(shape)) {
            notes.accept(InferenceNote.AS_TEXT, place.path());
            return "string";
        }
        if (shape.isOnly(ValueTrait.NUMBER)) {
            noteRespelled(shape, place);
            return "double";
        }
        return shape.isOnly(ValueTrait.TEXT) && !shape.has(ValueTrait.TILDE) ? "string" : null;
    }

    private InferredType free(String type, DataShape shape, DataPlace place) {
        boolean isUnknown = shape.members.isEmpty()
                && shape.items().findAny().isEmpty()
                && Set.of(ValueTrait.OBJECT, ValueTrait.LIST).containsAll(shape.kinds());
        notes.accept(
                needsQuotes(shape)
                        ? InferenceNote.NEEDS_QUOTES
                        : isUnknown ? InferenceNote.UNKNOWN : InferenceNote.MIXED,
                place.path());
        noteRespelled(shape, place);
        return new InferredType("google.protobuf." + type, null, shape.hasWithin(ValueTrait.SECRET));
    }

    /** Returns whether free JSON refuses a value of a shape. Only texts can be sealed. */
    private static boolean needsQuotes(DataShape shape) {
        return shape.hasWithin(ValueTrait.AMBIGUOUS)
                || shape.hasWithin(ValueTrait.BOOL_WORD)
                || shape.hasWithin(ValueTrait.BEYOND_DOUBLE)
                || (shape.hasWithin(ValueTrait.SECRET)
                        && (shape.hasWithin(ValueTrait.NUMBER) || shape.hasWithin(ValueTrait.BOOL)));
    }

    private void noteRespelled(DataShape shape, DataPlace place) {
        if (shape.hasWithin(ValueTrait.RESPELLED)) {
            notes.accept(InferenceNote.RESPELLED, place.path());
        }
    }
}
