package io.revtree.server.login;

import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The credentials behind the cookie of a session, as named texts. Each method may call the store, and throws a {@code Refusal} if that is
 * away. Thread-safe.
 */
public interface SessionRecord {

    /** Returns the content; null if the session has ended. */
    @Nullable
    Map<String, String> read();

    /** Replaces the content atomically; returns false if it is not the expected one. */
    boolean replace(Map<String, String> expected, Map<String, String> next);

    /** Ends the session. */
    void delete();

    /** Returns a record that no other server sees. */
    static SessionRecord inMemory(Map<String, String> first) {
        AtomicReference<@Nullable Map<String, String>> content = new AtomicReference<>(first);
        return new SessionRecord() {
            @Override
            public @Nullable Map<String, String> read() {
                return content.get();
            }

            @Override
            public boolean replace(Map<String, String> expected, Map<String, String> next) {
                return expected.equals(content.getAndUpdate(held -> expected.equals(held) ? next : held));
            }

            @Override
            public void delete() {
                content.set(null);
            }
        };
    }
}
