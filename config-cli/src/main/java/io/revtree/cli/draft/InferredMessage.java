package io.revtree.cli.draft;

import com.google.protobuf.DescriptorProtos.FieldOptions;
import io.revtree.service.shape.DataPlace;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message of an inferred schema. It gets its name once all places that share it are known. */
public final class InferredMessage {
    public final List<InferredField> fields;
    public final List<DataPlace> places = new ArrayList<>();

    /** A field; its JSON name is null if the default one will do. */
    public record InferredField(
            InferredType type, String name, @Nullable String jsonName, FieldOptions options) {}

    public InferredMessage(List<InferredField> fields) {
        this.fields = fields;
    }
}
