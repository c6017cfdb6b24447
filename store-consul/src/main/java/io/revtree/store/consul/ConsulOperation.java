package io.revtree.store.consul;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import okio.Buffer;
import org.jspecify.annotations.Nullable;

/** One operation of a Consul transaction, in the JSON of Consul's HTTP API. */
final class ConsulOperation {

    private static final String TAIL = "}}";

    private final String head; // in ASCII: Keys needs no escapes
    private final byte @Nullable [] value;

    private ConsulOperation(String head, byte @Nullable [] value) {
        this.head = head;
        this.value = value;
    }

    /** Writes a value with flags. New flags make this a write even if the value is the same. */
    static ConsulOperation set(String key, long flags, byte[] value) {
        return new ConsulOperation(head("set", key) + ",\"Flags\":" + flags, value);
    }

    /** Writes a value if the last write of the key has this index; 0 stands for an absent key. */
    static ConsulOperation cas(String key, long index, byte[] value) {
        return new ConsulOperation(indexed("cas", key, index), value);
    }

    /** Deletes a key if its last write has this index, or if it is absent. */
    static ConsulOperation deleteCas(String key, long index) {
        return new ConsulOperation(indexed("delete-cas", key, index), null);
    }

    /** Makes the transaction fail unless the last write of the key has this index. */
    static ConsulOperation checkIndex(String key, long index) {
        return new ConsulOperation(indexed("check-index", key, index), null);
    }

    /** Makes the transaction fail if the key exists. */
    static ConsulOperation checkNotExists(String key) {
        return new ConsulOperation(head("check-not-exists", key), null);
    }

    /** Reads all keys with this prefix. Unlike a plain read, it does not fail if there is none. */
    static ConsulOperation getTree(String key) {
        return new ConsulOperation(head("get-tree", key), null);
    }

    /** Returns the length of the JSON, with a comma. */
    int bytes() {
        int valueBytes = value == null ? 0 : ",\"Value\":\"\"".length() + (value.length + 2) / 3 * 4;
        return head.length() + valueBytes + TAIL.length() + 1;
    }

    /** Writes the JSON. Consul takes namespace and partition from each operation, not from the query. */
    void writeTo(Buffer json, ConsulUrl.Location place) {
        json.writeString(head, StandardCharsets.US_ASCII);
        writeField(json, "Namespace", place.namespace());
        writeField(json, "Partition", place.partition());
        if (value != null) {
            json.writeUtf8(",\"Value\":\"")
                    .write(Base64.getEncoder().encode(value))
                    .writeByte('"');
        }
        json.writeUtf8(TAIL);
    }

    private static void writeField(Buffer json, String name, @Nullable String value) {
        if (value != null) {
            json.writeUtf8(",\"" + name + "\":\"" + value + "\"");
        }
    }

    private static String head(String verb, String key) {
        return "{\"KV\":{\"Verb\":\"" + verb + "\",\"Key\":\"" + key + "\"";
    }

    private static String indexed(String verb, String key, long index) {
        return head(verb, key) + ",\"Index\":" + index;
    }
}
