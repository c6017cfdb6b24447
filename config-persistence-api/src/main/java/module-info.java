/** The store that Revtree keeps a tree in: what an engine must do, how a URL selects one, and how it fails. */
@SuppressWarnings("module") // the core and the stores are not there yet when this module is compiled
module io.revtree.store {
    requires org.slf4j;
    requires static transitive org.jspecify;

    exports io.revtree.store;
    exports io.revtree.store.internal to
            io.revtree,
            io.revtree.store.cassandra,
            io.revtree.store.consul,
            io.revtree.store.etcd,
            io.revtree.store.http,
            io.revtree.store.postgres,
            io.revtree.store.redis,
            io.revtree.store.rocksdb;

    uses io.revtree.store.KvStoreProvider;
}
