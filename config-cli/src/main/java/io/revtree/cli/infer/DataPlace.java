package io.revtree.cli.infer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A place in the documents.
 *
 * @param path the place for people, such as {@code /devices/* users[*].password}
 * @param names the names from the container down to here, in snake case; in the singular for the items of a collection
 * @param separator the text between the path and the name of a member
 */
record DataPlace(String path, List<String> names, String separator) {
    /** Returns the place of a child of the root, or of all children of its container. */
    static DataPlace ofNodes(String field, boolean isContainer) {
        return new DataPlace(
                "/" + field + (isContainer ? "/*" : ""),
                List.of(isContainer ? InferredNames.singular(field) : field),
                " ");
    }

    DataPlace member(String name) {
        return new DataPlace(
                path + separator + name,
                Stream.concat(names.stream(), Stream.of(InferredNames.snake(name)))
                        .toList(),
                ".");
    }

    /** Returns the place of the elements of a list, or of the values of a map. */
    DataPlace item() {
        List<String> singular = new ArrayList<>(names);
        singular.set(names.size() - 1, InferredNames.singular(name()));
        return new DataPlace(path + "[*]", singular, ".");
    }

    String name() {
        return names.get(names.size() - 1);
    }
}
