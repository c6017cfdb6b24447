package io.revtree.store.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("reads the log from System.err")
class DurabilityWarningTest {

    @ParameterizedTest
    @CsvSource({"+aof_enabled:0, 1", "+aof_enabled:1, 0", "+loading:1 aof_enabled:0, 0", "-NOPERM no INFO, 0"})
    void onlyTheFirstWriteWarnsOfAMissingAppendOnlyFile(String persistence, int warnings) throws IOException {
        PrintStream err = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try (ScriptedServer server = new ScriptedServer((connection, command) -> switch (command.get(0)) {
                    case "INFO" -> command.contains("persistence") ? persistence + "\r\n" : ScriptedServer.OK;
                    case "EVALSHA" -> ScriptedServer.text("1");
                    default -> ScriptedServer.master(command);
                });
                KvStore store = KvStores.open("redis://127.0.0.1:" + server.port() + "/x")) {
            assertThat(store.readRef("a")).isNull();
            assertThat(log.toString(UTF_8)).doesNotContain("appendonly");

            store.compareAndSetRef("a", null, new byte[1]);
            store.compareAndSetRef("b", null, new byte[1]);

            assertThat(log.toString(UTF_8).lines())
                    .filteredOn(line -> line.matches(".*WARN io.revtree.store.settings .*appendonly yes.*"))
                    .hasSize(warnings);
        } finally {
            System.setErr(err);
        }
    }
}
