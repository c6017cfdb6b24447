package io.revtree.internal.check.gate;

import com.google.protobuf.ByteString;
import io.revtree.SecretException;
import io.revtree.internal.proto.evolution.LackedFields;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The check that a program stores no plain value in a field that only its own schema marks as a secret. An ordinary commit cannot bring the
 * mark, since other programs may need the values. Those that the changed nodes had already pass, so that such nodes can be edited and moved.
 * The cost follows the change.
 */
public final class UnsealedFieldCheck {

    private record Value(String field, Object content) {}

    private UnsealedFieldCheck() {}

    /**
     * Checks the change between two hashed trees with the program's types.
     *
     * @throws SecretException if it brings a value into one of the fields
     */
    public static void refuseValues(LackedFields unsealed, Tree before, Tree after) {
        Set<Value> stored = new HashSet<>();
        Map<Value, LazyPath> written = new LinkedHashMap<>();
        new NodeWalk(after.context().rootType(), type -> true).between(before, after, pair -> {
            if (!pair.keepsOwn()) {
                forEachValue(unsealed, pair.before(), stored::add);
                forEachValue(unsealed, pair.after(), value -> written.putIfAbsent(value, pair.place()));
            }
        });
        written.forEach((value, place) -> {
            if (!stored.contains(value)) {
                throw new SecretException(
                        place.toString(),
                        "the program marks " + value.field
                                + " as a secret, but the tree would store it in plain text; call upgradeSchema once,"
                                + " which seals the field for all programs, or remove the mark");
            }
        });
    }

    private static void forEachValue(LackedFields fields, @Nullable Node node, Consumer<Value> action) {
        if (node != null) {
            fields.valuesIn(node.type().fullName(), ByteString.copyFrom(node.own()))
                    .forEach((field, values) -> {
                        for (Object held : values) {
                            (held instanceof List<?> elements ? elements : List.of(held))
                                    .forEach(content -> action.accept(new Value(field, content)));
                        }
                    });
        }
    }
}
