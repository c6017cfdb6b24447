package io.revtree.service.shape;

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
public record DataPlace(String path, List<String> names, String separator) {
    /** Returns the place of a child field, or of all children of its container. The path has no leading slash. */
    public static DataPlace ofNodes(String path, boolean isContainer) {
        String field = InferredNames.snake(path.substring(path.lastIndexOf('/') + 1));
        return new DataPlace(
                "/" + path + (isContainer ? "/*" : ""),
                List.of(isContainer ? InferredNames.singular(field) : field),
                " ");
    }

    public DataPlace member(String name) {
        return new DataPlace(
                path + separator + name,
                Stream.concat(names.stream(), Stream.of(InferredNames.snake(name)))
                        .toList(),
                ".");
    }

    /** Returns the place of the elements of a list, or of the values of a map. */
    public DataPlace item() {
        List<String> singular = new ArrayList<>(names);
        singular.set(names.size() - 1, InferredNames.singular(name()));
        return new DataPlace(path + "[*]", singular, ".");
    }

    /** Returns whether a {@link #path} leads to a member of this place, at any depth. */
    public boolean hasMemberAt(String memberPath) {
        return memberPath.startsWith(path + separator);
    }

    public String name() {
        return names.get(names.size() - 1);
    }
}
