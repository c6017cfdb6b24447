package io.revtree.cli.infer;

import com.google.gson.JsonPrimitive;
import io.revtree.cli.draft.DataPlace;
import io.revtree.cli.draft.InferredNames;
import io.revtree.service.table.Cells;
import io.revtree.service.table.CsvTable;
import io.revtree.service.table.CsvTable.Row;
import io.revtree.service.text.InputException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The shape and the key of the rows of a table. Cells have no types, so a column is a text unless all its cells look alike. */
final class TableShape {
    private static final int KEY_COLUMNS_MAX = 4;
    private static final int LEADING_COLUMNS_MAX = 8;
    private static final Set<String> KEY_NAMES = Set.of("id", "name", "hostname");
    private static final Pattern NUMBER_OR_ADDRESS = Pattern.compile("\\d[\\d.:/]*");
    private static final Pattern FIELD_PATH = Pattern.compile("[A-Za-z]\\w*(\\.[A-Za-z]\\w*){1,20}");

    /** Numbers that keep their spelling, unlike 007 and 1.10. */
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,17}");

    private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9]\\d{0,6})(\\.(0|\\d{0,7}[1-9]))?");

    private final CsvTable table;
    private final DataShape shape = new DataShape();

    /** The positions of the columns that are not nested and have no empty cell, by their members. */
    private final Map<String, Integer> filled = new LinkedHashMap<>();

    TableShape(CsvTable table) {
        this.table = table;
        List<String> headings =
                table.header().cells().stream().map(Cells::unguarded).toList();
        if (headings.size() > DataShape.NAMES_MAX) {
            throw new InputException("it has more than " + DataShape.NAMES_MAX + " columns; remove some");
        }
        Map<String, Long> uses = headings.stream().collect(Collectors.groupingBy(Cells::folded, Collectors.counting()));
        for (int i = 0; i < headings.size(); i++) {
            String heading = headings.get(i);
            if (heading.isBlank() || heading.equalsIgnoreCase("_path")) {
                continue;
            }
            if (NUMBER_OR_ADDRESS.matcher(heading).matches()) { // the other cells of such a row may be secrets
                throw new InputException("row " + table.header().number() + ", column " + (i + 1)
                        + " looks like a value; put a name above each column");
            }
            if (headings.indexOf(heading) < i) {
                throw new InputException("columns " + (headings.indexOf(heading) + 1) + " and " + (i + 1)
                        + " have the same heading; rename one");
            }
            addColumn(i, members(heading, uses));
        }
    }

    /** Returns the names from a row to a column. A heading stays as it is if an import would not recognize it in snake case. */
    private static List<String> members(String heading, Map<String, Long> uses) {
        boolean isPath = FIELD_PATH.matcher(heading).matches()
                && IntStream.range(0, heading.length())
                        .noneMatch(i ->
                                heading.charAt(i) == '.' && uses.containsKey(Cells.folded(heading.substring(0, i))));
        if (isPath) {
            return Stream.of(heading.split("\\.", -1)).map(InferredNames::snake).toList();
        }
        boolean isRecognized = heading.matches("[\\p{Punct} ]*[A-Za-z]\\p{ASCII}*")
                && uses.getOrDefault(Cells.folded(heading), 0L) == 1;
        return List.of(isRecognized ? InferredNames.snake(heading) : heading);
    }

    private void addColumn(int position, List<String> names) {
        DataShape column = shape;
        for (String name : names) {
            column.traits.addAll(Set.of(ValueTrait.OBJECT, ValueTrait.TEXT_NAMES, ValueTrait.COLUMNS));
            column = column.member(name);
        }
        List<String> cells = table.rows().stream()
                .map(row -> row.cell(position))
                .filter(cell -> !cell.isEmpty())
                .toList();
        column.count = cells.size();
        boolean isNumber = cells.stream().allMatch(INTEGER.asMatchPredicate())
                || cells.stream().allMatch(DECIMAL.asMatchPredicate());
        if (cells.isEmpty()) {
            column.traits.add(ValueTrait.TEXT);
        } else if (cells.stream().allMatch(cell -> cell.equalsIgnoreCase("true") || cell.equalsIgnoreCase("false"))) {
            column.traits.add(ValueTrait.BOOL);
        } else {
            for (String cell : cells) {
                ValueTrait.collect(
                        isNumber ? new JsonPrimitive(new BigDecimal(cell)) : new JsonPrimitive(cell), column.traits);
            }
        }
        if (names.size() == 1 && cells.size() == table.rows().size()) {
            filled.put(names.get(0), position);
        }
    }

    /** Returns the table as a container of the root. */
    InferredChild child(Path file, String field) {
        LikelySecrets.mark(shape, DataPlace.ofNodes(field, true));
        List<String> candidates = filled.keySet().stream()
                .filter(name -> Stream.of(ValueTrait.SECRET, ValueTrait.FRACTION, ValueTrait.BOOL)
                        .noneMatch(shape.member(name)::has))
                .toList();
        // People put the identifying columns first; a later one is often unique by chance.
        List<String> key = single(candidates.stream().filter(KEY_NAMES::contains))
                .or(() -> leading(candidates))
                .or(() -> single(candidates.stream()))
                .orElse(List.of());
        return new InferredChild(file, field, shape, true, key);
    }

    private Optional<List<String>> single(Stream<String> candidates) {
        return candidates.map(name -> List.of(name)).filter(this::isUnique).findFirst();
    }

    /** Returns the leading columns without those that are not needed to tell the rows apart. */
    private Optional<List<String>> leading(List<String> candidates) {
        List<String> key = candidates.subList(0, Math.min(candidates.size(), LEADING_COLUMNS_MAX));
        for (int i = key.size() - 1; i >= 0; i--) {
            List<String> shorter = new ArrayList<>(key);
            shorter.remove(i);
            key = isUnique(shorter) ? shorter : key;
        }
        return Optional.of(key).filter(found -> found.size() <= KEY_COLUMNS_MAX && isUnique(found));
    }

    private boolean isUnique(List<String> key) {
        List<Integer> positions = key.stream().map(filled::get).toList();
        Set<List<String>> seen = new HashSet<>();
        for (Row row : table.rows()) {
            if (!seen.add(
                    positions.stream().map(row::cell).map(Cells::unguarded).toList())) {
                return false;
            }
        }
        return !key.isEmpty();
    }
}
