package io.revtree.it.postgres;

import io.revtree.it.stand.Topology;
import org.junit.jupiter.api.DisplayName;

@DisplayName("PostgreSQL store, behind PgBouncer in transaction mode")
class PgBouncerContractIT extends PostgresContractIT {

    @Override
    Topology topology() {
        return Topology.POSTGRES_PGBOUNCER;
    }
}
