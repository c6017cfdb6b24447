package io.revtree.cli.completion;

import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.FieldPath;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.TreeState;
import io.revtree.service.value.NodeValues;
import java.util.List;
import java.util.stream.Stream;

/** Finds the field paths in a node that begin with what the user has typed. */
final class FieldCompletion {

    /** Most paths that a shell shows quickly. */
    private static final int PATHS_MAX = 1_000;

    private FieldCompletion() {}

    /**
     * Returns the paths with one step completed. If there is only one, those that can follow it are added, so that the shell adds no
     * space behind it.
     *
     * @param isAssigned whether {@code =} follows the path
     */
    static List<String> of(TreeState state, String node, String typed, boolean isAssigned) {
        List<NestedValue> found = matching(NodeValues.of(state.schema(), state.get(node, 0)), typed);
        Stream<String> paths = found.stream().map(FieldCompletion::text);
        if (found.size() == 1) {
            Stream<String> assigned = isAssigned ? Stream.of(text(found.get(0)) + "=") : Stream.empty();
            paths = Stream.of(paths, assigned, parts(found.get(0)).map(FieldCompletion::text))
                    .flatMap(each -> each);
        }
        return paths.limit(PATHS_MAX).toList();
    }

    private static List<NestedValue> matching(NestedValue whole, String typed) {
        return parts(whole)
                .filter(part -> typed.startsWith(text(part) + ".") || typed.startsWith(text(part) + "["))
                .findFirst()
                .map(part -> matching(part, typed))
                .orElseGet(() -> parts(whole)
                        .filter(part -> text(part).startsWith(typed))
                        .toList());
    }

    /** Returns the parts of a value; for a message, also the fields that are unset. */
    private static Stream<NestedValue> parts(NestedValue whole) {
        Descriptor type = whole.messageType();
        if (type == null || !JsonCodec.hasFieldsAsMembers(type)) {
            return whole.parts().stream();
        }
        return type.getFields().stream()
                .map(field -> whole.at(FieldPath.NODE.with(new FieldPath.Name(field.getName()))))
                .filter(part -> !part.holdsChildren());
    }

    private static String text(NestedValue value) {
        return value.path().toString();
    }
}
