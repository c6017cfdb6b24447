package io.revtree.cli.infer;

import com.google.gson.JsonPrimitive;
import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.Evidence;
import io.revtree.service.shape.LikelySecrets;
import io.revtree.service.shape.SecretTexts;
import io.revtree.service.shape.ValueTrait;
import io.revtree.service.table.Cells;
import io.revtree.service.table.CsvTable;
import io.revtree.service.table.CsvTable.Row;
import io.revtree.service.text.InputException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The shape and the key of the rows of a table. Cells have no types, so a column is a text unless all its cells look alike. Used once. */
final class TableShape {
    private static final Pattern YEAR = Pattern.compile("(19|20)\\d\\d");
    private static final Pattern NUMBER_OR_ADDRESS = Pattern.compile("\\d[\\d.:/]*");
    private static final Pattern FIELD_PATH = Pattern.compile("[A-Za-z]\\w*(\\.[A-Za-z]\\w*){1,20}");

    /** Numbers that keep their spelling, unlike 007 and 1.10. */
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,17}");

    private static final Pattern DECIMAL =
            Pattern.compile("-?(0|[1-9]\\d{0,14})|-?(0|[1-9]\\d{0,6})(\\.(0|\\d{0,7}[1-9]))?");

    private final CsvTable table;
    private final DataShape shape = new DataShape();

    /** The positions of the columns that are not nested and have no empty cell, by their members. */
    private final Map<String, Integer> filled = new LinkedHashMap<>();

    TableShape(CsvTable table) {
        this.table = table;
    }

    private void addColumns(String file) {
        List<String> headings =
                table.header().cells().stream().map(Cells::unguarded).toList();
        if (headings.size() > DataShape.NAMES_MAX) {
            throw new InputException("it has more than " + DataShape.NAMES_MAX + " columns; remove some");
        }
        Set<String> folded = headings.stream().map(Cells::folded).collect(Collectors.toSet());
        for (int i = 0; i < headings.size(); i++) {
            String heading = headings.get(i);
            if (heading.isBlank() && !cells(i).stream().allMatch(String::isBlank)) {
                throw new InputException("column " + (i + 1) + " has no heading; give it one, or remove the column");
            }
            if (heading.isBlank() || heading.equalsIgnoreCase("_path")) {
                continue;
            }
            if (isValue(heading, i)) { // the other cells of such a row may be secrets
                throw new InputException("row " + table.header().number() + ", column " + (i + 1)
                        + " looks like a value; put a name above each column");
            }
            if (headings.indexOf(heading) < i) {
                throw new InputException("columns " + (headings.indexOf(heading) + 1) + " and " + (i + 1)
                        + " have the same heading; rename one");
            }
            addColumn(i, members(heading, folded), file);
        }
    }

    /** Returns whether a heading is a number like the cells below it, unlike a year above amounts. */
    private boolean isValue(String heading, int position) {
        if (!NUMBER_OR_ADDRESS.matcher(heading).matches()) {
            return false;
        }
        List<String> cells = cells(position);
        return YEAR.matcher(heading).matches()
                ? table.rows().isEmpty()
                        || 2 * cells.stream().filter(YEAR.asMatchPredicate()).count() > cells.size()
                : cells.isEmpty()
                        || !INTEGER.matcher(heading).matches()
                        || cells.stream().anyMatch(NUMBER_OR_ADDRESS.asMatchPredicate());
    }

    /** Returns the cells of a column that are not empty. */
    private List<String> cells(int position) {
        return table.rows().stream()
                .map(row -> row.cell(position))
                .filter(cell -> !cell.isEmpty())
                .toList();
    }

    /** Returns the names from a row to a column. */
    private static List<String> members(String heading, Set<String> folded) {
        boolean isPath = FIELD_PATH.matcher(heading).matches()
                && IntStream.range(0, heading.length())
                        .noneMatch(i ->
                                heading.charAt(i) == '.' && folded.contains(Cells.folded(heading.substring(0, i))));
        return isPath ? List.of(heading.split("\\.", -1)) : List.of(heading);
    }

    private void addColumn(int position, List<String> names, String file) {
        DataShape column = shape;
        for (String name : names) {
            column.traits().addAll(Set.of(ValueTrait.OBJECT, ValueTrait.TEXT_NAMES, ValueTrait.COLUMNS));
            column = column.member(name);
        }
        List<String> cells = cells(position);
        column.setCount(cells.size());
        boolean isNumber = cells.stream().allMatch(INTEGER.asMatchPredicate())
                || cells.stream().allMatch(DECIMAL.asMatchPredicate());
        if (cells.isEmpty()) {
            column.addScalar(new JsonPrimitive(""), file, trait -> evidence(file, table.header(), position));
        } else if (cells.stream().allMatch(cell -> cell.equalsIgnoreCase("true") || cell.equalsIgnoreCase("false"))) {
            column.traits().add(ValueTrait.BOOL);
            if (!Set.of("true", "false").containsAll(cells)) {
                column.traits().add(ValueTrait.BOOL_WORD);
            }
        } else {
            for (Row row : table.rows()) {
                String cell = row.cell(position);
                if (!cell.isEmpty()) {
                    column.addScalar(
                            isNumber ? new JsonPrimitive(new BigDecimal(cell)) : new JsonPrimitive(cell),
                            file,
                            trait -> evidence(file, row, position));
                }
            }
        }
        column.traits().add(ValueTrait.CERTAIN_TEXT); // quotes mean nothing in a table
        column.traits().add(ValueTrait.INTEGER); // a spreadsheet does not tell 60 from 60.0
        if (names.size() == 1 && cells.size() == table.rows().size()) {
            filled.put(names.get(0), position);
        }
    }

    private Evidence evidence(String file, Row row, int position) {
        return new Evidence(table.header().cell(position), file, "row " + row.number());
    }

    /** Marks the values of a table of settings, which has the names of its secrets in its first column. */
    private void markSettings(String file, String heading, DataShape column) {
        int position =
                table.header().cells().stream().map(Cells::unguarded).toList().indexOf(heading);
        for (Row row : table.rows()) {
            if (position >= 0 && SecretTexts.isSecretVariable(row.cell(0), row.cell(position))) {
                column.markSecret(row.cell(position), trait -> evidence(file, row, position));
            }
        }
    }

    /** Returns the table as a container of the root. */
    InferredChild child(Path file, String field) {
        addColumns(file.toString());
        LikelySecrets.mark(shape, DataPlace.ofNodes(field, true));
        shape.members().forEach((name, column) -> {
            if (name.equalsIgnoreCase("value")) {
                markSettings(file.toString(), name, column);
            }
        });
        filled.keySet()
                .removeIf(name -> Stream.of(ValueTrait.SECRET, ValueTrait.FRACTION, ValueTrait.BOOL)
                        .anyMatch(shape.member(name)::has));
        List<String> key = new LikelyKeys(table.rows(), filled).key();
        return new InferredChild(file, field, shape, true, key);
    }

    /** Returns the finding about the key of {@link #child} if one of its columns would do. */
    Optional<String> doubt(List<String> key) {
        return new LikelyKeys(table.rows(), filled)
                .uniquePart(key)
                .map(column -> column + " is unique by itself; if another column of the guessed key "
                        + String.join(",", key) + " can change in a row, leave that out with --key");
    }
}
