package io.revtree.client;

/** Thrown if a watch gets no first value, from a server or from its cache. The message has the reason for each server. */
public final class RevtreeClientException extends RuntimeException {

    RevtreeClientException(String message) {
        super(message);
    }
}
