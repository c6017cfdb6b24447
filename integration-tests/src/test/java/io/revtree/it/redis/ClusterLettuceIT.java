package io.revtree.it.redis;

import io.revtree.it.stand.Topology;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@DisplayName("Redis Cluster, Lettuce")
@Tag("full")
class ClusterLettuceIT extends RedisContract {

    ClusterLettuceIT() {
        super(Topology.REDIS_CLUSTER, "lettuce");
    }
}
