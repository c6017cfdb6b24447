package io.revtree.it.postgres;

import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.KvStoreContract;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;

@DisplayName("PostgreSQL store, one server")
class PostgresContractIT extends KvStoreContract {

    private final String tree = UUID.randomUUID().toString();

    Topology topology() {
        return Topology.POSTGRES;
    }

    @Override
    protected KvStore open() {
        // for machines that run all suites at once
        return KvStores.open(
                UrlOptions.with(Stand.shared(topology()).url(tree), "connectTimeout=30s&requestTimeout=2m"));
    }

    @Override
    protected boolean restartServer() {
        return Stand.shared(topology()).restart();
    }
}
