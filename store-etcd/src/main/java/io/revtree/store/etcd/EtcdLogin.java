package io.revtree.store.etcd;

import io.grpc.Metadata;

/**
 * User and password for etcd, which no text form shows.
 *
 * @param user the name of the user, not empty
 * @param password the password
 */
record EtcdLogin(String user, String password) {

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> LEADER = Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    /**
     * Token that authenticates a request; empty if etcd requires none. Tokens are compared by identity, because a
     * renewed one can have the same text.
     */
    static final class Token {

        /** Token of a client without a user. */
        static final Token NONE = new Token("");

        private final String text;

        Token(String text) {
            this.text = text;
        }

        /**
         * Returns the headers of a request: the token, and the demand that the server has a leader. Without a leader
         * the server then refuses the request at once instead of letting it wait.
         */
        Metadata headers() {
            Metadata headers = new Metadata();
            headers.put(LEADER, "true");
            if (!text.isEmpty()) {
                headers.put(TOKEN, text);
            }
            return headers;
        }
    }

    @Override
    public String toString() {
        return "***";
    }
}
