package io.revtree.internal.proto.descriptor;

import io.revtree.internal.fault.InvalidSchemaException;
import java.util.Collection;
import java.util.stream.Collectors;

/** Formatter for the problems of a schema: all of them in one exception, on one line. */
public final class SchemaProblems {

    private static final int NAMES_MAX = 12;

    private SchemaProblems() {}

    public static void refuse(Collection<String> problems) {
        if (!problems.isEmpty()) {
            throw new InvalidSchemaException(String.join("; ", problems));
        }
    }

    /** Returns the first names, and how many more there are. */
    public static String firstOf(Collection<String> names) {
        String some = names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "));
        return names.size() <= NAMES_MAX ? some : "%s and %s more".formatted(some, names.size() - NAMES_MAX);
    }
}
