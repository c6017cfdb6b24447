package io.revtree.internal.proto.json;

/**
 * The differences of a text from protobuf's JSON mapping.
 *
 * @param isWhole whether to write null for a required field that is unset, and to obey {@code revtree.plain_spelling}, outside of an Any
 * @param isNative whether integers are numbers, and fields without presence are always there
 * @param isFile whether the outermost message has its {@link FileForm}
 * @param levels the levels of children that the message was read with, or -1 for all. A container below them is not known to be empty
 */
record JsonForm(boolean isWhole, boolean isNative, boolean isFile, int levels) {
    static final JsonForm STANDARD = new JsonForm(false, false, false, -1);

    JsonForm whole(boolean whole) {
        return new JsonForm(whole && !isNative, isNative, isFile, levels);
    }

    JsonForm file(boolean file) {
        return new JsonForm(isWhole, isNative, file, levels);
    }
}
