package io.revtree.store.redis;

import org.jspecify.annotations.Nullable;

/**
 * User, password and database number for a connection.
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
