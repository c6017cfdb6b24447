package io.revtree.client;

/** Thrown if a watch gets no first value, from a server or from its cache. The message has the reason for each server. */
public final class RevtreeClientException extends RuntimeException {
    private static final long serialVersionUID = 1;

    RevtreeClientException(String message) {
        super(message);
    }
}
