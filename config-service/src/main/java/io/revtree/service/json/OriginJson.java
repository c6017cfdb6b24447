package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import io.revtree.Commit;
import io.revtree.ConfigSnapshot.LeafOrigin;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writer of the members of answers that attribute changes to commits. */
public final class OriginJson {

    /** The member of an origin that stands for pruned commits too. An exact origin lacks it. */
    public static final String INEXACT = "inexact";

    private OriginJson() {}

    /** Writes the members of the blame of a node: {@code fields}, and those of {@link #leaves} unless the leaves are null. */
    public static void blame(
            JsonWriter out, Map<String, Commit> fields, @Nullable List<LeafOrigin> leaves, Predicate<Commit> isInexact)
            throws IOException {
        commits(out, "fields", fields, isInexact);
        if (leaves != null) {
            leaves(out, leaves, isInexact);
        }
    }

    /** Writes the members {@code leaves} and {@code commits} of a blame. Each commit stands once, however many leaves it has set. */
    public static void leaves(JsonWriter out, List<LeafOrigin> origins, Predicate<Commit> isInexact)
            throws IOException {
        Map<String, Commit> commits = new LinkedHashMap<>();
        out.name("leaves").beginArray();
        for (LeafOrigin origin : origins) {
            String id = origin.commit().id().toString();
            commits.put(id, origin.commit());
            out.beginObject();
            out.name("field").value(origin.field().toString());
            out.name("pointer").value(origin.pointer());
            out.name("commit").value(id);
            TreeJson.PLAIN.member(out, "layer", origin.layer());
            mark(out, origin.isInexact());
            out.endObject();
        }
        out.endArray();
        commits(out, "commits", commits, isInexact);
    }

    /** Writes a member with commits by names. */
    private static void commits(JsonWriter out, String member, Map<String, Commit> commits, Predicate<Commit> isInexact)
            throws IOException {
        out.name(member).beginObject();
        for (Map.Entry<String, Commit> entry : commits.entrySet()) {
            out.name(entry.getKey()).beginObject();
            commit(out, entry.getValue(), isInexact.test(entry.getValue()));
            out.endObject();
        }
        out.endObject();
    }

    /** Writes the members of a commit into an open object. */
    public static void commit(JsonWriter out, Commit commit, boolean isInexact) throws IOException {
        TreeJson.PLAIN.members(out, commit);
        mark(out, isInexact);
    }

    /** Marks the open object if it is an inexact origin. */
    private static void mark(JsonWriter out, boolean isInexact) throws IOException {
        if (isInexact) {
            out.name(INEXACT).value(true);
        }
    }
}
