package io.revtree.it.postgres;

import io.revtree.it.stand.Topology;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@DisplayName("PostgreSQL store, behind PgBouncer in transaction mode")
@Tag("full")
class PgBouncerContractIT extends PostgresContractIT {

    @Override
    Topology topology() {
        return Topology.POSTGRES_PGBOUNCER;
    }
}
