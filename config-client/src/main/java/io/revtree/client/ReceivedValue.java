package io.revtree.client;

import com.google.protobuf.ByteString;
import java.time.Instant;

/**
 * A value as a server has sent it, and as the cache keeps it.
 *
 * @param sequence the number of its commit
 * @param types the stored types of the node
 * @param readBy the fingerprint of the class for which it was received
 */
record ReceivedValue(
        String server, Instant time, long sequence, ByteString types, ByteString bytes, ByteString readBy) {}
