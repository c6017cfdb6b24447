package io.revtree.server.login;

import io.revtree.ContentionException;
import io.revtree.internal.bridge.SessionRefs;
import io.revtree.server.login.SealedSession.Header;
import io.revtree.server.transport.Refusal;
import io.revtree.service.access.Identity;
import io.revtree.store.StoreException;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The records of sessions in the store of a tree, where all its servers find them. Their number and age are bounded. Thread-safe. */
public final class SessionStore {

    private static final Logger LOG = LoggerFactory.getLogger(SessionStore.class);

    /** The most sessions whose ids begin with one hex digit. A login lists only those. */
    static final int SHARD_SESSIONS_MAX = 128;

    private static final long IDLE_SECONDS_MAX = TimeUnit.DAYS.toSeconds(30);
    private static final long REWRITE_SECONDS = TimeUnit.DAYS.toSeconds(1);

    /** A session is read before its request meets any limit, and a store that hangs must not take all threads. */
    private static final int READERS_MAX = 64;

    private final SessionRefs refs;
    private final InstantSource time;
    private final Semaphore readers = new Semaphore(READERS_MAX);

    public SessionStore(SessionRefs refs, InstantSource time) {
        this.refs = refs;
        this.time = time;
    }

    /** Creates the record of a new cookie; in memory if the store takes none. */
    SessionRecord create(String cookie, Identity owner, Map<String, String> content) {
        Stored record = new Stored(cookie);
        boolean isStored = call(() -> refs.areSupported()
                && unlessRefused("a session is valid only at this server", () -> {
                    makeRoom(record.id.substring(0, 1));
                    return refs.move(record.id, null, SealedSession.seal(cookie, Header.of(owner, now()), content));
                }));
        return isStored ? record : SessionRecord.inMemory(content);
    }

    /** Returns the record of a cookie, without asking the store whether it exists. */
    SessionRecord of(String cookie) {
        return new Stored(cookie);
    }

    /** Deletes idle sessions, and then the oldest of the issuer and the user with the most, so that nobody logs others out. */
    private void makeRoom(String shard) {
        Map<String, Header> living = new HashMap<>();
        refs.list(shard).forEach((id, value) -> {
            if (age(value) > IDLE_SECONDS_MAX) {
                refs.delete(id);
            } else {
                living.put(id, Header.of(value));
            }
        });
        while (living.size() >= SHARD_SESSIONS_MAX) {
            var oldestFirst = living.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(Header::writtenSeconds)))
                    .toList();
            String id = largestGroup(largestGroup(oldestFirst, Header::issuer), Header::user)
                    .get(0)
                    .getKey();
            refs.delete(id);
            living.remove(id);
        }
    }

    /** Returns the first of the largest groups, in the given order. */
    private static List<Map.Entry<String, Header>> largestGroup(
            List<Map.Entry<String, Header>> sessions, Function<Header, Long> group) {
        var groups = sessions.stream()
                .collect(Collectors.groupingBy(
                        one -> group.apply(one.getValue()), LinkedHashMap::new, Collectors.toList()));
        return Collections.max(groups.values(), Comparator.comparingInt(List::size));
    }

    private long now() {
        return time.instant().getEpochSecond();
    }

    private long age(byte[] value) {
        return now() - Header.of(value).writtenSeconds();
    }

    /** Runs a write that a session can do without; returns false if it fails, as in a read-only or full store. */
    private static boolean unlessRefused(String consequence, Supplier<Boolean> write) {
        try {
            return write.get();
        } catch (StoreException | ContentionException e) {
            LOG.warn("{}: {}", consequence, e.getMessage());
            return false;
        }
    }

    /** Calls the store, and keeps its errors from callers who have not logged in. */
    private static <T extends @Nullable Object> T call(Supplier<T> work) {
        try {
            return work.get();
        } catch (StoreException e) {
            LOG.warn("the sessions cannot be used: {}", e.getMessage());
            throw away(e);
        }
    }

    private static Refusal away(@Nullable StoreException cause) {
        return new Refusal(
                Refusal.Reason.BUSY, "the store, which has the sessions, is not available; try again", cause);
    }

    private final class Stored implements SessionRecord {

        private final String cookie;
        private final String id;

        Stored(String cookie) {
            this.cookie = cookie;
            this.id = SealedSession.id(cookie);
        }

        @Override
        public @Nullable Map<String, String> read() {
            if (!readers.tryAcquire()) {
                throw away(null);
            }
            try {
                return SessionStore.<@Nullable Map<String, String>>call(this::readAndProlong);
            } finally {
                readers.release();
            }
        }

        private @Nullable Map<String, String> readAndProlong() {
            byte[] value = refs.read(id);
            if (value == null || age(value) > IDLE_SECONDS_MAX) {
                return null;
            }
            Map<String, String> content = SealedSession.open(cookie, value);
            if (content != null && age(value) > REWRITE_SECONDS) {
                boolean _ = unlessRefused("a session could not be extended", () -> write(value, content));
            }
            return content;
        }

        @Override
        public boolean replace(Map<String, String> expected, Map<String, String> next) {
            return call(() -> {
                byte[] value = refs.read(id);
                return value != null && expected.equals(SealedSession.open(cookie, value)) && write(value, next);
            });
        }

        private boolean write(byte[] held, Map<String, String> content) {
            return refs.move(
                    id, held, SealedSession.seal(cookie, Header.of(held).at(now()), content));
        }

        @Override
        public void delete() {
            // A logout that the store has not taken must not appear to succeed.
            boolean _ = call(() -> {
                refs.delete(id);
                return true;
            });
        }
    }
}
