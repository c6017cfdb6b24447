package io.revtree.internal.util.diff3;

import io.revtree.internal.util.diff3.ListMerge.Dispute;
import io.revtree.internal.util.diff3.ListMerge.Equal;
import io.revtree.internal.util.diff3.ListMerge.Kept;
import io.revtree.internal.util.diff3.ListMerge.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The merged list on which the merges with each of several bases agree. Stateless. */
final class Agreement {

    private Agreement() {}

    /** Returns the parts that all merges have, with the positions in all bases; null if the merges differ. */
    static @Nullable List<Part> of(List<List<Part>> merges) {
        int size = merges.get(0).size();
        if (merges.stream().anyMatch(merge -> merge.size() != size)) {
            return null;
        }
        List<Part> parts = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            int at = i;
            Part part = part(each(merges, merge -> merge.get(at)));
            if (part == null) {
                return null;
            }
            parts.add(part);
        }
        return parts;
    }

    private static @Nullable Part part(List<Part> all) {
        if (each(all, Agreement::withoutBase).stream().distinct().count() > 1) {
            return null;
        }
        if (all.get(0) instanceof Dispute first) {
            List<Part> ourParts = of(each(all, part -> ((Dispute) part).ourParts()));
            List<Part> theirParts = of(each(all, part -> ((Dispute) part).theirParts()));
            boolean hasOneKey = all.stream().allMatch(part -> Objects.equals(((Dispute) part).key(), first.key()));
            return ourParts == null || theirParts == null
                    ? null
                    : new Dispute(
                            first.base(),
                            first.ours(),
                            first.theirs(),
                            hasOneKey ? first.key() : null,
                            ourParts,
                            theirParts);
        }
        if (all.get(0) instanceof Kept first && all.stream().allMatch(Kept.class::isInstance)) {
            boolean hasOneKey = all.stream().allMatch(part -> Objects.equals(((Kept) part).key(), first.key()));
            return new Kept(
                    each(all, part -> ((Kept) part).bases().get(0)),
                    first.ours(),
                    first.theirs(),
                    hasOneKey ? first.key() : null);
        }
        // An element that one base lacks is equal on both sides, so it needs no base.
        return all.get(0) instanceof Kept first ? new Equal(first.ours(), first.theirs()) : all.get(0);
    }

    /** Returns the positions of a part on the two sides. */
    private static Object withoutBase(Part part) {
        if (part instanceof Dispute dispute) {
            return List.of(dispute.ours(), dispute.theirs());
        }
        return part instanceof Kept kept ? new Equal(kept.ours(), kept.theirs()) : part;
    }

    private static <A, B> List<B> each(List<A> all, Function<A, B> function) {
        return all.stream().map(function).toList();
    }
}
