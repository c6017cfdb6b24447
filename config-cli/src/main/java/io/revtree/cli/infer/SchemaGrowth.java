package io.revtree.cli.infer;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.revtree.Schema;
import io.revtree.cli.draft.ChildPaths;
import io.revtree.cli.draft.InferredMessage.InferredField;
import io.revtree.cli.draft.InferredType;
import io.revtree.cli.draft.InferredType.Cardinality;
import io.revtree.cli.draft.LongNumbers;
import io.revtree.cli.draft.SchemaDraft;
import io.revtree.cli.draft.StoredFields;
import io.revtree.cli.layers.SharedFields;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.options.Options;
import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.InferredNames;
import io.revtree.service.shape.LikelySecrets;
import io.revtree.service.shape.ValueTrait;
import io.revtree.service.value.Arguments;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of shapes with a stored schema, and the changes that follow. It decides only after it has seen all places, since several
 * can share a message. Used once.
 */
final class SchemaGrowth {
    private final Schema stored;
    private final LongNumbers numbers;
    private final GuessOptions guesses;
    private final BiConsumer<InferenceNote, String> notes;
    private final SchemaDraft draft;
    private final Set<String> secrets;
    private final SharedFields shared;
    private final YieldedNames yielded;

    private final Map<Descriptor, NewMembers> additions = new LinkedHashMap<>();
    private final Map<FieldDescriptor, FieldUse> uses = new LinkedHashMap<>();
    private final Set<FieldDescriptor> renamedKeys = new HashSet<>();

    /** The members and the children for which a stored message has no field. */
    private static final class NewMembers {
        final DataShape shape = new DataShape();
        final Map<String, DataPlace> places = new HashMap<>();
        final List<InferredChild> children = new ArrayList<>();
    }

    /** The demands of the input on a stored field. */
    private static final class FieldUse {
        /** The values of the places that need a wider type. */
        final DataShape misfits = new DataShape();
        /** The places with likely secrets at or below the field. */
        final List<DataPlace> secretPlaces = new ArrayList<>();
        /** The values of each place. */
        final Map<DataPlace, DataShape> shapes = new HashMap<>();

        @Nullable
        DataPlace misfitPlace;

        WiderTypes widening = WiderTypes.CELLS;
    }

    SchemaGrowth(Schema stored, LongNumbers numbers, GuessOptions guesses, BiConsumer<InferenceNote, String> notes) {
        this.stored = stored;
        this.numbers = numbers;
        this.guesses = guesses;
        this.notes = notes;
        this.draft = new SchemaDraft(stored);
        this.secrets = stored.secretFields();
        this.shared = new SharedFields(stored);
        this.yielded = new YieldedNames(shared, draft);
    }

    /** Returns the stored files with all that some children need. */
    FileDescriptorSet filesFor(List<InferredChild> children) {
        FileDescriptor file = stored.root().getFile();
        if (isInferred() && !FileForm.hasPlainSpelling(file)) {
            draft.spellPlainly(file);
        }
        children.forEach(this::compareChild);
        addFields();
        guesses.requireMatched();
        changeFields();
        yielded.rename(field -> uses.containsKey(field) && uses.get(field).misfitPlace != null, notes);
        return draft.files();
    }

    /** Returns the stored files with a new child that has nothing but its key. */
    FileDescriptorSet filesWithStub(InferredChild child) {
        compareChild(guesses.keyed(child).stub());
        addFields();
        return draft.files();
    }

    /** Returns whether the schema has the root that {@code infer} writes. That of release 0.4 lacks the options for the native form. */
    private boolean isInferred() {
        return stored.root().getFullName().equals(SchemaExtender.ROOT) && stored.isDeepMerge();
    }

    private boolean isPlain(FileDescriptor file) {
        return FileForm.hasPlainSpelling(file)
                || (isInferred() && file.equals(stored.root().getFile()));
    }

    private void compareChild(InferredChild child) {
        ChildPaths paths = new ChildPaths(stored);
        DataPlace place = child.place();
        LikelySecrets.mark(child.shape(), place);
        PathDeclaration declared = paths.find(child.name());
        if (declared == null) {
            newMembers(paths.parent(child.name()).type()).children.add(child);
            return;
        }
        Descriptor type = declared.type();
        if (!guesses.keyed(child).key().stream()
                .map(name -> StoredFields.named(type, name, true))
                .toList()
                .equals(child.key().stream().map(type::findFieldByName).toList())) {
            throw new CommandFault(
                    "the key of /" + child.name() + " cannot change; leave out --key, or import into a new container");
        }
        if (FileForm.content(type) != null) {
            guesses.isMap(child.shape(), place); // an option of the first inference may be repeated
        }
        if (Files.isDirectory(child.source()) && child.key().size() == 1) {
            compareKey(type.findFieldByName(child.key().get(0)), child.shape(), place);
        }
        compare(type, declared, child.shape(), place, false);
    }

    /** Keeps a key that comes from the names of files apart from their content. */
    private void compareKey(FieldDescriptor key, DataShape nodes, DataPlace place) {
        DataShape own = nodes.member(key.getName());
        String path = place.member(key.getName()).path();
        boolean isUnstated = isInferred()
                && key.getName().matches("name|file_name.*")
                && !key.getOptions().getUnknownFields().hasField(Options.FILE_NAME_FIELD_NUMBER);
        if (!own.has(ValueTrait.FILE_NAME) && (FileForm.isName(key) || isUnstated)) {
            renameKey(key, nodes, path);
            renamesKeysFor(key.getContainingType(), key.getName(), nodes);
            postpone(key.getName(), own, place);
            nodes.members().remove(key.getName());
        } else if (isUnstated && own.count() == 0) {
            draft.set(key, Options.fileName, true);
            notes.accept(InferenceNote.ADDED_KEY, path);
        } else if (isPlain(key.getFile()) && own.count() != (FileForm.isName(key) ? 0 : nodes.count())) {
            notes.accept(InferenceNote.OTHER_FORM, path + (FileForm.isName(key) ? " is left out" : " is added"));
        }
    }

    /**
     * Infers a member whose name a stored field still has, for the findings and the options alone. A migration pairs fields by name, so
     * only the next extension can add its field.
     */
    private void postpone(String name, DataShape member, DataPlace owner) {
        DataShape object = new DataShape();
        object.members().put(name, member);
        List<InferredField> _ =
                new SchemaInference(guesses, true, notes).fields(object, owner::member, List.of(), Set.of());
    }

    private void renameKey(FieldDescriptor key, DataShape nodes, String place) {
        if (renamedKeys.add(key)) {
            Set<String> taken = new HashSet<>(StoredFields.takenNames(key.getContainingType()));
            nodes.members().keySet().forEach(name -> taken.add(InferredNames.folded(name)));
            draft.renameKey(key, InferredNames.fileName(taken));
            notes.accept(InferenceNote.RENAMED_KEY, place + " to " + InferredNames.fileName(taken));
        }
    }

    /** Takes the name of a new variable from the added keys of heirs and layers, and returns whether any had it. */
    private boolean renamesKeysFor(Descriptor type, String name, DataShape nodes) {
        List<FieldDescriptor> keys =
                shared.named(type, name, false).filter(FileForm::isName).toList();
        keys.forEach(key -> renameKey(key, nodes, key.getFullName()));
        return !keys.isEmpty();
    }

    /**
     * Compares the objects of one place with their message.
     *
     * @param node the declaration of the objects, if these are nodes
     * @param isSealed whether a field above is secret
     */
    private void compare(
            Descriptor type, @Nullable PathDeclaration node, DataShape shape, DataPlace owner, boolean isSealed) {
        boolean areColumns = shape.has(ValueTrait.COLUMNS);
        shape.members().forEach((name, member) -> {
            DataPlace place = owner.member(name);
            guesses.overruleSecret(member, place);
            FieldDescriptor field = StoredFields.named(type, name, areColumns);
            if (field != null
                    && !areColumns
                    && !name.equals(StoredFields.spelling(field))
                    && canYieldName(field, node)) {
                if (yielded.take(name, field, place.path())) {
                    postpone(name, member, owner);
                    return;
                }
                field = null;
            }
            if (field == null) {
                if (renamesKeysFor(type, name, shape)) {
                    postpone(name, member, owner);
                    return;
                }
                NewMembers added = newMembers(shared.firstOwner(type, name, areColumns));
                added.shape.traits().addAll(shape.traits());
                added.shape
                        .members()
                        .computeIfAbsent(name, _ -> new DataShape())
                        .merge(member);
                DataPlace first = added.places.putIfAbsent(name, place);
                if (first != null && !stored.layers().isEmpty()) {
                    guesses.redirect(place, first);
                }
                notes.accept(InferenceNote.NEW_FIELD, place.path());
                return;
            }
            boolean isPlain = isPlain(type.getFile());
            if (isPlain && !areColumns && !name.equals(StoredFields.spelling(field))) {
                notes.accept(InferenceNote.OTHER_FORM, place.path() + " becomes " + StoredFields.spelling(field));
            }
            if (node != null && node.keyFields().contains(field.getName())) {
                if (areColumns && !WiderTypes.CELLS.of(field, member).equals(InferredType.of(field))) {
                    notes.accept(InferenceNote.NARROW_KEY, place.path());
                }
                return; // a key can neither widen nor be secret, so the import judges its values
            }
            PathDeclaration child = node == null ? null : node.child(field.getName());
            WiderTypes widening =
                    areColumns ? WiderTypes.CELLS : isPlain && !hasRules(field) ? WiderTypes.EXACT : WiderTypes.LENIENT;
            boolean isSecret = isSealed || isSecret(field) || guesses.namesSecret(place);
            Descriptor inner = StoredFields.message(field);
            if ((child != null || compareField(field, member, place, widening, isSealed || isSecret(field)))
                    && inner != null) {
                compare(
                        inner,
                        child,
                        InferredType.of(field).cardinality().itemsOf(member),
                        field.isRepeated() ? place.item() : place,
                        isSecret);
            }
        });
    }

    /** Returns whether a field can give up the name that its files do not use. Paths, rules and an owner's programs may rely on it. */
    private boolean canYieldName(FieldDescriptor field, @Nullable PathDeclaration node) {
        boolean isInPaths =
                node != null && (node.keyFields().contains(field.getName()) || node.child(field.getName()) != null);
        return isInferred()
                && FileForm.hasPlainSpelling(field.getFile()) // without it, exports have the proto name
                && !isInPaths
                && !field.equals(FileForm.content(field.getContainingType()))
                && shared.families().namesakes(field).stream()
                        .noneMatch(each -> hasRules(each) || StoredFields.hasRule(each.getContainingType()));
    }

    /** Records the demands of one place on a field, and returns whether its single values keep their type. */
    private boolean compareField(
            FieldDescriptor field, DataShape shape, DataPlace place, WiderTypes widening, boolean isSecret) {
        FieldUse use = uses.computeIfAbsent(field, _ -> new FieldUse());
        shared.alike(field).forEach(other -> uses.put(other, use));
        use.shapes.put(place, shape);
        InferredType type = InferredType.of(field);
        acceptRepeatedOptions(field, shape, place);
        if (!widening.of(field, shape).equals(type)
                && numbers.nodeWith(shared.alike(field)).isPresent()) {
            // The stored numbers count as they would in a first inference from all files.
            List.of(shape, type.cardinality().itemsOf(shape))
                    .forEach(each -> each.traits().addAll(Set.of(ValueTrait.BEYOND_DOUBLE, ValueTrait.BARE_LITERAL)));
        }
        InferredType wider = widening.of(field, shape);
        if (!wider.equals(type)) {
            use.misfits.merge(shape);
            use.misfitPlace = place;
            use.widening = widening;
        }
        boolean isDecided = ((LikelySecrets.isNotSecret(field) && shape.isScalar())
                        || shared.families().namesLayers(field))
                && !guesses.namesSecret(place);
        if (!isSecret && !isDecided) {
            if (guesses.staysPlain(place, wider)) {
                shared.alike(field).forEach(each -> draft.set(each, Options.notSecret, true));
            } else if (shape.hasWithin(ValueTrait.SECRET)) {
                use.secretPlaces.add(place);
            }
        }
        if (wider.losesValuesOf(shape)) {
            notes.accept(InferenceNote.DROPPED, place.path());
        }
        InferenceNote.ofValues(
                        wider.cardinality().itemsOf(shape),
                        wider,
                        FileForm.isUnquoted(field) || becomesUnquoted(field, wider, shape))
                .filter(note -> widening != WiderTypes.CELLS)
                .forEach(note -> notes.accept(note, place.path()));
        return wider.item().equals(type.item());
    }

    /** Lets the options of an earlier inference match the fields that they have shaped. */
    private void acceptRepeatedOptions(FieldDescriptor field, DataShape shape, DataPlace place) {
        if (!guesses.isGiven()) {
            return;
        }
        InferredType type = InferredType.of(field);
        if (type.isMap() || type.isFree()) {
            guesses.isMap(shape, place);
        }
        if (type.isFree() && field.isRepeated()) {
            guesses.isMap(shape, place.item());
        }
        Optional<String> key = Optional.ofNullable(stored.mergeKeys().get(field.getFullName()));
        if (!guesses.mergeKey(shape, place, key).equals(key)) {
            throw new CommandFault(place.path() + " is a stored list; change its key with revtree schema --merge-key "
                    + field.getFullName() + "=FIELD");
        }
    }

    private NewMembers newMembers(Descriptor type) {
        return additions.computeIfAbsent(type, _ -> new NewMembers());
    }

    /** Adds the new fields. Only those of one file share new messages, so that no file needs another import. */
    private void addFields() {
        additions.keySet().stream().map(Descriptor::getFile).distinct().forEach(file -> {
            SchemaInference inference = new SchemaInference(guesses, isPlain(file), notes);
            Map<Descriptor, List<InferredField>> fields = new LinkedHashMap<>();
            additions.keySet().stream()
                    .filter(type -> type.getFile().equals(file))
                    .forEach(type -> fields.put(type, newFields(type, inference)));
            draft.add(file, fields);
            if (!isPlain(file)) {
                notes.accept(InferenceNote.NOT_PLAIN, file.getName());
            }
        });
    }

    private List<InferredField> newFields(Descriptor type, SchemaInference inference) {
        NewMembers added = newMembers(type);
        Set<String> taken = shared.takenNames(type, added.shape.members().keySet());
        taken.addAll(StoredFields.takenNames(type)); // with those of the fields that yield a name
        List<InferredField> fields = new ArrayList<>(inference.fields(
                added.shape, name -> Objects.requireNonNull(added.places.get(name)), List.of(), taken));
        for (InferredChild child : added.children) {
            String name = ChildPaths.field(child.name());
            if (!InferredNames.fields(Set.of(name), taken, false).containsValue(name)) {
                throw new CommandFault(
                        "/" + child.name() + " cannot be a new child field of " + type.getFullName() + "; give "
                                + child.source() + " an unused name of letters, digits and underscores with --at-path");
            }
            fields.add(inference.child(child, name));
        }
        return fields;
    }

    /** Widens and marks stored fields. A mark alone needs the user's decision, since it seals values that others read. */
    private void changeFields() {
        Map<String, String> undecided = new LinkedHashMap<>();
        uses.forEach((field, use) -> {
            InferredType type = InferredType.of(field);
            List<DataPlace> marked =
                    use.secretPlaces.stream().filter(guesses::namesSecret).toList();
            if (use.misfitPlace != null) {
                type = widen(field, use, use.misfitPlace);
                marked = !isSecret(field) && StoredFields.within(field).anyMatch(this::isSecret)
                        ? List.of(use.misfitPlace)
                        : use.secretPlaces;
            }
            boolean holdsTexts = type.isFree()
                    || type.item().matches("string|bytes|\\.google\\.protobuf\\.(StringValue|BytesValue|Any)");
            Function<DataPlace, String> finding =
                    place -> SecretFinding.ofStored(Objects.requireNonNull(use.shapes.get(place)), place, guesses);
            if (marked.isEmpty() && holdsTexts) {
                use.secretPlaces.forEach(place -> undecided.put(Arguments.quoted(place.path()), finding.apply(place)));
            } else if (holdsTexts || marked.stream().anyMatch(guesses::namesSecret)) {
                draft.markSecret(field);
                marked.forEach(place -> notes.accept(InferenceNote.SECRET, finding.apply(place)));
            }
        });
        if (!undecided.isEmpty()) {
            throw new CommandFault("the input has likely secrets in fields that are stored in plain text ("
                    + String.join(". ", undecided.values()) + "). To seal all values of these fields, add --secret "
                    + String.join(" --secret ", undecided.keySet())
                    + "; to leave one as it is, name it with --no-secret instead");
        }
    }

    private InferredType widen(FieldDescriptor field, FieldUse use, DataPlace place) {
        InferredType type = use.widening.of(field, use.misfits);
        if (hasRules(field)) {
            throw new CommandFault(
                    place.path() + " needs the type " + type.text() + ", with which " + field.getFullName()
                            + " would lose its rules; correct the input, or change the field in the schema and run revtree migrate");
        }
        if (!isPlain(field.getFile()) && type.isFree() && InferredType.of(field).equals(type.as(Cardinality.LIST))) {
            throw new CommandFault(place.path()
                    + " is not always a list, and a migration would unwrap the stored ones; correct the input, or give "
                    + field.getFile().getName() + " the option (revtree.plain_spelling)");
        }
        Optional<String> node = type.isFree() ? numbers.nodeWith(List.of(field)) : Optional.empty();
        if (node.isPresent()) {
            throw new CommandFault(
                    place.path() + " needs free JSON, which cannot hold the long number that " + node.get()
                            + " has there; migrate that number's field to a string first, correct the input, or import it into a new container");
        }
        draft.widen(field, type);
        if (becomesUnquoted(field, type, use.misfits)) {
            draft.set(field, Options.unquoted, true);
        }
        if (type.isFree()
                ? StoredFields.within(field).anyMatch(StoredFields::hasOwnSpelling)
                : type.cardinality() != InferredType.of(field).cardinality()) {
            notes.accept(InferenceNote.STORED_SPELLING, place.path());
        }
        notes.accept(
                InferenceNote.MIGRATION,
                place.path() + ": " + field.getFullName() + " from "
                        + InferredType.of(field).text() + " to " + type.text());
        if (StoredFields.within(field).anyMatch(this::isSecret)) {
            notes.accept(InferenceNote.RESEALED, place.path());
        }
        return type;
    }

    /** Returns whether stored numbers or bools become texts that need no quotes. Stored texts may need theirs. */
    private static boolean becomesUnquoted(FieldDescriptor field, InferredType wider, DataShape shape) {
        return wider.item().equals("string")
                && !InferredType.of(field).item().equals("string")
                && wider.cardinality().itemsOf(shape).canBeUnquoted();
    }

    private boolean hasRules(FieldDescriptor field) {
        return shared.families().namesLayers(field)
                || StoredFields.within(field).anyMatch(StoredFields::hasRule);
    }

    private boolean isSecret(FieldDescriptor field) {
        return secrets.contains(field.getFullName());
    }
}
