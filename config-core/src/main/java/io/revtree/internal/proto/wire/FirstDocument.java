package io.revtree.internal.proto.wire;

import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.util.diff3.Elements;
import io.revtree.internal.util.diff3.Leaves;
import io.revtree.internal.util.diff3.ListMerge;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The check that a node still stands for the same first document of its file. If a side has removed that document or put another one before
 * it, a merge by fields would give the other side's edits to a different document.
 */
public final class FirstDocument {

    private FirstDocument() {}

    /**
     * Returns whether the own fields of a side may be another document than those of a base.
     *
     * @param deep null unless the merge is deep; only a deep merge recognizes an edited document
     */
    public static boolean mayHaveMoved(MessageShape shape, @Nullable DeepContent deep, byte[] base, byte[] side) {
        FieldShape next = nextDocuments(shape);
        if (next == null) {
            return false;
        }
        List<Slice> before = documents(shape, next, base);
        List<Slice> after = documents(shape, next, side);
        if (before.get(0).holdsSame(after.get(0)) || others(before).equals(others(after))) {
            return false;
        }
        return deep == null
                || !(ListMerge.of(new Documents(shape, deep), List.of(before), after, before)
                                        .get(0)
                                instanceof ListMerge.Kept kept
                        && kept.bases().get(0) == 0
                        && kept.ours() == 0);
    }

    private static @Nullable FieldShape nextDocuments(MessageShape shape) {
        for (FieldShape field : shape.fields()) {
            if (FileForm.isNextDocuments(field.descriptor)) {
                return field;
            }
        }
        return null;
    }

    /** Returns the first document without the key, which the others lack too, and then the others. */
    private static List<Slice> documents(MessageShape shape, FieldShape next, byte[] own) {
        ByteWriter first = new ByteWriter();
        List<Slice> documents = new ArrayList<>();
        Slice.canonical(shape, own).runs().forEach((number, run) -> {
            FieldShape field = shape.field(number);
            if (number == next.number) {
                documents.addAll(run.elements(next));
            } else if (field == null || !FileForm.isName(field.descriptor)) {
                run.writeTo(first);
            }
        });
        documents.add(0, Slice.of(first.toByteArray()));
        return documents;
    }

    private static List<?> others(List<Slice> documents) {
        return documents.stream().skip(1).map(Slice::asKey).toList();
    }

    private record Documents(MessageShape shape, DeepContent content) implements Elements<Slice> {

        @Override
        public Object content(Slice document) {
            return document.asKey();
        }

        @Override
        public @Nullable String key(Slice document) {
            return null;
        }

        @Override
        public Leaves leaves(Slice document) {
            return content.leaves(shape, document, 0);
        }

        @Override
        public boolean areScalars() {
            return false;
        }
    }
}
