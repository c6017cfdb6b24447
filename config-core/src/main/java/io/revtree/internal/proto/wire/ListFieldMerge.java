package io.revtree.internal.proto.wire;

import io.revtree.internal.util.diff3.Elements;
import io.revtree.internal.util.diff3.Leaves;
import io.revtree.internal.util.diff3.ListMerge;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The deep merge of one repeated field: {@link ListMerge} orders the elements, and {@link FieldMerge} merges each. */
final class ListFieldMerge implements Elements<Slice> {

    private final FieldMerge merge;
    private final DeepContent content;
    private final FieldShape list;
    private final @Nullable FieldShape key;
    private final MergePath place;
    private final List<List<Slice>> bases;
    private final List<Slice> ours;
    private final List<Slice> theirs;

    ListFieldMerge(FieldMerge merge, DeepContent content, FieldShape list, Sides runs, MergePath place) {
        this.merge = merge;
        this.content = content;
        this.list = list;
        this.key = content.mergeKey(list);
        this.place = place;
        this.bases = runs.bases().stream().map(base -> base.elements(list)).toList();
        this.ours = runs.ours().elements(list);
        this.theirs = runs.theirs().elements(list);
    }

    void writeTo(ByteWriter out) {
        List<Slice> merged = new ArrayList<>();
        add(ListMerge.of(this, bases, ours, theirs), merged);
        FieldWriter.list(list, merged, out);
    }

    private void add(List<ListMerge.Part> parts, List<Slice> merged) {
        String keyField = key == null ? null : key.name;
        for (ListMerge.Part part : parts) {
            if (part instanceof ListMerge.Taken taken) {
                merged.add((taken.isOurs() ? ours : theirs).get(taken.at()));
            } else if (part instanceof ListMerge.Equal equal) {
                merged.add(Sides.either(ours.get(equal.ours()), theirs.get(equal.theirs())));
            } else if (part instanceof ListMerge.Kept kept) {
                Sides sides = sides(kept);
                Slice winner = sides.winner();
                merged.add(winner != null ? winner : merge.within(list.within(), sides, place.element(kept, keyField)));
            } else if (part instanceof ListMerge.Dispute dispute) {
                add(merge.chosen(place.run(dispute, keyField), dispute.ourParts(), dispute.theirParts()), merged);
            }
        }
    }

    private Sides sides(ListMerge.Kept kept) {
        return new Sides(
                IntStream.range(0, bases.size())
                        .mapToObj(i -> bases.get(i).get(kept.bases().get(i)))
                        .toList(),
                ours.get(kept.ours()),
                theirs.get(kept.theirs()));
    }

    @Override
    public Object content(Slice element) {
        return (list.message == null ? element : content.normal(list.message, element, place.depth)).asKey();
    }

    @Override
    public @Nullable String key(Slice element) {
        String text = key == null ? "" : KeyTexts.of(key, element);
        return text.isEmpty() ? null : text;
    }

    @Override
    public Leaves leaves(Slice element) {
        return list.message == null ? new Leaves() : content.leaves(list.message, element, place.depth);
    }

    @Override
    public boolean areScalars() {
        // A list in a Struct has scalars if no element is an object or a list.
        return list.message == null
                || (DeepContent.isFreeForm(list.message)
                        && bases.get(0).stream()
                                .allMatch(element -> leaves(element).isEmpty()));
    }
}
