package io.revtree.cli.edit;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.Schema;
import io.revtree.SealedText;
import io.revtree.cli.format.Format;
import io.revtree.json.InvalidJsonException;
import io.revtree.json.JsonCodec;
import io.revtree.service.value.NodeValues;
import io.revtree.value.NestedValue;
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

    private static boolean hasPlain(NestedValue value) {
        return value.parts().isEmpty()
                ? value.isSecret() && isPlain(value)
                : value.parts().stream().anyMatch(PlainSecrets::hasPlain);
    }

    private static boolean isPlain(NestedValue leaf) {
        if (leaf.value() instanceof ByteString bytes) {
            return !bytes.isEmpty() && !SealedText.isSealed(bytes);
        }
        // A wrapper and a value of free JSON are messages.
        boolean isText = leaf.value() instanceof String
                || (leaf.value() instanceof Message && leaf.json().startsWith("\""));
        return isText && !leaf.text().isEmpty() && !SealedText.isSealed(leaf.text());
    }
}
