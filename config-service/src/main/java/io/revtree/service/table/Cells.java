package io.revtree.service.table;

import com.google.gson.JsonArray;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.NumberTexts;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.RequestException;
import io.revtree.service.value.FieldAssignment;
import io.revtree.service.value.ValueText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The spelling of values in the cells of a spreadsheet. It is that of {@code FIELD=VALUE}, and an apostrophe guards a text that would be
 * taken for a formula or for a mangled value.
 */
public final class Cells {

    private static final String NUMBER = "[-+]?\\d{1,99}(?:\\.\\d{1,99})?(?:[eE][-+]?\\d{1,3})?";

    /** The characters that begin a formula, also in their full-width forms. */
    private static final String FORMULA = "[\\t\\r\\n].*|[\\s\\h]*+[-+=@－＋＝＠].*";

    /** A long number, a text such as 1/2, and a failed formula, as a spreadsheet saves them. */
    private static final String MANGLED =
            "-?\\d(?:[.,]\\d++)?E\\+\\d\\d++|\\d\\d?-(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)"
                    + "|#(?:N/A|NAME\\?|(?:REF|VALUE|DIV/0|NUM|NULL|ERROR)!)";

    private static final Pattern IS_NUMBER = Pattern.compile(NUMBER);
    private static final Pattern IS_MANGLED = Pattern.compile(MANGLED);
    private static final Pattern NEEDS_GUARD = Pattern.compile("(?s)" + FORMULA + "|" + MANGLED);
    private static final Pattern IS_GUARDED =
            Pattern.compile("(?s)'++(?:" + FORMULA + "|" + MANGLED + "|" + NUMBER + "|TRUE|FALSE)");

    /** A number whose separator marks either thousands or decimals. */
    private static final Pattern IS_AMBIGUOUS = Pattern.compile("[-+−]?[1-9]\\d{0,2}[.,]\\d{3}");

    /** The digits of a number that a spreadsheet keeps. */
    private static final MathContext KEPT_DIGITS = new MathContext(15, RoundingMode.DOWN);

    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

    private Cells() {}

    /** Returns a heading or the name of a field without the case, blanks and punctuation that an import ignores. */
    public static String folded(String name) {
        String letters = PUNCTUATION.matcher(name).replaceAll("");
        return letters.isEmpty() ? name : letters.toLowerCase(Locale.ROOT);
    }

    /** Returns the cell of a value; an empty one if it is unset and has no default. */
    static String of(NestedValue place, boolean isNative) {
        NestedValue value = place.isWholeList() ? place : place.orDefault();
        if (value.value() == null) {
            return "";
        }
        FieldDescriptor field = value.field();
        FieldDescriptor scalar = scalarOf(value);
        boolean isFraction =
                scalar != null && (scalar.getJavaType() == JavaType.DOUBLE || scalar.getJavaType() == JavaType.FLOAT);
        String text = field != null
                        && isFraction
                        && value.element().isJsonPrimitive()
                        && (isNative || FileForm.hasPlainSpelling(field.getFile()))
                ? value.codec().nativeForm().element(field, value.value()).getAsString()
                : ValueText.of(value);
        return !value.isText() && IS_NUMBER.matcher(text).matches() ? text : guarded(text);
    }

    /** Returns the cell of a text. */
    static String guarded(String text) {
        return NEEDS_GUARD.matcher(text).matches() || IS_GUARDED.matcher(text).matches() ? "'" + text : text;
    }

    /** Returns the text of a cell. */
    public static String unguarded(String cell) {
        return cell.startsWith("'") && IS_GUARDED.matcher(cell).matches() ? cell.substring(1) : cell;
    }

    /** Returns a text without the blanks around it, those that do not break too. */
    static String stripped(String text) {
        String blanks = text.replace('\u00A0', ' ');
        int from = blanks.length() - blanks.stripLeading().length();
        return text.substring(from, from + blanks.strip().length());
    }

    /**
     * Returns the value that a cell gives a place: the present one if the cell shows that, and null to clear it.
     *
     * @param cell a cell that is not empty
     * @param mayQuote whether errors may show the cell
     * @throws RequestException if the value does not fit, or a spreadsheet has mangled it
     */
    static @Nullable Object read(String cell, TableColumn column, NestedValue place, boolean mayQuote) {
        String present = place.value() == null ? "" : ValueText.of(place);
        String shown = unguarded(cell);
        if (shown.equals(present) || shown.equals(stripped(present))) {
            return place.value();
        }
        boolean isText = place.isFree() || (place.isText() && !place.isWholeList());
        if (!isText && cell.equals("null") && place.position() < 0) {
            return null;
        }
        FieldDescriptor scalar = scalarOf(place);
        JavaType type = scalar == null ? JavaType.MESSAGE : scalar.getJavaType();
        boolean isWhole = type == JavaType.INT || type == JavaType.LONG;
        boolean isFraction = type == JavaType.FLOAT || type == JavaType.DOUBLE;
        String text = isText ? shown : stripped(shown);
        String problem = null;
        if (((isWhole && text.contains(".")) || ((isWhole || isFraction) && column.hasCommas()))
                && IS_AMBIGUOUS.matcher(text).matches()) {
            problem =
                    "can have thousands or decimals; write thousands without a separator, and all decimals of the column with a point";
        } else if (isWhole && (isMangled(text) || hasExponent(text))) {
            problem = "was mangled by a spreadsheet; format the column as text, and enter all digits again";
        } else if ((isText || isWhole) && (isMangled(cell) || isRespelled(present, cell, isText))) {
            problem =
                    "looks mangled by a spreadsheet; format the column as text and enter the value again, or put ' before it if it is meant";
        } else if ((isWhole || isFraction) && NumberTexts.hasLeadingZero(text)) {
            problem =
                    "would lose its leading zero in a number; remove the zero, or make the field a string, for which infer --extend prints a schema";
        } else if (place.isWholeList()
                && !Objects.requireNonNull(place.field()).isMapField()
                && !text.startsWith("[")) {
            problem = "is not a list; write the cell in JSON, as in "
                    + asList(mayQuote && !place.isSecret() ? text : "…,…");
        }
        if (problem != null) {
            // A spreadsheet has dropped most digits of a number with an exponent.
            boolean isShown = !place.isSecret() && (mayQuote || (isMangled(text) && hasExponent(text)));
            throw RequestException.unfit(column.heading() + ": " + (isShown ? text : "the value") + " " + problem);
        }
        try {
            return new FieldAssignment(
                            column.heading(), column.field(), scalar == null ? text : canonical(text, scalar))
                    .valueFor(place);
        } catch (RequestException e) {
            throw mayQuote || place.isSecret()
                    ? e
                    : RequestException.unfit(column.heading() + ": the value is not " + expected(scalar) + "; "
                            + TableSecrecy.NOT_SHOWN);
        }
    }

    private static String asList(String cell) {
        JsonArray list = new JsonArray();
        Stream.of(cell.split("[,;]", -1)).map(String::strip).forEach(list::add);
        return list.toString();
    }

    /** Returns a doubt if the new value of a place may not be what its cell means; null otherwise. */
    static @Nullable Doubt doubt(String cell, @Nullable Object value) {
        if ("null".equals(value)) {
            return Doubt.NULL_TEXT;
        }
        return (value instanceof Double || value instanceof Float) && NumberTexts.hasFinalZero(cell)
                ? Doubt.FINAL_ZERO
                : null;
    }

    /** An effect of a cell that its author may not have meant. */
    enum Doubt {
        NULL_TEXT(
                AdviceCode.NULL_AS_TEXT,
                "gets the text \"null\"; a table cannot empty a text, but set PATH FIELD= does"),
        FINAL_ZERO(AdviceCode.ALTERS_VALUE, "loses a final zero; if it is a version, make the field a string"),
        KEPT_VALUE(AdviceCode.IGNORES_INPUT, "is empty, and keeps its stored value; set PATH FIELD=null clears that");

        private final AdviceCode code;
        private final String effect;

        Doubt(AdviceCode code, String effect) {
            this.code = code;
            this.effect = effect;
        }

        Advice at(String cell, String heading) {
            return code.at(cell, cell + ": " + heading + " " + effect);
        }
    }

    private static String expected(@Nullable FieldDescriptor scalar) {
        return scalar == null
                ? "a fitting list or map in JSON"
                : "a valid "
                        + switch (scalar.getJavaType()) {
                            case ENUM -> scalar.getEnumType().getFullName();
                            case MESSAGE -> scalar.getMessageType().getFullName();
                            default -> scalar.getType().name().toLowerCase(Locale.ROOT);
                        };
    }

    private static boolean isMangled(String cell) {
        // Few cells need the slower pattern.
        return (cell.contains("E+")
                        || cell.startsWith("#")
                        || (cell.length() <= "31-Dec".length() && cell.contains("-")))
                && IS_MANGLED.matcher(cell).matches();
    }

    private static boolean hasExponent(String text) {
        return (text.contains("E") || text.contains("e"))
                && IS_NUMBER.matcher(text).matches();
    }

    /** Returns the field of a single value, also within a wrapper; null for a list. */
    private static @Nullable FieldDescriptor scalarOf(NestedValue place) {
        Descriptor type = place.messageType();
        if (type != null && JsonCodec.isWrapper(type)) {
            return type.findFieldByName("value");
        }
        return place.isWholeList() ? null : place.field();
    }

    /** Returns whether a cell is the present value after a way through a spreadsheet: 7 for 007, 1.1 for 1.10, TRUE for true. */
    private static boolean isRespelled(String present, String cell, boolean isText) {
        if (present.isEmpty() || (!isText && present.length() <= KEPT_DIGITS.getPrecision())) {
            return false;
        }
        if (!IS_NUMBER.matcher(present).matches() || !IS_NUMBER.matcher(cell).matches()) {
            return (cell.equals("TRUE") || cell.equals("FALSE")) && cell.equalsIgnoreCase(present);
        }
        return cell.equals(
                new BigDecimal(present, KEPT_DIGITS).stripTrailingZeros().toPlainString());
    }

    /** Returns a spreadsheet's spelling of a value as protobuf's JSON has it. */
    private static String canonical(String text, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT, LONG, FLOAT, DOUBLE ->
                (text.indexOf(',') == text.lastIndexOf(',') && !text.contains(".") ? text.replace(',', '.') : text)
                        .replace('−', '-');
            case BOOLEAN ->
                switch (text.toLowerCase(Locale.ROOT)) {
                    case "true", "yes", "1" -> "true";
                    case "false", "no", "0" -> "false";
                    default -> text;
                };
            case ENUM -> {
                List<String> names = field.getEnumType().getValues().stream()
                        .map(EnumValueDescriptor::getName)
                        .filter(text::equalsIgnoreCase)
                        .toList();
                yield names.size() == 1 ? names.get(0) : text;
            }
            default -> text;
        };
    }
}
