package io.revtree.internal.commit.repository;

import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.graph.HistoryCutsSource;
import io.revtree.internal.commit.refs.HistoryCutsRef;
import io.revtree.internal.commit.refs.StoreMeta;
import io.revtree.internal.commit.refs.UnconfirmedTags;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.KvStore;
import io.revtree.store.StoreException;
import io.revtree.store.internal.BackupTagger;

/** Gives an engine's own backup the {@link UnconfirmedTags} that {@link TreeCopier} gives a copy. */
public final class UnconfirmedTagger implements BackupTagger {
    @Override
    public void tagUnconfirmed(KvStore backup) {
        if (backup.readRef(StoreMeta.REF) == null) {
            return;
        }
        try {
            ObjectReader objects = new ObjectReader(backup, 0);
            HistoryCuts cuts = new HistoryCutsRef(backup, objects).of(backup.readRef(HistoryCutsRef.REF));
            UnconfirmedTags.create(backup, new Commits(backup, objects, HistoryCutsSource.fixed(cuts)));
        } catch (CorruptObjectException e) {
            throw new StoreException("the tree is damaged; run revtree verify: " + e.getMessage(), e);
        }
    }
}
