package io.revtree.internal.workflow.reconciler.input;

import com.google.protobuf.ByteString;

/** A read that a call has made, and the digest of what it got. */
public record ReadResult(Read read, ByteString digest) {}
