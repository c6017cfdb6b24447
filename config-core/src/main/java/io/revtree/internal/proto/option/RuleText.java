package io.revtree.internal.proto.option;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Writer of rules on values as people write them: {@code (buf.validate.field).uint32 = {gte: 1, lte: 4094}}. */
public final class RuleText {

    private final RuleDeclarations declarations;
    private final Set<String> imports = new TreeSet<>();

    public RuleText(RuleDeclarations declarations) {
        this.declarations = declarations;
    }

    /** Returns one of the owner's options as {@code name = value}; nothing for another option, or if its declaration is missing. */
    public List<String> of(Message options, int number, UnknownFieldSet.Field field) {
        for (OwnerOption option : OwnerOption.values()) {
            String value = option.number == number && option.standsIn(options) ? option.decode(field) : null;
            List<String> named =
                    value == null ? List.of() : option.isValueRule() ? of(option, value) : ofRevtree(option, value);
            if (!named.isEmpty()) {
                return named;
            }
        }
        return List.of();
    }

    private List<String> ofRevtree(OwnerOption option, String value) {
        imports.add("revtree/rules.proto");
        String text =
                option.form == OwnerOption.Form.BOOL ? String.valueOf(value.equals(OwnerOption.ON)) : quoted(value);
        return List.of("(%s) = %s".formatted(option.fullName, text));
    }

    /** Returns the options that make up a value, each as {@code name = value}; none if a declaration is missing. */
    List<String> of(OwnerOption option, String value) {
        String file = declarations.fileOf(option);
        Message rules = declarations.parse(option, value);
        if (file == null || (option.form == OwnerOption.Form.MESSAGE && (rules == null || !isKnown(rules)))) {
            return List.of();
        }
        imports.add(file);
        String name = "(" + option.fullName + ")";
        if (rules == null) {
            return List.of(name + " = " + value);
        }
        List<String> texts = new ArrayList<>();
        rules.getAllFields().forEach((field, content) -> {
            for (Object each : content instanceof List<?> list ? list : List.of(content)) {
                texts.add(name + "." + name(field, "(%s)") + " = " + text(field, each));
            }
        });
        return Collections.unmodifiableList(texts);
    }

    /** Returns the files that declare the names in the texts. */
    public Set<String> imports() {
        return imports;
    }

    private static boolean isKnown(Message rules) {
        List<Message> parts = new ArrayList<>();
        RuleDeclarations.eachPart(rules, parts::add);
        return parts.stream().allMatch(part -> part.getUnknownFields().asMap().isEmpty());
    }

    private String name(FieldDescriptor field, String ofExtension) {
        if (!field.isExtension()) {
            return field.getName();
        }
        imports.add(field.getFile().getName());
        return ofExtension.formatted(field.getFullName());
    }

    private String text(FieldDescriptor of, Object value) {
        if (value instanceof Message message) {
            return message.getAllFields().keySet().stream()
                    .sorted(Comparator.comparingInt(RuleText::rank))
                    .map(field -> name(field, "[%s]") + ": " + text(field, message.getField(field)))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(each -> text(of, each)).collect(Collectors.joining(", ", "[", "]"));
        }
        return switch (of.getType()) {
            case STRING -> quoted((String) value);
            case BYTES -> '"' + TextFormat.escapeBytes((ByteString) value) + '"';
            case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
            case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
            case FLOAT, DOUBLE -> value.toString().replace("Infinity", "inf").replace("NaN", "nan");
            case ENUM -> ((EnumValueDescriptor) value).getName();
            default -> value.toString();
        };
    }

    /** Returns the place of a field in a text: by its number, but a lower bound before an upper one. */
    private static int rank(FieldDescriptor field) {
        FieldDescriptor upper = field.getContainingType().findFieldByName("lt");
        return upper != null && field.getName().matches("gte?") ? 2 * upper.getNumber() - 1 : 2 * field.getNumber();
    }

    /** Returns a text as a .proto file has it between quotes. */
    public static String quoted(String text) {
        return '"'
                + TextFormat.escapeDoubleQuotesAndBackslashes(text)
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }
}
