package io.revtree.it.redis;

import io.revtree.it.stand.Topology;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@DisplayName("Redis Sentinel, Jedis")
@Tag("full")
class SentinelJedisIT extends RedisContract {

    SentinelJedisIT() {
        super(Topology.REDIS_SENTINEL, "jedis");
    }
}
