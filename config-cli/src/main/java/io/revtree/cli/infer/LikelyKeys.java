package io.revtree.cli.infer;

import io.revtree.service.shape.InferredNames;
import io.revtree.service.table.Cells;
import io.revtree.service.table.CsvTable.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The guess which columns identify the rows of a table. In doubt a column stays in the key, since a later row replaces another one if the
 * key is too short. A constant or changeable column stays only if it tells rows apart, since a row with a changed key is a second node.
 */
final class LikelyKeys {
    private static final int KEY_COLUMNS_MAX = 4;
    private static final int LEADING_COLUMNS_MAX = 8;
    private static final Predicate<String> IS_ID = named("id|name|hostname");
    private static final Predicate<String> IS_DEVICE =
            named("(.*_)?(device|host|node|switch|router|machine)(_?name|_a)?");
    private static final Predicate<String> IS_PART = named("(.*_)?(port|interface|name)(_a)?");
    private static final Predicate<String> IS_ATTRIBUTE =
            named("(.*_)?(type|kind|role|status|state|description|comment)");
    private static final Predicate<String> IS_CHANGEABLE = IS_ATTRIBUTE.or(named(
            "(.*_)?(owner|team|department|dept|contact|assignee|assigned_to|manager|priority|category|model|notes?)"));
    private static final Predicate<String> IS_SERIAL =
            named("(.*_)?(serial(_?(no|nr|number))?|sn|uuid|guid|imei|fqdn|(asset|service)_?(tag|id|no|number))_?");

    private final List<Row> rows;
    private final Map<String, Integer> positions;
    private final List<String> columns;

    /** Takes the columns that can be in a key from left to right, with their positions. */
    LikelyKeys(List<Row> rows, Map<String, Integer> positions) {
        this.rows = rows;
        this.positions = positions;
        this.columns = List.copyOf(positions.keySet());
    }

    private static Predicate<String> named(String pattern) {
        return heading -> InferredNames.snake(heading).matches(pattern);
    }

    /** Returns the columns of the key; none if no few columns tell the rows apart. */
    List<String> key() {
        // People put the identifying columns first; a later one is often unique by chance.
        List<String> identifying =
                columns.stream().filter(IS_ATTRIBUTE.negate()).toList();
        return partOfDevice(identifying)
                .or(() -> single(IS_ID))
                .or(() -> leading(identifying))
                .or(() -> leading(columns))
                .or(() -> single(column -> true))
                .orElse(List.of());
    }

    /** Returns the last column of a key of several that is unique by itself, which makes the others doubtful. */
    Optional<String> uniquePart(List<String> key) {
        return key.stream()
                .filter(column -> key.size() > 1 && isUnique(List.of(column)))
                .reduce((earlier, later) -> later);
    }

    /** Returns a first column that names a device and a second that names its part, even if one of them is unique so far. */
    private Optional<List<String>> partOfDevice(List<String> names) {
        return names.size() > 1 && IS_DEVICE.test(names.get(0)) && IS_PART.test(names.get(1))
                ? Optional.of(names.subList(0, 2)).filter(this::isUnique)
                : Optional.empty();
    }

    private Optional<List<String>> single(Predicate<String> isCandidate) {
        return columns.stream()
                .filter(isCandidate)
                .map(name -> List.of(name))
                .filter(this::isUnique)
                .findFirst();
    }

    /** Returns the fewest leading columns that are unique, with a name among them if one is near, and without needless ones. */
    private Optional<List<String>> leading(List<String> names) {
        int throughName = IntStream.rangeClosed(1, Math.min(names.size(), KEY_COLUMNS_MAX))
                .filter(count -> IS_ID.test(names.get(count - 1)))
                .findFirst()
                .orElse(Math.min(
                        names.size(),
                        1 + (int) names.stream().takeWhile(IS_CHANGEABLE).count()));
        List<String> key = IntStream.rangeClosed(throughName, Math.min(names.size(), LEADING_COLUMNS_MAX))
                .mapToObj(count -> names.subList(0, count))
                .filter(this::isUnique)
                .findFirst()
                .orElse(List.of());
        return Optional.of(shortened(key)).filter(found -> !found.isEmpty() && found.size() <= KEY_COLUMNS_MAX);
    }

    /** Returns unique columns without the needless ones that are not in doubt. If they are still too many, all needless ones are left out. */
    private List<String> shortened(List<String> unique) {
        List<String> key = unique;
        for (int i = unique.size() - 2; i >= 0; i--) {
            String column = unique.get(i);
            if (IS_SERIAL.test(unique.get(unique.size() - 1))
                    || IS_CHANGEABLE.test(column)
                    || (isConstant(column) && !IS_DEVICE.test(column))) {
                key = withoutIfNeedless(key, column);
            }
        }
        for (int i = key.size() - 1; i >= 0 && key.size() > KEY_COLUMNS_MAX; i--) {
            key = withoutIfNeedless(key, key.get(i));
        }
        return key;
    }

    private List<String> withoutIfNeedless(List<String> key, String column) {
        List<String> shorter = key.stream().filter(each -> !each.equals(column)).toList();
        return isUnique(shorter) ? shorter : key;
    }

    private boolean isConstant(String column) {
        int position = Objects.requireNonNull(positions.get(column));
        return rows.stream()
                .allMatch(row -> row.cell(position).equals(rows.get(0).cell(position)));
    }

    private boolean isUnique(List<String> key) {
        List<Integer> cells = key.stream().map(positions::get).toList();
        Set<List<String>> seen = new HashSet<>();
        return rows.stream()
                .allMatch(row -> seen.add(
                        cells.stream().map(row::cell).map(Cells::unguarded).toList()));
    }
}
