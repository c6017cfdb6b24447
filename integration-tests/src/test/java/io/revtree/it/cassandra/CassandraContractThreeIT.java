package io.revtree.it.cassandra;

import io.revtree.it.stand.Topology;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@DisplayName("Cassandra store, three nodes")
@Tag("full")
class CassandraContractThreeIT extends CassandraContract {

    CassandraContractThreeIT() {
        super(Topology.CASSANDRA_THREE);
    }
}
