package io.revtree.internal.proto.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import org.junit.jupiter.api.Tag;

/** Stored schemas of arbitrary bytes. */
@Tag("ci")
class SchemaFuzzTest {

    @FuzzTest
    void aSchemaIsReadAsItWasWritten(byte[] body) {
        TreeSchema schema;
        try {
            schema = TreeSchema.ofStored(body);
        } catch (CorruptObjectException | UnreadableTreeException e) {
            return;
        }
        TreeSchema again = TreeSchema.ofStored(schema.storedBody());
        assertThat(again.storedBody()).isEqualTo(schema.storedBody());
        assertThat(TreeSchema.differences(schema, again)).isEmpty();
    }
}
