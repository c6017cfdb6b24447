package io.revtree.internal.proto.schema;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.proto.descriptor.AnyTypes;
import io.revtree.internal.proto.descriptor.RootFileOption;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.option.Inheritance;
import io.revtree.internal.proto.option.OwnerAnnotations;
import io.revtree.internal.proto.option.OwnerOption;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.option.RuleDeclarations;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.option.SecretMarks;
import io.revtree.internal.proto.wire.DeepTypes;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The compiled schema of a tree, with the form in which it is stored. Thread-safe. */
public final class TreeSchema {

    private final NodeType root;
    public final FileDescriptorSet imported;
    public final AnyTypes anyTypes;
    private final byte[] storedBody;
    public final SchemaTypes types;
    public final OwnerOptions options;

    /** True if an upgrade gives the sealing key also to a tree that has another one. */
    public final boolean replacesKey;

    private final MigrationLog migrations;
    private volatile @Nullable RemovedValues removedValues;

    private final boolean isDeepMerge;
    private final boolean hasRules;
    private final boolean inherits;
    private volatile @Nullable Inheritance inheritance;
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
        this(root, imported, anyTypes, types, options, replacesKey, MigrationLog.NONE);
    }

    private TreeSchema(
            NodeType root,
            FileDescriptorSet imported,
            AnyTypes anyTypes,
            SchemaTypes types,
            OwnerOptions options,
            boolean replacesKey,
            MigrationLog migrations) {
        this.migrations = migrations;
        this.root = root;
        this.imported = imported;
        this.anyTypes = anyTypes;
        this.types = types;
        this.options = options;
        this.replacesKey = replacesKey;
        this.isDeepMerge = !options.of(OwnerOption.DEEP_MERGE).isEmpty();
        this.hasRules = options.has(OwnerOption.RULES);
        this.inherits = options.has(OwnerOption.INHERITS) || options.has(OwnerOption.INHERIT_DEEP);
        this.secretFields = Collections.unmodifiableSortedSet(
                new TreeSet<>(options.of(OwnerOption.SECRET).keySet()));
        this.sealingKey = options.of(OwnerOption.SEALING_KEY).get(root.fullName());
        addMergeKeys(options, types);
        String rootFile = root.descriptor().getFile().getName();
        FileDescriptorSet files = anyTypes.addTo(imported, rootFile);
        if (!migrations.features().isEmpty()) {
            files = RootFileOption.MIGRATIONS.addTo(files, rootFile, migrations.encode());
        }
        this.storedBody = new SchemaBody(root.fullName(), SchemaFiles.canonical(files), required()).encode();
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
    public static TreeSchema of(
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
        if (schema.hasSecrets()) {
            List<FieldDescriptor> marks = schema.secretFields.stream()
                    .flatMap(name -> Stream.ofNullable(schema.types.field(name)))
                    .toList();
            SchemaProblems.refuse(
                    SecretMarks.holdingExtensions(schema.files(), SecretMarks.holders(schema.types, marks)));
        }
        return declarations.replacesKey()
                ? new TreeSchema(schema.root, schema.imported, schema.anyTypes, schema.types, schema.options, true)
                : schema;
    }

    /**
     * Compiles a schema without checking its secrets.
     *
     * @param options makes the options of the schema from those that the files state
     */
    public static TreeSchema compile(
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
     * @throws io.revtree.internal.fault.UnreadableTreeException if it requires a feature of a later release
     */
    public static TreeSchema ofStored(byte[] bytes) {
        SchemaBody body = SchemaBody.parse(bytes).ofTypes();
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
            MigrationLog migrations = MigrationLog.NONE;
            if (body.required().contains(MigrationLog.FEATURE)) {
                migrations = MigrationLog.parse(RootFileOption.MIGRATIONS.in(stored));
                stored = RootFileOption.MIGRATIONS.removeFrom(stored);
            }
            Descriptor type = find(RootFileOption.ANY_TYPES.removeFrom(stored), root);
            // A release that did not know these annotations has stored them unchecked, and without switching them on.
            TreeSchema schema = compile(
                    DynamicMessage.getDefaultInstance(type),
                    Declarations.NONE,
                    AnyTypes.storedIn(stored),
                    (annotated, types) -> annotated.set().fitting(types).requiringOnly(body.required()));
            schema.root.setMigrations(migrations);
            return schema.withMigrations(migrations);
        } catch (UnreadableTreeException e) {
            throw e;
        } catch (InvalidProtocolBufferException | InvalidSchemaException | SchemaMismatchException e) {
            throw new CorruptObjectException("the stored schema of root %s cannot be read".formatted(root), e);
        } catch (RuntimeException e) {
            // The linker expects descriptors from protoc, and can fail in many ways for others.
            throw new CorruptObjectException("the stored schema of root %s cannot be linked".formatted(root), e);
        }
    }

    /**
     * Returns this schema with a log of migrations that has the names of its types.
     *
     * @throws SchemaMismatchException if a field has a number that a migration has freed
     */
    public TreeSchema withMigrations(MigrationLog log) {
        if (log.equals(migrations)) {
            return this;
        }
        log.checkUnusedIn(types);
        return new TreeSchema(root, imported, anyTypes, types, options, replacesKey, log);
    }

    /** Returns this schema with the names of further migrations that are done. */
    public TreeSchema withMigrationNames(List<MigrationLog.Name> names) {
        return withMigrations(migrations.withNames(names));
    }

    /** Returns the migrations that have led to this schema. Only stored schemas have any. */
    public MigrationLog migrations() {
        return migrations;
    }

    /** Returns whether a new field of one of this schema's messages can have a number. */
    public boolean isFree(Descriptor type, int number) {
        return !type.isReservedNumber(number)
                && !type.isExtensionNumber(number)
                && type.findFieldByNumber(number) == null
                && (number < 19_000 || number > 19_999) // protobuf keeps these for itself
                && !migrations.frees(type, number);
    }

    /** Returns the removal of the values that the migrations have dropped. */
    public RemovedValues removedValues() {
        RemovedValues made = removedValues;
        if (made == null) {
            made = new RemovedValues(types, migrations.freed());
            removedValues = made;
        }
        return made;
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

    /** Returns whether any type of node has layers. */
    public boolean inherits() {
        return inherits;
    }

    /** Returns the layers and the paired fields. */
    public Inheritance inheritance() {
        Inheritance made = inheritance;
        if (made == null) {
            made = new Inheritance(types, options);
            inheritance = made;
        }
        return made;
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
        return migrations.features().isEmpty()
                ? options.required()
                : Stream.concat(options.required().stream(), migrations.features().stream())
                        .sorted()
                        .toList();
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
        return differences(stored, program, "the program");
    }

    /** Returns the same with another word for the second schema. */
    public static List<String> differences(TreeSchema stored, TreeSchema other, String called) {
        return new SchemaDifferences("the tree", called).of(stored.root, other.root);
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

    /** Returns declarations with the children of this schema, for a newer version whose files do not declare them. */
    public Declarations childrenFor(Descriptor newerRoot) {
        return Declarations.missingChildren(
                imported, SchemaFiles.of(newerRoot), name -> renamed(name, root.descriptor(), newerRoot));
    }

    /** Returns the name that a message is likely to have if the root has got another name or package. */
    public static String renamed(String name, Descriptor olderRoot, Descriptor newerRoot) {
        String from = packagePrefix(olderRoot);
        if (name.equals(olderRoot.getFullName())) {
            return newerRoot.getFullName();
        }
        return name.startsWith(from) ? packagePrefix(newerRoot) + name.substring(from.length()) : name;
    }

    private static String packagePrefix(Descriptor type) {
        String name = type.getFile().getPackage();
        return name.isEmpty() ? "" : name + ".";
    }

    /** Returns whether a type is one of this very schema, and not only named like one. */
    public boolean declares(Descriptor type) {
        return types.byName().get(type.getFullName()) == type;
    }

    /** Returns whether the body of a stored schema is encoded canonically. Earlier releases also kept more files. */
    public static boolean isCanonical(byte[] body) {
        SchemaBody parts = SchemaBody.parse(body);
        try {
            byte[] files = SchemaFiles.canonical(FileDescriptorSet.parseFrom(parts.files()));
            return Arrays.equals(body, new SchemaBody(parts.root(), files, parts.required()).encode());
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }
}
