package io.revtree.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionFactory;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisConnectionException;

class JedisChannelTest {

    @Test
    void aBrokenConnectionIsDiscardedAlthoughThePoolCannotReplaceIt() throws IOException {
        try (ScriptedServer server = new ScriptedServer((connection, command) -> ScriptedServer.master(command));
                ConnectionPool pool = poolThatConnectsOnce(new HostAndPort("127.0.0.1", server.port()))) {
            NodeClient client = new JedisServerClient("server", pool, pool::getResource, pool::clear);
            CommandChannel channel = client.openChannel();
            client.close();

            channel.close();

            assertThat(pool.getDestroyedCount()).isOne();
            assertThat(pool.getNumActive()).isZero();
        }
    }

    private static ConnectionPool poolThatConnectsOnce(HostAndPort server) {
        return new ConnectionPool(new ConnectionFactory(server) {
            private boolean used;

            @Override
            public PooledObject<Connection> makeObject() {
                if (used) {
                    throw new JedisConnectionException("Connection refused");
                }
                used = true;
                return new DefaultPooledObject<>(new Connection(server));
            }
        });
    }
}
