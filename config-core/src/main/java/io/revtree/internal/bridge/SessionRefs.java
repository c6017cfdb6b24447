package io.revtree.internal.bridge;

import io.revtree.internal.commit.refs.RefWriter;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.repository.Repository;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The refs in which the servers of a tree share the sessions of browsers. They stand among the leases, which every release leaves out of
 * copies and backups, so a restore revives no session. See docs/format.md, chapter 3. Thread-safe.
 */
public final class SessionRefs {

    private static final String PREFIX = SideRefs.LEASES + "session/";

    private final Repository repository;

    public SessionRefs(Repository repository) {
        this.repository = repository;
    }

    /** Returns whether the tree's format can hold sessions. */
    public boolean areSupported() {
        return repository.reloadFormatVersion() != StoreMeta.VERSION_FIRST;
    }

    /** Returns the value of a session; null if there is none. */
    public byte @Nullable [] read(String id) {
        return repository.store().readRef(PREFIX + id);
    }

    /** Returns the values of the sessions whose ids have a beginning, by id. */
    public Map<String, byte[]> list(String beginning) {
        Map<String, byte[]> values = new HashMap<>();
        repository
                .store()
                .listRefs(PREFIX + beginning)
                .forEach((ref, value) -> values.put(ref.substring(PREFIX.length()), value));
        return values;
    }

    /** Replaces a value as {@link RefWriter#move} does. */
    public boolean move(String id, byte @Nullable [] expected, byte @Nullable [] next) {
        return new RefWriter(repository.store()).move(PREFIX + id, expected, next);
    }

    /** Deletes a session, whatever its value. */
    public void delete(String id) {
        boolean _ = new RefWriter(repository.store()).delete(PREFIX + id);
    }
}
