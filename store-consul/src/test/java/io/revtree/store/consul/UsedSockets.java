package io.revtree.store.consul;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import okhttp3.Call;
import okhttp3.Connection;
import okhttp3.EventListener;

/** A listener that records the sockets of an HTTP client. */
final class UsedSockets extends EventListener {

    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    @Override
    public void connectionAcquired(Call call, Connection connection) {
        sockets.add(connection.socket());
    }

    void assertNoDelay() {
        assertThat(sockets)
                .isNotEmpty()
                .allSatisfy(socket ->
                        assertThat(socket.getTcpNoDelay()).as("TCP_NODELAY").isTrue());
    }
}
