package io.revtree.service;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;

/**
 * A path according to a schema.
 *
 * @param path the path in its canonical spelling
 * @param type the type of the node, or of each child if the path names a container
 * @param isContainer whether the path names a container
 */
public record Place(ConfigPath path, Descriptor type, boolean isContainer) {

    /** Returns the place of a canonical path below a root of the given type. */
    public static Place of(Descriptor root, ConfigPath path) {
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
        return new Place(path, type, isContainer);
    }
}
