package io.revtree.store.redis;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Mode and role of a server, as it reports them in reply to {@code HELLO}. No usual set of permissions forbids that
 * command. Without an argument, it does not change the version of the protocol.
 *
 * @param mode {@code standalone}, {@code sentinel} or {@code cluster}; empty if the server does not report it
 * @param role {@code master} or {@code replica}; empty if the server does not report it
 */
record ServerInfo(String mode, String role) {

    /** The command whose reply {@link #of} parses. */
    static final Command REQUEST = Command.of("HELLO", new String[0]);

    /**
     * Asks a server for its mode and role.
     *
     * @throws RequestFailedException if the server does not answer, or refuses to
     */
    static ServerInfo request(NodeClient client, Duration timeout) {
        return of(ask(client, REQUEST, timeout));
    }

    /** Parses a reply to {@link #REQUEST}. A server that reports no role counts as a replica. */
    static ServerInfo of(@Nullable Object reply) {
        String mode = "";
        String role = "";
        if (reply instanceof List<?> fields) {
            for (int i = 0; i + 1 < fields.size(); i += 2) {
                switch (Command.text(fields.get(i))) {
                    case "mode" -> mode = Command.text(fields.get(i + 1));
                    case "role" -> role = Command.text(fields.get(i + 1));
                    default -> {}
                }
            }
        }
        return new ServerInfo(mode, role);
    }

    /**
     * Returns the reply to one command.
     *
     * @throws RequestFailedException if there is no reply, or an error reply
     */
    static @Nullable Object ask(NodeClient client, Command command, Duration timeout) {
        try (CommandChannel channel = client.openChannel()) {
            Object reply = channel.send(List.of(command), timeout).get(0);
            if (reply instanceof ErrorReply error) {
                throw RequestFailedException.refused(client.server(), error);
            }
            return reply;
        }
    }

    boolean isReplica() {
        return !role.equals("master");
    }

    boolean isClusterNode() {
        return mode.equals("cluster");
    }
}
