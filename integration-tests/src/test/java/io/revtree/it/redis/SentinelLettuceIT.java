package io.revtree.it.redis;

import io.revtree.it.stand.Topology;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@DisplayName("Redis Sentinel, Lettuce")
@Tag("full")
class SentinelLettuceIT extends RedisContract {

    SentinelLettuceIT() {
        super(Topology.REDIS_SENTINEL, "lettuce");
    }
}
