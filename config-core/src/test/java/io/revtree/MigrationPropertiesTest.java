package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Random schemas, trees, branches and chains of migrations. The model copies messages by the names of their fields into the newer types. */
class MigrationPropertiesTest {

    private static final int TYPES = 4;
    private static final List<String> SCALARS = List.of("string", "int32", "sint64", "fixed32", "double");

    /** The sub-message into which fields move. */
    private static final String BOX = "box";

    private enum Kind {
        SCALAR,
        SCALARS,
        MESSAGE,
        LIST,
        MAP,
        CHILD,
        CONTAINER,
        CHILD_LIST
    }

    /** A field of the message {@code M<owner>}, or of its box. Its messages have a later type, so that all values end. */
    private static final class Field {

        final int owner;
        final String name;
        final int type;
        int number;
        Kind kind;
        String scalar = "string";
        boolean isInBox;

        Field(int owner, int number, Kind kind, int type) {
            this.owner = owner;
            this.name = "f" + number;
            this.number = number;
            this.kind = kind;
            this.type = type;
        }

        String shortName() {
            return (isInBox ? "Box" + owner : typeName(owner)) + "." + name;
        }

        boolean isChild() {
            return kind.compareTo(Kind.CHILD) >= 0;
        }

        String declaration() {
            String message = ".t." + typeName(type);
            return switch (kind) {
                        case SCALAR -> scalar;
                        case SCALARS -> "repeated " + scalar;
                        case MESSAGE, CHILD -> message;
                        case LIST, CONTAINER, CHILD_LIST -> "repeated " + message;
                        case MAP -> "map<string," + message + ">";
                    }
                    + " " + name + " = " + number;
        }
    }

    private static String typeName(int index) {
        return index == 0 ? "Root" : "M" + index;
    }

    /** One case. Each migration of the chain removes a field or changes some, and may rename the package. */
    private static final class Case implements AutoCloseable {
        final Random random;
        final boolean isDeep;
        final List<Field> fields = new ArrayList<>();
        final List<Migration> chain = new ArrayList<>();
        final KvStore store = Sample.store();
        final ConfigRoot root;
        final Schema last;
        boolean hasRemoved;
        private boolean isRepackaged;
        private int nextNumber = 20;

        Case(long seed) {
            random = new Random(seed);
            isDeep = random.nextBoolean();
            fields.add(new Field(0, 9, Kind.CONTAINER, 1));
            for (int owner = 0; owner < TYPES; owner++) {
                for (int number = 2; number < 6; number++) {
                    List<Kind> kinds = owner == TYPES - 1 ? List.of(Kind.SCALAR, Kind.SCALARS) : List.of(Kind.values());
                    int type = owner + 1 + random.nextInt(Math.max(1, TYPES - 1 - owner));
                    fields.add(new Field(owner, number, kinds.get(random.nextInt(kinds.size())), type));
                }
            }
            fields.forEach(field -> field.scalar = SCALARS.get(random.nextInt(SCALARS.size())));
            Schema schema = schema();
            ConfigRoot.builder(store, schema).create(message(schema.root(), "")).close();
            root = ConfigRoot.load(store);
            for (int migrations = 1 + random.nextInt(3); migrations > 0; migrations--) {
                List<FieldDescriptor> reachable = new ArrayList<>();
                addReachable(schema.root(), reachable);
                List<Field> candidates = new ArrayList<>(fields.stream()
                        .filter(field -> field.number != 9
                                && reachable.stream()
                                        .anyMatch(each -> each.getFullName().endsWith("." + field.shortName())))
                        .toList());
                Collections.shuffle(candidates, random);

                List<UnaryOperator<Migration>> steps = new ArrayList<>();
                boolean removes = random.nextInt(3) == 0;
                for (Field field :
                        candidates.subList(0, Math.min(candidates.size(), removes ? 1 : 1 + random.nextInt(4)))) {
                    // The model cannot tell that a box was there before its last field went.
                    steps.add(removes && !field.isInBox ? remove(field) : change(field));
                }
                isRepackaged ^= random.nextInt(4) == 0;
                schema = schema();
                Migration migration = Migration.to(schema);
                for (UnaryOperator<Migration> step : steps) {
                    migration = step.apply(migration);
                }
                chain.add(migration);
            }
            last = schema;
        }

        private UnaryOperator<Migration> remove(Field field) {
            fields.remove(field);
            hasRemoved = true;
            return migration -> migration.drop(field.shortName());
        }

        private UnaryOperator<Migration> change(Field field) {
            String older = field.shortName();
            field.scalar = SCALARS.get(random.nextInt(SCALARS.size()));
            field.kind = field.kind == Kind.SCALAR && random.nextInt(4) == 0 ? Kind.SCALARS : field.kind;
            if (field.isChild() || field.isInBox || random.nextBoolean()) {
                return migration -> migration;
            }
            field.number = nextNumber++;
            field.isInBox = random.nextBoolean();
            return field.isInBox ? migration -> migration.move(older, BOX + "." + field.name) : migration -> migration;
        }

        private static void addReachable(Descriptor type, List<FieldDescriptor> found) {
            for (FieldDescriptor field : type.getFields()) {
                found.add(field);
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                    addReachable(field.getMessageType(), found);
                }
            }
        }

        private Schema schema() {
            ProtoFile file = new ProtoFile("proto3");
            for (int type = 0; type < TYPES; type++) {
                List<String> declarations = new ArrayList<>(List.of("string id = 1"));
                int owner = type;
                List<String> boxed = new ArrayList<>();
                fields.stream()
                        .filter(field -> field.owner == owner)
                        .forEach(field -> (field.isInBox ? boxed : declarations).add(field.declaration()));
                file.message("Box" + type, boxed.toArray(String[]::new));
                declarations.add(".t.Box" + type + " " + BOX + " = 10");
                file.message(typeName(type), declarations.toArray(String[]::new));
            }
            Schema.Builder schema = file.schema().deepMerge(isDeep);
            for (Field field : fields) {
                switch (field.kind) {
                    case CONTAINER -> schema.child("t." + field.shortName(), "id");
                    case CHILD, CHILD_LIST -> schema.child("t." + field.shortName());
                    default -> {}
                }
            }
            return isRepackaged ? MigratedTrees.repackaged(schema.build()) : schema.build();
        }

        Message message(Descriptor type, String id) {
            Message.Builder message = DynamicMessage.newBuilder(type);
            if (type.findFieldByName("id") != null) {
                message.setField(type.findFieldByName("id"), id);
            }
            type.getFields().stream()
                    .filter(field -> field.getNumber() > 1 && (field.getNumber() == 9 || random.nextInt(3) > 0))
                    .forEach(field -> set(message, field));
            return message.build();
        }

        private void set(Message.Builder message, FieldDescriptor field) {
            message.clearField(field);
            for (String id : List.of("a", "b", "c")) {
                if (random.nextInt(3) == 0) {
                    continue;
                }
                Object value = switch (field.getJavaType()) {
                    case MESSAGE ->
                        field.isMapField() ? entry(field.getMessageType(), id) : message(field.getMessageType(), id);
                    default -> scalar(field, 1 + random.nextInt(1_000));
                };
                if (field.isRepeated()) {
                    message.addRepeatedField(field, value);
                } else if (!(field.getName().equals(BOX)
                        && ((Message) value).getAllFields().isEmpty())) {
                    message.setField(field, value);
                }
            }
        }

        private Message entry(Descriptor type, String key) {
            FieldDescriptor value = type.findFieldByNumber(2);
            return DynamicMessage.newBuilder(type)
                    .setField(type.findFieldByNumber(1), key)
                    .setField(value, message(value.getMessageType(), key))
                    .build();
        }

        /** Replaces one field of some nodes. */
        void edit(ConfigBranch branch) {
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                List<String> paths = paths(branch.head());
                String path = paths.get(random.nextInt(paths.size()));
                Message.Builder node = branch.getDeep(path).toBuilder();
                List<FieldDescriptor> all = node.getDescriptorForType().getFields();
                if (all.size() > 1) {
                    set(node, all.get(1 + random.nextInt(all.size() - 1)));
                    branch.replaceSubtree(path, node.build());
                }
            }
        }

        void migrate(ConfigBranch branch) {
            chain.forEach(branch::migrate);
        }

        @Override
        public void close() {
            root.close();
            store.close();
        }
    }

    private static List<String> paths(ConfigSnapshot state) {
        return state.find("/**").map(FoundNode::path).toList();
    }

    private static Object scalar(FieldDescriptor field, int number) {
        return switch (field.getJavaType()) {
            case INT -> number;
            case LONG -> (long) number;
            case DOUBLE -> (double) number;
            default -> Integer.toString(number);
        };
    }

    /** The model: the fields that a newer type still has, itself or in its box. */
    private static Message copy(Message message, Descriptor type) {
        Message.Builder copy = DynamicMessage.newBuilder(type);
        FieldDescriptor box = type.findFieldByName(BOX);
        message.getAllFields().keySet().stream()
                .sorted(Comparator.comparing(old -> !old.getName().equals(BOX)))
                .forEach(old -> {
                    Object value = message.getField(old);
                    FieldDescriptor field = type.findFieldByName(old.getName());
                    FieldDescriptor boxed =
                            box == null ? null : box.getMessageType().findFieldByName(old.getName());
                    if (field != null) {
                        copy.setField(field, converted(value, field));
                    } else if (boxed != null) {
                        copy.setField(
                                box,
                                ((Message) copy.getField(box))
                                        .toBuilder()
                                                .setField(boxed, converted(value, boxed))
                                                .build());
                    }
                });
        return copy.build();
    }

    private static Object converted(Object old, FieldDescriptor field) {
        List<Object> values = (old instanceof List<?> list ? list : List.of(old))
                .stream()
                        .map(one -> one instanceof Message inner
                                ? copy(inner, field.getMessageType())
                                : field.getName().startsWith("f")
                                        ? scalar(field, (int) Double.parseDouble(one.toString()))
                                        : one)
                        .toList();
        return field.isRepeated() ? values : values.get(0);
    }

    /** Returns the hash of a new tree with a content, which would differ with any leftover or any other encoding. */
    private static RevisionId revision(Schema schema, Message content) {
        try (KvStore store = Sample.store();
                ConfigRoot fresh = ConfigRoot.builder(store, schema).create(copy(content, schema.root()))) {
            return fresh.head().commit().revision();
        }
    }

    @Property(tries = 400, shrinking = ShrinkingMode.OFF)
    void onlyDroppedValuesAreLostAndHistoryStays(@ForAll long seed) {
        try (Case test = new Case(seed)) {
            IntStream.range(0, 3).forEach(round -> test.edit(test.root));
            ConfigSnapshot before = test.root.head();
            ByteString content = before.getDeep("/").toByteString();
            test.root.tag("before", "main");

            test.migrate(test.root);

            ConfigSnapshot after = test.root.head();
            assertThat(after.commit().revision()).isEqualTo(revision(test.last, before.getDeep("/")));
            assertThat(test.root.at("before").getDeep("/").toByteString()).isEqualTo(content);
            assertThat(test.root.diff("before", "main").changes()).isEmpty();
            for (String path : paths(after)) {
                // A commit that changed only a dropped value in a list has set nothing that is left.
                Map<String, Commit> earlier = new TreeMap<>(before.blame(path));
                after.blame(path).forEach((field, commit) -> {
                    assertThat(commit.sequence())
                            .as("%s %s", path, field)
                            .isLessThanOrEqualTo(before.commit().sequence());
                    Object value = after.schema()
                            .get(after.get(path), FieldPath.parse(field))
                            .value();
                    if (!test.hasRemoved || value instanceof String || value instanceof Number) {
                        assertThat(commit)
                                .as("%s %s", path, field)
                                .isEqualTo(earlier.get(field.replace(BOX + ".", "")));
                    }
                });
            }
            test.edit(test.root);
            test.root.restore("/", "before");
            assertThat(test.root.head().commit().revision())
                    .isEqualTo(after.commit().revision());
            assertThat(Maintenance.verify(test.root).faults()).isEmpty();
        }
    }

    /** The model merges in a second tree that has had the newest schema from its beginning. */
    @Property(tries = 800, shrinking = ShrinkingMode.OFF)
    void aMergeAcrossMigrationsIsThatOfTheConvertedStates(@ForAll long seed, @ForAll boolean catchesUp) {
        try (Case test = new Case(seed);
                KvStore store = Sample.store();
                ConfigRoot model =
                        ConfigRoot.builder(store, test.last).create(copy(test.root.getDeep("/"), test.last.root()))) {
            ConfigBranch old = test.root.branch("old", "main");
            test.edit(old);
            test.edit(test.root);
            test.migrate(test.root);
            test.edit(test.root);
            model.branch("old", "main").replaceSubtree("/", copy(old.getDeep("/"), test.last.root()));
            model.replaceSubtree("/", copy(test.root.getDeep("/"), test.last.root()));
            MergeChoice choice = test.random.nextBoolean() ? MergeChoice.OURS : MergeChoice.THEIRS;
            String into = catchesUp ? "old" : "main";
            String from = catchesUp ? "main" : "old";
            List<String> expected = places(model.branch(into).previewMerge(from));

            List<String> conflicts = places(test.root.branch(into).previewMerge(from));
            Commit merged = test.root.branch(into).merge(from, conflict -> choice);

            assertThat(conflicts).containsAll(expected);
            assertThat(merged.revision())
                    .isEqualTo(
                            model.branch(into).merge(from, conflict -> choice).revision());
            assertThat(Maintenance.verify(test.root).faults()).isEmpty();
        }
    }

    private static List<String> places(ConfigPreview preview) {
        return preview.conflicts().stream()
                .map(conflict -> conflict.path() + " " + conflict.field())
                .sorted(Comparator.naturalOrder())
                .toList();
    }

    @Property(tries = 400, shrinking = ShrinkingMode.OFF)
    void migratingAndMergingCommuteWhereNeitherConflicts(@ForAll long seed) {
        try (Case test = new Case(seed)) {
            test.edit(test.root.branch("old", "main"));
            test.edit(test.root);
            ConfigBranch mergedFirst = test.root.branch("merged-first", "main");
            test.migrate(test.root);
            if (places(mergedFirst.previewMerge("old")).isEmpty()
                    && places(test.root.previewMerge("old")).isEmpty()) {
                mergedFirst.merge("old");
                test.migrate(mergedFirst);

                assertThat(test.root.merge("old").revision())
                        .isEqualTo(mergedFirst.head().commit().revision());
            }
        }
    }

    @Property(tries = 400, shrinking = ShrinkingMode.OFF)
    void convertingOnlyTheNewerCommitsGivesTheSameStateAndCounts(@ForAll long seed) {
        try (Case test = new Case(seed)) {
            for (Migration migration : test.chain) {
                Migration.Prepared early = test.root.prepareMigration(migration, nodes -> {});
                Map<String, Long> _ = early.lostValues();
                test.edit(test.root);
                Message content = test.root.getDeep("/");

                Migration.Prepared late = test.root.prepareMigration(migration, nodes -> {});
                assertThat(early.lostValues()).isEqualTo(late.lostValues());
                assertThat(early.convertedValues()).isEqualTo(late.convertedValues());
                RevisionId made = early.submit().commit().revision();
                assertThat(test.root.getDeep("/").toString())
                        .isEqualTo(copy(content, migration.schema().root()).toString());
                assertThat(made).isEqualTo(revision(migration.schema(), content));
            }
        }
    }
}
