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
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.evolution.SchemaDelta.Edit;
import io.revtree.internal.proto.evolution.SchemaDelta.Kind;
import io.revtree.internal.proto.option.OptionChange;
import io.revtree.internal.proto.option.OwnerOptions;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The list of what a newer version of a schema adds, renames and removes, as {@link SchemaDelta}s. Fields are matched by number from the
 * root down, and other messages by name. The newer version comes first in the walk, so the list has its order. Used once.
 */
public final class SchemaChanges extends SchemaWalk {

    private final Map<String, DescriptorProto> before;
    private final Map<String, DescriptorProto> after;
    private final Set<String> matchedBefore = new HashSet<>();
    private final Set<String> matchedAfter = new HashSet<>();
    private final List<SchemaDelta> deltas = new ArrayList<>();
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

    /** Returns a line for each change: {@code +} for an addition, {@code -} for a removal and {@code ~} for the rest. */
    public static List<SchemaChange> between(TreeSchema older, TreeSchema newer) {
        List<SchemaChange> lines = new ArrayList<>(MetadataChanges.between(older, newer));
        compared(older, newer).deltas.forEach(delta -> lines.add(delta.line()));
        return lines.isEmpty() ? differingFiles(older, newer) : lines;
    }

    /** Returns the new and the old name of each renamed field and enum value, for people. */
    public static List<String> renamings(TreeSchema older, TreeSchema newer) {
        return compared(older, newer).renamings;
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

    private static SchemaChanges compared(TreeSchema older, TreeSchema newer) {
        SchemaChanges changes = new SchemaChanges(older, newer);
        changes.walk(newer.root().descriptor(), older.root().descriptor());
        Map<String, Descriptor> types = newer.types.byName();
        older.types.byName().forEach((name, type) -> {
            Descriptor now = types.get(name);
            if (now != null && !changes.matchedBefore.contains(name) && !changes.matchedAfter.contains(name)) {
                changes.walk(now, type);
            }
        });
        changes.unmatched(changes.after, changes.matchedAfter, Kind.MESSAGE_ADDED, "+");
        changes.unmatched(changes.before, changes.matchedBefore, Kind.MESSAGE_REMOVED, "-");
        changes.fileOptions(older, newer);
        return changes;
    }

    /**
     * Returns the changes since a merge base that a merge would lose if it kept the schema of only one side.
     *
     * <p>Suppose the dropped side has added {@code owner = 20}. Nothing is lost if the kept side has added a field of that name and number
     * too. If it has added {@code password = 20}, the addition is lost.
     */
    public static List<SchemaChange> lostInMerge(TreeSchema kept, TreeSchema dropped, TreeSchema base) {
        // A merge takes the owner's options one by one, except for value rules that none of the three schemas enforces.
        boolean mergesRules = kept.hasRules() || dropped.hasRules() || base.hasRules();
        return SchemaDelta.lost(deltas(base, kept, !mergesRules), deltas(base, dropped, !mergesRules));
    }

    static List<SchemaDelta> deltas(TreeSchema base, TreeSchema side, boolean withUnenforcedRules) {
        List<SchemaDelta> deltas = new ArrayList<>();
        if (withUnenforcedRules) {
            for (OwnerOptions.Change rule : MetadataChanges.ofUnenforcedRules(base, side)) {
                Edit edit = Edit.of(Kind.VALUE_RULE, rule.declaration(), rule.option(), rule.was(), rule.now());
                deltas.add(new SchemaDelta(edit, rule.line()));
            }
        }
        deltas.addAll(compared(base, side).deltas);
        return deltas;
    }

    private void fileOptions(TreeSchema older, TreeSchema newer) {
        Map<String, FileDescriptorProto> were = SchemaFiles.byName(older.files());
        for (FileDescriptorProto file : newer.files().getFileList()) {
            FileDescriptorProto was = were.get(file.getName());
            OptionChange change = was == null ? null : OptionChange.of(was.getOptions(), file.getOptions());
            if (change != null && !change.isEmpty()) {
                add(
                        new Edit(Kind.FILE_OPTIONS, file.getName(), 0, List.of(change)),
                        text("file " + file.getName(), change));
            }
        }
    }

    /** Names the new and the changed files, for two versions that differ in nothing else. */
    private static List<SchemaChange> differingFiles(TreeSchema older, TreeSchema newer) {
        Map<String, FileDescriptorProto> were = SchemaFiles.byName(older.files());
        List<SchemaChange> lines = new ArrayList<>();
        for (FileDescriptorProto file : newer.files().getFileList()) {
            FileDescriptorProto was = were.get(file.getName());
            if (was == null) {
                lines.add(new SchemaChange("+ file " + file.getName(), false));
            } else if (!Arrays.equals(canonical(was), canonical(file))) {
                lines.add(new SchemaChange(
                        "~ file " + file.getName() + ": changed in declarations that no stored value depends on",
                        false));
            }
        }
        return lines;
    }

    private static byte[] canonical(FileDescriptorProto file) {
        return SchemaFiles.canonical(
                FileDescriptorSet.newBuilder().addFile(file).build());
    }

    private void unmatched(Map<String, DescriptorProto> all, Set<String> matched, Kind kind, String sign) {
        all.forEach((name, message) -> {
            if (!matched.contains(name) && !message.getOptions().getMapEntry()) {
                add(new Edit(kind, name, 0, List.of()), "%s message %s".formatted(sign, name));
            }
        });
    }

    @Override
    protected void messages(Descriptor newer, Descriptor older) {
        matchedBefore.add(older.getFullName());
        matchedAfter.add(newer.getFullName());
        if (!older.getFullName().equals(newer.getFullName())
                && !newer.getOptions().getMapEntry()) {
            add(
                    Edit.of(Kind.RENAMED, older, newer.getFullName()),
                    "~ message %s: is now %s".formatted(older.getFullName(), newer.getFullName()));
        }
        String policy = mergePolicy(newer, after);
        String oldPolicy = mergePolicy(older, before);
        if (!policy.equals(oldPolicy)) {
            add(
                    Edit.of(Kind.MERGE_POLICY, newer, oldPolicy, policy),
                    "~ message %s: merges as %s; was %s".formatted(newer.getFullName(), policy, oldPolicy));
        }
        addOptions(
                newer,
                "message " + newer.getFullName(),
                OptionChange.of(older.toProto().getOptions(), newer.toProto().getOptions()));
        for (OneofDescriptor oneof : newer.getRealOneofs()) {
            older.getRealOneofs().stream()
                    .filter(was -> was.getName().equals(oneof.getName()))
                    .forEach(was -> addOptions(
                            oneof,
                            "oneof " + oneof.getFullName(),
                            OptionChange.of(
                                    was.toProto().getOptions(), oneof.toProto().getOptions())));
        }
    }

    private static String mergePolicy(Descriptor type, Map<String, DescriptorProto> messages) {
        DescriptorProto message = messages.get(type.getFullName());
        return String.valueOf(message == null ? MergePolicy.FIELDS : Annotations.policy(Annotations.merge(message)));
    }

    @Override
    protected void onlyInFirst(FieldDescriptor added) {
        FieldDeclaration declared = FieldDeclaration.of(added, annotated(added, after));
        // The type is left out, since the two sides may call it differently. A merge refuses contradicting types
        // anyway.
        add(Edit.of(Kind.ADDED, added, declared.content()), "+ " + declared.text(added));
    }

    @Override
    protected void onlyInSecond(FieldDescriptor removed) {
        add(
                Edit.of(Kind.REMOVED, removed),
                "- " + FieldDeclaration.of(removed, annotated(removed, before)).text(removed));
    }

    @Override
    protected boolean fields(FieldDescriptor now, FieldDescriptor was) {
        if (!was.getName().equals(now.getName())) {
            renamings.add(now.getName() + " for " + was.getFullName());
            add(
                    Edit.of(Kind.RENAMED, was, now.getName()),
                    "~ field %s = %s: is now called %s".formatted(was.getFullName(), was.getNumber(), now.getName()));
        }
        FieldDescriptorProto oldProto = annotated(was, before);
        FieldDescriptorProto proto = annotated(now, after);
        FieldDeclaration old = FieldDeclaration.of(was, oldProto);
        FieldDeclaration declared = FieldDeclaration.of(now, proto);
        boolean isThroughJson = isAcrossRewrite && new FieldPairing.Link(List.of(was), List.of(now)).isThroughJson();
        // A renamed message is listed once, and not with each field that holds it.
        if (isThroughJson || was.getType() != now.getType() || !old.equalsExceptForType(declared)) {
            // A rule does not hold for an optional field that is unset, nor for a field that is not stored.
            boolean weakens = ruled.contains(was);
            deltas.add(new SchemaDelta(
                    Edit.of(Kind.REDECLARED, now, old, declared),
                    new SchemaChange("~ %s; was %s".formatted(declared.text(now), old.typeText()), weakens)));
        }
        if (oldProto != null && proto != null) {
            addOptions(
                    now,
                    "field %s = %s".formatted(now.getFullName(), now.getNumber()),
                    OptionChange.ofField(oldProto, proto));
        }
        return !isThroughJson;
    }

    @Override
    protected void enums(EnumDescriptor newer, EnumDescriptor older) {
        addOptions(
                newer,
                "enum " + newer.getFullName(),
                OptionChange.of(older.toProto().getOptions(), newer.toProto().getOptions()));
        for (EnumValueDescriptor value : newer.getValues()) {
            EnumValueDescriptor named = withNameAndNumberOf(value, older);
            EnumValueDescriptor was = named != null ? named : older.findValueByNumber(value.getNumber());
            if (was == null || (named == null && withNameAndNumberOf(was, newer) != null)) {
                add(Edit.of(Kind.ADDED, value), "+ enum value " + described(value));
                continue;
            }
            if (named == null) {
                renamings.add(value.getName() + " for " + was.getFullName());
                add(
                        Edit.of(Kind.RENAMED, was, value.getName()),
                        "~ enum value %s: is now called %s".formatted(described(was), value.getName()));
            }
            addOptions(
                    value,
                    "enum value " + described(value),
                    OptionChange.of(was.toProto().getOptions(), value.toProto().getOptions()));
        }
        for (EnumValueDescriptor value : older.getValues()) {
            if (newer.findValueByNumber(value.getNumber()) == null) {
                add(Edit.of(Kind.REMOVED, value), "- enum value " + described(value));
            }
        }
    }

    private void add(Edit edit, String text) {
        deltas.add(new SchemaDelta(edit, new SchemaChange(text, false)));
    }

    private void addOptions(GenericDescriptor element, String described, OptionChange change) {
        if (!change.isEmpty()) {
            add(Edit.of(Kind.OPTIONS, element, change), text(described, change));
        }
    }

    private static String text(String described, OptionChange change) {
        return "~ %s: options [%s]; were [%s]".formatted(described, change.now(), change.was());
    }

    private static @Nullable EnumValueDescriptor withNameAndNumberOf(EnumValueDescriptor value, EnumDescriptor type) {
        EnumValueDescriptor named = type.findValueByName(value.getName());
        return named != null && named.getNumber() == value.getNumber() ? named : null;
    }

    private static String described(EnumValueDescriptor value) {
        return "%s.%s = %s".formatted(value.getType().getFullName(), value.getName(), value.getNumber());
    }

    /** Returns a field with the annotations that a program has declared in code. */
    private static @Nullable FieldDescriptorProto annotated(
            FieldDescriptor field, Map<String, DescriptorProto> messages) {
        DescriptorProto message = messages.get(field.getContainingType().getFullName());
        return message == null
                ? null
                : message.getFieldList().stream()
                        .filter(candidate -> candidate.getNumber() == field.getNumber())
                        .findFirst()
                        .orElse(null);
    }
}
