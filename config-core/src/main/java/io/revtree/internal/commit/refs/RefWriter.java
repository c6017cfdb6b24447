package io.revtree.internal.commit.refs;

import io.revtree.store.KvStore;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates, moves and deletes refs by compare-and-set, and resolves lost answers. The last writer wins. Thread-safe. */
public final class RefWriter {

    private static final int TRIES_MAX = 20;

    private final KvStore store;

    public RefWriter(KvStore store) {
        this.store = store;
    }

    /**
     * Creates a ref that is never deleted, or whose name is never used again.
     *
     * @return false if the ref exists already
     */
    public boolean create(String ref, byte[] value) {
        return move(ref, null, value);
    }

    /**
     * Creates a ref that may be deleted later. Each try writes a new value: a request without an answer may land after
     * the ref was deleted again, and its value must then lead to nothing.
     *
     * @param values supplies a different value each time
     * @return the value that the ref was created with; null if the ref exists already
     */
    byte @Nullable [] create(String ref, Supplier<byte[]> values) {
        List<byte[]> unanswered = new ArrayList<>();
        WriteTries tries = new WriteTries(ref, TRIES_MAX);
        while (tries.next()) {
            byte[] value = values.get();
            Answer answer = send(tries, ref, null, value);
            if (answer == Answer.MOVED) {
                return value;
            }
            if (answer == Answer.REFUSED) {
                byte[] current = unanswered.isEmpty() ? null : store.readRef(ref);
                return unanswered.stream()
                        .filter(each -> Arrays.equals(each, current))
                        .findFirst()
                        .orElse(null);
            }
            unanswered.add(value);
        }
        throw tries.exhausted();
    }

    /**
     * Replaces the value of a ref.
     *
     * @param next a value that no other call ever writes; null to delete the ref
     * @return false if the ref does not hold the expected value any more
     */
    public boolean move(String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        boolean doubt = false;
        WriteTries tries = new WriteTries(ref, TRIES_MAX);
        while (tries.next()) {
            Answer answer = send(tries, ref, expected, next);
            if (answer != Answer.LOST) {
                // After a lost answer, the value found may be the one that this call wrote.
                return answer == Answer.MOVED || (doubt && Arrays.equals(store.readRef(ref), next));
            }
            doubt = true;
        }
        throw tries.exhausted();
    }

    /** Sets a ref to a value, whatever it held before. */
    public void set(String ref, byte[] value) {
        WriteTries tries = new WriteTries(ref, TRIES_MAX);
        while (tries.next()) {
            byte[] held = store.readRef(ref);
            if (Arrays.equals(held, value) || send(tries, ref, held, value) == Answer.MOVED) {
                return;
            }
        }
        throw tries.exhausted();
    }

    /** Deletes a ref; returns false if there is none. */
    public boolean delete(String ref) {
        return delete(ref, () -> {});
    }

    /**
     * Deletes a ref; returns false if there is none.
     *
     * @param seen runs after each read of the ref, before the value that was read is deleted
     */
    boolean delete(String ref, Runnable seen) {
        boolean found = false;
        WriteTries tries = new WriteTries(ref, TRIES_MAX);
        while (tries.next()) {
            byte[] held = store.readRef(ref);
            if (held == null) {
                return found;
            }
            found = true;
            seen.run();
            if (send(tries, ref, held, null) == Answer.MOVED) {
                return true;
            }
        }
        throw tries.exhausted();
    }

    private enum Answer {
        MOVED,
        REFUSED,
        /** The next read shows whether the ref was moved. */
        LOST
    }

    private Answer send(WriteTries tries, String ref, byte @Nullable [] expected, byte @Nullable [] next) {
        try {
            return store.compareAndSetRef(ref, expected, next) ? Answer.MOVED : Answer.REFUSED;
        } catch (UnacknowledgedWriteException e) {
            throw e;
        } catch (UnknownOutcomeException e) {
            tries.unconfirmed(e);
            return Answer.LOST;
        }
    }
}
