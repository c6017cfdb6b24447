package io.revtree.cli.infer;

import com.google.protobuf.DescriptorProtos.FieldOptions;
import io.revtree.cli.draft.InferredMessage;
import io.revtree.cli.draft.InferredMessage.InferredField;
import io.revtree.cli.draft.InferredType;
import io.revtree.cli.draft.InferredType.Cardinality;
import io.revtree.options.ChildNode;
import io.revtree.options.Options;
import io.revtree.options.RulesProto;
import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.InferredNames;
import io.revtree.service.shape.ValueTrait;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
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

    /** Names of numbers for which 3.10 is not 3.1. */
    private static final Pattern VERSION = Pattern.compile("(.*_)?(version|release|firmware)");

    private final BiConsumer<InferenceNote, String> notes;
    private final Map<Signature, InferredMessage> messages = new HashMap<>();
    private final GuessOptions guesses;

    /** The file has plain spelling. Without that, only texts can be sealed. */
    private final boolean isPlain;

    /** The properties that places must have in common to share a message. */
    private record Signature(Set<InferredField> fields, String noun) {}

    SchemaInference(GuessOptions guesses, boolean isPlain, BiConsumer<InferenceNote, String> notes) {
        this.isPlain = isPlain;
        this.guesses = guesses;
        this.notes = notes;
    }

    /** Returns a new child field. */
    InferredField child(InferredChild guessed, String field) {
        InferredChild child = guesses.keyed(guessed);
        DataShape shape = child.shape();
        String key = child.key().stream()
                .map(InferredNames.fields(shape.members().keySet(), Set.of(), shape.has(ValueTrait.COLUMNS))::get)
                .collect(Collectors.joining(","));
        if (child.isContainer() && key.isEmpty()) {
            notes.accept(InferenceNote.NO_KEY, "/" + child.name());
        } else if (child.isContainer() && !Files.isDirectory(child.source())) {
            notes.accept(InferenceNote.KEY, "/" + child.name() + "=" + key);
        }
        child.key().forEach(name -> shape.member(name).traits().remove(ValueTrait.SECRET));
        InferredType type = message(shape, child.place(), child.key());
        return new InferredField(
                child.isContainer() ? type.as(Cardinality.LIST) : type,
                field,
                null,
                FieldOptions.newBuilder()
                        .setExtension(
                                Options.childNode,
                                ChildNode.newBuilder().setKey(key).build())
                        .build());
    }

    /**
     * Returns a field for each member of a shape.
     *
     * @param places returns the place of a member
     * @param taken the folded names of the message's other fields
     */
    List<InferredField> fields(
            DataShape shape, Function<String, DataPlace> places, List<String> key, Set<String> taken) {
        Map<String, String> names =
                InferredNames.fields(shape.members().keySet(), taken, shape.has(ValueTrait.COLUMNS));
        Set<String> renamed = names.keySet().stream()
                .filter(name -> !name.equals(names.get(name)))
                .map(InferredNames::folded)
                .collect(Collectors.toSet());
        List<InferredField> fields = new ArrayList<>();
        shape.members().forEach((name, member) -> {
            DataPlace place = places.apply(name);
            guesses.overruleSecret(member, place);
            boolean isUnsealable = (!isPlain || shape.has(ValueTrait.COLUMNS)) && member.has(ValueTrait.SECRET);
            if (isUnsealable && member.isOnly(ValueTrait.NUMBER)) {
                member.traits().add(ValueTrait.AMBIGUOUS); // makes it a text
            }
            InferredType type = key.contains(name) && member.isOnly(ValueTrait.TEXT)
                    ? InferredType.of("string").as(Cardinality.ALWAYS)
                    : member.has(ValueTrait.NEXT_DOCUMENTS)
                            ? InferredType.of(InferredType.OWNER).as(Cardinality.LIST)
                            : field(member, place);
            // Beside a renamed fooBar, foo_bar must give up its default JSON name.
            fields.add(new InferredField(
                    type,
                    Objects.requireNonNull(names.get(name)),
                    renamed.contains(InferredNames.folded(name)) ? name : null,
                    options(member, place, type)));
        });
        return fields;
    }

    private FieldOptions options(DataShape shape, DataPlace place, InferredType type) {
        FieldOptions.Builder options = FieldOptions.newBuilder();
        if (type.message() != null) {
            guesses.mergeKey(shape, place, mergeKey(shape, type)).ifPresent(field -> {
                options.setExtension(RulesProto.mergeKey, field);
                notes.accept(InferenceNote.MERGE_KEY, place.path() + "=" + field);
            });
        }
        if (type.isSecret()) {
            options.setExtension(RulesProto.secret, true);
            notes.accept(InferenceNote.SECRET, SecretFinding.of(shape, place, guesses));
        } else if (shape.has(ValueTrait.SPARED)) {
            notes.accept(InferenceNote.SPARED, place.path());
        }
        if (isUnquoted(type, shape)) {
            options.setExtension(Options.unquoted, true);
        }
        if (guesses.staysPlain(place, type)) {
            options.setExtension(Options.notSecret, true);
        }
        if (shape.has(ValueTrait.FILE_NAME)) {
            // False is stated too, since an extension marks the keys of release 0.4, which state neither.
            options.setExtension(Options.fileName, shape.count() == 0);
            if (shape.count() == 0) {
                notes.accept(InferenceNote.ADDED_KEY, place.path());
            }
        }
        if (shape.has(ValueTrait.FILE_CONTENT)) {
            options.setExtension(Options.fileContent, true);
        }
        if (shape.has(ValueTrait.FILE_ITEMS)) {
            options.setExtension(RulesProto.fileItems, true);
        }
        if (shape.has(ValueTrait.NEXT_DOCUMENTS)) {
            options.setExtension(RulesProto.nextDocuments, true);
        }
        return options.build();
    }

    private static boolean isUnquoted(InferredType type, DataShape shape) {
        DataShape values = type.cardinality().itemsOf(shape);
        return type.item().equals("string") && values.hasBareLiterals() && values.canBeUnquoted();
    }

    private InferredType message(DataShape shape, DataPlace place, List<String> key) {
        List<InferredField> fields = fields(shape, place::member, key, Set.of());
        boolean isDistinctive =
                fields.stream().filter(field -> !GENERIC.contains(field.name())).count() >= 2;
        InferredMessage message = messages.computeIfAbsent(
                new Signature(Set.copyOf(fields), isDistinctive ? "" : InferredNames.noun(place.name())),
                _ -> new InferredMessage(fields));
        message.places.add(place);
        return new InferredType(Cardinality.OPTIONAL, "", message, false);
    }

    /** Returns the field that identifies the elements of a list: a unique one that is named like a key. */
    private static Optional<String> mergeKey(DataShape list, InferredType type) {
        InferredMessage element = type.message();
        Set<String> unique = list.uniqueMembers();
        if (element == null || unique == null) {
            return Optional.empty();
        }
        List<String> candidates = element.fields.stream()
                .filter(field -> !field.type().isSecret()
                        && field.type().cardinality() == Cardinality.OPTIONAL
                        && field.type().item().matches("string|int.."))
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
        // Only free JSON keeps a null or an empty collection, but it is no gain if it refuses another value.
        boolean mayBeFree = !shape.needsQuotes();
        Cardinality cardinality = cardinality(shape, place);
        if (mayBeFree && shape.has(ValueTrait.NULL)) {
            return free(InferredType.VALUE, shape, place);
        }
        if (mayBeFree && shape.has(ValueTrait.EMPTY) && cardinality != Cardinality.OPTIONAL) {
            return free(cardinality == Cardinality.LIST ? InferredType.LIST_VALUE : InferredType.STRUCT, shape, place);
        }
        InferredType type = (cardinality == Cardinality.OPTIONAL
                        ? single(shape, place)
                        : item(cardinality.itemsOf(shape), place.item()))
                .as(cardinality);
        if (type.isMap()) {
            notes.accept(InferenceNote.MAP, place.path());
        }
        if (type.losesValuesOf(shape)) {
            notes.accept(InferenceNote.DROPPED, place.path());
        }
        return type;
    }

    private Cardinality cardinality(DataShape shape, DataPlace place) {
        if (shape.isOnly(ValueTrait.OBJECT) && guesses.isMap(shape, place)) {
            return shape.has(ValueTrait.TEXT_NAMES) ? Cardinality.TEXT_MAP : Cardinality.INTEGER_MAP;
        }
        return shape.isOnly(ValueTrait.LIST) ? Cardinality.LIST : Cardinality.OPTIONAL;
    }

    /** Returns the type of the values of a list or a map, which can be neither absent nor a map. */
    private InferredType item(DataShape shape, DataPlace place) {
        boolean isMap = shape.isOnly(ValueTrait.OBJECT) && guesses.isMap(shape, place);
        if (shape.has(ValueTrait.NULL)) {
            return free(InferredType.VALUE, shape, place);
        }
        return isMap && !shape.needsQuotes() ? free(InferredType.STRUCT, shape, place) : single(shape, place);
    }

    /** Returns a type that is neither repeated nor a map. */
    private InferredType single(DataShape shape, DataPlace place) {
        if (shape.isOnly(ValueTrait.OBJECT)) {
            return shape.members().isEmpty()
                    ? free(InferredType.STRUCT, shape, place)
                    : message(shape, place, List.of());
        }
        String scalar = shape.isScalar() ? scalar(shape, place) : null;
        return scalar == null
                ? free(shape.isOnly(ValueTrait.LIST) ? InferredType.LIST_VALUE : InferredType.VALUE, shape, place)
                : noted(
                        new InferredType(
                                Cardinality.OPTIONAL,
                                scalar,
                                null,
                                scalar.equals("string") && shape.has(ValueTrait.SECRET)),
                        shape,
                        place);
    }

    /** Returns the scalar type of a shape; null if only free JSON holds all its values. */
    private static @Nullable String scalar(DataShape shape, DataPlace place) {
        if (shape.isOnly(ValueTrait.BOOL)) {

            return "bool";
        }
        if (shape.isOnly(ValueTrait.NUMBER) && !shape.has(ValueTrait.FRACTION) && !shape.has(ValueTrait.SECRET)) {

            if (shape.has(ValueTrait.BEYOND_INT64)) {
                return shape.has(ValueTrait.NEGATIVE) ? "string" : "uint64";
            }
            return shape.has(ValueTrait.BEYOND_INT32) ? "int64" : "int32";
        }
        if (shape.needsQuotes()
                || shape.hasBoolWordsAsTexts()
                || isRespelledVersion(shape, place)
                || (shape.has(ValueTrait.SECRET) && shape.losesSpellingInDouble())) {

            return "string";
        }
        if (shape.isOnly(ValueTrait.NUMBER) && !shape.has(ValueTrait.SECRET)) {

            return shape.has(ValueTrait.POINT_ZERO) && !shape.has(ValueTrait.INTEGER)
                    ? InferredType.DOUBLE_VALUE
                    : "double";
        }
        return shape.isOnly(ValueTrait.TEXT) ? "string" : null;
    }

    private static boolean isRespelledVersion(DataShape shape, DataPlace place) {
        return shape.isOnly(ValueTrait.NUMBER)
                && (shape.has(ValueTrait.RESPELLED)
                        || (shape.has(ValueTrait.POINT_ZERO) && shape.has(ValueTrait.INTEGER)))
                && VERSION.matcher(place.name()).matches();
    }

    private InferredType free(String type, DataShape shape, DataPlace place) {
        boolean isUnknown = shape.members().isEmpty()
                && shape.items().findAny().isEmpty()
                && Set.of(ValueTrait.OBJECT, ValueTrait.LIST).containsAll(shape.kinds());
        notes.accept(isUnknown ? InferenceNote.UNKNOWN : InferenceNote.MIXED, place.path());

        return noted(
                new InferredType(Cardinality.OPTIONAL, type, null, shape.hasWithin(ValueTrait.SECRET)), shape, place);
    }

    private InferredType noted(InferredType type, DataShape shape, DataPlace place) {
        InferenceNote.ofValues(shape, type, isUnquoted(type, shape)).forEach(note -> notes.accept(note, place.path()));
        return type;
    }
}
