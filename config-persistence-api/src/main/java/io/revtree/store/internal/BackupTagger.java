package io.revtree.store.internal;

import io.revtree.store.KvStore;

/**
 * The step of an engine's own backup that needs the format of trees. The core provides it as a service, since no store depends on the
 * core.
 */
public interface BackupTagger {
    /**
     * Tags the commits that wait for a confirmation, before their deadlines are deleted.
     *
     * @param backup the copy, which nobody else uses
     * @throws io.revtree.store.StoreException if its tree is damaged
     */
    void tagUnconfirmed(KvStore backup);
}
