package io.revtree.store.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("reads the log from System.err")
class DurabilityWarningTest {

    @ParameterizedTest
    @CsvSource({
        "+aof_enabled:0, always, '', 1",
        "+aof_enabled:1, always, '', 0",
        "+aof_enabled:1, everysec, '', 1",
        "+aof_enabled:1, everysec, ?ack=replica:1, 1",
        "+aof_enabled:1, everysec, ?ack=aof:1, 0",
        "+loading:1 aof_enabled:0, always, '', 0",
        "-NOPERM no INFO, '', '', 0"
    })
    void aStoreWarnsOnceOfAServerThatLosesWritesInACrash(String persistence, String sync, String options, int warnings)
            throws IOException {
        String setting = sync.isEmpty()
                ? "-NOPERM no CONFIG\r\n"
                : "*2\r\n" + ScriptedServer.text("appendfsync") + ScriptedServer.text(sync);
        PrintStream err = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try (ScriptedServer server = new ScriptedServer((connection, command) -> switch (command.get(0)) {
                    case "INFO" -> command.contains("persistence") ? persistence + "\r\n" : ScriptedServer.OK;
                    case "CONFIG" -> command.contains("appendfsync") ? setting : ScriptedServer.master(command);
                    default -> ScriptedServer.master(command);
                });
                KvStore store = KvStores.open("redis://127.0.0.1:" + server.port() + "/x" + options)) {
            String atOpening = log.toString(UTF_8);
            server.closeConnections();
            assertThat(store.readRef("a")).isNull();

            assertThat(List.of(atOpening, log.toString(UTF_8)))
                    .allSatisfy(text -> assertThat(text.lines())
                            .filteredOn(line -> line.matches(".*WARN io.revtree.store.settings .*appendfsync always.*"))
                            .hasSize(warnings));
        } finally {
            System.setErr(err);
        }
    }
}
