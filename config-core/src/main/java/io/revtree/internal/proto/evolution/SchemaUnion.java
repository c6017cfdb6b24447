package io.revtree.internal.proto.evolution;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.schema.Declarations;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The stored schema together with the fields and enum values that only a program has. A release that adds one field and omits another
 * cannot replace the stored schema, but rules and other readers must still know what it writes. Stored declarations keep their names and
 * options. Used once.
 */
public final class SchemaUnion extends SchemaWalk {

    private final TreeSchema stored;
    private final EditedFiles union;
    private final Map<String, FileDescriptorProto> programFiles;
    private final Map<String, DescriptorProto> programMessages;

    // The names in the union of the program's types and files, which may be renamed.
    private final Map<String, String> typeNames = new HashMap<>();
    private final Map<String, String> fileNames = new HashMap<>();

    /** Fields are added after the walk, which first has to pair the types that they may hold. */
    private final Deque<Runnable> additions = new ArrayDeque<>();

    private SchemaUnion(TreeSchema stored, TreeSchema program) {
        this.stored = stored;
        this.union = new EditedFiles(stored.files());
        this.programFiles = SchemaFiles.byName(program.files());
        this.programMessages = SchemaFiles.messages(program.files());
    }

    /**
     * Returns the union of two schemas that do not contradict each other. It lacks the additions whose names are taken, and all of them if
     * the files do not fit together.
     *
     * @return {@code stored} itself if nothing is added; otherwise a schema without the log of migrations
     */
    public static TreeSchema of(TreeSchema stored, TreeSchema program) {
        if (new LackedFields(program, stored).isEmpty()) {
            return stored;
        }
        SchemaUnion walk = new SchemaUnion(stored, program);
        LackedFields.walkStorable(walk, program, stored);
        while (!walk.additions.isEmpty()) {
            walk.additions.remove().run();
        }
        FileDescriptorSet files = walk.union.build();
        if (files.equals(stored.files())) {
            return stored;
        }
        try {
            TreeSchema both = TreeSchema.compile(
                    DynamicMessage.getDefaultInstance(
                            TreeSchema.find(files, stored.root().fullName())),
                    Declarations.NONE,
                    files,
                    (annotated, types) -> annotated);
            return TreeSchema.differences(both, program).isEmpty()
                    ? CombinedSchemas.withRuleDeclarationsOf(both, program)
                    : stored;
        } catch (InvalidSchemaException e) {
            return stored; // the gate refuses values in the fields that stay out
        }
    }

    @Override
    protected void messages(Descriptor own, Descriptor theirs) {
        pair(own, theirs);
        own.getFields().stream()
                .filter(field -> theirs.findFieldByNumber(field.getNumber()) == null)
                .forEach(field -> additions.add(() -> add(field, theirs)));
    }

    @Override
    protected void enums(EnumDescriptor own, EnumDescriptor theirs) {
        pair(own, theirs);
        union.addValues(theirs.getFullName(), own.toProto());
    }

    private void pair(GenericDescriptor own, GenericDescriptor theirs) {
        typeNames.putIfAbsent(own.getFullName(), theirs.getFullName());
        fileNames.putIfAbsent(own.getFile().getName(), theirs.getFile().getName());
    }

    private void add(FieldDescriptor field, Descriptor target) {
        if (union.hasRoom(target.getFullName(), field)) {
            String file = target.getFile().getName();
            importAll(field.getFile(), file); // some of these declare the field's options
            DescriptorProto source = declared(field.getContainingType());
            FieldDescriptorProto.Builder copy = source.getField(field.getIndex()).toBuilder();
            retype(copy, field, file);
            union.addField(target.getFullName(), copy, source);
        }
    }

    /** Gives the copy of a field in a file the type that stands for its own. */
    private void retype(FieldDescriptorProto.Builder copy, FieldDescriptor field, String file) {
        if (copy.hasTypeName()) {
            String type = field.getJavaType() == FieldDescriptor.JavaType.ENUM
                    ? nameOf(field.getEnumType())
                    : nameOf(field.getMessageType());
            copy.setTypeName("." + type);
            union.addImport(file, union.fileOf(type));
        }
    }

    /** Returns the name of a message in the union, which gets a copy of a new one. */
    private String nameOf(Descriptor type) {
        Descriptor namesake = stored.types.byName().get(type.getFullName());
        if (namesake != null && !typeNames.containsKey(type.getFullName())) {
            walk(type, namesake);
        }
        if (!typeNames.containsKey(type.getFullName())) {
            DescriptorProto empty =
                    declared(type).toBuilder().clearNestedType().clearEnumType().build();
            Descriptor outer = type.getContainingType();
            String name = outer == null
                    ? union.addMessage(nameOf(type.getFile()), empty)
                    : union.nestMessage(nameOf(outer), empty);
            typeNames.put(type.getFullName(), name);
            additions.add(() -> complete(type, name));
        }
        return Objects.requireNonNull(typeNames.get(type.getFullName()));
    }

    private void complete(Descriptor type, String copy) {
        type.getNestedTypes().forEach(this::nameOf);
        type.getEnumTypes().forEach(this::nameOf);
        importAll(type.getFile(), union.fileOf(copy));
        type.getFields()
                .forEach(field ->
                        retype(union.message(copy).getFieldBuilder(field.getIndex()), field, union.fileOf(copy)));
    }

    /** Does the same for an enum. */
    private String nameOf(EnumDescriptor type) {
        String name = typeNames.getOrDefault(type.getFullName(), type.getFullName());
        EnumDescriptorProto values = type.toProto();
        if (union.hasEnum(name)) {
            union.addValues(name, values);
        } else {
            Descriptor outer = type.getContainingType();
            name = outer == null
                    ? union.addEnum(nameOf(type.getFile()), values)
                    : union.nestEnum(nameOf(outer), values);
            typeNames.put(type.getFullName(), name);
        }
        return name;
    }

    /** Does the same for a file. */
    private String nameOf(FileDescriptor file) {
        String name = fileNames.getOrDefault(file.getName(), file.getName());
        if (!union.hasFile(name)) {
            union.addEmptyFile(Objects.requireNonNull(programFiles.get(name)));
            importAll(file, name);
            additions.add(() -> {
                file.getMessageTypes().forEach(this::nameOf);
                file.getEnumTypes().forEach(this::nameOf);
            });
        }
        return name;
    }

    private void importAll(FileDescriptor like, String into) {
        like.getDependencies().stream()
                .filter(file -> programFiles.containsKey(file.getName()))
                .forEach(file -> union.addImport(into, nameOf(file)));
    }

    /** Returns a message of the program with the annotations that it has declared in code. */
    private DescriptorProto declared(Descriptor type) {
        return programMessages.getOrDefault(type.getFullName(), type.toProto());
    }
}
