package io.revtree;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.flipkart.zjsonpatch.JsonPatch;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** A patch between any two trees, applied by an independent JSON Patch library, turns the first into the second. */
@Tag("ci")
class JsonPatchFuzzTest {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Two trees as JSON, separated by a line {@code --}. */
    @FuzzTest
    void aPatchTurnsOneTreeIntoTheOther(byte[] input) throws JsonProcessingException, InvalidProtocolBufferException {
        String[] texts = new String(input, StandardCharsets.UTF_8).split("\n--\n", 2);
        Voltha from = read(texts[0]);
        Voltha to = texts.length == 1 ? Voltha.getDefaultInstance() : read(texts[1]);
        if (from == null || to == null) {
            return;
        }
        try (KvStore store = Sample.store();
                ConfigRoot root = ConfigRoot.create(store, from)) {
            // Trees sort keyed children and drop fields that are not stored.
            JsonNode before = json(root.getDeep("/", Voltha.class));
            String first = root.head().commit().id().toString();
            root.replaceSubtree("/", to);
            String second = root.head().commit().id().toString();
            JsonNode after = json(root.getDeep("/", Voltha.class));
            JsonNode patch = MAPPER.readTree(root.diff(first, second).toJsonPatch());
            assertThat(JsonPatch.apply(patch, before)).isEqualTo(after);
        } catch (ConfigException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }

    private static @Nullable Voltha read(String json) {
        try {
            Voltha.Builder read = Voltha.newBuilder();
            JsonFormat.parser().merge(json, read);
            return read.build();
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    private static JsonNode json(Voltha tree) throws JsonProcessingException, InvalidProtocolBufferException {
        return MAPPER.readTree(JsonFormat.printer().preservingProtoFieldNames().print(tree));
    }
}
