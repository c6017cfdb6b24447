package io.revtree.internal.tree.prolly;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The smallest possible node: a few bytes, which are stored inside the chunk, or more, which are an object of their
 * own. Bytes that begin with 0xff count as damaged.
 */
final class TestValue implements LeafValue<TestValue> {

    private final byte[] body;

    TestValue(byte[] body) {
        this.body = body;
    }

    /** Returns bytes of this length that differ for each number. */
    static TestValue of(int number, int length) {
        byte[] body = new byte[length];
        for (int i = 0; i < length; i++) {
            body[i] = (byte) ((number >>> (8 * (i % 4)) & 0x7f) + i / 4 & 0x7f);
        }
        return new TestValue(body);
    }

    byte[] body() {
        return body;
    }

    @Override
    public byte @Nullable [] insideBody() {
        return body.length <= INSIDE_BYTES_MAX ? body : null;
    }

    StoredObject object() {
        return StoredObject.encode(ObjectKind.NODE, List.of(), body);
    }

    @Override
    public BlobId linkId() {
        return object().id();
    }

    @Override
    public void collectNew(@Nullable TestValue beside, ObjectBatch batch) {
        object().addTo(batch);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof TestValue other && Arrays.equals(body, other.body);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(body);
    }

    @Override
    public String toString() {
        return "sample of " + body.length + " bytes, " + hashCode();
    }

    /** Creates a codec for one test. The cache separates objects by their codec. */
    static final class Codec implements ValueDecoder<TestValue> {

        @Override
        public TestValue decodeInside(byte[] bytes, int from, int to) {
            return sound(Arrays.copyOfRange(bytes, from, to));
        }

        @Override
        public int insideHeapBytes(int bodyLength) {
            return 40 + bodyLength;
        }

        @Override
        public ObjectKind kind() {
            return ObjectKind.NODE;
        }

        @Override
        public TestValue decode(StoredObject object) {
            return sound(Arrays.copyOfRange(object.body(), object.bodyFrom(), object.bodyTo()));
        }

        @Override
        public long heapBytes(TestValue value) {
            return insideHeapBytes(value.body.length);
        }

        private static TestValue sound(byte[] body) {
            if (body.length > 0 && body[0] == -1) {
                throw new CorruptObjectException("a sample begins with 0xff");
            }
            return new TestValue(body);
        }
    }
}
