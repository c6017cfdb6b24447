package io.revtree.cli.read;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.FoundNode;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.service.NodeReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The plain secrets that one command has read. Heirs have the sealed texts of their layers, so one request and one decryption serve all of
 * them. Not thread-safe.
 */
final class SharedSecrets {
    private final NodeReader revealing;
    private final Map<Map.Entry<FieldDescriptor, Object>, Object> plainValues = new HashMap<>();

    SharedSecrets(NodeReader revealing) {
        this.revealing = revealing;
    }

    /** Returns a node with plain secrets. It is read again only if it has a sealed value that no earlier node had. */
    Message revealed(FoundNode node) {
        List<Map.Entry<FieldDescriptor, Object>> sealed = node.message().getAllFields().entrySet().stream()
                .filter(field -> hasSealedText(field.getValue()))
                .map(Map.Entry::copyOf)
                .toList();
        if (!plainValues.keySet().containsAll(sealed)) {
            Message plain = revealing.get(node.path(), 0);
            sealed.forEach(field -> plainValues.put(field, plain.getField(field.getKey())));
            return plain;
        }
        Message.Builder plain = node.message().toBuilder();
        sealed.forEach(field -> plain.setField(field.getKey(), plainValues.get(field)));
        return plain.buildPartial();
    }

    private static boolean hasSealedText(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().anyMatch(SharedSecrets::hasSealedText);
        }
        if (value instanceof Message message) {
            return hasSealedText(message.toByteString());
        }
        return value instanceof ByteString bytes
                ? bytes.toString(StandardCharsets.ISO_8859_1).contains(SealedText.PREFIX)
                : value instanceof String text && SealedText.isSealed(text);
    }
}
