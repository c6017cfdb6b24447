package consumers;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.revtree.store.StoreException;
import io.revtree.store.StoreUrl;
import io.revtree.store.redis.RedisStoreProvider;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.JedisPooled;

class OldJedisTest {

    @Test
    void aClientThatIsTooOldToBeSharedIsRefused() {
        StoreUrl server = StoreUrl.parse(System.getProperty("redis"));
        try (JedisPooled client = new JedisPooled(
                server.hosts(6379).get(0).host(), server.hosts(6379).get(0).port())) {
            StoreException fault = assertThrows(
                    StoreException.class, () -> RedisStoreProvider.openOnJedis(StoreUrl.parse("redis:tree"), client));
            assertTrue(fault.getMessage().contains("the Jedis of this program is too old"), fault::toString);
        }
    }
}
