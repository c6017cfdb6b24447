package io.revtree.internal.proto.rewrite;

import com.google.protobuf.ByteString;
import io.revtree.internal.proto.rewrite.MigrationProtos.Holder;
import io.revtree.internal.proto.rewrite.MigrationProtos.Rewrite;
import io.revtree.internal.proto.rewrite.MigrationProtos.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Converts the messages at one place of a tree by the rewrites of some migrations, one after the other. Immutable. */
public final class Rewriter {

    /**
     * The value of a field that a step has met. A list is one value.
     *
     * @param field the full name in the old schema
     * @param path the old names of the fields that lead to it, with dots, and without positions and keys
     * @param newPath the same path with the place that the step gives the value
     * @param old empty for an unset field, which is met only if the step maps a value to the default
     * @param problem why it was left out, with the remedy; null if it was converted
     */
    public record Value(
            String field,
            String path,
            String newPath,
            List<WireValue> old,
            @Nullable String problem) {

        /** Returns whether the value is or was in the field of its node at which a field path begins. An empty one is the whole node. */
        public boolean isNear(String fieldPath) {
            String first = firstName(fieldPath);
            return first.isEmpty() || first.equals(firstName(path)) || first.equals(firstName(newPath));
        }

        private static String firstName(String path) {
            return path.split("[.\\[]", 2)[0];
        }
    }

    private record Stage(Rewrite rewrite, Map<ByteString, JsonConversion> conversions, Type type) {}

    private final List<Stage> stages;

    private Rewriter(List<Stage> stages) {
        this.stages = stages;
    }

    /** Returns the rewriter of the root. */
    public static Rewriter of(List<Rewrite> rewrites) {
        return new Rewriter(rewrites.stream()
                .map(rewrite -> new Stage(rewrite, new ConcurrentHashMap<>(), rewrite.getTypes(0)))
                .filter(stage -> !stage.type.equals(Type.getDefaultInstance()))
                .toList());
    }

    /** Returns whether no message at or below this place changes. */
    public boolean isEmpty() {
        return stages.isEmpty();
    }

    /** Returns the rewriter for the nodes of a child field, which has one number in all versions. */
    public Rewriter below(int number) {
        List<Stage> below = new ArrayList<>(stages.size());
        for (Stage stage : stages) {
            for (Holder holder : stage.type.getHoldersList()) {
                if (holder.getNumber() == number) {
                    below.add(new Stage(stage.rewrite, stage.conversions, stage.rewrite.getTypes(holder.getType())));
                }
            }
        }
        return new Rewriter(below);
    }

    /** Returns a converted message; the given array if it stays as it is. The entries of maps may be out of order. */
    public byte[] convert(byte[] message, Consumer<Value> met) {
        if (stages.isEmpty()) {
            return message;
        }
        ByteString given = ByteString.copyFrom(message);
        ByteString converted = given;
        for (Stage stage : stages) {
            converted = new RewritePass(stage.rewrite, stage.conversions, met).message(stage.type, converted, "", 0);
        }
        return converted.equals(given) ? message : converted.toByteArray();
    }
}
