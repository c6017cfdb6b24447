package io.revtree.it.consul;

import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.KvStoreContract;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@DisplayName("The Consul store with the keys of release 0.1")
@Tag("full")
class ConsulRelease01ContractIT extends KvStoreContract {

    private final String tree = "contract-" + UUID.randomUUID();
    private final String url = Stand.shared(Topology.CONSUL).url(tree);

    /** Creates the folder of refs as release 0.1 names it, so that the tree keeps that release's keys. */
    ConsulRelease01ContractIT() {
        PlainConsul.of(url).set(tree + "/~refs/", new byte[0]);
    }

    @Override
    protected KvStore open() {
        return KvStores.open(url);
    }
}
