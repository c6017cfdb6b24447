package io.revtree.store.tck;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;

/**
 * Tests of everything that a {@link KvStore} promises. The test of an implementation extends this class:
 *
 * <pre>{@code
 * class RocksStoreTest extends KvStoreContract {
 *   @TempDir Path folder;
 *
 *   @Override protected KvStore open() { return KvStores.open("rocksdb:" + folder); }
 *   @Override protected boolean opensBeside() { return false; }
 * }
 * }</pre>
 *
 * <p>JUnit creates a new instance for every test. Each instance must have empty content of its own, so keep the folder,
 * name or prefix in a field of the instance, not in a static one. The tests close every store that they open.
 */
@DisplayName("A KvStore")
public abstract class KvStoreContract {

    /** Constructor for subclasses. */
    protected KvStoreContract() {}

    /**
     * Opens a handle on the content of this instance, which is empty at the first call. Tests call this again for a
     * second handle, and to reopen the store after closing it.
     *
     * @return a new handle, which the tests close
     */
    protected abstract KvStore open();

    /**
     * Returns whether {@link #open} works while another handle is open. If not, tests that need two handles are
     * skipped.
     *
     * @return true unless overridden
     */
    protected boolean opensBeside() {
        return true;
    }

    /**
     * Returns whether content outlives the last handle. If not, tests that reopen the store are skipped.
     *
     * @return true unless overridden
     */
    protected boolean persists() {
        return true;
    }

    /**
     * Returns whether the threads of this process show what a handle leaves running. They do not if the server runs in
     * this process, or if a client library ends its threads only when it is garbage. The test that counts them is then
     * skipped.
     *
     * @return true unless overridden
     */
    protected boolean countsThreads() {
        return true;
    }

    /**
     * Opens a handle as {@link #open} does, but with a client clock that is slow. Override this only if the engine
     * orders writes by the clocks of its clients.
     *
     * @param behind how far the clock is behind, at most 5 s
     * @return a new handle, which the tests close
     */
    protected KvStore openBehind(Duration behind) {
        return open();
    }

    /**
     * Restarts the server of the store, so that all connections break, and returns when it runs again. Override this if
     * the tests control the server; tests that need a restart are skipped otherwise.
     *
     * @return false if there was no restart, which is so unless overridden
     */
    protected boolean restartServer() {
        return false;
    }

    /**
     * Damages a blob beneath the store, as a broken disk does, so that the engine cannot read it. No handle is open
     * meanwhile. Override this if the tests can reach the engine's files; tests that need damage are skipped otherwise.
     *
     * @param id a blob that exists
     * @return false if nothing was damaged, which is so unless overridden
     */
    protected boolean damageBlob(BlobId id) {
        return false;
    }

    /**
     * Returns how long tests wait for something that must happen, such as a hint, a deletion or the end of a thread.
     *
     * @return 30 seconds unless overridden
     */
    protected Duration patience() {
        return Duration.ofSeconds(30);
    }

    /** Tests of {@link KvStore#readBlobs}. */
    @Nested
    @DisplayName("reads blobs:")
    public class Reads extends BlobReads {
        Reads() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of {@link KvStore#writeBlobs}. */
    @Nested
    @DisplayName("writes blobs:")
    public class Writes extends BlobWrites {
        Writes() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of {@link KvStore#compareAndSetRef} and {@link KvStore#readRef}. */
    @Nested
    @DisplayName("moves refs by compare-and-set:")
    public class ConditionalRefs extends RefMoves {
        ConditionalRefs() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of {@link KvStore#listRefs}. */
    @Nested
    @DisplayName("lists refs:")
    public class Listings extends RefListings {
        Listings() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of {@link KvStore#publish}. */
    @Nested
    @DisplayName("publishes:")
    public class Publish extends Publishing {
        Publish() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of {@link KvStore#scanBlobs}. */
    @Nested
    @DisplayName("scans blobs:")
    public class Scans extends BlobScans {
        Scans() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of {@link KvStore#deleteBlobs} and {@link KvStore#moment}. */
    @Nested
    @DisplayName("deletes blobs:")
    public class Deletes extends BlobDeletes {
        Deletes() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of {@link KvStore#watchRefs}. */
    @Nested
    @DisplayName("hints at changed refs:")
    public class Watch extends RefWatching {
        Watch() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of {@link KvStore#limits}, and of the limits of names and values. Those that write the most have the tag {@code large}. */
    @Nested
    @DisplayName("enforces its limits:")
    public class Limits extends BatchLimits {
        Limits() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of the content after the last handle was closed. */
    @Nested
    @DisplayName("keeps its content when reopened:")
    public class Reopen extends Reopening {
        Reopen() {
            super(KvStoreContract.this);
        }
    }

    /** Tests with concurrent callers. */
    @Nested
    @DisplayName("serves concurrent callers:")
    public class Concurrency extends ConcurrentCallers {
        Concurrency() {
            super(KvStoreContract.this);
        }
    }

    /** Tests with names, ids and values that are easily encoded wrongly. */
    @Nested
    @DisplayName("accepts any valid name and value:")
    public class Hostile extends HostileInput {
        Hostile() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of restarts and of damage. */
    @Nested
    @DisplayName("survives faults of its engine:")
    public class Faults extends EngineFaults {
        Faults() {
            super(KvStoreContract.this);
        }
    }

    /** Tests of {@link KvStore#close}. */
    @Nested
    @DisplayName("closes:")
    public class Close extends Closing {
        Close() {
            super(KvStoreContract.this);
        }
    }
}
