package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import io.revtree.FieldValue;
import io.revtree.internal.proto.value.ChangedLeaf;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writer of the members of answers that are about single leaves of nodes. */
public final class LeafJson {

    /** The greatest number of leaves that an answer lists for one change. */
    public static final int LEAVES_MAX = 1000;

    private LeafJson() {}

    /** Writes the members {@code leaf_count} and {@code leaves} of a change. */
    static void changes(JsonWriter out, List<ChangedLeaf> leaves) throws IOException {
        out.name("leaf_count").value(leaves.size());
        out.name("leaves").beginArray();
        for (ChangedLeaf leaf : leaves.subList(0, Math.min(leaves.size(), LEAVES_MAX))) {
            out.beginObject();
            out.name("path").value(leaf.path());
            out.name("field").value(leaf.field().toString());
            out.name("kind").value(leaf.kind().name());
            side(out, "before", leaf.before(), hasValues(leaf));
            side(out, "after", leaf.after(), hasValues(leaf));
            out.endObject();
        }
        out.endArray();
    }

    /** Returns whether an answer has the values of a leaf. They would say nothing about a move or another encoding. */
    public static boolean hasValues(ChangedLeaf leaf) {
        return leaf.kind() != ChangedLeaf.Kind.MOVED && leaf.kind() != ChangedLeaf.Kind.REENCODED;
    }

    private static void side(JsonWriter out, String name, @Nullable FieldValue value, boolean hasValue)
            throws IOException {
        if (value != null) {
            out.name(name).beginObject();
            out.name("field").value(value.path().toString());
            out.name("pointer").value(value.pointer());
            if (hasValue) {
                out.name("value").jsonValue(value.json());
            }
            out.endObject();
        }
    }
}
