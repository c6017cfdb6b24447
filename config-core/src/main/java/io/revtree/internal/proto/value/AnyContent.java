package io.revtree.internal.proto.value;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.internal.proto.json.JsonCodec;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The content of an Any whose type has a JSON form of its own, such as a Struct: one member named {@code value}, as in JSON. */
final class AnyContent extends Parts {

    private static final String MEMBER = "value";

    private final Message content;
    private final String typeUrl;
    private final Function<Message, Object> pack;

    private AnyContent(NestedValue whole, Message content, String typeUrl, Function<Message, Object> pack) {
        super(whole);
        this.content = content;
        this.typeUrl = typeUrl;
        this.pack = pack;
    }

    /** Returns the parts of any Any: the fields of an ordinary message, or else the content as one member. Null if it cannot be unpacked. */
    static @Nullable Parts of(NestedValue whole, Message any) {
        FieldDescriptor bytes = any.getDescriptorForType().findFieldByName("value");
        String url = (String) any.getField(any.getDescriptorForType().findFieldByName("type_url"));
        Message content = whole.types
                .codec()
                .unpack(whole.types.root().descriptor(), url, (ByteString) any.getField(bytes), whole.anyDepth);
        if (content == null) {
            return null;
        }
        Function<Message, Object> pack = changed -> {
            ByteString packed = changed.toByteString();
            if (whole.types.codec().unpack(whole.types.root().descriptor(), url, packed, whole.anyDepth) == null) {
                throw whole.refusal(NestedValue.TOO_DEEP);
            }
            return withField(any, bytes, packed);
        };
        return JsonCodec.hasFieldsAsMembers(content.getDescriptorForType())
                ? new MessageFields(whole, content, Math.max(1, whole.anyDepth), url, pack)
                : new AnyContent(whole, content, url, pack);
    }

    @Override
    List<NestedValue> find() {
        return List.of(new NestedValue(this, MEMBER, null, content));
    }

    @Override
    NestedValue take(Deque<FieldPath.Step> steps) {
        if (!member(steps.pop(), MEMBER).equals(MEMBER)) {
            throw whole.refusal("has its " + content.getDescriptorForType().getFullName()
                    + " in the member \"value\"; continue the path with .value");
        }
        return all().get(0);
    }

    @Override
    FieldPath.Step step(Object key) {
        return new FieldPath.Name(MEMBER);
    }

    @Override
    Object with(Object key, @Nullable Object part) {
        Descriptor type = content.getDescriptorForType();
        return pack.apply(part == null ? DynamicMessage.getDefaultInstance(type) : (Message) part);
    }

    @Override
    String form() {
        return "any " + typeUrl;
    }

    @Override
    int anyDepthOfParts() {
        return Math.max(1, whole.anyDepth) + 1;
    }
}
