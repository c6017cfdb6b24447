package io.revtree.store.consul;

import io.revtree.store.KvStore;
import io.revtree.store.StoreUrl;
import java.io.IOException;
import java.util.List;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import org.junit.jupiter.api.Test;

class NoDelayTest {

    @Test
    void theStoreSwitchesNagleOffEvenOnAConnectionThatTheApplicationHasOpened() throws IOException {
        UsedSockets sockets = new UsedSockets();
        OkHttpClient client = new OkHttpClient.Builder()
                .protocols(List.of(Protocol.HTTP_1_1))
                .eventListener(sockets)
                .build();
        try (ScriptedServer server = new ScriptedServer()) {
            String address = "127.0.0.1:" + server.port();
            client.newCall(new Request.Builder().url("http://" + address).build())
                    .execute()
                    .close();
            try (KvStore store = ConsulStoreProvider.open(StoreUrl.parse("consul://" + address + "/t"), client)) {
                store.moment();
                sockets.assertNoDelay();
            }
        }
    }
}
