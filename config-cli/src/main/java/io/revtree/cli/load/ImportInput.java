package io.revtree.cli.load;

import io.revtree.Violation;
import io.revtree.cli.infer.ExtendedSchema;
import io.revtree.cli.infer.SchemaExtender;
import io.revtree.service.Outcome;
import io.revtree.service.value.SourceLocation;
import io.revtree.service.value.SourceMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The input of an import, which becomes one commit. */
interface ImportInput {

    /** The way on for an input with fields that the schema lacks. */
    String EXTEND_ADVICE = "revtree import --extend adds new fields to the schema";

    /** Returns the schema that the input needs at a path. */
    ExtendedSchema schema(SchemaExtender extender, String path);

    /** Writes the input to a path. It can be called again, for another schema. */
    Outcome put(String path, ImportTarget tree);

    /** Returns where the input has the value of a violation of the last {@link #put}; null if it does not have the node. */
    @Nullable
    SourceLocation locate(Violation violation);

    /** Returns the JSON or YAML texts of the last write. */
    default Stream<SourceMap> sources() {
        return Stream.empty();
    }
}
