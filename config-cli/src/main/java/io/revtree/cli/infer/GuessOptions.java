package io.revtree.cli.infer;

import io.revtree.cli.draft.InferredType;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.InferredNames;
import io.revtree.service.shape.ValueTrait;
import io.revtree.service.table.Cells;
import io.revtree.service.value.Arguments;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The options that overrule the guesses of maps, keys and secrets. They spell a place as the findings do. An instance serves one inference,
 * since it remembers the places that it was asked about.
 */
public final class GuessOptions {
    private static final String MAP_AT = "--map-at";
    private static final String KEY = "--key";
    private static final String SECRET = "--secret";
    private static final String NO_SECRET = "--no-secret";

    @Option(names = MAP_AT, paramLabel = "PLACE", description = "Make an object a map, as in '/devices/* ports'.")
    private List<String> maps = List.of();

    @Option(
            names = KEY,
            paramLabel = "PLACE=NAMES",
            description =
                    "The key of a table or a list, as in /links=device,port or '/devices/* users=login'; without NAMES, none.")
    private List<String> keys = List.of();

    @Option(
            names = SECRET,
            paramLabel = "PLACE",
            description = "Mark a place as secret, as in '/devices/* users[*].otp'.")
    private List<String> secrets = List.of();

    @Option(names = NO_SECRET, paramLabel = "PLACE", description = "Leave a likely secret unmarked.")
    private List<String> plain = List.of();

    private final Set<String> objectPlaces = new LinkedHashSet<>();
    private final Set<String> keyPlaces = new LinkedHashSet<>();
    private final Set<String> fieldPlaces = new LinkedHashSet<>();

    /** Returns whether any of the options is given. */
    public boolean isGiven() {
        return !arguments().isEmpty();
    }

    /** Returns the given options as the unquoted words of a command. */
    public List<String> arguments() {
        List<String> words = new ArrayList<>();
        maps.forEach(place -> Collections.addAll(words, MAP_AT, place));
        keys.forEach(key -> Collections.addAll(words, KEY, key));
        secrets.forEach(place -> Collections.addAll(words, SECRET, place));
        plain.forEach(place -> Collections.addAll(words, NO_SECRET, place));
        return words;
    }

    /** Makes the options at and below a place hold for another one, with which it shares a new field. */
    void redirect(DataPlace from, DataPlace to) {
        Pattern start = Pattern.compile("^" + Pattern.quote(from.path()) + "(?=$|[.\\[=])");
        UnaryOperator<List<String>> redirected = options -> options.stream()
                .map(option -> start.matcher(option).replaceFirst(Matcher.quoteReplacement(to.path())))
                .distinct()
                .toList();
        maps = redirected.apply(maps);
        keys = redirected.apply(keys);
        secrets = redirected.apply(secrets);
        plain = redirected.apply(plain);
    }

    /** Returns whether the objects at a place are maps. */
    boolean isMap(DataShape shape, DataPlace place) {
        if (shape.has(ValueTrait.COLUMNS)) {
            return false;
        }
        objectPlaces.add(place.path());
        return shape.entries() != null || maps.contains(place.path()) || LikelyMaps.isMap(shape, place);
    }

    /** Marks or unmarks everything within a field that an option names. */
    void overruleSecret(DataShape field, DataPlace place) {
        fieldPlaces.add(place.path());
        if (plain.contains(place.path())) {
            field.within().forEach(shape -> shape.traits().remove(ValueTrait.SECRET));
        } else if (namesSecret(place)) {
            if (field.isOnly(ValueTrait.BOOL)) {
                throw new UsageFault(place.path() + " has only bools, which cannot be sealed; leave out " + SECRET);
            }
            field.within()
                    .filter(shape -> !shape.isOnly(ValueTrait.BOOL))
                    .forEach(shape -> shape.traits().add(ValueTrait.SECRET));
        }
    }

    /** Returns whether {@code --secret} names a place. */
    boolean namesSecret(DataPlace place) {
        return secrets.contains(place.path());
    }

    /** Returns whether {@code --no-secret} holds for later files too. A list or a map may yet get a real secret. */
    boolean staysPlain(DataPlace place, InferredType type) {
        return plain.contains(place.path()) && type.equals(InferredType.of("string"));
    }

    /** Returns a child of the root with the chosen key, if there is one. The key of a directory is always the name of a file. */
    InferredChild keyed(InferredChild child) {
        if (!child.isContainer()) {
            return child;
        }
        List<String> key = Files.isDirectory(child.source())
                ? child.key()
                : chosenKey("/" + child.name(), child.shape()).orElse(child.key());
        for (String name : key) {
            DataPlace place = DataPlace.ofNodes(child.name(), true).member(name);
            if (namesSecret(place)) {
                throw new UsageFault(
                        place.path() + " is a key, which cannot be secret; give a table another one with " + KEY);
            }
        }
        return child.withKey(key);
    }

    /** Returns the field that is the merge key of a list: the chosen one, or else the guess. */
    Optional<String> mergeKey(DataShape list, DataPlace place, Optional<String> guess) {
        DataShape element = list.elements();
        if (element == null || !list.isOnly(ValueTrait.LIST) || !element.isOnly(ValueTrait.OBJECT)) {
            return guess;
        }
        List<String> key = chosenKey(place.path(), element).orElse(null);
        if (key == null) {
            return guess;
        }
        if (key.size() > 1
                || (list.uniqueMembers() != null && !list.uniqueMembers().containsAll(key))) {
            throw new UsageFault(
                    KEY + " " + place.path() + ": name one member that each element has, with a value of its own");
        }
        return key.stream()
                .findFirst()
                .map(InferredNames.fields(element.members().keySet())::get);
    }

    private Optional<List<String>> chosenKey(String place, DataShape element) {
        keyPlaces.add(place);
        return keys.stream()
                .filter(key -> placeOf(key).equals(place))
                .reduce((first, second) -> {
                    throw new UsageFault(
                            KEY + " names " + place + " twice; give it once, with commas between the names");
                })
                .map(key -> Stream.of(key.substring(place.length() + 1).split(",", -1))
                        .filter(name -> !name.isBlank())
                        .map(name -> keyMember(name, element, place))
                        .distinct()
                        .toList());
    }

    private static String keyMember(String written, DataShape element, String place) {
        List<String> names = List.copyOf(element.members().keySet());
        String name = names.contains(written)
                ? written
                : names.stream()
                        .filter(each -> Cells.folded(each).equals(Cells.folded(written)))
                        .findFirst()
                        .orElseThrow(() -> new UsageFault(
                                KEY + ": " + place + " has no " + written + "; " + Misspelling.advice(written, names)));
        DataShape member = element.member(name);
        if (!member.isScalar()
                || member.kinds().size() != 1
                || Stream.of(ValueTrait.FRACTION, ValueTrait.BOOL, ValueTrait.NULL)
                        .anyMatch(member::has)) {
            throw new UsageFault(
                    KEY + ": " + name + " cannot be a key of " + place + "; name a text or a whole number");
        }
        return name;
    }

    private static String placeOf(String key) {
        if (!key.contains("=")) {
            throw new UsageFault(
                    KEY + " " + key + " does not have the form PLACE=NAMES; write it as in /links=device,port");
        }
        return key.substring(0, key.lastIndexOf('='));
    }

    /** Refuses an option that had no effect on the inference. */
    void requireMatched() {
        if (!Collections.disjoint(secrets, plain)) {
            throw new UsageFault(SECRET + " and " + NO_SECRET + " name the same place; give one of them");
        }
        requireAmong(objectPlaces, "new object", MAP_AT, maps);
        requireAmong(
                keyPlaces,
                "new table or list of objects",
                KEY,
                keys.stream().map(GuessOptions::placeOf).toList());
        requireAmong(fieldPlaces, "field", SECRET, secrets);
        requireAmong(fieldPlaces, "field", NO_SECRET, plain);
    }

    private static void requireAmong(Set<String> places, String kind, String option, List<String> given) {
        for (String place : given) {
            if (!places.contains(place)) {
                throw new UsageFault(option + ": the input has no " + kind + " at " + Arguments.quoted(place) + "; "
                        + Misspelling.advice(
                                Arguments.quoted(place),
                                places.stream().map(Arguments::quoted).toList()));
            }
        }
    }
}
