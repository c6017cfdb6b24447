package io.revtree.internal.tree.path;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The translation of paths between two versions of a schema, whose names of fields and of enum values may differ. */
public final class PathTranslation {

    private PathTranslation() {}

    /** Returns the path that one schema gives to a node or a container of another; null if either lacks it. */
    public static @Nullable ConfigPath translate(ConfigPath path, NodeType from, NodeType to) {
        ConfigPath translated = ConfigPath.ROOT;
        NodeType source = from;
        NodeType target = to;
        for (Iterator<String> segments = path.segments().iterator(); segments.hasNext(); ) {
            ChildField field = source.child(segments.next());
            ChildField same = field == null ? null : target.child(field.number());
            if (field == null || same == null) {
                return null;
            }
            translated = translated.field(same.name());
            if (field.isContainer() && segments.hasNext()) {
                Key key = field.key().parse(segments.next());
                if (key == null) {
                    return null;
                }
                translated = translated.with(same.key().format(key));
            }
            source = field.type();
            target = same.type();
        }
        return translated;
    }

    /** Gives the fields in a path or a pattern the names of another schema, up to a field that one of the two lacks, or a wildcard for one. */
    public static void rename(List<String> segments, NodeType from, NodeType to) {
        NodeType own = from;
        NodeType other = to;
        for (int i = 0; i < segments.size() && !segments.get(Math.max(0, i - 1)).equals(PathPattern.ANY); i++) {
            ChildField field = own.child(segments.get(i));
            ChildField there = field == null ? null : other.child(field.number());
            if (field == null || there == null) {
                return;
            }
            segments.set(i, there.name());
            i += field.isContainer() ? 1 : 0;
            own = field.type();
            other = there.type();
        }
    }
}
