package io.revtree.cli.draft;

import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.folder.TopNames;
import io.revtree.service.shape.InferredNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The lookup of the child fields that take the input, in a schema that may lack the last of them. */
public record ChildPaths(Schema schema) {
    /** Returns a path as the name of its field: without the leading slash, and with {@code *} for keys. */
    public String nameOf(String path) {
        List<String> segments = new ArrayList<>(ConfigPath.parse(path).segments());
        PathDeclaration at = root();
        for (int i = 0; i < segments.size(); i++) {
            PathDeclaration child = at.child(segments.get(i));
            if (child == null) {
                if (i + 1 < segments.size()) {
                    throw new CommandFault(path + ": the schema has no child field " + segments.get(i)
                            + ", and only the end of a path can be new; import that field first");
                }
                break;
            }
            if (child.isContainer() && ++i < segments.size()) {
                segments.set(i, "*");
            }
            at = child;
        }
        return String.join("/", segments).replaceFirst("/\\*$", "");
    }

    /** Returns the child field of the root that has a name in any spelling, or else the name for a new one. */
    public String rootField(String name) {
        return Objects.requireNonNullElseGet(TopNames.field(schema, name), () -> InferredNames.snake(name));
    }

    /** Returns the declaration of a name; null if it is new. */
    public @Nullable PathDeclaration find(String name) {
        return name.isEmpty() ? root() : parent(name).child(field(name));
    }

    /** Returns the declaration of the nodes that have, or get, the field of a name. */
    public PathDeclaration parent(String name) {
        return PathDeclaration.of(
                schema,
                ConfigPath.parse("/"
                        + name.substring(0, Math.max(0, name.lastIndexOf('/'))).replace("*", "0")));
    }

    public static String field(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    public PathDeclaration root() {
        return PathDeclaration.of(schema, ConfigPath.parse("/"));
    }
}
