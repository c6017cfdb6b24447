package io.revtree.it.redis;

import io.revtree.it.stand.Topology;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@DisplayName("Redis with TLS and an ACL, Jedis")
@Tag("full")
class TlsJedisIT extends RedisContract {

    TlsJedisIT() {
        super(Topology.REDIS_TLS_ACL, "jedis");
    }
}
