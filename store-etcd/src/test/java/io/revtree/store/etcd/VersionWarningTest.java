package io.revtree.store.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStores;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("reads the log from System.err")
class VersionWarningTest {

    @ParameterizedTest
    @CsvSource({
        "3.4.20, .*WARN io.revtree.store.settings .*3.4.20.* lose the last commits.*",
        "3.5.4, .*WARN io.revtree.store.settings .* lose the last commits.*",
        "3.5.5, .*WARN .*VersionWarning .* stale data.*",
        "3.6.8-rc.1, .*WARN .*VersionWarning .* stale data.*",
        "3.4.42, ''",
        "3.6.10, ''",
        "3.7.0, ''",
        "unknown, ''",
        ", ''"
    })
    void aStoreOpensAndWarnsOfAVersionWithAKnownBug(String version, String expected) {
        PrintStream err = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        try (ScriptedServer server = new ScriptedServer()) {
            server.reportVersion(version);
            System.setErr(new PrintStream(log, true, UTF_8));
            KvStores.open("etcd://" + server.address() + "/t").close();
        } finally {
            System.setErr(err);
        }

        assertThat(String.join(
                        "",
                        log.toString(UTF_8)
                                .lines()
                                .filter(line -> line.contains("etcd at"))
                                .toList()))
                .matches(expected);
    }
}
