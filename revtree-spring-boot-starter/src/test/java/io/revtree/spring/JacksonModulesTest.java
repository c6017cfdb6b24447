package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.Conflict;
import io.revtree.ConflictValue;
import io.revtree.ConflictValues;
import io.revtree.FieldPath;
import io.revtree.FieldValue;
import io.revtree.LeafChange;
import io.revtree.Schema;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.AdapterConfig;
import io.revtree.examples.access.LogLevel;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** JSON of messages and of what has messages in it, with both versions of Jackson. */
class JacksonModulesTest {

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

    /** Operations common to both versions of Jackson. */
    interface Mapper {

        String write(Object value);

        <T> T read(String text, Class<T> type);
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void anErrorDoesNotQuoteASecret(Mapper mapper) {
        assertThatThrownBy(() -> mapper.read("{\"config\":{\"endpoints\":\"hunter2\"}}", Adapter.class))
                .hasStackTraceContaining("the value stands where a list belongs")
                .extracting(Throwables::getStackTrace)
                .asString()
                .doesNotContain("hunter2");
    }

    static Stream<Mapper> mappers() {
        ObjectMapper old = com.fasterxml.jackson.databind.json.JsonMapper.builder()
                .addModule(new Jackson2Module(JSON))
                .findAndAddModules()
                .build();
        JsonMapper current =
                JsonMapper.builder().addModule(new Jackson3Module(JSON)).build();
        return Stream.of(
                new Mapper() {
                    @Override
                    public String write(Object value) {
                        try {
                            return old.writeValueAsString(value);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }

                    @Override
                    public <T> T read(String text, Class<T> type) {
                        try {
                            return old.readValue(text, type);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }
                },
                new Mapper() {
                    @Override
                    public String write(Object value) {
                        return current.writeValueAsString(value);
                    }

                    @Override
                    public <T> T read(String text, Class<T> type) {
                        return current.readValue(text, type);
                    }
                });
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void messagesAreWrittenAndRead(Mapper mapper) {
        assertThat(mapper.write(ADAPTER)).isEqualTo(TEXT);
        assertThat(mapper.write(Map.of("it", ADAPTER))).isEqualTo("{\"it\":" + TEXT + "}");
        assertThat(mapper.read(TEXT, Adapter.class)).isEqualTo(ADAPTER);
        assertThatThrownBy(() -> mapper.read("{\"ident\":\"a\"}", Adapter.class))
                .hasMessageContaining("ident");
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void commitsChangesAndConflictsAreWritten(Mapper mapper) {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(store, Network.getDefaultInstance())) {
            root.add("/adapters", ADAPTER);
            Commit commit = root.head().commit();
            assertThat(mapper.write(commit))
                    .contains(
                            "\"id\":\"" + commit.id() + "\"",
                            "\"message\":\"add to /adapters\"",
                            "\"transactionId\":\"" + commit.transactionId() + "\"",
                            "\"parents\":[\"" + commit.parents().get(0) + "\"]");
            ConfigChange change = root.diff("main~1", "main").changes().get(0);
            assertThat(mapper.write(change))
                    .contains("\"path\":\"/adapters/a\"", "\"kind\":\"ADD\"", "\"before\":null", "\"after\":" + TEXT);
            assertThat(mapper.write(new Conflict("/adapters/a", "", null, ADAPTER, null)))
                    .contains("\"ours\":" + TEXT);
            FieldValue id = Schema.of(ADAPTER).get(ADAPTER, FieldPath.parse("id"));
            assertThat(mapper.write(new LeafChange("/adapters/a", LeafChange.Kind.ADDED, null, id)))
                    .contains("\"after\":{\"field\":\"id\",\"json\":", "\"pointer\":\"/id\"}");
            assertThat(mapper.write(id.path())).isEqualTo("\"id\"");
            ConflictValues values = ConflictValues.of(null, new ConflictValue("id", "/id", 0, "1"), null);
            assertThat(mapper.write(new Conflict("/adapters/a", "id", ADAPTER, ADAPTER, ADAPTER, values)))
                    .contains("\"values\":{\"base\":null,\"ours\":{", "\"pointer\":\"/id\"");
        }
    }
}
