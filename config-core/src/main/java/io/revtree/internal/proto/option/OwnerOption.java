package io.revtree.internal.proto.option;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.DescriptorProtos.OneofOptions;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.Keyring;
import io.revtree.internal.proto.json.FileForm;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An option of {@code revtree/rules.proto} or a rule on values, with all that differs between such options.
 * {@link OwnerOptions} has what they share. A value is a text, and {@link #OFF} switches the option off.
 */
public enum OwnerOption {
    DEEP_MERGE(7761776, Target.MESSAGE, Form.BOOL, "deep_merge") {
        @Override
        @Nullable
        String problem(GenericDescriptor declaration, String value, SchemaTypes types) {
            return unlessRoot(declaration, types);
        }
    },

    MERGE_KEY(7761777, Target.FIELD, Form.TEXT, null) {
        @Override
        @Nullable
        String problem(GenericDescriptor declaration, String value, SchemaTypes types) {
            FieldDescriptor list = (FieldDescriptor) declaration;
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
        String carried(
                String value,
                GenericDescriptor from,
                SchemaTypes types,
                UnaryOperator<@Nullable GenericDescriptor> to) {
            FieldDescriptor key = ((FieldDescriptor) from).getMessageType().findFieldByName(value);
            FieldDescriptor list = (FieldDescriptor) to.apply(from);
            FieldDescriptor same = key == null || list == null || list.getJavaType() != FieldDescriptor.JavaType.MESSAGE
                    ? null
                    : to.apply(key) instanceof FieldDescriptor moved
                                    && moved.getContainingType() == list.getMessageType()
                            ? moved
                            : list.getMessageType().findFieldByNumber(key.getNumber());
            return same == null ? OFF : same.getName();
        }
    },

    RULES(7761778, Target.MESSAGE, Form.BOOL, "rules") {
        @Override
        @Nullable
        String problem(GenericDescriptor declaration, String value, SchemaTypes types) {
            return unlessRoot(declaration, types);
        }
    },

    REFERS_TO(7761779, Target.FIELD, Form.TEXT, "rules") {
        @Override
        @Nullable
        String problem(GenericDescriptor declaration, String value, SchemaTypes types) {
            FieldDescriptor field = (FieldDescriptor) declaration;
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
        String carried(
                String value,
                GenericDescriptor from,
                SchemaTypes types,
                UnaryOperator<@Nullable GenericDescriptor> to) {
            return new ReferencePath(types).renamed(value, SchemaTypes.owner(from), to);
        }
    },

    UNIQUE(7761780, Target.FIELD, Form.BOOL, "rules") {
        @Override
        @Nullable
        String problem(GenericDescriptor declaration, String value, SchemaTypes types) {
            FieldDescriptor field = (FieldDescriptor) declaration;
            if (field.isRepeated() || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                return "only a single scalar can be unique, but this is %s; remove its unique".formatted(kind(field));
            }
            return types.isRealTime(field) ? "a REAL_TIME field is never stored; remove its unique" : null;
        }
    },

    SECRET(7761781, Target.FIELD, Form.BOOL, "secrets") {
        @Override
        @Nullable
        String problem(GenericDescriptor declaration, String value, SchemaTypes types) {
            return Objects.toString(SecretMarks.typeProblem((FieldDescriptor) declaration), null);
        }
    },

    SEALING_KEY(7761782, Target.MESSAGE, Form.TEXT, "secrets") {
        @Override
        @Nullable
        String problem(GenericDescriptor declaration, String value, SchemaTypes types) {
            // The content of a key file does not match, so no mistake stores a private key.
            return value.matches("[\\w:-]*")
                    ? unlessRoot(declaration, types)
                    : "its sealing_key is not a public key; give the one that revtree keygen prints";
        }

        @Override
        String shown(String value, SchemaTypes types) {
            return value.equals(OFF) ? "none" : Keyring.idOf(value);
        }
    },

    /** It has no problem here, since a value with one is dropped on the way to other types. The gate refuses it instead. */
    INHERITS(7761789, Target.MESSAGE, Form.TEXT, "inheritance") {
        @Override
        String carried(
                String value,
                GenericDescriptor from,
                SchemaTypes types,
                UnaryOperator<@Nullable GenericDescriptor> to) {
            return Inheritance.renamed(value, (Descriptor) from, types, to);
        }
    },

    INHERIT_DEEP(7761790, Target.MESSAGE, Form.BOOL, "inheritance"),

    /** Release 0.5 would give the devices such a file as a mapping. */
    FILE_ITEMS(7761791, Target.FIELD, Form.BOOL, "file_forms") {
        @Override
        @Nullable
        String problem(GenericDescriptor declaration, String value, SchemaTypes types) {
            return FileForm.canHoldItems((FieldDescriptor) declaration)
                    ? null
                    : "only a list or a ListValue can have the elements of a file; remove its file_items";
        }
    },

    NEXT_DOCUMENTS(7761792, Target.FIELD, Form.BOOL, "file_forms") {
        @Override
        @Nullable
        String problem(GenericDescriptor declaration, String value, SchemaTypes types) {
            return FileForm.canHoldDocuments((FieldDescriptor) declaration)
                    ? null
                    : "only a list of its own message can have the documents of a file; remove its next_documents";
        }
    },

    FIELD_RULES(1159, Target.FIELD, "buf.validate.field", "buf.validate.FieldRules"),
    MESSAGE_RULES(1159, Target.MESSAGE, "buf.validate.message", "buf.validate.MessageRules"),
    ONEOF_RULES(1159, Target.ONEOF, "buf.validate.oneof", "buf.validate.OneofRules"),
    PREDEFINED_RULE(1160, Target.EXTENSION, "buf.validate.predefined", "buf.validate.PredefinedRules"),
    LEGACY_FIELD_RULES(1071, Target.FIELD, "validate.rules", "validate.FieldRules"),
    LEGACY_DISABLED(1071, Target.MESSAGE, "validate.disabled", null),
    LEGACY_IGNORED(1072, Target.MESSAGE, "validate.ignored", null),
    LEGACY_REQUIRED(1071, Target.ONEOF, "validate.required", null);

    /** The kind of declaration that has an option. */
    enum Target {
        MESSAGE(MessageOptions.getDescriptor()),
        FIELD(FieldOptions.getDescriptor()),
        ONEOF(OneofOptions.getDescriptor()),
        /** The declaration of a predefined rule. */
        EXTENSION(FieldOptions.getDescriptor());

        final Descriptor options;

        Target(Descriptor options) {
            this.options = options;
        }
    }

    /** The type of an option's value. */
    enum Form {
        BOOL,
        TEXT,
        /** An encoded message, with a char for each byte. */
        MESSAGE
    }

    static final String OFF = "";
    public static final String ON = "true";

    final int number;
    final Target target;
    final Form form;

    /** The name of the extension that declares the option, with its package. */
    final String fullName;

    /** The full name of the value's type if that is a message. */
    final @Nullable String messageType;

    /** The feature that a program must know to write a tree that has the option; null if any program may. */
    public final @Nullable String feature;

    /** Creates an option of {@code revtree/rules.proto}. */
    OwnerOption(int number, Target target, Form form, @Nullable String feature) {
        this.number = number;
        this.target = target;
        this.form = form;
        this.fullName = "revtree." + name().toLowerCase(Locale.ROOT);
        this.messageType = null;
        this.feature = feature;
    }

    /** Creates a rule on values, which is a bool unless it has a message type. */
    OwnerOption(int number, Target target, String fullName, @Nullable String messageType) {
        this.number = number;
        this.target = target;
        this.form = messageType == null ? Form.BOOL : Form.MESSAGE;
        this.fullName = fullName;
        this.messageType = messageType;
        this.feature = null;
    }

    /**
     * Returns whether the option belongs to protovalidate or its predecessor. While rules are off, it is an annotation
     * like any other, which moves with the types.
     */
    boolean isValueRule() {
        return !fullName.startsWith("revtree.");
    }

    /** Returns whether the option is a reference or a unique field, which a schema has only while rules are on. */
    boolean impliesRules() {
        return this == REFERS_TO || this == UNIQUE;
    }

    boolean isOfInheritance() {
        return this == INHERITS || this == INHERIT_DEEP;
    }

    /** Returns whether the option is a rule on a field, a oneof or a message. */
    boolean isRule() {
        return impliesRules() || (isValueRule() && this != PREDEFINED_RULE);
    }

    /** Returns whether the option extends this kind of options. */
    boolean standsIn(Message options) {
        return options.getDescriptorForType() == target.options;
    }

    /** Returns why the option cannot have a value at a place, with the remedy; null if it can. */
    @Nullable
    String problem(GenericDescriptor declaration, String value, SchemaTypes types) {
        return null;
    }

    /** Returns the line that tells people of a changed value, from the values as they are {@link #shown}. */
    String change(GenericDescriptor declaration, String was, String now) {
        String subject = this == DEEP_MERGE ? "deep merges" : this == MERGE_KEY ? "merge key" : label();
        String verbs = this == DEEP_MERGE || this == RULES ? "~ %s: %s are %s; were %s" : "~ %s: %s is %s; was %s";
        return verbs.formatted(described(declaration), subject, now, was);
    }

    /** Returns whether another value may weaken a rule or a secret. The types have the declarations of the newer value. */
    boolean weakens(String was, String now, SchemaTypes types) {
        if (form == Form.MESSAGE && !now.equals(OFF)) {
            Message older = types.rules().parse(this, was);
            Message newer = types.rules().parse(this, now);
            return older == null || newer == null || RuleStrength.weakens(older, newer);
        }
        return switch (this) {
            case DEEP_MERGE, MERGE_KEY, INHERITS, INHERIT_DEEP, FILE_ITEMS, NEXT_DOCUMENTS -> false;
            case LEGACY_DISABLED, LEGACY_IGNORED -> was.equals(OFF);
            default -> !was.equals(OFF);
        };
    }

    /** Returns the kind and the name of a place. */
    String described(GenericDescriptor declaration) {
        String number = declaration instanceof FieldDescriptor field ? " = " + field.getNumber() : "";
        return target.name().toLowerCase(Locale.ROOT) + " " + declaration.getFullName() + number;
    }

    /**
     * Returns a valid value in the names of another version of its types.
     *
     * @param to returns the counterpart of a declaration in that version
     */
    String carried(
            String value, GenericDescriptor from, SchemaTypes types, UnaryOperator<@Nullable GenericDescriptor> to) {
        return value;
    }

    /** Returns the name without its package. */
    String protoName() {
        return fullName.substring(fullName.lastIndexOf('.') + 1);
    }

    /** Returns the name for people. */
    String label() {
        return isValueRule() ? "rule" : protoName();
    }

    /** Returns a value for people. */
    String shown(String value, SchemaTypes types) {
        if (value.equals(OFF)) {
            return form == Form.BOOL && !isValueRule() ? "off" : "none";
        }
        if (isValueRule()) {
            List<String> texts = new RuleText(types.rules()).of(this, value);
            return texts.isEmpty()
                    ? "(%s) = \"%s\"".formatted(fullName, TextFormat.escapeBytes(bytes(value)))
                    : String.join(", ", texts);
        }
        return form == Form.BOOL ? "on" : value;
    }

    /** Returns the value that the field with the option's number holds; null if it states none in the option's shape. */
    @Nullable
    String decode(UnknownFieldSet.Field field) {
        List<Long> numbers = field.getVarintList();
        List<ByteString> parts = field.getLengthDelimitedList();
        String value = switch (form) {
            case BOOL -> numbers.isEmpty() ? null : numbers.get(numbers.size() - 1) == 0 ? OFF : ON;
            case TEXT -> parts.isEmpty() ? null : parts.get(parts.size() - 1).toStringUtf8();
            case MESSAGE -> value(ByteString.copyFrom(parts));
        };
        return isValueRule() && OFF.equals(value) ? null : value;
    }

    /** Returns the field that holds a value other than {@link #OFF}. */
    UnknownFieldSet.Field encode(String value) {
        UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
        return switch (form) {
            case BOOL -> field.addVarint(1).build();
            case TEXT ->
                field.addLengthDelimited(ByteString.copyFromUtf8(value)).build();
            case MESSAGE -> field.addLengthDelimited(bytes(value)).build();
        };
    }

    /** Returns the value that stands for an encoded message. */
    static String value(ByteString message) {
        return message.toString(StandardCharsets.ISO_8859_1);
    }

    /** Returns the encoded message for which a value stands. */
    static ByteString bytes(String value) {
        return ByteString.copyFrom(value, StandardCharsets.ISO_8859_1);
    }

    /** Returns the problem of an option for a whole tree that stands at another place than the root; else null. */
    @Nullable
    String unlessRoot(GenericDescriptor declaration, SchemaTypes types) {
        String root = types.root().getFullName();
        return declaration.getFullName().equals(root)
                ? null
                : protoName() + " applies to the whole tree; move it to the root message, " + root;
    }

    private static String typeName(FieldDescriptor field) {
        return field.getType().name().toLowerCase(Locale.ROOT);
    }

    private static String kind(FieldDescriptor field) {
        String type = typeName(field);
        return field.isMapField() ? "a map" : (field.isRepeated() ? "a repeated " : "a single ") + type;
    }
}
