package io.revtree.store.consul;

/**
 * A key of Consul with its value.
 *
 * @param index the index of the last write of the key
 * @param value empty in the answer to a write
 */
@SuppressWarnings("ArrayRecordComponent") // a copy would cost, and entries are never compared
record ConsulEntry(String key, long index, byte[] value) {}
