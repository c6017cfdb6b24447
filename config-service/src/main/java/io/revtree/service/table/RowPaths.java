package io.revtree.service.table;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.NodeLookup;
import io.revtree.service.TypedPath;
import io.revtree.service.request.RequestException;
import io.revtree.service.table.CsvTable.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes that the rows of a table name: by their paths, by their keys, or in an empty list by their order. Used by one thread. */
final class RowPaths {

    private static final Pattern LEADING_ZEROS = Pattern.compile("(?<=^|,)0+(?=\\d+(?:,|$))");

    private static final Set<String> TOTALS = Set.of("Total", "Total:", "TOTAL", "Grand Total");

    private final NodeLookup state;
    private final TypedPath place;
    private final PathDeclaration declared;
    private final int pathColumn;
    private final TableSecrecy secrecy;
    private final List<TableColumn> key;

    /** The position of the first row in a container without keys. */
    private final int first;

    private final Map<ConfigPath, Row> rows = new HashMap<>();
    private final Map<String, TypedPath> parents = new HashMap<>();

    /** The children that have no row, by their folded keys, for each container that gets a new child. */
    private final Map<ConfigPath, Map<String, String>> others = new HashMap<>();

    /** Throws {@link RequestException} if the header lacks the columns that tell rows apart. */
    RowPaths(NodeLookup state, TypedPath place, TableHeader header, boolean appends) {
        this.state = state;
        this.place = place;
        this.declared = PathDeclaration.of(state.schema(), place.path());
        this.secrecy = header.secrecy();
        this.pathColumn = header.pathColumn();
        this.key = header.columns(place.type()).stream()
                .filter(column -> declared.keyFields().contains(column.field().toString()))
                .toList();
        if (pathColumn < 0 && key.size() < declared.keyFields().size()) {
            throw RequestException.unfit("the key of " + place.path() + " has no column; give the table "
                    + String.join(" and ", declared.keyFields()));
        }
        boolean isByPosition = pathColumn < 0 && key.isEmpty();
        if (appends && !isByPosition) {
            throw RequestException.unfit(
                    "these rows have keys or paths, so they update existing nodes; leave out --append");
        }
        this.first = isByPosition ? Math.toIntExact(state.count(place.path().toString())) : 0;
        if (first > 0 && !appends) {
            throw RequestException.unfit("the children of " + place.path()
                    + " have no keys; add the rows with --append, or name the children in a column " + TableColumn.PATH
                    + ", as find --format csv does, or empty the container first");
        }
    }

    /** Returns the position of the first column that names a node. */
    int column() {
        return pathColumn < 0 && !key.isEmpty() ? key.get(0).index() : pathColumn;
    }

    /**
     * Returns the node of the next row.
     *
     * @throws ConfigException if the row names none, or that of an earlier row
     */
    TypedPath add(Row row) {
        TypedPath node = pathColumn < 0 ? byKey(row) : byPath(row);
        Row earlier = rows.putIfAbsent(node.path(), row);
        if (earlier != null) {
            throw RequestException.unfit(
                    shown(node.path(), row) + " is in row " + earlier.number() + " too; give each node one row");
        }
        return node;
    }

    /** Returns the row of a node; null if it has none. */
    @Nullable
    Row rowOf(ConfigPath node) {
        return rows.get(node);
    }

    private String shown(ConfigPath node, Row row) {
        return secrecy.mayQuote(row) ? node.toString() : "the row's node";
    }

    private TypedPath byPath(Row row) {
        String path = row.cell(pathColumn);
        TypedPath node = null;
        try {
            node = path.startsWith("/") ? typed(ConfigPath.parse(path)) : null;
        } catch (InvalidPathException | NodeNotFoundException e) {
            if (secrecy.mayQuote(row)) {
                throw e;
            }
        }
        if (node == null || node.isContainer() || !node.path().startsWith(place.path())) {
            throw RequestException.unfit(TableColumn.PATH + ": give the path of a node in " + place.path());
        }
        return node;
    }

    /** Returns the place of a path. A server is asked once for each container. */
    private TypedPath typed(ConfigPath path) {
        TypedPath above =
                path.isRoot() ? null : parents.computeIfAbsent(path.above().toString(), state::place);
        String canonical = above != null && above.isContainer()
                ? PathDeclaration.of(state.schema(), above.path()).canonicalKey(last(path))
                : null;
        return above == null || canonical == null
                ? state.place(path.toString())
                : new TypedPath(above.path().with(canonical), above.type(), false);
    }

    private static String last(ConfigPath path) {
        return path.segments().get(path.segments().size() - 1);
    }

    private TypedPath byKey(Row row) {
        RowValues child =
                new RowValues(state.schema(), DynamicMessage.getDefaultInstance(place.type()), secrecy.mayQuote(row));
        boolean isEmpty = !key.isEmpty();
        for (TableColumn column : key) {
            child.set(column, row.cell(column.index()));
            isEmpty &= row.cell(column.index()).isBlank();
        }
        ConfigPath path = place.path()
                .with(declared.keyOf(
                        child.node(), first + rows.size(), place.path().toString()));
        if (isEmpty && !state.exists(path.toString())) {
            throw RequestException.unfit(key.get(0).heading() + ": the key is empty; fill it in, or remove the row");
        }
        return new TypedPath(path, place.type(), false);
    }

    /**
     * Checks the key of a node with the values of its row, after all rows were added.
     *
     * @throws ConfigException if the key is not that of the path, or if a new one looks like a slip for a key that exists
     */
    void checkKey(Row row, ConfigPath path, Message node, boolean isNew) {
        PathDeclaration container = pathColumn < 0 ? declared : PathDeclaration.of(state.schema(), path);
        if (container.keyFields().isEmpty()) {
            return;
        }
        String given = last(path);
        if (pathColumn >= 0 && !container.keyOf(node, 0, path.toString()).equals(given)) {
            throw RequestException.unfit(String.join(" and ", container.keyFields()) + " must have the key of "
                    + shown(path, row) + "; only mv renames a node");
        }
        if (isNew && pathColumn < 0 && TOTALS.contains(given)) {
            throw RequestException.unfit(
                    given + " looks like a row of totals; remove it, or add the node by itself first");
        }
        Map<String, String> unnamed = isNew ? others.computeIfAbsent(path.above(), this::withoutRows) : Map.of();
        String near = unnamed.isEmpty() ? null : unnamed.get(folded(given));
        if (near != null) {
            throw RequestException.unfit(
                    shown(path, row) + " would be added beside " + near + "; correct the key, or give both a row");
        }
    }

    private Map<String, String> withoutRows(ConfigPath container) {
        try (Stream<String> keys =
                state.exists(container.toString()) ? state.keys(container.toString()) : Stream.empty()) {
            return keys.filter(each -> !rows.containsKey(container.with(each)))
                    .collect(Collectors.toMap(RowPaths::folded, each -> each, (first, second) -> first));
        }
    }

    /** Returns a key without what spreadsheets and their users change: the case of letters, and zeros before a number. */
    private static String folded(String key) {
        return LEADING_ZEROS.matcher(key.toLowerCase(Locale.ROOT)).replaceAll("");
    }
}
