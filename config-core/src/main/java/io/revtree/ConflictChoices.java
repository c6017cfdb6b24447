package io.revtree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decisions for merge conflicts: the side, ours or theirs, that wins at a place and below it. A place is the path of a
 * node, which a blank and a {@link FieldPath} can follow. The choice with the longest place decides. Immutable.
 *
 * <pre>{@code
 * ConflictChoices choices = ConflictChoices.parse(List.of("ours", "theirs:/devices/olt-01", "ours:/devices/olt-01 vlan"));
 * root.merge("next", choices.in(root.head(), () -> root.previewMerge("next")));
 * }</pre>
 */
public final class ConflictChoices {

    /** @param place the text of the place, in which a blank is part of a key or comes before a field path */
    private record Choice(String place, MergeChoice side) {}

    /**
     * A place in the tree.
     *
     * @param field the steps of a field path, each in one spelling; none for the whole node
     */
    private record FieldAddress(ConfigPath path, List<FieldPath.Step> field) {

        static FieldAddress of(ConfigPath path, FieldPath field) {
            return new FieldAddress(
                    path, field.steps().stream().map(FieldAddress::spelled).toList());
        }

        static FieldAddress of(Conflict conflict) {
            return of(ConfigPath.parse(conflict.path()), FieldPath.parse(conflict.field()));
        }

        private static FieldPath.Step spelled(FieldPath.Step step) {
            if (step instanceof FieldPath.Index index) {
                return new FieldPath.Key(Integer.toString(index.position()));
            }
            return step instanceof FieldPath.Name name ? new FieldPath.Key(name.name()) : step;
        }

        /** Returns whether a conflict is here or below. A list of children conflicts as a field of the node above. */
        boolean includes(FieldAddress conflict) {
            if (!field.isEmpty()) {
                return path.equals(conflict.path) && new FieldPath(conflict.field).startsWith(new FieldPath(field));
            }
            return conflict.path.startsWith(path)
                    || (path.above().equals(conflict.path)
                            && !conflict.field.isEmpty()
                            && conflict.field.get(0) instanceof FieldPath.Key list
                            && path.toString().endsWith("/" + list.key()));
        }

        int length() {
            return path.segments().size() + field.size();
        }
    }

    /** One way to read a choice. */
    private record Reading(Choice choice, FieldAddress place) {

        InvalidPathException refusal(String problem) {
            String shown = place.field.isEmpty() ? place.path.toString() : choice.place;
            String text = choice.side.name().toLowerCase(Locale.ROOT) + (place.length() == 0 ? "" : ":" + shown);
            return new InvalidPathException(
                    place.path.toString(), "the choice " + text + " decides nothing: " + problem);
        }
    }

    private static final int SHOWN_MAX = 5;

    /** The most blanks in a choice at which a field path is looked for. */
    private static final int BLANKS_MAX = 64;

    private final List<Choice> choices;

    private ConflictChoices(List<Choice> choices) {
        this.choices = choices;
    }

    /**
     * Parses choices as people write them.
     *
     * @param choices each is {@code ours} or {@code theirs}, for one place with its path as in
     *     {@code theirs:/devices/olt-01} or {@code theirs:/listeners/web chains[0].filters[1]}; none leaves all conflicts. If
     *     a node has the whole text as its path, blanks included, the choice is for that node
     * @return the choices
     * @throws IllegalArgumentException if one does not begin with a side
     */
    public static ConflictChoices parse(List<String> choices) {
        return new ConflictChoices(choices.stream().map(ConflictChoices::choice).toList());
    }

    private static Choice choice(String text) {
        String[] parts = text.split(":", 2);
        String path = parts.length > 1 ? parts[1] : "/";
        return switch (parts[0]) {
            case "ours" -> new Choice(path, MergeChoice.OURS);
            case "theirs" -> new Choice(path, MergeChoice.THEIRS);
            default ->
                throw new IllegalArgumentException(
                        text + " does not name a side; write ours or theirs, for one place theirs:PATH");
        };
    }

    /**
     * Returns the function that decides the conflicts of a tree, for {@link ConfigBranch#merge(CharSequence, Function)} and
     * its like.
     *
     * @param tree a state of the tree, whose schema knows the paths
     * @return the function
     * @throws NodeNotFoundException if the schema does not know the path of a choice
     */
    public Function<Conflict, MergeChoice> in(ConfigSnapshot tree) {
        return decide(choices.stream()
                .flatMap(choice -> readings(choice, tree).stream())
                .toList());
    }

    /**
     * Returns the function as {@link #in(ConfigSnapshot)} does, and refuses a choice that would decide nothing. Otherwise a
     * mistyped key would leave its conflict to a wider choice, and the wanted side would be lost.
     *
     * <p>A side without a path needs no conflict. Nor does any choice if nothing would change, so that a merge can be
     * repeated after an unknown outcome.
     *
     * @param tree a state of the tree, whose schema knows the paths
     * @param undecided previews the same commit without choices; called at most once
     * @return the function
     * @throws NodeNotFoundException if the schema does not know the path of a choice
     * @throws InvalidPathException if there is no conflict at or below the path of a choice, or a place has both sides
     */
    public Function<Conflict, MergeChoice> in(ConfigSnapshot tree, Supplier<ConfigPreview> undecided) {
        List<List<Reading>> all =
                choices.stream().map(choice -> readings(choice, tree)).toList();
        Map<FieldAddress, MergeChoice> sides = new HashMap<>();
        for (Reading reading : all.stream().flatMap(List::stream).toList()) {
            if (sides.computeIfAbsent(reading.place, place -> reading.choice.side) != reading.choice.side) {
                throw reading.refusal("both sides are chosen for this place; give one of them");
            }
        }
        ConfigPreview preview =
                all.stream().allMatch(readings -> readings.get(0).place.length() == 0) ? null : undecided.get();
        if (preview == null
                || (preview.conflicts().isEmpty() && preview.changes().isEmpty())) {
            return decide(all.stream().flatMap(List::stream).toList());
        }
        List<FieldAddress> conflicts =
                preview.conflicts().stream().map(FieldAddress::of).toList();
        return decide(all.stream()
                .map(readings -> deciding(readings, conflicts, preview))
                .toList());
    }

    /** Returns the first reading of a choice that has a conflict, or refuses the choice. */
    private static Reading deciding(List<Reading> readings, List<FieldAddress> conflicts, ConfigPreview undecided) {
        for (Reading reading : readings) {
            if (reading.place.length() == 0 || conflicts.stream().anyMatch(reading.place::includes)) {
                return reading;
            }
        }
        Reading last = readings.get(readings.size() - 1);
        throw last.refusal(
                conflicts.isEmpty()
                        ? "there are no conflicts; leave it out"
                        : "the conflicts are at " + shown(undecided.conflicts(), last.place)
                                + "; correct its path, or leave it out");
    }

    /** Returns the first places of conflicts: those in the fields of a node if a choice names a field of it, or else the nodes. */
    private static String shown(List<Conflict> conflicts, FieldAddress chosen) {
        List<Conflict> near = conflicts.stream()
                .filter(conflict -> chosen.field.isEmpty()
                        ? conflict.field().contains("[")
                                && chosen.path.above().above().toString().equals(conflict.path())
                        : chosen.path.toString().equals(conflict.path()))
                .toList();
        List<String> places = near.isEmpty()
                ? conflicts.stream().map(Conflict::path).distinct().toList()
                : near.stream()
                        .map(conflict -> conflict.path() + (conflict.field().isEmpty() ? "" : " " + conflict.field()))
                        .toList();
        return places.size() <= SHOWN_MAX
                ? String.join(", ", places)
                : String.join(", ", places.subList(0, SHOWN_MAX)) + " and " + (places.size() - SHOWN_MAX) + " more";
    }

    /** Returns the places that a choice can mean, the longest path of a node first. */
    private static List<Reading> readings(Choice choice, ConfigSnapshot tree) {
        String text = choice.place;
        List<Reading> readings = new ArrayList<>();
        ConfigException fault = null;
        try {
            readings.add(new Reading(choice, new FieldAddress(tree.canonicalPath(text), List.of())));
            if (!text.contains(" ") || tree.exists(text)) {
                return readings;
            }
        } catch (NodeNotFoundException | InvalidPathException e) {
            fault = e;
        }
        int whole = readings.size();
        int blank = text.indexOf(' ', 1);
        for (int i = 0; i < BLANKS_MAX && blank > 0; i++, blank = text.indexOf(' ', blank + 1)) {
            try {
                ConfigPath node = tree.canonicalPath(text.substring(0, blank));
                FieldPath field = FieldPath.parse(text.substring(blank + 1));
                if (!field.steps().isEmpty()) {
                    readings.add(whole, new Reading(choice, FieldAddress.of(node, field)));
                }
            } catch (NodeNotFoundException | InvalidPathException e) {
                fault = i == 0 ? e : fault;
            }
        }
        if (readings.isEmpty()) {
            throw Objects.requireNonNull(fault);
        }
        return readings;
    }

    private static Function<Conflict, MergeChoice> decide(List<Reading> readings) {
        List<Reading> longestFirst = readings.stream()
                .sorted(Comparator.comparingInt(reading -> -reading.place.length()))
                .toList();
        return conflict -> {
            FieldAddress place = FieldAddress.of(conflict);
            return longestFirst.stream()
                    .filter(reading -> reading.place.includes(place))
                    .findFirst()
                    .map(reading -> reading.choice.side)
                    .orElse(MergeChoice.LEAVE);
        };
    }
}
