package io.revtree.internal.util.diff3;

import static io.revtree.internal.util.diff3.Version.NONE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Three-way merge of the order of a list, in O(n log n) time. It tells which elements the merged list has, and leaves
 * their contents to the caller. {@link Alignment} recognizes the elements of the base on each side, and {@link Overlaps}
 * finds the runs that both sides changed. Such a run is a dispute unless both changed it in the same way.
 *
 * <p>Swapping the sides swaps them in the result, and changes nothing else.
 */
public final class ListMerge {

    /** A part of the merged list. */
    public sealed interface Part {}

    /**
     * An element that one side brings.
     *
     * @param at its position on that side
     */
    public record Taken(boolean isOurs, int at) implements Part {}

    /** An element that both sides bring, with equal content. */
    public record Equal(int ours, int theirs) implements Part {}

    /**
     * An element of the bases that both sides have kept, and may have edited.
     *
     * @param bases its position in each base
     * @param key its merge key, if no other element has that
     */
    public record Kept(
            List<Integer> bases,
            int ours,
            int theirs,
            @Nullable String key) implements Part {}

    /** The elements of one version from a position on. */
    public record Run(int from, int count) {}

    /**
     * A run for which the sides have different elements, or different orders.
     *
     * @param base the run in the first base
     * @param key the merge key of the element, if the dispute is about a single one
     * @param ourParts the merged run if our side is chosen, without disputes
     * @param theirParts the merged run if their side is chosen, without disputes
     */
    public record Dispute(
            Run base, Run ours, Run theirs, @Nullable String key, List<Part> ourParts, List<Part> theirParts)
            implements Part {}

    private final Version base;
    private final Hunks ours;
    private final Hunks theirs;
    private @Nullable Resemblance resemblance;

    private ListMerge(Version base, Version ourVersion, Version theirVersion) {
        this.base = base;
        this.ours = new Hunks(new Alignment(base, ourVersion, this::resemblance));
        this.theirs = new Hunks(new Alignment(base, theirVersion, this::resemblance));
    }

    /**
     * Returns the parts of the merged list in their order. If several bases do not lead to the same parts, the whole list is
     * one dispute.
     */
    public static <E> List<Part> of(Elements<E> elements, List<List<E>> bases, List<E> ours, List<E> theirs) {
        Map<Object, Integer> numbers = new HashMap<>();
        Version ourVersion = new Version(ours, elements, numbers);
        Version theirVersion = new Version(theirs, elements, numbers);
        List<List<Part>> merges = bases.stream()
                .map(base -> new ListMerge(new Version(base, elements, numbers), ourVersion, theirVersion)
                        .parts(elements.areScalars()))
                .toList();
        List<Part> common = merges.size() == 1 ? merges.get(0) : Agreement.of(merges);
        return common != null
                ? common
                : List.of(new Dispute(
                        new Run(0, bases.get(0).size()),
                        new Run(0, ours.size()),
                        new Run(0, theirs.size()),
                        null,
                        all(true, ours.size()),
                        all(false, theirs.size())));
    }

    private static List<Part> all(boolean isOurs, int count) {
        return IntStream.range(0, count)
                .<Part>mapToObj(at -> new Taken(isOurs, at))
                .toList();
    }

    private Resemblance resemblance() {
        if (resemblance == null) {
            resemblance = new Resemblance(base);
        }
        return resemblance;
    }

    private List<Part> parts(boolean areScalars) {
        Overlaps overlaps = new Overlaps(ours, theirs, areScalars);
        List<Part> parts = new ArrayList<>();
        for (int point = 0; point < ours.pointCount(); ) {
            int end = point + 1;
            if (overlaps.has(point)) {
                while (end < ours.pointCount() && overlaps.has(end)) {
                    end++;
                }
                addOverlap(point, end, parts);
            } else {
                Hunks changed = theirs.has(point) || !ours.changes(point) ? theirs : ours;
                parts.addAll(elements(changed, run(changed, point, end)));
            }
            point = end;
        }
        return parts;
    }

    private void addOverlap(int point, int end, List<Part> parts) {
        Run ourRun = run(ours, point, end);
        Run theirRun = run(theirs, point, end);
        List<Part> equal = new ArrayList<>();
        for (int i = 0; ourRun.count == theirRun.count && i < ourRun.count; i++) {
            int ourAt = ourRun.from + i;
            int theirAt = theirRun.from + i;
            int origin = ours.alignment.toBase[ourAt];
            if (origin != NONE && origin == theirs.alignment.toBase[theirAt]) {
                equal.add(kept(origin));
            } else if (ours.alignment.side.contents[ourAt] == theirs.alignment.side.contents[theirAt]) {
                equal.add(new Equal(ourAt, theirAt));
            }
        }
        if (equal.size() == ourRun.count && equal.size() == theirRun.count) {
            parts.addAll(equal);
            return;
        }
        Run baseRun = new Run(point / 2, end / 2 - point / 2);
        parts.add(new Dispute(
                baseRun,
                ourRun,
                theirRun,
                key(baseRun, ourRun, theirRun),
                elements(ours, ourRun),
                elements(theirs, theirRun)));
    }

    private static Run run(Hunks side, int point, int end) {
        return new Run(side.position(point), side.position(end) - side.position(point));
    }

    private List<Part> elements(Hunks side, Run run) {
        Alignment other = (side == ours ? theirs : ours).alignment;
        List<Part> parts = new ArrayList<>(run.count);
        for (int at = run.from; at < run.from + run.count; at++) {
            int origin = side.alignment.toBase[at];
            parts.add(origin != NONE && other.toSide[origin] != NONE ? kept(origin) : new Taken(side == ours, at));
        }
        return parts;
    }

    private Kept kept(int baseAt) {
        return new Kept(
                List.of(baseAt),
                ours.alignment.toSide[baseAt],
                theirs.alignment.toSide[baseAt],
                unrepeated(base.keys[baseAt]));
    }

    /** Returns the key of an element that one side removed and the other edited, or that both inserted. */
    private @Nullable String key(Run baseRun, Run ourRun, Run theirRun) {
        if (baseRun.count > 1 || baseRun.count + ourRun.count + theirRun.count != 2) {
            return null;
        }
        List<@Nullable String> keys = new ArrayList<>();
        IntStream.range(0, baseRun.count).forEach(i -> keys.add(base.keys[baseRun.from + i]));
        IntStream.range(0, ourRun.count).forEach(i -> keys.add(ours.alignment.side.keys[ourRun.from + i]));
        IntStream.range(0, theirRun.count).forEach(i -> keys.add(theirs.alignment.side.keys[theirRun.from + i]));
        String key = keys.get(0);
        return key != null && key.equals(keys.get(1)) ? unrepeated(key) : null;
    }

    private @Nullable String unrepeated(@Nullable String key) {
        return key == null
                        || base.repeatsKey(key)
                        || ours.alignment.side.repeatsKey(key)
                        || theirs.alignment.side.repeatsKey(key)
                ? null
                : key;
    }
}
