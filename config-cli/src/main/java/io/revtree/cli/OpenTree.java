package io.revtree.cli;

import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;

/** A tree that is open for the duration of one command. Each state has the schema that is stored with it. */
final class OpenTree implements AutoCloseable {

    private final KvStore store;
    private final ConfigRoot root;
    private final Json json;

    private OpenTree(KvStore store, ConfigRoot root) {
        this.store = store;
        this.root = root;
        this.json = new Json(root);
    }

    /**
     * Opens a tree and its store.
     *
     * @param url the URL of the store
     * @param branch the branch to work on
     * @param author the author of commits
     */
    static OpenTree load(String url, String branch, String author) {
        return load(url, branch, author, new ConfigObserver() {});
    }

    /** Opens a tree as {@link #load(String, String, String)} does, with an observer for problems in the background. */
    static OpenTree load(String url, String branch, String author, ConfigObserver observer) {
        KvStore store = KvStores.open(url);
        try {
            return new OpenTree(
                    store,
                    ConfigRoot.builder(store)
                            .branch(branch)
                            .author(author)
                            .observer(observer)
                            .load());
        } catch (Throwable e) {
            store.close();
            throw e;
        }
    }

    KvStore store() {
        return store;
    }

    ConfigRoot root() {
        return root;
    }

    Json json() {
        return json;
    }

    @Override
    public void close() {
        try (store) {
            root.close();
        }
    }
}
