package io.revtree.it.release;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.List;
import java.util.UUID;

/**
 * Saves everything that an engine holds of one tree, and restores it under another name, key by key. It uses the
 * engine's own client instead of the store, whose layout of keys may change.
 */
interface TreeBackup {

    /** Name of the tree that releases save. */
    String SAVED = "saved";

    /** Returns the backup of each persistent engine. */
    static List<TreeBackup> all() {
        return List.of(
                new RocksDbBackup(),
                new RedisBackup(),
                new EtcdBackup(),
                new ConsulBackup(),
                new CassandraBackup(),
                new PostgresBackup());
    }

    /** Returns the name of its file in the folder of a release. */
    String file();

    /** Returns the first release that has the engine. */
    default String firstRelease() {
        return "0.1";
    }

    /**
     * Returns the URL of a tree.
     *
     * @throws org.opentest4j.TestAbortedException if the engine is not available
     */
    String url(String tree);

    /** Returns everything that the engine holds of the tree {@link #SAVED}. */
    byte[] save();

    /**
     * Restores the saved tree in the engine.
     *
     * @param saved the result of {@link #save}
     * @param tree an unused name of letters and digits
     */
    void load(byte[] saved, String tree);

    /** Opens a store with a new copy of the tree that a release saved. */
    default KvStore open(Release release) {
        String tree = "t" + UUID.randomUUID().toString().replace("-", "");
        load(release.read(file()), tree);
        return KvStores.open(url(tree));
    }
}
