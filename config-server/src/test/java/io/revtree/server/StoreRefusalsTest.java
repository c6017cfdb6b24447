package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages that the user of a served store gets when the server refuses. */
class StoreRefusalsTest {

    private final KvStore served = ServedNetwork.memory();
    private final TokenFile tokens;
    private final ServedNetwork network;

    StoreRefusalsTest(@TempDir Path folder) {
        tokens = new TokenFile(folder.resolve("tokens"));
        network = new ServedNetwork(served, builder -> builder.tokens(tokens).store(served));
    }

    @AfterEach
    void close() {
        network.close();
    }

    @ParameterizedTest
    @CsvSource({"READ, read", "WRITE, write"})
    void aLesserRoleIsToldThatItNeedsAdmin(Role role, String name) throws IOException {
        String url = network.server.uri() + "?token=" + tokens.add("Zoë \"Z\"", role);

        assertThatThrownBy(() -> KvStores.open(url))
                .isExactlyInstanceOf(StoreException.class)
                .hasMessageContainingAll("needs a token with the role admin", "Zoë \"Z\" has the role " + name)
                .hasMessageNotContainingAny("{", "needs write");
    }

    @Test
    void aMissingTokenDiffersFromAnUnknownOne() {
        assertThatThrownBy(() -> KvStores.open(network.server.uri().toString()))
                .hasMessageContainingAll("needs a token", "--role admin", "?token=")
                .hasMessageNotContaining("detail");
        assertThatThrownBy(() -> KvStores.open(network.server.uri() + "?token=old"))
                .hasMessageContainingAll("does not know the token", "--role admin")
                .hasMessageNotContaining("detail");
    }

    @Test
    void aWrongPathIsNamed() throws IOException {
        String url = network.server.uri() + "/config?token=" + tokens.add("anna", Role.ADMIN);

        assertThatThrownBy(() -> KvStores.open(url))
                .hasMessageContaining("there is nothing at /config/v1/store/limits")
                .hasMessageNotContaining("detail");
    }
}
