package io.revtree;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decisions for merge conflicts: the side, ours or theirs, that wins at a path and below it. The choice with the
 * longest path decides. Immutable.
 *
 * <pre>{@code
 * ConflictChoices choices = ConflictChoices.parse(List.of("ours", "theirs:/devices/olt-01"));
 * root.merge("next", choices.in(root.head(), () -> root.previewMerge("next")));
 * }</pre>
 */
public final class ConflictChoices {

    private record Choice(String path, MergeChoice side) {}

    private record Place(ConfigPath path, MergeChoice side) {

        /** Returns whether a conflict is here or below. A list of children conflicts as a field of the node above. */
        boolean includes(Conflict conflict) {
            ConfigPath node = ConfigPath.parse(conflict.path());
            return node.startsWith(path)
                    || (path.above().equals(node) && path.toString().endsWith("/" + conflict.field()));
        }

        InvalidPathException refusal(String problem) {
            String choice = side.name().toLowerCase(Locale.ROOT) + (path.isRoot() ? "" : ":" + path);
            return new InvalidPathException(path.toString(), "the choice " + choice + " decides nothing: " + problem);
        }
    }

    private static final int SHOWN_MAX = 5;

    private final List<Choice> choices;

    private ConflictChoices(List<Choice> choices) {
        this.choices = choices;
    }

    /**
     * Parses choices as people write them.
     *
     * @param choices each is {@code ours} or {@code theirs}, for one place with its path as in
     *     {@code theirs:/devices/olt-01}; none leaves all conflicts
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
     * Returns the function that decides the conflicts of a tree, for {@link ConfigBranch#merge(String, Function)} and
     * its like.
     *
     * @param tree a state of the tree, whose schema knows the paths
     * @return the function
     * @throws NodeNotFoundException if the schema does not know the path of a choice
     */
    public Function<Conflict, MergeChoice> in(ConfigSnapshot tree) {
        return decide(places(tree));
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
        List<Place> places = places(tree);
        Map<ConfigPath, MergeChoice> sides = new HashMap<>();
        for (Place place : places) {
            if (sides.computeIfAbsent(place.path(), path -> place.side()) != place.side()) {
                throw place.refusal("both sides are chosen for this place; give one of them");
            }
        }
        List<Place> withPath =
                places.stream().filter(place -> !place.path().isRoot()).toList();
        if (!withPath.isEmpty()) {
            refuseIdle(withPath, undecided.get());
        }
        return decide(places);
    }

    private static void refuseIdle(List<Place> places, ConfigPreview undecided) {
        List<Conflict> conflicts = undecided.conflicts();
        if (conflicts.isEmpty() && undecided.changes().isEmpty()) {
            return;
        }
        for (Place place : places) {
            if (conflicts.stream().noneMatch(place::includes)) {
                throw place.refusal(
                        conflicts.isEmpty()
                                ? "there are no conflicts; leave it out"
                                : "the conflicts are at " + shown(conflicts) + "; correct its path, or leave it out");
            }
        }
    }

    private static String shown(List<Conflict> conflicts) {
        List<String> paths = conflicts.stream().map(Conflict::path).distinct().toList();
        return paths.size() <= SHOWN_MAX
                ? String.join(", ", paths)
                : String.join(", ", paths.subList(0, SHOWN_MAX)) + " and " + (paths.size() - SHOWN_MAX) + " more";
    }

    /** Returns the places of the choices, the longest path first. */
    private List<Place> places(ConfigSnapshot tree) {
        return choices.stream()
                .map(choice -> new Place(tree.canonicalPath(choice.path()), choice.side()))
                .sorted(Comparator.comparing(place -> -place.path().segments().size()))
                .toList();
    }

    private static Function<Conflict, MergeChoice> decide(List<Place> places) {
        return conflict -> places.stream()
                .filter(place -> place.includes(conflict))
                .findFirst()
                .map(Place::side)
                .orElse(MergeChoice.LEAVE);
    }
}
