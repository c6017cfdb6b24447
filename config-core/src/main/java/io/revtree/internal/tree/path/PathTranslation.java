package io.revtree.internal.tree.path;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import java.util.Iterator;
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
}
