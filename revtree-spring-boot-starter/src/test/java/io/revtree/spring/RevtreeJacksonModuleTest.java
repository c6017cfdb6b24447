package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.Conflict;
import io.revtree.FieldPath;
import io.revtree.FieldValue;
import io.revtree.Schema;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.AdapterConfig;
import io.revtree.examples.access.LogLevel;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.Map;
import java.util.Set;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** JSON of messages and of what has messages in it. */
class RevtreeJacksonModuleTest {

    private static final MessageJson JSON =
            new MessageJson(Network.class, () -> Set.of("access.AdapterConfig.endpoints"));

    private static final Adapter ADAPTER = Adapter.newBuilder()
            .setId("a")
            .setConfig(AdapterConfig.newBuilder()
                    .setLogLevel(LogLevel.DEBUG)
                    .setRetries(0)
                    .addEndpoints("x"))
            .build();

    private static final String TEXT =
            "{\"id\":\"a\",\"config\":{\"log_level\":\"DEBUG\",\"endpoints\":[\"x\"],\"retries\":0}}";

    private final JsonMapper mapper =
            JsonMapper.builder().addModule(new RevtreeJacksonModule(JSON)).build();

    @Test
    void anErrorDoesNotQuoteASecret() {
        assertThatThrownBy(() -> mapper.readValue("{\"config\":{\"endpoints\":\"hunter2\"}}", Adapter.class))
                .hasStackTraceContaining("the value stands where a list belongs")
                .extracting(Throwables::getStackTrace)
                .asString()
                .doesNotContain("hunter2");
    }

    @Test
    void messagesAreWrittenAndRead() {
        assertThat(mapper.writeValueAsString(ADAPTER)).isEqualTo(TEXT);
        assertThat(mapper.writeValueAsString(Map.of("it", ADAPTER))).isEqualTo("{\"it\":" + TEXT + "}");
        assertThat(mapper.readValue(TEXT, Adapter.class)).isEqualTo(ADAPTER);
        assertThatThrownBy(() -> mapper.readValue("{\"ident\":\"a\"}", Adapter.class))
                .hasMessageContaining("ident");
    }

    @Test
    void commitsChangesAndConflictsAreWritten() {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(store, Network.getDefaultInstance())) {
            root.add("/adapters", ADAPTER);
            Commit commit = root.head().commit();
            assertThat(mapper.writeValueAsString(commit))
                    .contains(
                            "\"id\":\"" + commit.id() + "\"",
                            "\"message\":\"add to /adapters\"",
                            "\"transactionId\":\"" + commit.transactionId() + "\"",
                            "\"parents\":[\"" + commit.parents().get(0) + "\"]");
            ConfigChange change = root.diff("main~1", "main").changes().get(0);
            assertThat(mapper.writeValueAsString(change))
                    .contains("\"path\":\"/adapters/a\"", "\"kind\":\"ADD\"", "\"before\":null", "\"after\":" + TEXT);
            assertThat(mapper.writeValueAsString(new Conflict("/adapters/a", "", null, ADAPTER, null)))
                    .contains("\"ours\":" + TEXT);
            FieldValue id = Schema.of(ADAPTER).get(ADAPTER, FieldPath.parse("id"));
            assertThat(mapper.writeValueAsString(id)).contains("\"field\":\"id\",\"json\":", "\"pointer\":\"/id\"}");
            assertThat(mapper.writeValueAsString(id.path())).isEqualTo("\"id\"");
            Conflict.Values values = Conflict.Values.of(null, new Conflict.Value("id", "/id", 0, "1"), null);
            assertThat(mapper.writeValueAsString(
                            new Conflict("/adapters/a", "id", ADAPTER, ADAPTER, ADAPTER, values, null)))
                    .contains("\"values\":{\"base\":null,\"ours\":{", "\"pointer\":\"/id\"");
        }
    }
}
