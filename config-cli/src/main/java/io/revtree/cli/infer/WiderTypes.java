package io.revtree.cli.infer;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.cli.draft.InferredType;
import io.revtree.cli.draft.InferredType.Cardinality;
import io.revtree.cli.draft.StoredFields;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.ValueTrait;
import io.revtree.service.table.CsvTable;
import java.util.Map;
import java.util.regex.Pattern;

/** The choice of the narrowest type that holds both the values of a stored field and those of a shape. */
enum WiderTypes {
    /** Widens a type whose values would come back different, such as without a null. */
    EXACT,
    /** Widens a type only if an import would refuse a value. */
    LENIENT,
    /** Widens the scalars of columns, whose cells have no types of their own. */
    CELLS;

    /** The cells that an import reads into a stored field, although a new column of them would be a text. */
    private static final Map<FieldDescriptor.JavaType, String> READABLE_CELLS = Map.of(
            FieldDescriptor.JavaType.BOOLEAN,
            "true|false|yes|no",
            FieldDescriptor.JavaType.INT,
            "0|[1-9]\\d{0,8}",
            FieldDescriptor.JavaType.LONG,
            "0|[1-9]\\d{0,17}",
            FieldDescriptor.JavaType.DOUBLE,
            "-?(0|[1-9]\\d{0,14})(,\\d++|\\.0|\\.\\d*[1-9])?");

    /** Makes the columns count as empty that fit their stored fields in a spreadsheet's spelling, such as {@code yes} or {@code 1,5}. */
    static void ignoreReadableColumns(CsvTable table, Descriptor type, DataShape rows) {
        rows.members().forEach((heading, column) -> {
            FieldDescriptor field = StoredFields.named(type, heading, true);
            int position = table.header().cells().indexOf(heading);
            String readable = field == null || position < 0 ? null : READABLE_CELLS.get(field.getJavaType());
            if (readable != null
                    && table.rows().stream()
                            .map(row -> row.cell(position))
                            .allMatch(Pattern.compile("|null|(?i)" + readable).asMatchPredicate())) {
                column.setCount(0);
            }
        });
    }

    /** Returns the type for a field, which is its own if the shape fits. */
    InferredType of(FieldDescriptor field, DataShape shape) {
        InferredType type = InferredType.of(field);
        if (this == CELLS
                && (shape.count() == 0
                        || field.isRepeated()
                        || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)) {
            return type;
        }
        if (!field.isRepeated()) {
            return InferredType.of(single(field, shape, isExactFor(shape)));
        }
        if (!shape.hasAtMost(type.isMap() ? ValueTrait.OBJECT : ValueTrait.LIST)
                || (shape.has(ValueTrait.NULL) && isExactFor(shape))) {
            return InferredType.of(InferredType.VALUE);
        }
        if (shape.has(ValueTrait.EMPTY) && isExactFor(shape)) {
            return InferredType.of(type.isMap() ? InferredType.STRUCT : InferredType.LIST_VALUE);
        }
        boolean needsTextKeys =
                type.isMap() && shape.has(this == EXACT ? ValueTrait.TEXT_NAMES : ValueTrait.NON_LITERAL_NAMES);
        return InferredType.of(
                        single(StoredFields.item(field), type.cardinality().itemsOf(shape), true))
                .as(needsTextKeys ? Cardinality.TEXT_MAP : type.cardinality());
    }

    /** Free JSON keeps everything, but is no gain if it refuses a value. */
    private boolean isExactFor(DataShape shape) {
        return this == EXACT && !shape.needsQuotes();
    }

    private String single(FieldDescriptor field, DataShape shape, boolean keepsNull) {
        String type = InferredType.of(field).item();
        if (keepsNull && shape.has(ValueTrait.NULL)) {
            return InferredType.VALUE;
        }
        if (type.equals(InferredType.DOUBLE_VALUE)) {
            return fitsDouble(shape) ? type : InferredType.VALUE; // no migration converts it to a string
        }
        if (type.equals(InferredType.LIST_VALUE)) {
            return shape.hasAtMost(ValueTrait.LIST) ? type : InferredType.VALUE;
        }
        if (type.equals(InferredType.STRUCT) || StoredFields.message(field) != null) {
            return !shape.hasAtMost(ValueTrait.OBJECT)
                    ? InferredType.VALUE
                    : shape.entries() == null ? type : InferredType.STRUCT;
        }
        return switch (field.getJavaType()) {
            case MESSAGE, ENUM, BYTE_STRING -> type; // the owner's choice, whose values the import judges
            case STRING ->
                shape.hasAtMost(ValueTrait.TEXT)
                                || (shape.isScalar()
                                        && (!isExactFor(shape)
                                                || FileForm.isUnquoted(field)
                                                || shape.hasBoolWordsAsTexts()
                                                || shape.losesSpellingInDouble()))
                        ? type
                        : mixed(shape);
            case BOOLEAN -> reads(shape, ValueTrait.BOOL) ? type : mixed(shape);
            case FLOAT, DOUBLE -> fitsDouble(shape) ? type : mixed(shape);
            case INT, LONG -> integer(type, shape);
        };
    }

    private boolean fitsDouble(DataShape shape) {
        return reads(shape, ValueTrait.NUMBER) && !shape.has(ValueTrait.BEYOND_DOUBLE);
    }

    private String integer(String type, DataShape shape) {
        boolean isUnsigned = type.startsWith("uint") || type.startsWith("fixed");
        boolean isWidest = isUnsigned && type.endsWith("64");
        if (!reads(shape, ValueTrait.NUMBER) || shape.has(isWidest ? ValueTrait.NEGATIVE : ValueTrait.BEYOND_INT64)) {
            return mixed(shape);
        }
        if (shape.has(ValueTrait.FRACTION)) {
            return shape.has(ValueTrait.BEYOND_DOUBLE) ? mixed(shape) : "double";
        }
        boolean isTooLong =
                type.endsWith("32") && shape.has(isUnsigned ? ValueTrait.BEYOND_UINT32 : ValueTrait.BEYOND_INT32);
        return isTooLong || (isUnsigned && shape.has(ValueTrait.NEGATIVE)) ? "int64" : type;
    }

    /** Returns whether a field for numbers or bools takes all values. An import also reads these from quotes. */
    private boolean reads(DataShape shape, ValueTrait kind) {
        return shape.hasAtMost(kind)
                || (this == LENIENT && shape.hasAtMost(kind, ValueTrait.TEXT) && !shape.has(ValueTrait.NON_LITERAL));
    }

    private String mixed(DataShape shape) {
        return shape.isScalar() && (this == CELLS || shape.needsQuotes()) ? "string" : InferredType.VALUE;
    }
}
