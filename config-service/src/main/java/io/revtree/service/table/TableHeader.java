package io.revtree.service.table;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.Schema;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.TypedPath;
import io.revtree.service.request.RequestException;
import io.revtree.service.table.CsvTable.Row;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;

/** The meaning of a table's columns at the place into which it is imported. */
final class TableHeader {

    private final Row row;
    private final int pathColumn;
    private final Map<String, List<TableColumn>> byType = new HashMap<>();
    private final BitSet refused = new BitSet();
    private final TableSecrecy secrecy;

    /**
     * Reads the headings.
     *
     * @param below the types at and below the place, of which rows with a path can be
     * @param faults takes the problem and the position of each heading that does not fit
     */
    TableHeader(CsvTable table, TypedPath place, List<Descriptor> below, Schema schema, ObjIntConsumer<String> faults) {
        this.row = table.header();
        this.pathColumn = row.cells().stream()
                .map(TableColumn.PATH::equalsIgnoreCase)
                .toList()
                .indexOf(true);
        List<Descriptor> types = pathColumn < 0 ? List.of(place.type()) : below;
        Map<Integer, String> problems = new HashMap<>();
        for (int i = 0; i < row.width(); i++) {
            try {
                if (i != pathColumn && !row.cell(i).isBlank()) {
                    boolean hasCommas = table.hasCommas(i);
                    TableColumn.byType(i, Cells.unguarded(row.cell(i)), types, schema)
                            .forEach((type, column) -> add(
                                    type,
                                    new TableColumn(column.index(), column.heading(), column.field(), hasCommas)));
                }
            } catch (RequestException e) {
                refused.set(i);
                problems.put(i, String.valueOf(e.getMessage()));
            }
        }
        this.secrecy = new TableSecrecy(
                table,
                schema,
                types.stream().distinct().collect(Collectors.toMap(type -> type, this::columns)),
                pathColumn,
                PathDeclaration.of(schema, place.path()).keyFields());
        problems.forEach((column, problem) -> faults.accept(secrecy.ofHeading(column, problem), column));
    }

    private void add(String type, TableColumn column) {
        List<TableColumn> columns = byType.computeIfAbsent(type, _ -> new ArrayList<>());
        for (TableColumn other : columns) {
            if (column.field().startsWith(other.field()) || other.field().startsWith(column.field())) {
                throw RequestException.unfit(column.heading() + " sets the same field as column " + (other.index() + 1)
                        + "; remove one of them");
            }
        }
        columns.add(column);
    }

    TableSecrecy secrecy() {
        return secrecy;
    }

    /** Returns whether a heading does not fit. */
    boolean hasRefused() {
        return !refused.isEmpty();
    }

    /** Returns the position of the column with the paths; -1 if there is none. */
    int pathColumn() {
        return pathColumn;
    }

    /** Returns the columns that the nodes of a type have. */
    List<TableColumn> columns(Descriptor type) {
        return byType.getOrDefault(type.getFullName(), List.of());
    }

    /** Passes on the problem and the position of each value that is in none of a type's columns, and so would be lost. */
    void refuseStrays(Row values, Descriptor type, ObjIntConsumer<String> faults) {
        BitSet known = (BitSet) refused.clone();
        columns(type).forEach(column -> known.set(column.index()));
        for (int i = known.nextClearBit(0); i < values.cells().size(); i = known.nextClearBit(i + 1)) {
            if (i != pathColumn && !values.cell(i).isBlank()) {
                faults.accept(
                        row.cell(i).isBlank()
                                ? "the column has no heading; give it one, or put quotes around a cell that has the separator"
                                : type.getFullName() + " has no field " + row.cell(i) + "; leave the cell empty",
                        i);
            }
        }
    }
}
