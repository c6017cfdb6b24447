package io.revtree.service;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import java.util.List;

/**
 * A path according to a schema.
 *
 * @param path the path in its canonical spelling
 * @param type the type of the node, or of each child if the path names a container
 * @param isContainer whether the path names a container
 */
public record TypedPath(ConfigPath path, Descriptor type, boolean isContainer) {

    /** Returns whether the root type of another version of the schema has this place under the same names. */
    public boolean isIn(Descriptor root) {
        Descriptor owner = root;
        List<String> segments = path.segments();
        for (int i = 0; i < segments.size(); i++) {
            FieldDescriptor field = owner.findFieldByName(segments.get(i));
            if (field == null || field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                return false;
            }
            owner = field.getMessageType();
            i += field.isRepeated() ? 1 : 0;
        }
        return true;
    }

    /** Returns the place of a canonical path below a root of the given type. */
    public static TypedPath of(Descriptor root, ConfigPath path) {
        Descriptor type = root;
        boolean isContainer = false;
        for (String segment : path.segments()) {
            if (isContainer) {
                isContainer = false;
            } else {
                FieldDescriptor field = type.findFieldByName(segment);
                type = field.getMessageType();
                isContainer = field.isRepeated();
            }
        }
        return new TypedPath(path, type, isContainer);
    }
}
