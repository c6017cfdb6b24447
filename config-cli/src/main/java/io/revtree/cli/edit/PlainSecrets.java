package io.revtree.cli.edit;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.Schema;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ShortSecrets;
import io.revtree.service.text.Format;
import io.revtree.service.value.NodeValues;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The test whether the text of a node can have a secret that is not sealed. A text that cannot be read may have one anywhere.
 *
 * @param schema a schema with secrets
 * @param type the type of the node
 * @param format the syntax of the text
 */
record PlainSecrets(Schema schema, Descriptor type, Format format) implements Predicate<String> {

    @Override
    public boolean test(String text) {
        try {
            Message node = new JsonCodec(schema.root(), schema.anyTypes()).read(format.source(text), type);
            return hasPlain(NodeValues.of(schema, node));
        } catch (InvalidJsonException e) {
            return true;
        }
    }

    private static boolean hasPlain(NestedValue node) {
        List<NestedValue> leaves = new ArrayList<>();
        node.forEachLeaf(leaves::add);
        return leaves.stream()
                .filter(NestedValue::isSecretText)
                .map(NestedValue::text)
                .anyMatch(text -> !text.isEmpty() && !ShortSecrets.isSealed(text));
    }
}
