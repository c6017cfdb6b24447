package io.revtree.service.table;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.ConfigException;
import io.revtree.Schema;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.table.CsvTable.Row;
import io.revtree.service.value.NodeValues;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cells of a table that errors may quote. A stray separator or quote, or a missing cell, moves a secret into any other column, and
 * the row need not show it. A missing header puts one among the headings.
 */
final class TableSecrecy {
    static final String NOT_SHOWN = "it is not shown, since it may be a secret";

    private final CsvTable table;
    private final List<String> fields;
    private final boolean hasSecrets;
    private final boolean hasOnlyPlainColumns;
    private final boolean isHeaderCertain;

    /**
     * Judges a table by its header.
     *
     * @param columns the columns of each type that rows can have
     * @param pathColumn the position of the column with the paths; -1 if there is none
     * @param key the names of the key fields
     */
    TableSecrecy(
            CsvTable table,
            Schema schema,
            Map<Descriptor, List<TableColumn>> columns,
            int pathColumn,
            List<String> key) {
        BitSet known = new BitSet();
        columns.values().forEach(all -> all.forEach(column -> known.set(column.index())));
        int fitting = known.cardinality() + (pathColumn < 0 ? 0 : 1);
        Row header = table.header();
        boolean namesNodes = pathColumn >= 0
                || columns.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(column -> key.contains(column.field().toString()));
        this.table = table;
        this.fields = columns.keySet().stream()
                .flatMap(type -> type.getFields().stream())
                .map(FieldDescriptor::getName)
                .sorted()
                .toList();
        this.hasSecrets = !schema.secretFields().isEmpty();
        this.hasOnlyPlainColumns = fitting == header.cells().size()
                && columns.entrySet().stream()
                        .allMatch(type ->
                                type.getValue().stream().allMatch(column -> isPlain(schema, type.getKey(), column)));
        this.isHeaderCertain = namesNodes
                && 2 * fitting >= header.width()
                && header.cells().stream().allMatch(cell -> cell.lines().count() <= 1)
                && table.rows().stream().anyMatch(row -> row.cells().size() >= header.width());
    }

    private static boolean isPlain(Schema schema, Descriptor type, TableColumn column) {
        try {
            NestedValue place = NodeValues.of(schema, DynamicMessage.getDefaultInstance(type))
                    .toEdit(column.field());
            FieldDescriptor field = place.field();
            return !place.isSecret() && field != null && field.getJavaType() != FieldDescriptor.JavaType.MESSAGE;
        } catch (ConfigException e) {
            return false; // the column leads through an element, which an empty node lacks
        }
    }

    boolean mayQuote(Row row) {
        return !hasSecrets || (hasOnlyPlainColumns && !isTooWide(row));
    }

    /** Returns the problem of a heading as it may be shown. */
    String ofHeading(int column, String problem) {
        String meant = Misspelling.nearest(table.header().cell(column), fields);
        return !hasSecrets || isHeaderCertain
                ? problem
                : "the heading does not name a further field, or the row of headings is missing; " + NOT_SHOWN
                        + (meant == null ? "" : "; did you mean " + meant + "?");
    }

    /** Returns the first row whose surplus cells are empty, so that no error reveals a split secret. A table may end all its rows so. */
    Optional<Row> splitRow() {
        List<Row> rows = table.rows();
        return !hasSecrets
                        || hasOnlyPlainColumns
                        || (rows.size() > 1 && rows.stream().allMatch(this::isTooWide))
                ? Optional.empty()
                : rows.stream()
                        .filter(row ->
                                isTooWide(row) && row.width() <= table.header().width())
                        .findFirst();
    }

    private boolean isTooWide(Row row) {
        return row.cells().size() > table.header().cells().size();
    }
}
