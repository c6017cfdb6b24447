package io.revtree.internal.proto.json;

import com.google.protobuf.AbstractMessage;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message that is parsed when a field is first read, and that keeps its bytes. The elements of a long list in an Any are compared by
 * their bytes, and parsing all of them would take most of the time of a difference. Thread-safe.
 */
final class LazyMessage extends AbstractMessage {

    /** A message below this size is parsed whole. */
    private static final int LAZY_BYTES_MIN = 4096;

    /** Less than the limit of protobuf's parser. */
    private static final int DEPTH_MAX = 90;

    private final Descriptor type;
    private final ByteString bytes;
    private volatile @Nullable Message parsed;

    private LazyMessage(Descriptor type, ByteString bytes) {
        this.type = type;
        this.bytes = bytes;
    }

    /** Returns a message that equals the {@link DynamicMessage} of the bytes. The sub-messages of a large one are lazy. */
    static Message parse(Descriptor type, ByteString bytes) throws InvalidProtocolBufferException {
        return bytes.size() >= LAZY_BYTES_MIN && isSureToParse(type, bytes)
                ? new LazyMessage(type, bytes)
                : DynamicMessage.newBuilder(type).mergeFrom(bytes).buildPartial();
    }

    private static boolean isSureToParse(Descriptor type, ByteString bytes) {
        try {
            return isSureToParse(type, bytes.newCodedInput(), 0);
        } catch (IOException e) {
            return false;
        }
    }

    /** Reads a message without building it. Groups and very deep messages are left to the parser. */
    private static boolean isSureToParse(Descriptor type, CodedInputStream in, int depth) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int wireType = WireFormat.getTagWireType(tag);
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (wireType == WireFormat.WIRETYPE_START_GROUP
                    || wireType == WireFormat.WIRETYPE_END_GROUP
                    || depth == DEPTH_MAX) {
                return false;
            }
            if (field == null || wireType != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                in.skipField(tag);
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                int outer = in.pushLimit(in.readRawVarint32());
                if (!isSureToParse(field.getMessageType(), in, depth + 1) || in.getBytesUntilLimit() != 0) {
                    return false;
                }
                in.popLimit(outer);
            } else if (field.isPackable()) {
                int outer = in.pushLimit(in.readRawVarint32());
                while (in.getBytesUntilLimit() > 0) {
                    in.skipField((tag & ~7) | field.getLiteType().getWireType());
                }
                in.popLimit(outer);
            } else if (field.needsUtf8Check()) {
                String _ = in.readStringRequireUtf8();
            } else {
                in.skipField(tag);
            }
        }
        return true;
    }

    private Message parsed() {
        Message message = parsed;
        if (message == null) {
            try {
                message = bytes.size() < LAZY_BYTES_MIN
                        ? DynamicMessage.newBuilder(type).mergeFrom(bytes).buildPartial()
                        : withLazyParts();
            } catch (IOException e) {
                throw new IllegalStateException("a message that was read before cannot be parsed", e);
            }
            parsed = message;
        }
        return message;
    }

    /** Parses the fields in their order, so that a later one replaces or extends an earlier one as it does in the parser. */
    private Message withLazyParts() throws IOException {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        CodedInputStream in = bytes.newCodedInput();
        int taken = 0;
        while (!in.isAtEnd()) {
            int start = in.getTotalBytesRead();
            int tag = in.readTag();
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (field == null
                    || field.getType() != FieldDescriptor.Type.MESSAGE
                    || field.isMapField()
                    || WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                in.skipField(tag);
                continue;
            }
            if (start > taken) {
                message.mergeFrom(bytes.substring(taken, start));
            }
            int length = in.readRawVarint32();
            in.skipRawBytes(length);
            taken = in.getTotalBytesRead();
            ByteString part = bytes.substring(taken - length, taken);
            if (field.isRepeated()) {
                message.addRepeatedField(field, new LazyMessage(field.getMessageType(), part));
            } else {
                ByteString earlier =
                        message.hasField(field) ? ((Message) message.getField(field)).toByteString() : ByteString.EMPTY;
                message.setField(field, new LazyMessage(field.getMessageType(), earlier.concat(part)));
            }
        }
        return message.mergeFrom(bytes.substring(taken)).buildPartial();
    }

    @Override
    public ByteString toByteString() {
        return bytes;
    }

    @Override
    public void writeTo(CodedOutputStream out) throws IOException {
        out.writeRawBytes(bytes);
    }

    @Override
    public int getSerializedSize() {
        return bytes.size();
    }

    @Override
    public Descriptor getDescriptorForType() {
        return type;
    }

    @Override
    public DynamicMessage getDefaultInstanceForType() {
        return DynamicMessage.getDefaultInstance(type);
    }

    @Override
    public Parser<DynamicMessage> getParserForType() {
        return getDefaultInstanceForType().getParserForType();
    }

    @Override
    public Message.Builder newBuilderForType() {
        return DynamicMessage.newBuilder(type);
    }

    @Override
    public Message.Builder toBuilder() {
        return parsed().toBuilder();
    }

    @Override
    public Map<FieldDescriptor, Object> getAllFields() {
        return parsed().getAllFields();
    }

    @Override
    public boolean hasOneof(OneofDescriptor oneof) {
        return parsed().hasOneof(oneof);
    }

    @Override
    public FieldDescriptor getOneofFieldDescriptor(OneofDescriptor oneof) {
        return parsed().getOneofFieldDescriptor(oneof);
    }

    @Override
    public boolean hasField(FieldDescriptor field) {
        return parsed().hasField(field);
    }

    @Override
    public Object getField(FieldDescriptor field) {
        return parsed().getField(field);
    }

    @Override
    public int getRepeatedFieldCount(FieldDescriptor field) {
        return parsed().getRepeatedFieldCount(field);
    }

    @Override
    public Object getRepeatedField(FieldDescriptor field, int index) {
        return parsed().getRepeatedField(field, index);
    }

    @Override
    public UnknownFieldSet getUnknownFields() {
        return parsed().getUnknownFields();
    }
}
