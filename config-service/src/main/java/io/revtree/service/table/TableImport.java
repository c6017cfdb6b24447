package io.revtree.service.table;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.FoundNode;
import io.revtree.Schema;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.service.NodeLookup;
import io.revtree.service.TypedPath;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.Search;
import io.revtree.service.request.Write;
import io.revtree.service.table.CsvTable.Row;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.InputListener;
import io.revtree.service.text.Text;
import io.revtree.service.value.SourceLocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The edits that give nodes the values of a table, and add the missing nodes. Other nodes, other fields and the fields of empty cells stay
 * as they are. All errors are found before anything is written. For one import.
 */
public final class TableImport {

    /** The number of nodes that a search reads for the price of one that is read by its path, from a server. */
    private static final int NODES_PER_REQUEST = 100;

    private final String name;
    private final NodeLookup state;
    private final Schema schema;
    private final InputFaults faults = new InputFaults();
    private final Descriptor type;
    private final CsvTable table;
    private final TableHeader header;
    private final @Nullable RowPaths paths;
    private final List<Edit> edits = new ArrayList<>();
    private final Map<Integer, Advice> doubts = new TreeMap<>();
    private int added;
    private int filled;
    private int overwritten;

    /**
     * Reads a table and its header.
     *
     * @param path the container of the rows, or any place above them if they have paths
     * @param appends whether the rows follow the children of a container without keys
     * @throws InputException if the file is not a table for that place
     */
    public TableImport(TableFile file, NodeLookup state, String path, boolean appends) {
        this.name = file.name();
        this.state = state;
        this.schema = state.schema();
        TypedPath place = state.place(path);
        List<Descriptor> types = schema.typesOf(place.path().with("**").toString());
        Predicate<String> isHeading = TableColumn.headingsOf(types);
        this.table = CsvTable.read(file.bytes().toByteArray(), name, file.charset(), isHeading)
                .without(file.skipped());
        Row top = table.header();
        if (top.cells().stream().noneMatch(isHeading)) { // the row is not quoted, since it may have secrets
            throw new InputException(name + " has no row of headings; put the names of fields of "
                    + place.type().getFullName() + " above the columns");
        }
        this.header = new TableHeader(table, place, types, schema, (problem, column) -> fault(top, column, problem));
        if (header.pathColumn() < 0 && !place.isContainer()) {
            throw new InputException(path + " is not a container; name the container of the rows after " + name
                    + ", or give them a column " + TableColumn.PATH);
        }
        this.paths = attempt(top, -1, () -> new RowPaths(state, place, header, appends));
        this.type = place.type();
        if (header.pathColumn() < 0 && table.rows().size() > state.editsMax()) {
            checkEditCount(table.rows().size() - state.count(path)); // at least these rows add nodes
        }
    }

    private void checkEditCount(long count) {
        if (count > state.editsMax()) {
            throw Write.tooManyEdits(table.rows().size());
        }
    }

    /** Returns the advice about the reading of the table, and about the first doubtful cell of each column in the {@link #edits}. */
    public List<Advice> advice() {
        List<Advice> advice = new ArrayList<>(table.advice());
        header.secrecy()
                .splitRow()
                .ifPresent(row -> advice.add(AdviceCode.MISREADS_TABLE.at(
                        name + ":" + row.number(),
                        name + ": row " + row.number() + " has more cells than the header, so a part of a secret may"
                                + " land in another field; put quotes around a cell that has the separator")));
        advice.addAll(doubts.values());
        return advice;
    }

    /**
     * Returns the edits of the state.
     *
     * @param listener hears of the number of rows that were read, and of the errors
     * @throws InputException if the table has errors
     */
    public List<Edit> edits(InputListener listener) {
        Runnable found = listener.counter("read");
        RowPaths named = paths;
        List<TypedPath> nodes = new ArrayList<>();
        for (Row row : table.rows()) {
            found.run();
            TypedPath node = named == null ? null : attempt(row, named.column(), () -> named.add(row));
            if (node != null) {
                nodes.add(node);
            } else if (header.pathColumn() < 0) {
                RowValues _ = assign(row, DynamicMessage.getDefaultInstance(type)); // for its other errors
            }
        }
        if (named != null) {
            Map<String, Message> present = read(nodes, named);
            Runnable checked = listener.counter("checked");
            for (TypedPath node : nodes) {
                edit(node, present.remove(node.path().toString()), named);
                checkEditCount(edits.size());
                checked.run();
            }
        }
        faults.refuse(
                name,
                listener,
                "; nothing was committed"
                        + (header.hasRefused()
                                ? "; --skip HEADING leaves a column out, and revtree import --extend adds it to the schema"
                                : ""));
        return edits;
    }

    /** Returns the effect of the edits in words. */
    public String summary() {
        return Text.count(table.rows().size(), "row", "rows") + ": " + Text.count(added, "node", "nodes") + " added, "
                + Text.count(overwritten, "value", "values") + " overwritten, " + filled + " newly set";
    }

    /** Returns the row and the column with a value of a node; null if the node has no row. */
    public @Nullable SourceLocation locate(String path, String field) {
        Row row = paths == null ? null : paths.rowOf(ConfigPath.parse(path));
        if (row == null) {
            return null;
        }
        int column = header
                .columns(TypedPath.of(schema.root(), ConfigPath.parse(path)).type())
                .stream()
                .filter(each -> (field + ".").replace('[', '.').startsWith((each.field() + ".").replace('[', '.')))
                .mapToInt(TableColumn::index)
                .findFirst()
                .orElse(0);
        return new SourceLocation(name, new TextPosition(row.number(), column + 1));
    }

    /** Returns those of the nodes that exist, by their paths. */
    private Map<String, Message> read(List<TypedPath> nodes, RowPaths named) {
        Map<String, Message> present = new HashMap<>();
        nodes.stream()
                .map(TypedPath::path)
                .collect(Collectors.groupingBy(path -> path.isRoot() ? path : path.above()))
                .forEach((above, children) -> {
                    if (!state.exists(above.toString())) {
                        return;
                    }
                    if (TypedPath.of(schema.root(), above).isContainer()
                            && state.count(above.toString()) / NODES_PER_REQUEST < children.size()) {
                        try (Stream<FoundNode> all = state.find(new Search(above + "/*", List.of(), null))) {
                            all.filter(node -> named.rowOf(ConfigPath.parse(node.path())) != null)
                                    .forEach(node -> present.put(node.path(), node.message()));
                        }
                    } else {
                        children.stream()
                                .map(ConfigPath::toString)
                                .filter(state::exists)
                                .forEach(path -> present.put(path, state.get(path, 0)));
                    }
                });
        return present;
    }

    private void edit(TypedPath node, @Nullable Message present, RowPaths named) {
        ConfigPath path = node.path();
        Row row = Objects.requireNonNull(named.rowOf(path));
        RowValues values = assign(row, present == null ? DynamicMessage.getDefaultInstance(node.type()) : present);
        values.doubts()
                .forEach((column, doubt) -> doubts.computeIfAbsent(
                        column.index(),
                        index -> doubt.at(name + ":" + row.number() + ":" + (index + 1), column.heading())));
        Message whole = values.node();
        try {
            named.checkKey(row, path, whole, present == null);
        } catch (ConfigException e) {
            fault(row, named.column(), String.valueOf(e.getMessage()));
        }
        if (present == null) {
            added++;
            if (!whole.isInitialized()) {
                fault(row, -1, "a new node needs a value for " + String.join(", ", whole.findInitializationErrors()));
            }
            edits.add(
                    PathDeclaration.of(schema, path).isContainer()
                            ? new Edit.Add(path.above().toString(), whole, false)
                            : new Edit.Put(path.toString(), whole, false));
            return;
        }
        filled += values.filled();
        overwritten += values.overwritten();
        // Unchanged values are sent while a server takes that many rows, since they may rely on an unconfirmed commit.
        // A key is not: it may be all that the caller can read of the node.
        Patch.Fields patch = values.patch(field -> table.rows().size() <= Write.EDITS_MAX
                && !PathDeclaration.of(schema, path).keyFields().contains(field));
        if (!patch.names().isEmpty()) {
            edits.add(new Edit.Update(path.toString(), patch));
        }
    }

    /** Returns a node with the values of a row. */
    private RowValues assign(Row row, Message node) {
        header.refuseStrays(row, node.getDescriptorForType(), (problem, column) -> fault(row, column, problem));
        RowValues values = new RowValues(schema, node, header.secrecy().mayQuote(row));
        for (TableColumn column : header.columns(node.getDescriptorForType())) {
            try {
                values.set(column, row.cell(column.index()));
            } catch (ConfigException e) {
                fault(row, column.index(), String.valueOf(e.getMessage()));
            }
        }
        return values;
    }

    /** Returns the result of a step; null if it is refused, which is an error of a cell. */
    private <T> @Nullable T attempt(Row row, int column, Supplier<T> step) {
        try {
            return step.get();
        } catch (ConfigException e) {
            fault(row, column, String.valueOf(e.getMessage()));
            return null;
        }
    }

    private void fault(Row row, int column, String problem) {
        faults.add(name, row.number(), column + 1, problem);
    }
}
