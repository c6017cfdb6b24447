package io.revtree.cli.infer;

import io.revtree.cli.draft.DataPlace;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** The guess which objects are maps, whose names are data rather than fields. */
final class LikelyMaps {
    private static final Pattern MAP_NAME =
            Pattern.compile("(.*_)?(labels|annotations|tags|env|environment|headers|node_selector)");

    /** Names like 10.0.0.1, example.com/role, Ethernet1 and eth0, but not ipv4 or sha256. */
    private static final Pattern DATA_NAME =
            Pattern.compile("^\\d|[./:]|^(?!.*(v[1-6]|sha\\d{1,3}|md5)$)[A-Za-z-]{2,}+\\d++$");

    private static final int RARE_NAMES_MIN = 6;
    private static final int MANY_NAMES_MIN = 12;

    private LikelyMaps() {}

    static boolean isMap(DataShape shape, DataPlace place) {
        Collection<DataShape> values = shape.members.values();
        if (values.isEmpty() || shape.has(ValueTrait.COLUMNS)) {
            return false;
        }
        if (!shape.has(ValueTrait.TEXT_NAMES)) {
            return true;
        }
        if (MAP_NAME.matcher(place.name()).matches()
                && values.stream()
                        .allMatch(value -> value.isScalar()
                                && !value.has(ValueTrait.SECRET)
                                && !value.has(ValueTrait.AMBIGUOUS)
                                && !value.has(ValueTrait.BOOL_WORD))) {
            return true;
        }
        boolean areRecords =
                values.stream().allMatch(value -> value.isOnly(ValueTrait.OBJECT) && !value.has(ValueTrait.NULL));
        if (areRecords ? !areAlike(values) : !haveOneType(values)) {
            return false;
        }
        boolean areData = values.size() > 1
                && 2
                                * shape.members.keySet().stream()
                                        .filter(DATA_NAME.asPredicate())
                                        .count()
                        > values.size();
        long occurrences = values.stream().mapToLong(value -> value.count).sum();
        boolean areRare = values.size() >= RARE_NAMES_MIN
                && 3 * occurrences <= shape.count * values.size()
                && occurrences < 2L * values.size();
        boolean isPlural =
                !place.item().name().equals(place.name()) && !place.name().endsWith("resources");
        return areData || areRare || (areRecords && values.size() >= (isPlural ? 2 : MANY_NAMES_MIN));
    }

    /** Returns whether the average object has more than half of the names of all. */
    private static boolean areAlike(Collection<DataShape> objects) {
        List<String> names = objects.stream()
                .flatMap(object -> object.members.keySet().stream())
                .toList();
        return 2L * names.size() > names.stream().distinct().count() * objects.size()
                && objects.stream().noneMatch(object -> object.has(ValueTrait.SECRET));
    }

    /** Returns whether a map would lose neither a type, nor the mark of a single secret. */
    private static boolean haveOneType(Collection<DataShape> values) {
        return values.stream().allMatch(DataShape::isScalar)
                && values.stream()
                                .map(value -> List.of(value.kinds(), value.has(ValueTrait.SECRET)))
                                .distinct()
                                .count()
                        == 1;
    }
}
