package io.revtree.internal.proto.value;

import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.ShiftedElementException;
import io.revtree.internal.proto.value.SimilarElements.Leaf;
import io.revtree.internal.util.align.CommonSubsequence;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The search for one value in another version of its node, where elements may have other positions. Edits depend on the result, so a pair
 * of {@link ElementAlignment} counts only if
 *
 * <ul>
 *   <li>the list has merge keys;
 *   <li>the elements are equal, and both lists have equally many of them; or
 *   <li>they share half of their leaves, among them one that no other element has.
 * </ul>
 *
 * @param result what was found
 * @param place for {@code FOUND}, the value in the other version, which may be unset. Otherwise, the place in the first version at which
 *     the search ended
 */
public record ValueTrace(Result result, NestedValue place) {

    /** The ends of a search. */
    public enum Result {
        /** The other version has the place. */
        FOUND,
        /** The other version lacks an element on the way, or has a value of another type there. */
        ABSENT,
        /** An element on the way cannot be told from others. */
        UNCERTAIN
    }

    /**
     * Finds a value in the version before one commit. If that has changed a list at one position alone, the element there is also the same
     * without a leaf of its own, provided it has only one leaf or kept half of them.
     */
    public static ValueTrace beforeCommit(NestedValue value, NestedValue olderNode) {
        return of(value, olderNode, true);
    }

    /**
     * Checks that the positions in a path name the same elements in two versions of a node.
     *
     * @param node the path of the node, for the error
     * @throws ShiftedElementException if they may not
     */
    public static void requireSameElements(String node, FieldPath path, NestedValue first, NestedValue now) {
        int end = path.steps().size();
        while (end > 0 && !(path.steps().get(end - 1) instanceof FieldPath.Index)) {
            end--;
        }
        FieldPath element = new FieldPath(path.steps().subList(0, end));
        if (end > 0 && !Objects.equals(first.value(), now.value()) && !isSameElement(element, first, now)) {
            throw new ShiftedElementException(
                    node,
                    new FieldPath(path.steps().subList(0, end - 1)).toString(),
                    "others have changed the node meanwhile, so " + element
                            + " may be another element; read the node, and try again");
        }
    }

    private static boolean isSameElement(FieldPath element, NestedValue first, NestedValue now) {
        try {
            ValueTrace trace = of(first.at(element), now, false);
            return trace.result == Result.FOUND
                    && trace.place.pointer().equals(now.at(element).pointer());
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static ValueTrace of(NestedValue value, NestedValue otherNode, boolean isOneCommit) {
        Deque<NestedValue> way = new ArrayDeque<>();
        for (NestedValue place = value; place != null; place = place.above()) {
            way.push(place);
        }
        NestedValue whole = way.pop();
        NestedValue other = otherNode;
        for (NestedValue part : way) {
            Parts own = whole.structure();
            Parts others = other.structure();
            if (own == null || others == null || !own.form().equals(others.form())) {
                return new ValueTrace(Result.ABSENT, whole);
            }
            ValueTrace step = own instanceof ListElements list
                    ? element(part, list, (ListElements) others, isOneCommit)
                    : member(part, other);
            if (step.result != Result.FOUND) {
                return step;
            }
            whole = part;
            other = step.place;
        }
        return new ValueTrace(Result.FOUND, other);
    }

    private static ValueTrace member(NestedValue member, NestedValue other) {
        try {
            FieldPath step = FieldPath.NODE.with(new FieldPath.Key(member.key().toString()));
            return new ValueTrace(Result.FOUND, other.at(step));
        } catch (InvalidPathException e) {
            return new ValueTrace(Result.ABSENT, member); // a field that only one version has, and the schema does not
        }
    }

    private static ValueTrace element(NestedValue element, ListElements own, ListElements others, boolean isOneCommit) {
        boolean hasKeys = own.keys() != null && others.keys() != null;
        int position = element.position();
        if (!hasKeys && isInPlace(position, own.all(), others.all(), isOneCommit)) {
            return new ValueTrace(Result.FOUND, others.all().get(position));
        }
        ElementAlignment alignment = ElementAlignment.of(others, own);
        int found = alignment.oldPosition(position);
        if (found == CommonSubsequence.NONE) {
            // Beside a removal, a new element can also be a heavily edited one.
            boolean isCertain =
                    hasKeys || IntStream.range(0, others.all().size()).noneMatch(alignment::isRemoved);
            return new ValueTrace(isCertain ? Result.ABSENT : Result.UNCERTAIN, element);
        }
        NestedValue partner = others.all().get(found);
        return hasKeys || isSame(element, own.all(), partner, others.all())
                ? new ValueTrace(Result.FOUND, partner)
                : new ValueTrace(Result.UNCERTAIN, element);
    }

    /** Returns whether two lists differ at one position at most, and an element has not been replaced there. */
    private static boolean isInPlace(
            int position, List<NestedValue> own, List<NestedValue> others, boolean isOneCommit) {
        if (own.size() != others.size()) {
            return false;
        }
        int[] changed = IntStream.range(0, own.size())
                .filter(each -> !own.get(each).content().equals(others.get(each).content()))
                .limit(2)
                .toArray();
        if (changed.length != 1 || changed[0] != position) {
            return changed.length < 2;
        }
        Set<Leaf> leaves = SimilarElements.leaves(own.get(position));
        Set<Leaf> otherLeaves = SimilarElements.leaves(others.get(position));
        return isOneCommit && (Math.min(leaves.size(), otherLeaves.size()) == 1 || shareHalf(leaves, otherLeaves));
    }

    private static boolean isSame(
            NestedValue element, List<NestedValue> own, NestedValue partner, List<NestedValue> others) {
        Object content = element.content();
        if (content.equals(partner.content())) {
            return count(content, own) == count(content, others);
        }
        Set<Leaf> leaves = SimilarElements.leaves(element);
        Set<Leaf> partnerLeaves = SimilarElements.leaves(partner);
        Set<Leaf> identifying = new HashSet<>(leaves);
        identifying.retainAll(partnerLeaves);
        removeLeavesOfNeighbours(identifying, element, own);
        removeLeavesOfNeighbours(identifying, partner, others);
        return !identifying.isEmpty() && shareHalf(leaves, partnerLeaves);
    }

    private static long count(Object content, List<NestedValue> elements) {
        return elements.stream().filter(each -> each.content().equals(content)).count();
    }

    private static void removeLeavesOfNeighbours(Set<Leaf> leaves, NestedValue element, List<NestedValue> list) {
        for (NestedValue neighbour : list) {
            if (neighbour.position() != element.position()) {
                SimilarElements.leaves(neighbour).forEach(leaves::remove);
            }
        }
    }

    private static boolean shareHalf(Set<Leaf> one, Set<Leaf> other) {
        return 2 * one.stream().filter(other::contains).count() >= Math.min(one.size(), other.size());
    }
}
