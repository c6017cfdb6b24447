package io.revtree.it.cassandra;

import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.cassandra.SkewedStore;
import io.revtree.store.tck.KvStoreContract;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;

/** Contract of stores on Cassandra, with a new tree for each test. */
abstract class CassandraContract extends KvStoreContract {

    private final String tree = "contract-" + UUID.randomUUID();
    private final Topology topology;
    private String clockSkew = "";
    private boolean scans;

    CassandraContract(Topology topology) {
        this.topology = topology;
    }

    /** Deletions take effect only after the skew, so only the test with a clock 5 s behind gets a large one. */
    @BeforeEach
    void chooseClockSkew(TestInfo test) {
        clockSkew = test.getDisplayName().contains("slow clock") ? "6s" : "1s";
    }

    /** A scan reads the blobs of all trees in its keyspace, so the tests of scans keep away from the large trees of the others. */
    @BeforeEach
    void chooseKeyspace(TestInfo test) {
        scans = test.getTestMethod()
                .orElseThrow()
                .getDeclaringClass()
                .getSimpleName()
                .contains("Scan");
    }

    @Override
    protected KvStore open() {
        return KvStores.open(url());
    }

    @Override
    protected KvStore openBehind(Duration behind) {
        return SkewedStore.open(url(), behind.negated());
    }

    @Override
    protected Duration patience() {
        return Duration.ofMinutes(1);
    }

    private String url() {
        String shared = Stand.shared(topology).url(tree);
        String url = scans ? Urls.withKeyspace(shared, Urls.keyspace(shared) + "_scans") : shared;
        return UrlOptions.with(
                url, "clockSkew=" + clockSkew + "&pollInterval=100ms&connectTimeout=30s&requestTimeout=60s");
    }
}
