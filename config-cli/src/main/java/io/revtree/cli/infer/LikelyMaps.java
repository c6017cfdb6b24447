package io.revtree.cli.infer;

import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.ValueTrait;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The guess which objects are maps, whose names are data rather than fields. */
final class LikelyMaps {
    private static final Pattern MAP_NAME =
            Pattern.compile("(.*_)?(labels|annotations|tags|env|environment|headers|node_selector)");

    /** Names like 10.0.0.1, example.com/role, eth0 and site1-ap3. */
    private static final Pattern DATA_NAME = Pattern.compile("[\\d./|@*]|::");

    /** Words whose digits do not count things. */
    private static final Pattern TERM = Pattern.compile(
            "(?i)(v[1-6]|(dhcp|ip|inet|icmp)[46]|sha\\d{1,3}|md5|base64|x509|oauth2|http[23]|802\\.?1\\w+|dot1[qx]|k8s|i18n|[a-z]4j|ec2|(?<![a-z\\d])(s3|h2|l[2-7]))(?!\\d)");

    /** Plurals that group settings rather than things of one kind. */
    private static final Pattern SETTINGS =
            Pattern.compile("(resources|settings|options|parameters|params|properties|defaults|metrics|overrides)$");

    private static final int RARE_NAMES_MIN = 6;
    private static final int MANY_NAMES_MIN = 12;

    private LikelyMaps() {}

    static boolean isMap(DataShape shape, DataPlace place) {
        Collection<DataShape> values = shape.members().values();
        if (values.isEmpty() || place.names().size() == 1) {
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
        if (values.stream()
                .allMatch(value -> value.isOnly(ValueTrait.OBJECT)
                        || (value.kinds().isEmpty() && !value.has(ValueTrait.SECRET)))) {
            return hasDataNames(shape)
                    || (areAlike(values)
                            && (isCollection(shape, place) || hasRareNames(shape) || values.size() >= MANY_NAMES_MIN));
        }
        return values.size() > 1 && haveOneType(values) && (hasDataNames(shape) || hasRareNames(shape));
    }

    /** Returns whether most names are data, or some are and all begin alike, as faro-core and faro-ap1 do. */
    private static boolean hasDataNames(DataShape shape) {
        Set<String> names = shape.members().keySet();
        long data = names.stream()
                .map(name -> TERM.matcher(name).replaceAll(""))
                .filter(DATA_NAME.asPredicate())
                .count();
        return 2 * data > names.size()
                || (data > 0
                        && names.stream()
                                        .map(name -> name.split("-", 2)[0])
                                        .distinct()
                                        .count()
                                == 1);
    }

    /** Returns whether there are many names, and few objects have the same. */
    private static boolean hasRareNames(DataShape shape) {
        int names = shape.members().size();
        long occurrences = shape.members().values().stream()
                .mapToLong(value -> value.count())
                .sum();
        return names >= RARE_NAMES_MIN && 3 * occurrences <= shape.count() * names && occurrences < 2L * names;
    }

    /** Returns whether a place is named after its things, in the plural, and is not a wrapper such as YANG models have. */
    private static boolean isCollection(DataShape shape, DataPlace place) {
        String singular = place.item().name();
        return !singular.equals(place.name())
                && !SETTINGS.matcher(place.name()).find()
                && !List.of("config", "state", singular)
                        .containsAll(shape.members().keySet());
    }

    /** Returns whether one name occurs in most objects that have any. Optional members do not count, however many there are. */
    private static boolean areAlike(Collection<DataShape> objects) {
        long filled =
                objects.stream().filter(object -> !object.members().isEmpty()).count();
        Map<String, Long> uses = objects.stream()
                .flatMap(object -> object.members().keySet().stream())
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        return filled == 0 || 2 * Collections.max(uses.values()) > filled;
    }

    /** Returns whether a map would lose neither a type, nor the mark of a single secret. */
    private static boolean haveOneType(Collection<DataShape> values) {
        return values.stream().noneMatch(value -> value.hasWithin(ValueTrait.OBJECT))
                && values.stream()
                                .map(value -> List.of(value.kinds(), value.hasWithin(ValueTrait.SECRET)))
                                .distinct()
                                .count()
                        == 1;
    }
}
