package io.revtree.internal.proto.schema;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.CorruptObjectException;
import io.revtree.InvalidSchemaException;
import io.revtree.SchemaChange;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.proto.wire.DeepTypes;
import io.revtree.internal.proto.wire.FieldRole;
import io.revtree.internal.proto.wire.MessageShape;
import io.revtree.internal.proto.wire.Shapes;
import io.revtree.spi.RuleCompiler;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The compiled schema of a tree, with the form in which it is stored. Thread-safe. */
public final class TreeSchema {

    private static final MessageShape FILES =
            new Shapes(field -> FieldRole.OWN, type -> false).node(FileDescriptorSet.getDescriptor());

    private final NodeType root;
    final FileDescriptorSet imported;
    final AnyTypes anyTypes;
    private final byte[] storedBody;
    final SchemaTypes types;
    final OwnerOptions options;

    /** True if an upgrade gives the sealing key also to a tree that has another one. */
    final boolean replacesKey;

    private final boolean isDeepMerge;
    private final boolean hasRules;
    private final SortedSet<String> secretFields;
    private final @Nullable String sealingKey;
    private final DeepTypes deepTypes = new DeepMergeTypes(this);

    /** The numbers of the merge keys, by the full name of a message and the number of its list. */
    private final Map<String, Map<Integer, Integer>> mergeKeys = new HashMap<>();

    /** Creates a schema from files whose annotations are the options that are set. */
    private TreeSchema(
            NodeType root,
            FileDescriptorSet imported,
            AnyTypes anyTypes,
            SchemaTypes types,
            OwnerOptions options,
            boolean replacesKey) {
        this.root = root;
        this.imported = imported;
        this.anyTypes = anyTypes;
        this.types = types;
        this.options = options;
        this.replacesKey = replacesKey;
        this.isDeepMerge = !options.of(OwnerOption.DEEP_MERGE).isEmpty();
        this.hasRules = options.has(OwnerOption.RULES);
        this.secretFields = Collections.unmodifiableSortedSet(
                new TreeSet<>(options.of(OwnerOption.SECRET).keySet()));
        this.sealingKey = options.of(OwnerOption.SEALING_KEY).get(root.fullName());
        addMergeKeys(options, types);
        byte[] files =
                canonical(anyTypes.addTo(imported, root.descriptor().getFile().getName()));
        this.storedBody = new SchemaBody(root.fullName(), files, options.required()).encode();
    }

    private void addMergeKeys(OwnerOptions keys, SchemaTypes named) {
        keys.of(OwnerOption.MERGE_KEY).forEach((name, key) -> {
            FieldDescriptor list = Objects.requireNonNull(named.field(name));
            mergeKeys
                    .computeIfAbsent(list.getContainingType().getFullName(), absent -> new HashMap<>())
                    .putIfAbsent(
                            list.getNumber(),
                            list.getMessageType().findFieldByName(key).getNumber());
        });
    }

    /**
     * Creates a schema with the options that a function makes of those that the files state.
     *
     * @param options returns options that fit the types
     */
    static TreeSchema of(
            NodeType root,
            FileDescriptorSet imported,
            AnyTypes anyTypes,
            BiFunction<OwnerOptions, SchemaTypes, OwnerOptions> options) {
        SchemaTypes types = new SchemaTypes(
                root.descriptor(),
                anyTypes.with(root.descriptor().getFile()),
                SchemaFiles.messages(imported),
                new RuleDeclarations(
                        imported.toBuilder().mergeFrom(anyTypes.files()).build()));
        OwnerOptions annotated = OwnerAnnotations.read(imported, anyTypes.files());
        OwnerOptions wanted = options.apply(annotated, types).normal(types);
        if (!wanted.has(OwnerOption.RULES) && wanted.set().equals(annotated)) {
            return new TreeSchema(root, imported, anyTypes, types, wanted, false);
        }
        AnyTypes further = new AnyTypes(OwnerAnnotations.write(anyTypes.files(), wanted), anyTypes.byName());
        return new TreeSchema(root, OwnerAnnotations.write(imported, wanted), further, types, wanted, false);
    }

    static byte[] canonical(FileDescriptorSet files) {
        return Canonical.encode(FILES, files.toByteArray());
    }

    /** Compiles the schema for a root of this type. Reads return DynamicMessages. */
    public static TreeSchema compile(Descriptor root, Declarations declarations) {
        return compile(DynamicMessage.getDefaultInstance(root), declarations);
    }

    /**
     * Compiles the schema for a root of the prototype's type. Reads return messages of its classes.
     *
     * @throws InvalidSchemaException if it has problems, with a list of all
     */
    public static TreeSchema compile(Message prototype, Declarations declarations) {
        return compile(prototype, declarations, FileDescriptorSet.getDefaultInstance());
    }

    /**
     * Compiles the schema as {@link #compile(Message, Declarations)} does, with more types for an Any.
     *
     * @param further files whose messages an Any can hold, with their imports
     */
    public static TreeSchema compile(Message prototype, Declarations declarations, FileDescriptorSet further) {
        TreeSchema schema = compile(prototype, declarations, further, declarations::over);
        SchemaProblems.refuse(SecretMarks.problems(schema.types, schema.options));
        SchemaProblems.refuse(SecretMarks.markedExtensions(schema.files()));
        SchemaProblems.refuse(SecretComparison.holdingExtensions(schema, schema));
        return declarations.replacesKey()
                ? new TreeSchema(schema.root, schema.imported, schema.anyTypes, schema.types, schema.options, true)
                : schema;
    }

    /** @param options makes the options of the schema from those that the files state */
    static TreeSchema compile(
            Message prototype,
            Declarations declarations,
            FileDescriptorSet further,
            BiFunction<OwnerOptions, SchemaTypes, OwnerOptions> options) {
        ModuleExports.check(prototype);
        List<String> undeclarable = new ArrayList<>();
        Descriptor type = prototype.getDescriptorForType();
        FileDescriptorSet files = declarations.addTo(SchemaFiles.of(type), further, undeclarable);
        Set<String> problems = new LinkedHashSet<>(undeclarable);
        NodeType root = new SchemaCompiler(files, problems).compile(prototype.getDefaultInstanceForType());
        AnyTypes anyTypes = AnyTypes.of(type.getFile(), files, declarations.addPoliciesTo(further));
        root.allowInAny(anyTypes.byName());
        return of(root, files, anyTypes, (annotated, types) -> {
            OwnerOptions stated = options.apply(annotated, types);
            stated.check(types, problems);
            SchemaProblems.refuse(problems);
            return stated;
        });
    }

    /**
     * Returns the descriptor of a message in a descriptor set.
     *
     * @throws InvalidSchemaException if the message or imported files are missing
     */
    public static Descriptor find(FileDescriptorSet files, String root) {
        return SchemaFiles.link(files, root);
    }

    /**
     * Compiles the schema from a stored body, which {@link #storedBody} returned. Reads return DynamicMessages.
     *
     * @throws CorruptObjectException for other bytes
     * @throws io.revtree.UnreadableTreeException if it requires a feature of a later release
     */
    public static TreeSchema ofStored(byte[] bytes) {
        SchemaBody body = SchemaBody.parse(bytes);
        body.checkKnown();
        TreeSchema schema = ofStored(body);
        if (!schema.required().equals(body.required())) {
            throw new CorruptObjectException("the stored schema of root %s requires %s, but does not use it"
                    .formatted(body.root(), String.join(", ", body.required())));
        }
        return schema;
    }

    private static TreeSchema ofStored(SchemaBody body) {
        String root = body.root();
        try {
            FileDescriptorSet stored = FileDescriptorSet.parseFrom(body.files());
            Descriptor type = find(AnyTypes.removeFrom(stored), root);
            // A release that did not know these annotations has stored them unchecked, and without switching them on.
            return compile(
                    DynamicMessage.getDefaultInstance(type),
                    Declarations.NONE,
                    AnyTypes.storedIn(stored),
                    (annotated, types) -> annotated.set().fitting(types).requiringOnly(body.required()));
        } catch (InvalidProtocolBufferException | InvalidSchemaException e) {
            throw new CorruptObjectException("the stored schema of root %s cannot be read".formatted(root), e);
        } catch (RuntimeException e) {
            // The linker expects descriptors from protoc, and can fail in many ways for others.
            throw new CorruptObjectException("the stored schema of root %s cannot be linked".formatted(root), e);
        }
    }

    /** Returns the root's type. */
    public NodeType root() {
        return root;
    }

    /** Returns whether lists merge by element, and an Any like a sub-message. */
    public boolean isDeepMerge() {
        return isDeepMerge;
    }

    /** Returns the types in an Any and the merge keys, for deep merges. */
    public DeepTypes deepTypes() {
        return deepTypes;
    }

    /**
     * Returns the name of the field by which the elements of a list are aligned, whether or not deep merges are on.
     *
     * @param list a field of this schema or of another version of it, in which the list and its key can have other names
     * @return the name in the list's own type of elements; null if there is no key, or that type lacks it
     */
    public @Nullable String mergeKey(FieldDescriptor list) {
        Map<Integer, Integer> lists = mergeKeys.get(list.getContainingType().getFullName());
        Integer number = lists == null ? null : lists.get(list.getNumber());
        FieldDescriptor key = number == null || list.getJavaType() != FieldDescriptor.JavaType.MESSAGE
                ? null
                : list.getMessageType().findFieldByNumber(number);
        return key == null ? null : key.getName();
    }

    /** Returns the merge keys by the full names of their lists. */
    public SortedMap<String, String> mergeKeys() {
        return options.of(OwnerOption.MERGE_KEY);
    }

    /** Returns whether rules are on. */
    public boolean hasRules() {
        return hasRules;
    }

    /** Returns the paths of {@code refers_to} as they were written, by the full names of their fields. */
    public SortedMap<String, String> references() {
        return options.of(OwnerOption.REFERS_TO);
    }

    /** Returns the full names of the unique fields. */
    public SortedSet<String> uniqueFields() {
        return new TreeSet<>(options.of(OwnerOption.UNIQUE).keySet());
    }

    /**
     * Returns the full names of the fields that are marked as secrets. A message field stands for all strings and bytes
     * below it, except the keys of maps, the URL of an Any and a FieldMask.
     */
    public SortedSet<String> secretFields() {
        return secretFields;
    }

    /** Returns whether any field is marked as a secret. */
    public boolean hasSecrets() {
        return !secretFields.isEmpty();
    }

    /** Returns the public key that seals the secrets; null if there is none, so that plain secrets are refused. */
    public @Nullable String sealingKey() {
        return sealingKey;
    }

    /** Returns whether every tree has the same violations by this schema as by an earlier one; false in doubt. */
    public boolean hasSameRulesAs(TreeSchema earlier) {
        if (!hasRules || !earlier.hasRules) {
            return hasRules == earlier.hasRules;
        }
        return Arrays.equals(storedBody, earlier.storedBody)
                || new RuleComparison(earlier.types, earlier.options, types).isSame(options);
    }

    /** Returns the schema as a compiler of rules on values takes it. */
    public RuleCompiler.Source ruleSource() {
        Set<String> childFields = new TreeSet<>();
        types.childFields().forEach(child -> childFields.add(child.getFullName()));
        Set<String> unstored = types.byName().values().stream()
                .flatMap(type -> type.getFields().stream())
                .filter(types::isRealTime)
                .map(FieldDescriptor::getFullName)
                .collect(Collectors.toSet());
        return new RuleCompiler.Source(files(), root.fullName(), childFields, unstored, secretFields);
    }

    /** Makes {@link #mergeKey} answer for a program whose messages have other names, before anyone else sees this schema. */
    public void rememberNamesOf(TreeSchema program) {
        addMergeKeys(options.carried(types, program.types), program.types);
    }

    /** Returns the names of the features that every program must know; any of them needs format version 2. */
    public List<String> required() {
        return options.required();
    }

    /**
     * Returns the proto files, those for an Any behind the others. Declarations made in code are in them as
     * annotations.
     */
    public FileDescriptorSet files() {
        return imported.toBuilder().addAllFile(anyTypes.files().getFileList()).build();
    }

    /**
     * Returns the body of the schema's object in a store, which is the same for equal schemas. Callers must not change
     * it.
     */
    public byte[] storedBody() {
        return storedBody;
    }

    /**
     * Returns where the stored schema and the program's contradict each other; empty if the program can open the tree.
     */
    public static List<String> differences(TreeSchema stored, TreeSchema program) {
        return new SchemaDifferences("the tree", "the program").of(stored.root, program.root);
    }

    /**
     * Returns whether this schema takes the place of another one in a tree that programs with both schemas write. It
     * does if it has everything that the other one has, and more: fields or enum values, or else annotations and
     * {@code optional} that alter no rule. Of schemas that differ only in names or packing, the first one stays.
     */
    public boolean replaces(TreeSchema other) {
        if (!extendsOrEquals(other)) {
            return false;
        }
        return !other.extendsOrEquals(this)
                || (AnnotationComparison.saysMore(this, other)
                        && CombinedSchemas.rulesAltered(other, this).isEmpty());
    }

    /** Returns whether this schema has every field and every enum value of the other one. */
    public boolean extendsOrEquals(TreeSchema other) {
        return missing(other).isEmpty();
    }

    private List<String> missing(TreeSchema other) {
        return SchemaExtension.missing(root, other.root);
    }

    /** Returns the first fields and enum values of the other schema that this one lacks, for people. */
    public String lacks(TreeSchema other) {
        return SchemaProblems.firstOf(missing(other));
    }

    /**
     * Checks that this schema can replace another one in a tree. Names may differ.
     *
     * @throws SchemaMismatchException if it contradicts the other one, moves a name to another number or lacks
     *     something, or if the secrets of one do not fit the other, with a list of all
     */
    public void checkReplaces(TreeSchema older) {
        List<String> differences = differences(older, this);
        if (!differences.isEmpty()) {
            throw new SchemaMismatchException(
                    "the new schema contradicts that of the tree: " + String.join("; ", differences));
        }
        checkKeepsNumbersOf(older);
        if (!extendsOrEquals(older)) {
            throw new SchemaMismatchException(
                    "the new schema lacks fields or enum values of the stored schema: " + lacks(older)
                            + "; put them back with the same numbers, since they can be renamed but not deleted");
        }
        if (hasSecrets() || older.hasSecrets()) {
            SecretComparison.checkUpgrade(older, CombinedSchemas.upgraded(older, this));
        }
    }

    /**
     * Checks that each name of an older schema's fields and enum values has the same number here, or is gone.
     *
     * @throws SchemaMismatchException if a name has moved, with a list of all
     */
    public void checkKeepsNumbersOf(TreeSchema older) {
        refuseMoved(MovedNames.between(older, this));
    }

    /**
     * Checks the same for one side of a merge, except for the names that the other side has reused since the merge base. Each version
     * of that side was checked when it was stored.
     */
    public void checkKeepsNumbersOf(TreeSchema side, TreeSchema base, TreeSchema other) {
        List<String> moved = MovedNames.between(side, this);
        moved.removeAll(MovedNames.between(base, other));
        refuseMoved(moved);
    }

    private static void refuseMoved(List<String> moved) {
        if (!moved.isEmpty()) {
            throw new SchemaMismatchException(
                    "stored values would get another meaning: " + SchemaProblems.firstOf(moved)
                            + "; keep the numbers and give new names new numbers, or free a name first by a version that renames it");
        }
    }

    /** Returns declarations with the children of this schema, for a newer version whose files do not declare them. */
    public Declarations childrenFor(Descriptor newerRoot) {
        return Declarations.missingChildren(imported, SchemaFiles.of(newerRoot));
    }

    /** Returns what another schema adds, renames and removes. An option that it does not state is off. */
    public List<SchemaChange> changesTo(TreeSchema other) {
        List<SchemaChange> changes = new ArrayList<>();
        if (hasRules || other.hasRules) {
            changes.addAll(options.changesTo(other.options, types, other.types));
            options.rules()
                    .lostIn(types, other.types)
                    .forEach(rule -> changes.add(new SchemaChange("- " + rule, hasRules)));
        } else {
            changes.addAll(
                    options.withoutValueRules().changesTo(other.options.withoutValueRules(), types, other.types));
            changes.addAll(idleRuleChangesTo(other));
        }
        options.only(OwnerOption.SECRET)
                .lostIn(types, other.types)
                .forEach(mark -> changes.add(new SchemaChange("- " + mark, true)));
        return SchemaChanges.between(this, other, changes);
    }

    /** Returns the changes of rules that are off, at the declarations that both versions have. */
    private List<SchemaChange> idleRuleChangesTo(TreeSchema newer) {
        OwnerOptions rules = newer.options.valueRules();
        return options.valueRules().changesTo(rules.without(rules.newTo(newer.types, types)), types, newer.types);
    }

    /** Returns the first changes from a base to another schema that this one has not made too; empty for none. */
    public String misses(TreeSchema other, TreeSchema base) {
        boolean mergesRules = hasRules || other.hasRules || base.hasRules;
        return SchemaProblems.firstOf(SchemaChanges.missed(
                base, other, this, side -> mergesRules ? List.of() : base.idleRuleChangesTo(side)));
    }

    /** Returns all message types by their full names. */
    Map<String, Descriptor> messageTypes() {
        return types.byName();
    }

    /** Returns whether a type is one of this very schema, and not only named like one. */
    public boolean declares(Descriptor type) {
        return messageTypes().get(type.getFullName()) == type;
    }

    /** Returns whether the body of a stored schema is encoded canonically. Earlier releases also kept more files. */
    public static boolean isCanonical(byte[] body) {
        SchemaBody parts = SchemaBody.parse(body);
        try {
            byte[] files = canonical(FileDescriptorSet.parseFrom(parts.files()));
            return Arrays.equals(body, new SchemaBody(parts.root(), files, parts.required()).encode());
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }
}
