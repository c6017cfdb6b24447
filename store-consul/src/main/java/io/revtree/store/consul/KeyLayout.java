package io.revtree.store.consul;

import io.revtree.store.LayoutMark;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The choice between the two layouts of a tree's keys. A tree that release 0.1 created keeps {@link ConsulKeys#ofRelease01 its
 * keys}; every other tree has {@link ConsulKeys#of those} that all versions of Consul accept. Thread-safe.
 *
 * <p>The key {@code PREFIX/~refs/meta} decides. Release 0.1 reads it before anything else, and creates a tree by creating this
 * key. The first write to an empty place creates it too, with a guard as its value, which release 0.1 refuses with "use a
 * newer version". Consul creates a key once, so of several programs that begin a tree at the same time, one decides for all.
 *
 * <table>
 * <caption>Keys below {@code PREFIX/~refs/}</caption>
 * <tr><td>none</td><td>there is no tree yet</td></tr>
 * <tr><td>{@code meta} with the guard</td><td>the tree has the keys that all versions accept</td></tr>
 * <tr><td>any others</td><td>the tree, or an unfinished copy of one, is of release 0.1</td></tr>
 * </table>
 *
 * <p>These keys are read and written in transactions, where no version of Consul refuses a tilde.
 */
final class KeyLayout {

    /** The first field of a ref {@code meta}, and the mark of a format that release 0.1 does not know. */
    private static final byte[] GUARD =
            Objects.requireNonNull(LayoutMark.add("\n\7revtree".getBytes(StandardCharsets.US_ASCII)));

    private final ConsulHttp http;
    private final ConsulKeys keys;
    private final ConsulKeys release01;

    /** The keys of the tree; null until a tree is found. A layout never changes. */
    private volatile @Nullable ConsulKeys found;

    KeyLayout(ConsulHttp http, String prefix) {
        this.http = http;
        keys = ConsulKeys.of(prefix);
        release01 = ConsulKeys.ofRelease01(prefix);
    }

    /** Returns the keys to read with. Each call looks for a tree until there is one. */
    ConsulKeys forReading() {
        ConsulKeys current = find();
        return current != null ? current : keys;
    }

    /** Returns the keys to write with. The guard is in place when this returns, unless the tree is of release 0.1. */
    ConsulKeys forWriting() {
        ConsulKeys current = find();
        if (current == null) {
            createGuard();
            current = find();
        }
        if (current == null) {
            throw new StoreUnavailableException("the tree in " + http + " was deleted while it was created; try again");
        }
        return current;
    }

    private @Nullable ConsulKeys find() {
        ConsulKeys current = found;
        if (current == null) {
            ConsulOperation old = ConsulOperation.getTree(release01.refs());
            ConsulOperation own = ConsulOperation.getTree(keys.ref(LayoutMark.REF));
            current = layoutOf(http.read(List.of(old, own), true).stream()
                    .collect(Collectors.toMap(ConsulEntry::key, ref -> ref)));
            found = current;
        }
        return current;
    }

    /** Returns the keys of the tree with these refs; null if there is no tree, or if its guard is missing. */
    private @Nullable ConsulKeys layoutOf(Map<String, ConsulEntry> refs) {
        ConsulEntry meta = refs.get(release01.ref(LayoutMark.REF));
        if (meta != null && LayoutMark.isOn(meta.value())) {
            return keys;
        }
        if (refs.containsKey(keys.ref(LayoutMark.REF))) {
            if (meta != null) {
                throw twoTrees();
            }
            return null;
        }
        return refs.keySet().stream().anyMatch(key -> key.startsWith(release01.refs())) ? release01 : null;
    }

    /**
     * Returns the exception for two trees in one place. The copy command of release 0.1 replaces the guard if it looked
     * for a tree before the guard was there.
     */
    private StoreException twoTrees() {
        return new StoreException(
                http + " holds two trees: release 0.1 copied one to this place while another was created."
                        + " Delete one of them: the copy with consul kv delete -recurse '" + release01.root()
                        + "~', or the other with"
                        + " consul kv delete -recurse '" + keys.root() + ",'");
    }

    /** Creates the guard, unless another program has created the key. */
    private void createGuard() {
        try {
            http.putIf(List.of(ConsulOperation.cas(release01.ref(LayoutMark.REF), 0, GUARD)));
        } catch (UnknownOutcomeException e) {
            throw new StoreUnavailableException(
                    "nothing was written to the tree, since it is unknown whether it could be created: "
                            + e.getMessage(),
                    e);
        }
    }
}
