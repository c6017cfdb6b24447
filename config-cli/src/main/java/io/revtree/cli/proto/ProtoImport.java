package io.revtree.cli.proto;

import java.util.List;

/**
 * An import in a .proto file.
 *
 * @param name the name between the quotes
 * @param line the number of the line
 * @param from where the name begins in the text
 * @param to where it ends
 */
record ProtoImport(String name, int line, int from, int to) {

    /** Returns whether the compiler takes such a name: a relative path with slashes, without dots for folders. */
    boolean isValid() {
        return !name.isEmpty()
                && name.indexOf('\\') < 0
                && name.indexOf('\0') < 0
                && List.of(name.split("/", -1)).stream()
                        .noneMatch(part -> part.isEmpty() || part.equals(".") || part.equals(".."));
    }
}
