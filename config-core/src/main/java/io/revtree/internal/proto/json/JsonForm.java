package io.revtree.internal.proto.json;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.function.Predicate;

/**
 * The differences of a text from protobuf's JSON mapping.
 *
 * @param reader the kind of program for which the text is meant
 * @param isWhole whether to write null for a required field that is unset, and to obey {@code revtree.plain_spelling}, outside of an Any
 * @param isFile whether the outermost message has its {@link FileForm}
 * @param levels the levels of children that the message was read with, or -1 for all. A container below them is not known to be empty
 * @param holdsChildren tells the fields of a node that lead one level down
 */
record JsonForm(Reader reader, boolean isWhole, boolean isFile, int levels, Predicate<FieldDescriptor> holdsChildren) {

    static final JsonForm STANDARD = new JsonForm(Reader.PROTOBUF, false, false, -1, field -> false);
    static final JsonForm FOLDER = new JsonForm(Reader.BOTH, true, true, -1, field -> false);

    enum Reader {
        PROTOBUF,
        /** A program that knows nothing of protobuf. Integers are numbers, and fields without presence are always there. */
        NATIVE,
        /** A file of a folder has the spelling of its own program, and all that a plan needs to read the same node from it. */
        BOTH
    }

    boolean isNative() {
        return reader == Reader.NATIVE;
    }

    /** Returns whether the {@link NonStringLiterals} of the original files stay without quotes. */
    boolean keepsLiterals() {
        return reader != Reader.PROTOBUF;
    }

    JsonForm whole(boolean whole) {
        return new JsonForm(reader, reader == Reader.PROTOBUF ? whole : isWhole, isFile, levels, holdsChildren);
    }

    JsonForm file(boolean file) {
        return new JsonForm(reader, isWhole, file, levels, holdsChildren);
    }
}
