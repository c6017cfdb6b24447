package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pattern means the same nodes in finds, diffs and watches, however it spells their keys. */
class PatternTest {

    /** Lanes by speed, an enum in which one value has two names, and ports by speed and name. */
    private static final Schema SCHEMA = new ProtoFile("proto3")
            .enumeration("Speed", "NONE", "SPEED_10G")
            .alias("TEN_GIG", 1)
            .message("Lane", "enum.t.Speed speed = 1", "string note = 2")
            .message("Port", "enum.t.Speed speed = 1", "string name = 2", "string note = 3")
            .message("Root", "repeated .t.Lane lanes = 1", "repeated .t.Port ports = 2")
            .schema()
            .child("t.Root.lanes", "speed")
            .child("t.Root.ports", "speed", "name")
            .build();

    private final KvStore store = Sample.store();

    @AfterEach
    void close() {
        store.close();
    }

    private static Message message(String field, String text) throws TextFormat.ParseException {
        Descriptor type = SCHEMA.root().findFieldByName(field).getMessageType();
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        TextFormat.merge(text, message);
        return message.build();
    }

    private ConfigRoot create() throws TextFormat.ParseException {
        ConfigRoot root = ConfigRoot.builder(store, SCHEMA).create(DynamicMessage.getDefaultInstance(SCHEMA.root()));
        root.add("/lanes", message("lanes", "speed: NONE"));
        root.add("/lanes", message("lanes", "speed: TEN_GIG"));
        root.add("/ports", message("ports", "speed: TEN_GIG name: 'a/b'"));
        return root;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "/lanes/TEN_GIG /lanes/SPEED_10G",
                "/lanes/SPEED_10G /lanes/SPEED_10G",
                "/**/TEN_GIG /lanes/SPEED_10G",
                "/*/%54EN_GIG /lanes/SPEED_10G",
                "/ports/TEN_GIG,a%2fb /ports/SPEED_10G,a%2Fb",
                "/**/TEN_GIG,%61%2Fb /ports/SPEED_10G,a%2Fb"
            })
    void everySpellingOfAKeyMatches(String pattern, String path) throws Exception {
        try (ConfigRoot root = create()) {
            assertThat(root.find(pattern)).extracting(FoundNode::path).containsExactly(path);
            BlockingQueue<ConfigEvent> events = new LinkedBlockingQueue<>();
            BlockingQueue<ConfigEvent> states = new LinkedBlockingQueue<>();
            try (Registration watch = root.watch(pattern, events::add);
                    Registration stateWatch = root.watchState(pattern, states::add)) {
                assertThat(watch).isNotSameAs(stateWatch);
                String field = path.startsWith("/lanes") ? "lanes" : "ports";
                String name = field.equals("lanes") ? "" : " name: 'a/b'";
                root.update(path, message(field, "speed: SPEED_10G note: 'new'" + name));

                assertThat(root.diff("main~1", "main").changes(pattern))
                        .extracting(ConfigChange::path)
                        .containsExactly(path);
                assertThat(events.poll(1, TimeUnit.MINUTES)).isInstanceOf(Committed.class);
                assertThat(states.poll(1, TimeUnit.MINUTES)).isInstanceOf(Resync.class);
                assertThat(states.poll(1, TimeUnit.MINUTES)).isInstanceOf(Committed.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/**",
                "/adapters/*",
                "/adapters/none-yet",
                "/notes",
                "/notes/0",
                "/health",
                "/**/ports/7",
                "/*/*/ports/*",
                "/devices/**"
            })
    void aPatternThatCanMatchIsAccepted(String pattern) {
        try (ConfigRoot root = ConfigRoot.create(store, Voltha.getDefaultInstance())) {
            assertThatCode(() -> root.checkPattern(pattern)).doesNotThrowAnyException();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "/devcies/*|did you mean /devices/*?",
                "/devices/*/prots/*|did you mean /devices/*/ports/*?",
                "/*/x/prots|did you mean /*/x/ports?",
                "/devices|is a container, not a node; /devices/* matches its children",
                "/devices/x/ports/seven|'seven' is not a key of ports; expected port_no (a whole number of 32 bits)",
                "/devices/x/vendor|'vendor' is a plain field, which belongs to its node, /devices/x",
                "/health/x|the nodes there have no children",
                "/quite/other|there are adapters, devices, health, inventory, logical_devices, notes"
            })
    void aPatternThatCanNeverMatchIsRefusedWithWhatIsNear(String pattern, String near) {
        try (ConfigRoot root = ConfigRoot.create(store, Voltha.getDefaultInstance())) {
            assertThatThrownBy(() -> root.checkPattern(pattern))
                    .isInstanceOf(NodeNotFoundException.class)
                    .hasMessageStartingWith(pattern + ": ")
                    .hasMessageContaining(near);
        }
    }
}
