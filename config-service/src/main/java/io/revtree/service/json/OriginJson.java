package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import io.revtree.Commit;
import io.revtree.LeafOrigin;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Writer of the members of answers that attribute changes to commits. */
public final class OriginJson {

    /** The member of an origin that stands for pruned commits too. An exact origin lacks it. */
    public static final String INEXACT = "inexact";

    private OriginJson() {}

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
    public static void commits(JsonWriter out, String member, Map<String, Commit> commits, Predicate<Commit> isInexact)
            throws IOException {
        out.name(member).beginObject();
        for (Map.Entry<String, Commit> entry : commits.entrySet()) {
            out.name(entry.getKey()).beginObject();
            TreeJson.PLAIN.members(out, entry.getValue());
            mark(out, isInexact.test(entry.getValue()));
            out.endObject();
        }
        out.endObject();
    }

    /** Marks the open object if it is an inexact origin. */
    public static void mark(JsonWriter out, boolean isInexact) throws IOException {
        if (isInexact) {
            out.name(INEXACT).value(true);
        }
    }
}
