package io.revtree.cli.command;

import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.service.TreeService;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import org.jspecify.annotations.Nullable;

/** A store and its tree, open in this process for the duration of one command. */
public final class OpenTree implements AutoCloseable {

    private final KvStore store;
    private final ConfigRoot root;

    private OpenTree(KvStore store, ConfigRoot root) {
        this.store = store;
        this.root = root;
    }

    /**
     * Opens a tree and its store.
     *
     * @param url the URL of the store
     * @param branch the branch to work on
     * @param author the author of commits
     * @param keyring the private keys; null for none
     * @param observer the observer of the tree
     */
    public static OpenTree load(
            String url, String branch, String author, @Nullable Keyring keyring, ConfigObserver observer) {
        KvStore store = KvStores.open(url);
        try {
            ConfigRoot.Builder builder = ConfigRoot.builder(store)
                    .branch(branch)
                    .author(author)
                    .observer(observer)
                    .follow(false);
            return new OpenTree(store, (keyring == null ? builder : builder.keyring(keyring)).load());
        } catch (Throwable e) {
            store.close();
            throw e;
        }
    }

    public KvStore store() {
        return store;
    }

    public ConfigRoot root() {
        return root;
    }

    /** Returns the service on the tree, whose commits have the author that it was opened with. */
    TreeService service() {
        return new RootService(root, false);
    }

    @Override
    public void close() {
        try (store) {
            root.close();
        }
    }
}
