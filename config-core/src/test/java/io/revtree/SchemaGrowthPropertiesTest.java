package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Programs of three releases edit one node, in turns and concurrently. Each release adds fields, oneof members and enum
 * values; syntax, packing, presence and names differ at random. A model says what each program must read.
 */
class SchemaGrowthPropertiesTest {

    private static final int RUNS = Rounds.of(150);
    private static final int EDITS = 14;
    private static final String NODE = "/its/a";

    private static final int SIZE = 2;
    private static final int VLANS = 3;
    private static final int MODE = 4;
    private static final int MODE_LIST = 5;
    private static final int MODE_MAP = 6;
    private static final List<Integer> ADDRESS = List.of(7, 8, 9);
    private static final int PART = 10;
    private static final int PARTS = 11;
    private static final int PART_MAP = 12;

    /** One release, as one build of a program declares it. */
    private record Program(Schema schema, boolean closedEnums, int modes, ConfigRoot root) {

        Descriptor node() {
            return schema.root().findFieldByName("its").getMessageType();
        }

        /** Returns whether the program knows the enum value, or accepts any number. */
        boolean reads(int mode) {
            return !closedEnums || mode < modes;
        }
    }

    private static Schema schema(SplittableRandom random, int release, boolean proto3) {
        String end = random.nextBoolean() ? "" : "_" + random.nextInt(100);
        String single = proto3 && random.nextBoolean() ? "optional " : "";
        String numbers = !proto3 && random.nextBoolean() ? "packed " : "repeated ";
        List<String> part = new ArrayList<>(List.of(single + "int32 x" + end + " = 1", single + "string y = 2"));
        List<String> node = new ArrayList<>(List.of(
                single + "string id = 1",
                single + "int32 size" + end + " = 2",
                numbers + "int32 vlans" + end + " = 3",
                single + "enum.t.Mode one = 4",
                numbers + "enum.t.Mode list = 5",
                "map<string,enum.t.Mode> modes = 6",
                "oneof address" + end + " string mac = 7",
                ".t.Part part = 10",
                "repeated .t.Part parts = 11",
                "map<string,.t.Part> byName = 12"));
        if (release > 0) {
            node.add("oneof address" + end + " int32 ip = 8");
            part.add(single + "enum.t.Mode m = 3");
        }
        if (release > 1) {
            node.add("oneof address" + end + " string host = 9");
            part.add(single + "string note = 4");
            node.add("string more = 13");
        }
        return new ProtoFile(proto3 ? "proto3" : "proto2")
                .enumeration("Mode", Arrays.copyOf(new String[] {"OFF", "ON", "AUTO", "ECO"}, release + 2))
                .message("Root", "string name = 1", "repeated .t.It its = 2")
                .message("It", node.toArray(String[]::new))
                .message("Part", part.toArray(String[]::new))
                .schema()
                .child("t.Root.its", "id")
                .build();
    }

    @Test
    void everyProgramReadsWhatWasAcknowledged() {
        long first = Long.getLong("revtree.seed", 1);
        for (int run = 0; run < RUNS; run++) {
            new Run(first + run).go();
        }
    }

    /** A tree, and the expected content of its node: numbers, strings, lists and maps by field number. */
    private static final class Run {

        private final long seed;
        private final SplittableRandom random;
        private final List<String> told = new ArrayList<>();
        private final Map<Integer, Object> model = new TreeMap<>();

        Run(long seed) {
            this.seed = seed;
            this.random = new SplittableRandom(seed);
        }

        void go() {
            try (KvStore store = Sample.store()) {
                List<Program> programs = new ArrayList<>();
                for (int release : List.of(random.nextInt(3), 0, 1, 2)) {
                    boolean proto3 = random.nextBoolean();
                    Schema schema = schema(random, release, proto3);
                    Message empty = DynamicMessage.getDefaultInstance(schema.root());
                    ConfigRoot root = ConfigRoot.builder(store, schema).open(empty);
                    programs.add(new Program(schema, !proto3, release + 2, root));
                }
                Program creator = programs.get(0);
                creator.root().add("/its", message(creator.node(), 1, "a"));
                for (int i = 0; i < EDITS; i++) {
                    step(programs);
                    programs.forEach(this::check);
                }
                assertThat(ConfigRoot.verify(store).faults()).as(this::toString).isEmpty();
                programs.forEach(program -> program.root().close());
            }
        }

        private void step(List<Program> programs) {
            Program one = programs.get(random.nextInt(programs.size()));
            one.root().refresh();
            if (random.nextInt(3) > 0) {
                one.root().update(NODE, edited(one, one.root().get(NODE), random.nextInt(SIZE, PART_MAP + 1)));
                return;
            }
            Program other = programs.get(random.nextInt(programs.size()));
            other.root().refresh();
            int field = random.nextInt(SIZE, PART_MAP + 1);
            int another = random.nextInt(SIZE, PART_MAP + 1);
            if (field == another || (ADDRESS.contains(field) && ADDRESS.contains(another))) {
                return;
            }
            told.add("at once:");
            ConfigTransaction mine = one.root().begin(one.root().name());
            ConfigTransaction theirs = other.root().begin(other.root().name());
            mine.update(NODE, edited(one, mine.get(NODE), field));
            theirs.update(NODE, edited(other, theirs.get(NODE), another));
            mine.commit();
            try {
                theirs.commit();
            } catch (MergeConflictException e) {
                throw new AssertionError("edits of two fields conflict: " + this, e);
            }
        }

        /** Edits one field in the program's message and in the model. */
        private Message edited(Program program, Message read, int number) {
            Message.Builder message = read.toBuilder();
            FieldDescriptor field = read.getDescriptorForType().findFieldByNumber(number);
            told.add(program.schema().root().getFile().toProto().getSyntax() + " with " + program.modes()
                    + " modes edits " + number + " of " + read);
            if (field == null) {
                return read;
            }
            if (random.nextInt(4) == 0) {
                message.setUnknownFields(UnknownFieldSet.getDefaultInstance());
            }
            switch (number) {
                case SIZE -> {
                    int size = random.nextInt(3);
                    message.setField(field, size);
                    model.put(number, size);
                }
                case VLANS -> {
                    int vlan = random.nextInt(1, 5000);
                    message.addRepeatedField(field, vlan);
                    list(model, number).add(vlan);
                }
                case MODE -> {
                    int mode = random.nextInt(program.modes());
                    message.setField(field, mode(field, mode));
                    model.put(number, mode);
                }
                case MODE_LIST -> modeList(program, message, field);
                case MODE_MAP -> entry(program, message, field, random.nextInt(program.modes()));
                case PART -> {
                    Message.Builder part = ((Message) message.getField(field)).toBuilder();
                    editPart(program, part, map(model, number));
                    message.setField(field, part.build());
                }
                case PARTS -> parts(program, message, field);
                case PART_MAP -> partEntry(program, message, field);
                default -> {
                    int value = random.nextInt(100);
                    boolean isText = field.getJavaType() == FieldDescriptor.JavaType.STRING;
                    message.setField(field, isText ? String.valueOf(value) : (Object) value);
                    ADDRESS.forEach(model::remove);
                    model.put(number, isText ? String.valueOf(value) : (Object) value);
                }
            }
            return message.build();
        }

        private void modeList(Program program, Message.Builder message, FieldDescriptor field) {
            List<Object> all = list(model, MODE_LIST);
            int mode = random.nextInt(program.modes());
            if (!all.contains(mode)) {
                message.addRepeatedField(field, mode(field, mode));
                all.add(mode);
                return;
            }
            List<Object> left = new ArrayList<>((List<?>) message.getField(field));
            left.removeIf(value -> ((EnumValueDescriptor) value).getNumber() == mode);
            message.setField(field, left);
            all.remove((Object) mode);
        }

        private void entry(Program program, Message.Builder message, FieldDescriptor field, int mode) {
            String key = "key" + random.nextInt(3);
            Map<Object, Object> all = map(model, MODE_MAP);
            Object now = all.get(key);
            List<Object> entries = without(message, field, key);
            if (now != null && program.reads((int) now) && random.nextBoolean()) {
                all.remove(key);
            } else {
                entries.add(message(
                        field.getMessageType(),
                        1,
                        key,
                        2,
                        mode(field.getMessageType().findFieldByNumber(2), mode)));
                all.put(key, mode);
            }
            message.setField(field, entries);
        }

        private void parts(Program program, Message.Builder message, FieldDescriptor field) {
            List<Object> all = list(model, PARTS);
            int count = message.getRepeatedFieldCount(field);
            if (count == 0 || random.nextInt(3) == 0) {
                Map<Object, Object> part = new TreeMap<>();
                Message.Builder made = DynamicMessage.newBuilder(field.getMessageType());
                editPart(program, made, part);
                message.addRepeatedField(field, made.build());
                all.add(part);
                return;
            }
            int at = random.nextInt(count);
            if (random.nextInt(3) == 0) {
                List<Object> left = new ArrayList<>((List<?>) message.getField(field));
                left.remove(at);
                message.setField(field, left);
                all.remove(at);
                return;
            }
            Message.Builder part = ((Message) message.getRepeatedField(field, at)).toBuilder();
            Map<Object, Object> copy = new TreeMap<>(asMap(all.get(at)));
            editPart(program, part, copy);
            all.set(at, copy);
            message.setRepeatedField(field, at, part.build());
        }

        private void partEntry(Program program, Message.Builder message, FieldDescriptor field) {
            String key = "key" + random.nextInt(3);
            Message old = DynamicMessage.getDefaultInstance(
                    field.getMessageType().findFieldByNumber(2).getMessageType());
            for (Object entry : (List<?>) message.getField(field)) {
                if (value(entry, 1).equals(key)) {
                    old = (Message) value(entry, 2);
                }
            }
            Message.Builder part = old.toBuilder();
            Map<Object, Object> all = map(model, PART_MAP);
            editPart(program, part, asMap(all.computeIfAbsent(key, absent -> new TreeMap<>())));
            List<Object> entries = without(message, field, key);
            entries.add(message(field.getMessageType(), 1, key, 2, part.build()));
            message.setField(field, entries);
        }

        private void editPart(Program program, Message.Builder part, Map<Object, Object> to) {
            List<FieldDescriptor> fields = part.getDescriptorForType().getFields();
            FieldDescriptor field = fields.get(random.nextInt(fields.size()));
            int value = random.nextInt(1, program.modes());
            Object set = switch (field.getJavaType()) {
                case STRING -> "text" + value;
                case ENUM -> mode(field, value);
                default -> value;
            };
            part.setField(field, set);
            to.put(field.getNumber(), set instanceof EnumValueDescriptor ? (Object) value : set);
        }

        private void check(Program program) {
            program.root().refresh();
            Message read = program.root().get(NODE);
            for (FieldDescriptor field : program.node().getFields()) {
                Object expected = model.get(field.getNumber());
                if (field.getNumber() > 1 && field.getNumber() <= PART_MAP) {
                    assertThat(plain(field, read.getField(field)))
                            .as("%s%nfield %s, read with %s modes: %s", this, field.getNumber(), program.modes(), read)
                            .isEqualTo(expected(program, field, expected));
                }
            }
        }

        /** Returns what a program reads for this content of the model. */
        private static Object expected(Program program, FieldDescriptor field, @Nullable Object model) {
            if (field.isMapField()) {
                FieldDescriptor value = field.getMessageType().findFieldByNumber(2);
                Map<Object, Object> seen = new TreeMap<>();
                asMap(model == null ? Map.of() : model).forEach((key, held) -> {
                    if (value.getJavaType() != FieldDescriptor.JavaType.ENUM || program.reads((int) held)) {
                        seen.put(key, expected(program, value, held));
                    }
                });
                return seen;
            }
            if (field.isRepeated()) {
                List<Object> seen = new ArrayList<>();
                for (Object held : model == null ? List.of() : (List<?>) model) {
                    if (field.getJavaType() != FieldDescriptor.JavaType.ENUM || program.reads((int) held)) {
                        seen.add(
                                field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                                        ? part(program, field, held)
                                        : held);
                    }
                }
                return seen;
            }
            return switch (field.getJavaType()) {
                case MESSAGE -> part(program, field, model == null ? Map.of() : model);
                case ENUM -> model == null || !program.reads((int) model) ? 0 : model;
                case STRING -> model == null ? "" : model;
                default -> model == null ? 0 : model;
            };
        }

        private static Object part(Program program, FieldDescriptor field, Object model) {
            Map<Object, Object> seen = new TreeMap<>();
            for (FieldDescriptor within : field.getMessageType().getFields()) {
                seen.put(
                        within.getNumber(),
                        expected(program, within, asMap(model).get(within.getNumber())));
            }
            return seen;
        }

        /** Returns the value of a field in terms of the model. */
        private static Object plain(FieldDescriptor field, Object value) {
            if (field.isMapField()) {
                Map<Object, Object> entries = new TreeMap<>();
                for (Object entry : (List<?>) value) {
                    // A generated class omits an entry with an unknown value; a dynamic message marks it.
                    if (!((Message) entry).getUnknownFields().asMap().isEmpty()) {
                        continue;
                    }
                    entries.put(value(entry, 1), plain(field.getMessageType().findFieldByNumber(2), value(entry, 2)));
                }
                return entries;
            }
            if (value instanceof List<?> values) {
                return values.stream().map(Run::plain).toList();
            }
            return plain(value);
        }

        private static Object plain(Object value) {
            if (value instanceof EnumValueDescriptor mode) {
                return mode.getNumber();
            }
            if (value instanceof Message message) {
                Map<Object, Object> fields = new TreeMap<>();
                message.getDescriptorForType()
                        .getFields()
                        .forEach(field -> fields.put(field.getNumber(), plain(message.getField(field))));
                return fields;
            }
            return value;
        }

        private static List<Object> without(Message.Builder message, FieldDescriptor field, String key) {
            List<Object> entries = new ArrayList<>((List<?>) message.getField(field));
            entries.removeIf(entry -> value(entry, 1).equals(key));
            return entries;
        }

        private static Object value(Object message, int number) {
            Message held = (Message) message;
            return held.getField(held.getDescriptorForType().findFieldByNumber(number));
        }

        private static Object mode(FieldDescriptor field, int number) {
            return Objects.requireNonNull(field.getEnumType().findValueByNumber(number));
        }

        private static Message message(Descriptor type, Object... numbersAndValues) {
            DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
            for (int i = 0; i < numbersAndValues.length; i += 2) {
                message.setField(type.findFieldByNumber((int) numbersAndValues[i]), numbersAndValues[i + 1]);
            }
            return message.build();
        }

        @SuppressWarnings("unchecked")
        private static Map<Object, Object> asMap(Object value) {
            return (Map<Object, Object>) value;
        }

        private static Map<Object, Object> map(Map<Integer, Object> model, int number) {
            return asMap(model.computeIfAbsent(number, absent -> new TreeMap<>()));
        }

        @SuppressWarnings("unchecked")
        private static List<Object> list(Map<Integer, Object> model, int number) {
            return (List<Object>) model.computeIfAbsent(number, absent -> new ArrayList<>());
        }

        @Override
        public String toString() {
            return "-Drevtree.seed=%d%n%s%nmodel %s".formatted(seed, String.join("\n", told), model);
        }
    }
}
