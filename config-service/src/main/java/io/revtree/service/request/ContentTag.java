package io.revtree.service.request;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.RevisionId;
import io.revtree.Schema;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The entity tag of a node or a container: the hash of what an answer showed, and the depth of that answer.
 *
 * @param depth the levels of children that the answer showed; -1 for all
 * @param content the hash of the stored bytes, which is all that a conditional write compares
 * @param schema the hash of the schema, which gives the same bytes other names
 * @param isEffective whether the answer had inherited values. No write accepts such a tag, whose content can be the id of a commit
 */
public record ContentTag(int depth, RevisionId content, String schema, boolean isEffective) {

    private static final String ALL = "all";
    private static final String EFFECTIVE = "effective-";

    /** A proxy that compresses a response marks its tag as weak, or adds the name of the coding. */
    private static final Pattern ADDED = Pattern.compile("^(W/)?\"|(--?(gzip|br|deflate|zstd))?\"?$");

    private static final int SCHEMA_DIGITS = 16;

    /** The hashes of schemas by their root types, since each one is computed from all files. */
    private static final Map<Descriptor, String> SCHEMAS = Collections.synchronizedMap(new WeakHashMap<>());

    /** Returns the tag of content that is shown by a schema. */
    public static ContentTag of(int depth, RevisionId content, Schema schema) {
        return new ContentTag(
                depth,
                content,
                SCHEMAS.computeIfAbsent(
                        schema.root(),
                        root -> SchemaId.of(root.getFullName(), schema.files().toByteArray())
                                .substring(0, SCHEMA_DIGITS)),
                false);
    }

    /** Returns any entity tag without its quotes, and without what proxies add to it. */
    public static String bare(String tag) {
        return ADDED.matcher(tag).replaceAll("");
    }

    /** Returns the tag with this text; null for a text that the service never gives. */
    public static @Nullable ContentTag parse(String text) {
        boolean isEffective = text.startsWith(EFFECTIVE);
        String[] parts = text.substring(isEffective ? EFFECTIVE.length() : 0).split("-", 3);
        if (parts.length < 3 || parts[2].length() != SCHEMA_DIGITS) {
            return null;
        }
        try {
            String depth = parts[0];
            return new ContentTag(
                    depth.equals(ALL) ? -1 : Integer.parseUnsignedInt(depth),
                    RevisionId.parse(parts[1]),
                    parts[2],
                    isEffective);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the text of the tag, without quotes. */
    @Override
    public String toString() {
        return (isEffective ? EFFECTIVE : "")
                + (depth < 0 ? ALL : String.valueOf(depth))
                + '-'
                + content
                + '-'
                + schema;
    }
}
