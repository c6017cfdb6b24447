package io.revtree.internal.proto.evolution;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.MergePolicy;
import io.revtree.SchemaChange;
import io.revtree.internal.proto.descriptor.Annotations;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.descriptor.SchemaProblems;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.option.OptionChanges;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.wire.FieldRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * List of what a newer version of a schema adds, renames and removes, for people. Fields are matched by number from the
 * root down, and other messages by name. The newer version comes first in the walk, so the lines have its order. Used once.
 */
public final class SchemaChanges extends SchemaWalk {

    private final Map<String, DescriptorProto> before;
    private final Map<String, DescriptorProto> after;
    private final Set<String> matchedBefore = new HashSet<>();
    private final Set<String> matchedAfter = new HashSet<>();
    private final List<SchemaChange> lines = new ArrayList<>();
    private final OptionChanges options = new OptionChanges(this::add);
    private final List<String> renamings = new ArrayList<>();

    /** The declarations of the older version whose rules are in force. */
    private final Set<GenericDescriptor> ruled;

    private final boolean isAcrossRewrite;

    private SchemaChanges(TreeSchema older, TreeSchema newer) {
        isAcrossRewrite = older.migrations().era() != newer.migrations().era();
        before = SchemaFiles.messages(older.files());
        after = SchemaFiles.messages(newer.files());
        ruled = older.hasRules() ? older.options.rules().places(older.types).collect(Collectors.toSet()) : Set.of();
    }

    private void add(String line) {
        lines.add(new SchemaChange(line, false));
    }

    /** Returns a line for each change: {@code +} for an addition, {@code -} for a removal and {@code ~} for the rest. */
    public static List<SchemaChange> between(TreeSchema older, TreeSchema newer) {
        return compared(older, newer, MetadataChanges.between(older, newer)).lines;
    }

    /** Returns the new and the old name of each renamed field and enum value, for people. */
    public static List<String> renamings(TreeSchema older, TreeSchema newer) {
        return compared(older, newer, List.of()).renamings;
    }

    /** Returns whether a field or an enum value has another name. */
    public static boolean renames(TreeSchema older, TreeSchema newer) {
        return !renamings(older, newer).isEmpty();
    }

    /** Does the same for two versions of one message, and the types that it holds. */
    public static boolean renames(TreeSchema older, Descriptor was, TreeSchema newer, Descriptor now) {
        SchemaChanges changes = new SchemaChanges(older, newer);
        changes.walk(now, was);
        return !changes.renamings.isEmpty();
    }

    private static SchemaChanges compared(TreeSchema older, TreeSchema newer, List<SchemaChange> firstLines) {
        SchemaChanges changes = new SchemaChanges(older, newer);
        changes.lines.addAll(firstLines);
        changes.walk(newer.root().descriptor(), older.root().descriptor());
        Map<String, Descriptor> types = newer.types.byName();
        older.types.byName().forEach((name, type) -> {
            Descriptor now = types.get(name);
            if (now != null && !changes.matchedBefore.contains(name) && !changes.matchedAfter.contains(name)) {
                changes.walk(now, type);
            }
        });
        changes.unmatched(changes.after, changes.matchedAfter, "+");
        changes.unmatched(changes.before, changes.matchedBefore, "-");
        changes.files(older, newer);
        return changes;
    }

    /**
     * Returns the first changes that a merge would lose if it kept the schema of only one side, as a text; empty for none.
     *
     * <p>Added fields count by name and number. Files and types for an Any do not count, since a merge keeps those of both sides. Nor do
     * the owner's options, which it takes one by one, except for value rules that none of the three schemas enforces.
     */
    public static String lostInMerge(TreeSchema kept, TreeSchema dropped, TreeSchema base) {
        boolean mergesRules = kept.hasRules() || dropped.hasRules() || base.hasRules();
        Function<TreeSchema, Stream<String>> changesOf = side -> {
            List<SchemaChange> rules = mergesRules ? List.of() : MetadataChanges.ofUnenforcedRules(base, side);
            return compared(base, side, rules).lines.stream().map(SchemaChange::text);
        };
        Set<String> made = changesOf.apply(kept).map(SchemaChanges::essence).collect(Collectors.toSet());
        return SchemaProblems.firstOf(changesOf
                .apply(dropped)
                .filter(line -> !line.matches("(?s)(. file|[+-] message) .*") && !made.contains(essence(line)))
                .toList());
    }

    private static String essence(String line) {
        return line.startsWith("+") ? line.split(":", 2)[0] : line;
    }

    /** Lists changed options of files. If nothing at all was listed, it names the files that differ otherwise. */
    private void files(TreeSchema older, TreeSchema newer) {
        Map<String, FileDescriptorProto> were = new HashMap<>();
        older.files().getFileList().forEach(file -> were.put(file.getName(), file));
        List<String> others = new ArrayList<>();
        for (FileDescriptorProto file : newer.files().getFileList()) {
            FileDescriptorProto was = were.get(file.getName());
            if (was != null) {
                options.compare("file " + file.getName(), was.getOptions(), file.getOptions());
            }
            if (was == null) {
                others.add("+ file " + file.getName());
            } else if (!Arrays.equals(canonical(was), canonical(file))) {
                others.add(
                        "~ file %s: changed in declarations that no stored value depends on".formatted(file.getName()));
            }
        }
        if (lines.isEmpty()) {
            others.forEach(this::add);
        }
    }

    private static byte[] canonical(FileDescriptorProto file) {
        return SchemaFiles.canonical(
                FileDescriptorSet.newBuilder().addFile(file).build());
    }

    private void unmatched(Map<String, DescriptorProto> all, Set<String> matched, String sign) {
        all.forEach((name, message) -> {
            if (!matched.contains(name) && !message.getOptions().getMapEntry()) {
                add("%s message %s".formatted(sign, name));
            }
        });
    }

    @Override
    protected void messages(Descriptor newer, Descriptor older) {
        matchedBefore.add(older.getFullName());
        matchedAfter.add(newer.getFullName());
        if (!older.getFullName().equals(newer.getFullName())
                && !newer.getOptions().getMapEntry()) {
            add("~ message %s: is now %s".formatted(older.getFullName(), newer.getFullName()));
        }
        String merge = merge(newer, after);
        if (!merge.equals(merge(older, before))) {
            add("~ message %s: merges as %s; was %s".formatted(newer.getFullName(), merge, merge(older, before)));
        }
        options.compare(
                "message " + newer.getFullName(),
                older.toProto().getOptions(),
                newer.toProto().getOptions());
        for (OneofDescriptor oneof : newer.getRealOneofs()) {
            older.getRealOneofs().stream()
                    .filter(was -> was.getName().equals(oneof.getName()))
                    .forEach(was -> options.compare(
                            "oneof " + oneof.getFullName(),
                            was.toProto().getOptions(),
                            oneof.toProto().getOptions()));
        }
    }

    @Override
    protected void onlyInFirst(FieldDescriptor added) {
        add("+ " + described(added, after));
    }

    @Override
    protected void onlyInSecond(FieldDescriptor removed) {
        add("- " + described(removed, before));
    }

    private static String merge(Descriptor type, Map<String, DescriptorProto> messages) {
        DescriptorProto message = messages.get(type.getFullName());
        return String.valueOf(message == null ? MergePolicy.FIELDS : Annotations.policy(Annotations.merge(message)));
    }

    @Override
    protected boolean fields(FieldDescriptor now, FieldDescriptor was) {
        String old = described(was, before);
        String described = described(now, after);
        if (!was.getName().equals(now.getName())) {
            renamings.add(now.getName() + " for " + was.getFullName());
            add("~ field %s = %s: is now called %s".formatted(was.getFullName(), was.getNumber(), now.getName()));
        }
        boolean isThroughJson = isAcrossRewrite && new FieldPairing.Link(List.of(was), List.of(now)).isThroughJson();
        if (isThroughJson || !shape(was, before).equals(shape(now, after))) {
            // A rule does not hold for an optional field that is unset, nor for a field that is not stored.
            boolean weakens = ruled.contains(was);
            lines.add(new SchemaChange(
                    "~ %s; was %s".formatted(described, old.substring(old.indexOf(": ") + 2)), weakens));
        }
        FieldDescriptorProto declared = proto(was, before);
        FieldDescriptorProto declaredNow = proto(now, after);
        if (declared != null && declaredNow != null) {
            options.compareFields("field %s = %s".formatted(now.getFullName(), now.getNumber()), declared, declaredNow);
        }
        return !isThroughJson;
    }

    @Override
    protected void enums(EnumDescriptor newer, EnumDescriptor older) {
        options.compare(
                "enum " + newer.getFullName(),
                older.toProto().getOptions(),
                newer.toProto().getOptions());
        for (EnumValueDescriptor value : newer.getValues()) {
            EnumValueDescriptor named = withNameAndNumberOf(value, older);
            EnumValueDescriptor was = named != null ? named : older.findValueByNumber(value.getNumber());
            if (was == null || (named == null && withNameAndNumberOf(was, newer) != null)) {
                add("+ enum value " + described(value));
                continue;
            }
            if (named == null) {
                renamings.add(value.getName() + " for " + was.getFullName());
                add("~ enum value %s: is now called %s".formatted(described(was), value.getName()));
            }
            options.compare(
                    "enum value " + described(value),
                    was.toProto().getOptions(),
                    value.toProto().getOptions());
        }
        for (EnumValueDescriptor value : older.getValues()) {
            if (newer.findValueByNumber(value.getNumber()) == null) {
                add("- enum value " + described(value));
            }
        }
    }

    private static @Nullable EnumValueDescriptor withNameAndNumberOf(EnumValueDescriptor value, EnumDescriptor type) {
        EnumValueDescriptor named = type.findValueByName(value.getName());
        return named != null && named.getNumber() == value.getNumber() ? named : null;
    }

    private static String described(EnumValueDescriptor value) {
        return "%s.%s = %s".formatted(value.getType().getFullName(), value.getName(), value.getNumber());
    }

    /** Returns the kind, name, number, type and access of a field. */
    private static String described(FieldDescriptor field, Map<String, DescriptorProto> messages) {
        FieldDescriptorProto proto = proto(field, messages);
        List<String> key = proto == null ? null : Annotations.childKey(proto);
        FieldRole role = role(proto);
        return "%s %s = %s: %s"
                .formatted(
                        key == null ? "field" : field.isRepeated() ? "children" : "child",
                        field.getFullName(),
                        field.getNumber(),
                        label(field)
                                + type(field)
                                + (key == null || key.isEmpty() ? "" : " by key " + String.join(",", key))
                                + (role == FieldRole.OWN ? "" : ", " + role));
    }

    private static String type(FieldDescriptor field) {
        if (field.isMapField()) {
            return "map<%s, %s>"
                    .formatted(
                            type(field.getMessageType().findFieldByNumber(1)),
                            type(field.getMessageType().findFieldByNumber(2)));
        }
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    /** Returns how many values a field can have, as a word before its type; empty for one that is always there. */
    private static String label(FieldDescriptor field) {
        if (field.isMapField()) {
            return "";
        }
        if (field.isRepeated()) {
            return "repeated ";
        }
        if (field.isRequired()) {
            return "required ";
        }
        if (field.getRealContainingOneof() != null) {
            return "oneof ";
        }
        return field.hasPresence() && field.getJavaType() != FieldDescriptor.JavaType.MESSAGE ? "optional " : "";
    }

    private static FieldRole role(@Nullable FieldDescriptorProto proto) {
        FieldRole role = proto == null ? null : Annotations.role(Annotations.access(proto));
        return role == null ? FieldRole.OWN : role;
    }

    /** Returns what is to be the same in both versions of a field, apart from its name and the names of types. */
    private static List<Object> shape(FieldDescriptor field, Map<String, DescriptorProto> messages) {
        FieldDescriptorProto proto = proto(field, messages);
        List<String> key = proto == null ? null : Annotations.childKey(proto);
        return List.of(field.getType(), label(field), field.isMapField(), key == null ? "" : key, role(proto));
    }

    private static @Nullable FieldDescriptorProto proto(FieldDescriptor field, Map<String, DescriptorProto> messages) {
        DescriptorProto message = messages.get(field.getContainingType().getFullName());
        return message == null
                ? null
                : message.getFieldList().stream()
                        .filter(candidate -> candidate.getNumber() == field.getNumber())
                        .findFirst()
                        .orElse(null);
    }
}
