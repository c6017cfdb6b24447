package io.revtree.internal.proto.rewrite;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.SealedText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The conversion of a field to a type of another shape: the old type writes the value as a file has it, and the new type reads that. As with
 * a {@link ValueSpelling}, the value fits only if the new type writes the same again. Thread-safe.
 */
final class JsonConversion {
    /** The members for bytes without a type, which free JSON would take for data. */
    private static final Pattern OPAQUE = Pattern.compile("\"@(unknown|base64)\":");

    private static final Pattern SEALED = Pattern.compile(SealedText.PREFIX);

    private final Descriptor from;
    private final Descriptor to;
    private final JsonCodec codec;

    /** @param types the result of {@link JsonStepTypes#of} */
    JsonConversion(ByteString types) {
        List<Descriptor> messages = JsonStepTypes.link(types);
        this.from = messages.get(0);
        this.to = messages.get(1);
        this.codec = new JsonCodec(from);
    }

    /** Adds the new values for all values of a field to a list. Returns the problem, which quotes no value; null for none. */
    @Nullable
    String convert(List<WireValue> old, List<WireValue> values) {
        ByteString before = WireValue.messageOf(new TreeMap<>(Map.of(1, old)));
        try {
            String json = codec.whole(DynamicMessage.parseFrom(from, before));
            if (OPAQUE.matcher(json).find()) {
                return "has unknown fields or an Any, which the new type cannot hold; set the value without them first";
            }
            Message converted = codec.read(json, to);
            ByteString after = converted.toByteString();
            if (!JsonSource.ofJson(codec.whole(converted))
                            .parse()
                            .equals(JsonSource.ofJson(json).parse())
                    || sealedTexts(before) != sealedTexts(after)) {
                return "would have another value in the new type; change the value first";
            }
            values.addAll(WireValue.fieldsOf(after).getOrDefault(1, List.of()));
            return null;
        } catch (InvalidJsonException e) {
            return "does not fit the new type: " + e.unquoted().problem();
        } catch (InvalidProtocolBufferException e) {
            return "has bytes that are not of its type; set the field anew first";
        }
    }

    /** Counts the sealed texts. One in a bytes field would be lost in base64. */
    private static long sealedTexts(ByteString encoded) {
        return SEALED.matcher(encoded.toString(StandardCharsets.ISO_8859_1))
                .results()
                .count();
    }
}
