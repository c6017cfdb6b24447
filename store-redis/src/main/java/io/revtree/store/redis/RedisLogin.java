package io.revtree.store.redis;

import org.jspecify.annotations.Nullable;

/**
 * User, password and database number for a connection.
 *
 * <p>{@code REDISCLI_AUTH} is not a default: no variable names its server, so the password could be sent to any server.
 *
 * @param user null for the default user
 * @param password null without a login; a user without a password logs in with an empty one
 */
record RedisLogin(@Nullable String user, @Nullable String password, int database) {

    RedisLogin {
        if (user != null && password == null) {
            password = "";
        }
    }

    @Override
    public String toString() {
        return "***";
    }
}
