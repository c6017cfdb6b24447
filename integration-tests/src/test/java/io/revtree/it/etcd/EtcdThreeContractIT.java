package io.revtree.it.etcd;

import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.KvStoreContract;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@DisplayName("etcd store, three servers")
@Tag("full")
class EtcdThreeContractIT extends KvStoreContract {

    private final String tree = UUID.randomUUID().toString();

    @Override
    protected KvStore open() {
        // for machines that run all suites at once
        return KvStores.open(
                UrlOptions.with(Stand.shared(Topology.ETCD_THREE).url(tree), "connectTimeout=30s&requestTimeout=60s"));
    }
}
