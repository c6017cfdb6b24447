package io.revtree.store.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.HostPort;
import io.revtree.store.StoreUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A Jedis client")
class JedisServerClientTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static NodeClient connect(JedisDriver driver, String host, ScriptedServer server) {
        return driver.connect(new HostPort(host, server.port()), host, () -> new RedisLogin(null, null, 0));
    }

    @SuppressWarnings("NullAway") // it does not see in class files that an answer may be null
    private static List<@Nullable Object> ping(CommandChannel channel) {
        return channel.send(List.of(Command.of("PING", new String[0])), TIMEOUT);
    }

    private static RedisSettings settings() {
        return RedisSettings.of(StoreUrl.parse("redis://db/x"));
    }

    @Test
    @DisplayName("does not reconnect if its connection is closed before a command is sent")
    void doesNotReconnect() throws IOException {
        try (ScriptedServer server = new ScriptedServer((connection, command) -> ScriptedServer.master(command))) {
            JedisDriver driver = new JedisDriver(settings());
            try (CommandChannel channel = connect(driver, "127.0.0.1", server).openChannel()) {
                assertThat(ping(channel)).hasSize(1);

                driver.close();

                assertThatThrownBy(() -> ping(channel)).isInstanceOf(RequestFailedException.class);
                assertThat(channel.isOpen()).isFalse();
            }
            assertThat(server.connections()).isEqualTo(1);
        }
    }

    @Test
    @DisplayName("looks up the server's name once and uses that address for all connections")
    void usesOneAddress() throws IOException {
        Deque<InetAddress> addresses = new ArrayDeque<>(List.of(InetAddress.getLoopbackAddress()));
        JedisDriver.HostLookup hostLookup = host -> {
            if (addresses.isEmpty()) {
                throw new UnknownHostException(host + " has moved");
            }
            return new InetAddress[] {addresses.remove()};
        };
        try (ScriptedServer server = new ScriptedServer((connection, command) -> ScriptedServer.master(command))) {
            JedisDriver driver = new JedisDriver(settings(), hostLookup);
            NodeClient client = connect(driver, "db", server);
            try (CommandChannel first = client.openChannel();
                    CommandChannel second = client.openChannel()) {
                assertThat(ping(first)).hasSize(1);
                assertThat(ping(second)).hasSize(1);
            }
            assertThat(server.connections()).isEqualTo(2);
            driver.close();
        }
    }

    @Test
    @DisplayName("is closed when its address accepts no more connections, so that the master is located again")
    void isClosedWhenNoConnectionIsAccepted() throws IOException {
        try (ScriptedServer server = new ScriptedServer((connection, command) -> ScriptedServer.master(command))) {
            JedisDriver driver = new JedisDriver(settings());
            NodeClient client = connect(driver, "127.0.0.1", server);
            try (CommandChannel first = client.openChannel()) {
                server.refuseConnections();
                assertThatThrownBy(client::openChannel).isInstanceOf(RequestFailedException.class);
                assertThat(client.isOpen()).isFalse();
                assertThat(ping(first)).as("an open channel stays usable").hasSize(1);
            }
            driver.close();
        }
    }
}
