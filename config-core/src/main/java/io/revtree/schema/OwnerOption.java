package io.revtree.schema;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An option of {@code revtree/rules.proto}, with all that differs between such options. {@link OwnerOptions} has what
 * they share. A value is a text, and {@link #OFF} switches the option off.
 */
enum OwnerOption {
    DEEP_MERGE(7761776, Target.MESSAGE, Form.BOOL, "deep_merge") {
        @Override
        @Nullable
        String problem(GenericDescriptor place, String value, SchemaTypes types) {
            return unlessRoot(place, types);
        }

        @Override
        String change(GenericDescriptor place, String was, String now) {
            return "~ message %s: deep merges are %s"
                    .formatted(place.getFullName(), now.equals(OFF) ? "off; were on" : "on; were off");
        }
    },

    MERGE_KEY(7761777, Target.FIELD, Form.TEXT, null) {
        @Override
        @Nullable
        String problem(GenericDescriptor place, String value, SchemaTypes types) {
            FieldDescriptor list = (FieldDescriptor) place;
            if (list.isMapField()) {
                return "a map merges by its own keys; remove its merge key";
            }
            if (!list.isRepeated() || list.getType() != FieldDescriptor.Type.MESSAGE) {
                return "only a list of messages has a merge key, but this is %s; remove its merge key"
                        .formatted(kind(list));
            }
            if (types.isKeyedChild(list)) {
                return "children with a key merge by that key; remove the merge key";
            }
            Descriptor element = list.getMessageType();
            FieldDescriptor key = element.findFieldByName(value);
            if (key != null && types.canBeKey(key)) {
                return null;
            }
            String possible = element.getFields().stream()
                    .filter(types::canBeKey)
                    .map(FieldDescriptor::getName)
                    .collect(Collectors.joining(", "));
            return "its merge key %s %s; %s"
                    .formatted(
                            value,
                            key == null
                                    ? "is not a field of " + element.getFullName()
                                    : "is %s, which cannot be a key"
                                            .formatted(types.isRealTime(key) ? "never stored" : kind(key)),
                            possible.isEmpty()
                                    ? "remove the merge key, since no field of the elements can be one"
                                    : "name one of " + possible);
        }

        @Override
        String carried(String value, GenericDescriptor from, GenericDescriptor to) {
            FieldDescriptor key = ((FieldDescriptor) from).getMessageType().findFieldByName(value);
            FieldDescriptor list = (FieldDescriptor) to;
            FieldDescriptor same = key == null || list.getJavaType() != FieldDescriptor.JavaType.MESSAGE
                    ? null
                    : list.getMessageType().findFieldByNumber(key.getNumber());
            return same == null ? OFF : same.getName();
        }

        @Override
        String change(GenericDescriptor place, String was, String now) {
            return "~ field %s = %s: merge key is %s; was %s"
                    .formatted(place.getFullName(), ((FieldDescriptor) place).getNumber(), shown(now), shown(was));
        }
    },

    RULES(7761778, Target.MESSAGE, Form.BOOL, "rules") {
        @Override
        @Nullable
        String problem(GenericDescriptor place, String value, SchemaTypes types) {
            return unlessRoot(place, types);
        }

        @Override
        String change(GenericDescriptor place, String was, String now) {
            return "~ message %s: rules are %s; were %s".formatted(place.getFullName(), shown(now), shown(was));
        }
    },

    REFERS_TO(7761779, Target.FIELD, Form.TEXT, "rules") {
        @Override
        @Nullable
        String problem(GenericDescriptor place, String value, SchemaTypes types) {
            FieldDescriptor field = (FieldDescriptor) place;
            FieldDescriptor key = field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field;
            if (types.isRealTime(field)) {
                return "a REAL_TIME field is never stored; remove its refers_to";
            }
            return switch (key.getJavaType()) {
                case STRING, INT, LONG, ENUM -> ReferencePath.problem(value);
                default ->
                    "only strings, integers and enums can refer to a key, but this is %s; remove its refers_to"
                            .formatted(field.isMapField() ? "a map of " + typeName(key) : kind(field));
            };
        }

        @Override
        String change(GenericDescriptor place, String was, String now) {
            return "~ field %s = %s: refers_to is %s; was %s"
                    .formatted(place.getFullName(), ((FieldDescriptor) place).getNumber(), shown(now), shown(was));
        }
    },

    UNIQUE(7761780, Target.FIELD, Form.BOOL, "rules") {
        @Override
        @Nullable
        String problem(GenericDescriptor place, String value, SchemaTypes types) {
            FieldDescriptor field = (FieldDescriptor) place;
            if (field.isRepeated() || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                return "only a single scalar can be unique, but this is %s; remove its unique".formatted(kind(field));
            }
            return types.isRealTime(field) ? "a REAL_TIME field is never stored; remove its unique" : null;
        }

        @Override
        String change(GenericDescriptor place, String was, String now) {
            return "~ field %s = %s: unique is %s; was %s"
                    .formatted(place.getFullName(), ((FieldDescriptor) place).getNumber(), shown(now), shown(was));
        }
    };

    /** The kind of declaration that has an option. */
    enum Target {
        MESSAGE,
        FIELD
    }

    /** The type of an option's value. */
    enum Form {
        BOOL,
        TEXT
    }

    static final String OFF = "";
    static final String ON = "true";

    final int number;

    final Target target;
    final Form form;

    /** The feature that a program must know to write a tree that has the option; null if any program may. */
    final @Nullable String feature;

    OwnerOption(int number, Target target, Form form, @Nullable String feature) {
        this.number = number;
        this.target = target;
        this.form = form;
        this.feature = feature;
    }

    /** Returns whether the option is a rule, and holds only while {@link #RULES} is on. */
    boolean isRule() {
        return this != RULES && "rules".equals(feature);
    }

    /** Returns why the option cannot have a value at a place, with the remedy; null if it can. */
    abstract @Nullable String problem(GenericDescriptor place, String value, SchemaTypes types);

    /** Returns the line that tells people of a changed value. */
    abstract String change(GenericDescriptor place, String was, String now);

    /** Returns a valid value in the names of another version of its place. */
    String carried(String value, GenericDescriptor from, GenericDescriptor to) {
        return value;
    }

    /** Returns the name in {@code revtree/rules.proto}. */
    String protoName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns a value for people. */
    String shown(String value) {
        return form == Form.BOOL ? (value.equals(OFF) ? "off" : "on") : value.equals(OFF) ? "none" : value;
    }

    /** Returns the value that the field with the option's number holds; null if it has none of the option's shape. */
    @Nullable
    String decode(UnknownFieldSet.Field field) {
        if (form == Form.BOOL) {
            List<Long> values = field.getVarintList();
            return values.isEmpty() ? null : values.get(values.size() - 1) == 0 ? OFF : ON;
        }
        List<ByteString> values = field.getLengthDelimitedList();
        return values.isEmpty() ? null : values.get(values.size() - 1).toStringUtf8();
    }

    /** Returns the field that holds a value other than {@link #OFF}. */
    UnknownFieldSet.Field encode(String value) {
        UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
        return (form == Form.BOOL ? field.addVarint(1) : field.addLengthDelimited(ByteString.copyFromUtf8(value)))
                .build();
    }

    /** Returns the problem of an option for a whole tree that stands at another place than the root; else null. */
    @Nullable
    String unlessRoot(GenericDescriptor place, SchemaTypes types) {
        String root = types.root().getFullName();
        return place.getFullName().equals(root)
                ? null
                : protoName() + " holds for a whole tree; move it to the root message, " + root;
    }

    private static String typeName(FieldDescriptor field) {
        return field.getType().name().toLowerCase(Locale.ROOT);
    }

    private static String kind(FieldDescriptor field) {
        String type = typeName(field);
        return field.isMapField() ? "a map" : (field.isRepeated() ? "a repeated " : "a single ") + type;
    }
}
