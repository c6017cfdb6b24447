package io.revtree.service.table;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import io.revtree.FoundNode;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.value.NodeValues;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes of a pattern as CSV, which {@link TableImport} reads without a change. It holds one row at a time. */
public final class TableExport {

    /** Keeps the blanks around a cell, and a cell together for a reader that tries other separators. */
    private static final QuoteStrategy QUOTES = new QuoteStrategy() {
        @Override
        public boolean quoteValue(int line, int column, String cell) {
            return !cell.equals(Cells.stripped(cell))
                    || cell.contains(";")
                    || cell.contains("\t")
                    || cell.contains("|");
        }
    };

    private static final String CHILDREN = "[^*]+/\\*";

    /** The heap for a character in its cell, in its row and in the answer. */
    private static final long BYTES_PER_CHAR = 12;

    private final Schema schema;
    private final Supplier<Stream<FoundNode>> nodes;
    private final boolean isNative;
    private boolean hasGuardedCell;
    private final List<String> headings = new ArrayList<>();
    private final List<Map<String, TableColumn>> columns = new ArrayList<>();

    /** Checks the columns of a table that is not in the native form. */
    public TableExport(TreeState state, String pattern, List<String> given, Supplier<Stream<FoundNode>> nodes) {
        this(state, pattern, given, false, nodes);
    }

    /**
     * Checks the columns of a table.
     *
     * @param given field paths, or {@code _path}; none for {@link #identity} and all fields that a node has set, except secrets
     * @param isNative whether the columns, if none are given, are all fields, secret ones too, in the order of the schema, as an imported table had them
     * @param nodes returns the rows; it is called twice if no columns are given
     * @throws io.revtree.service.request.RequestException if no node of the pattern can have a column
     */
    public TableExport(
            TreeState state, String pattern, List<String> given, boolean isNative, Supplier<Stream<FoundNode>> nodes) {
        this.schema = state.schema();
        this.nodes = nodes;
        this.isNative = isNative;
        List<Descriptor> types = schema.typesOf(pattern);
        for (String path : (given.isEmpty() ? defaultPaths(state, pattern) : given.stream())
                .distinct()
                .toList()) {
            Map<String, TableColumn> column =
                    path.equals(TableColumn.PATH) ? Map.of() : TableColumn.byType(columns.size(), path, types, schema);
            columns.add(column);
            headings.add(
                    given.isEmpty() && types.size() == 1 && !column.isEmpty()
                            ? TableColumn.headingOf(path, types.get(0))
                            : path);
        }
    }

    private Stream<String> defaultPaths(TreeState state, String pattern) {
        return isNative && pattern.matches(CHILDREN)
                ? setFields()
                : Stream.concat(identity(state, pattern).stream(), setFields());
    }

    /** Returns the columns that tell the nodes of a pattern apart: the key for the children of one container, and otherwise the path. */
    public static List<String> identity(TreeState state, String pattern) {
        if (pattern.matches(CHILDREN)) {
            TypedPath above = state.place(pattern.substring(0, pattern.length() - 2));
            List<String> key = PathDeclaration.of(state.schema(), above.path()).keyFields();
            if (above.isContainer() && !key.isEmpty()) {
                return key;
            }
        }
        return List.of(TableColumn.PATH);
    }

    private Stream<String> setFields() {
        Map<String, SortedMap<int[], String>> byType = new LinkedHashMap<>();
        try (Stream<FoundNode> all = nodes.get()) {
            all.forEach(node -> addFields(
                    node.message(),
                    new int[0],
                    "",
                    byType.computeIfAbsent(
                            node.message().getDescriptorForType().getFullName(),
                            type -> new TreeMap<>(Arrays::compare))));
        }
        return byType.values().stream().flatMap(fields -> fields.values().stream());
    }

    /** Adds the paths of a message's values, by their positions in the schema. */
    private void addFields(Message message, int[] above, String prefix, SortedMap<int[], String> fields) {
        if (!JsonCodec.hasFieldsAsMembers(message.getDescriptorForType())) {
            return;
        }
        Map<FieldDescriptor, Object> values = message.getAllFields();
        if (isNative) {
            values = new HashMap<>(values);
            for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
                if (!field.isRepeated() && field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                    values.putIfAbsent(field, "");
                }
            }
        }
        values.forEach((field, value) -> {
            if ((schema.isSecret(field) && !isNative) || field.isExtension()) {
                return;
            }
            int[] position = Arrays.copyOf(above, above.length + 1);
            position[above.length] = field.getIndex();
            if (FieldValues.hasFields(field)) {
                addFields((Message) value, position, prefix + field.getName() + ".", fields);
            } else {
                fields.putIfAbsent(position, prefix + field.getName());
            }
        });
    }

    /** Passes on the header and each row, with its line feed. */
    public void write(Consumer<String> out) {
        write(UnaryOperator.identity(), out);
    }

    /** Does the same with another content for each row, such as that with its plain secrets. */
    public void write(UnaryOperator<FoundNode> shown, Consumer<String> out) {
        StringWriter line = new StringWriter();
        CsvWriter csv = CsvWriter.builder()
                .lineDelimiter(LineDelimiter.LF)
                .quoteStrategy(QUOTES)
                .bufferSize(0)
                .build(line);
        Consumer<List<String>> row = cells -> {
            csv.writeRecord(cells);
            out.accept(line.toString());
            line.getBuffer().setLength(0);
        };
        try (Stream<FoundNode> all = nodes.get()) {
            row.accept(headings.stream().map(Cells::guarded).toList());
            all.map(shown).map(this::cells).forEachOrdered(row);
        }
    }

    /** Returns the names of the columns. */
    public List<String> headings() {
        return List.copyOf(headings);
    }

    /** Passes the cells of each row to a consumer, for another layout than CSV. */
    public void forEachRow(UnaryOperator<FoundNode> shown, Consumer<List<String>> row) {
        try (Stream<FoundNode> all = nodes.get()) {
            all.map(shown).map(this::cells).forEachOrdered(row);
        }
    }

    /** Returns whether a written cell has got an apostrophe, which only spreadsheets and an import remove. */
    public boolean hasGuardedCell() {
        return hasGuardedCell;
    }

    private List<String> cells(FoundNode node) {
        NestedValue values = NodeValues.of(schema, node.message());
        String type = node.message().getDescriptorForType().getFullName();
        WorkMemory.Tally memory = new WorkMemory.Tally();
        List<String> cells = new ArrayList<>();
        for (Map<String, TableColumn> column : columns) {
            String cell = column.isEmpty() ? node.path() : cell(values, column.get(type));
            memory.add(BYTES_PER_CHAR * cell.length());
            cells.add(cell);
            hasGuardedCell |= !cell.equals(Cells.unguarded(cell));
        }
        return cells;
    }

    private String cell(NestedValue node, @Nullable TableColumn column) {
        try {
            return column == null ? "" : Cells.of(node.at(column.field()), isNative);
        } catch (InvalidPathException e) {
            return ""; // a list is shorter, or an Any or free JSON has another shape
        }
    }
}
