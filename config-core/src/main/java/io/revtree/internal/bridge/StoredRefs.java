package io.revtree.internal.bridge;

import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.RefSnapshot;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.commit.refs.UnconfirmedTags;
import io.revtree.store.KvStore;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The meaning of the refs in a store, for commands that work on one without opening its tree. */
public final class StoredRefs {

    /** Beginning of the names of the tags on commits that have lost their deadline undecided. */
    public static final String UNCONFIRMED = UnconfirmedTags.PREFIX;

    private StoredRefs() {}

    /** Returns the names of the users' branches. */
    public static Stream<String> branches(KvStore store) {
        return names(store, HeadRef.PREFIX);
    }

    /** Returns the names of the users' tags. */
    public static Stream<String> tags(KvStore store) {
        return names(store, TagRef.PREFIX);
    }

    /** Returns the names of the reconcilers, sorted. */
    public static List<String> reconcilers(KvStore store) {
        return names(store, HeadRef.PREFIX + SideRefs.RECONCILER).sorted().toList();
    }

    /** Leaves out Revtree's own refs, whose names begin with a tilde. */
    private static Stream<String> names(KvStore store, String prefix) {
        return store.listRefs(prefix).keySet().stream()
                .map(ref -> ref.substring(prefix.length()))
                .filter(name -> !name.startsWith("~"));
    }

    /** Returns whether a ref belongs to the records of deadlines. */
    public static boolean isOfDeadlines(String ref) {
        return SideRefs.isOfDeadlines(ref);
    }

    /** Returns the users' branches whose heads a copy of their store lacks. */
    public static List<String> branchesAhead(KvStore source, KvStore copy) {
        Map<String, HeadRef> copied = RefSnapshot.read(copy).heads();
        return RefSnapshot.read(source).heads().entrySet().stream()
                .filter(head -> {
                    HeadRef there = copied.get(head.getKey());
                    return there == null
                            || !there.commit().equals(head.getValue().commit());
                })
                .map(head -> head.getKey().substring(HeadRef.PREFIX.length()))
                .toList();
    }
}
