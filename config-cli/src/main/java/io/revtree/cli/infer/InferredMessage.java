package io.revtree.cli.infer;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message of an inferred schema. It gets its name once all places that share it are known. */
final class InferredMessage {
    final List<InferredField> fields;
    final List<DataPlace> places = new ArrayList<>();

    /**
     * The type of a field.
     *
     * @param text the type with its label, in which {@code %s} stands for the name of the message
     * @param message the inferred message that the type is or contains
     * @param isSecret whether the field needs the mark of a secret
     */
    record InferredType(String text, @Nullable InferredMessage message, boolean isSecret) {
        InferredType within(String before, String after) {
            return new InferredType(before + text + after, message, isSecret);
        }
    }

    /** A field, with its options as .proto text. */
    record InferredField(InferredType type, String name, List<String> options) {}

    InferredMessage(List<InferredField> fields) {
        this.fields = fields;
    }
}
