package io.revtree.service.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Struct;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads damaged YAML, and compares what is accepted with a reader of YAML 1.1. */
class YamlFuzzTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final int SEEDS = 500 * Integer.getInteger("revtree.rounds", 1);

    private static final String WHOLE = """
            base: &b {cpu: 1, "mem": !!int "2", tags: &t [a, 'b''s', "c\\L\\x41 \\P\\\\"]}
            more: &m
              cpu: 0x1F
              ? key
              : C:\\Logs # \\P
            one:
              !!merge <<: [*b, *m]
              mem: -1.5e3
            list:
            - *t
            - <<: *m
              text: |
                "a\\L"
                b
            - >-
              folded
              text
            - "two \\
              lines\\P
              more"
            """;

    private static final List<String> PIECES = List.of(
            "{",
            "}",
            "[",
            "]",
            ", ",
            ": ",
            "- ",
            "? ",
            "\"",
            "'",
            "\\",
            "\\L",
            "\\P",
            "\\\t",
            "\\U",
            "\\u",
            "\\UFFFFFFFF",
            "\n",
            "\r\n",
            "\n  ",
            " ",
            "\t",
            " #",
            "|",
            ">",
            "|9",
            "&b ",
            "&t ",
            "*b ",
            "*m ",
            "<<: ",
            "!!str ",
            "!!int ",
            "!!null ",
            "!!map ",
            "!!binary ",
            "! ",
            "!<%",
            "!%ff ",
            "\n---\n",
            "\n...\n",
            "\n%YAML 1.",
            "\n%TAG ! ",
            "99999999999999999999",
            "0",
            "~",
            "😀",
            "\ud83d",
            "\u0001");

    @Test
    void aTextIsRefusedWithAPositionOrReadAsAnotherParserReadsIt() {
        JsonCodec codec = new JsonCodec(Struct.getDescriptor());
        int compared = 0;
        for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            String yaml = damaged(new Random(seed));
            try {
                JsonSource source = new YamlText(yaml);
                Object read = texts(source.parse());
                Node other = readByAnother(yaml);
                // The other parser merges even a << that an exclamation mark makes a text.
                if (other != null && !yaml.contains("! <<")) {
                    assertThat(read).as("seed %d:%n%s", seed, yaml).isEqualTo(texts(other));
                    compared++;
                }
                assertThat(codec.read(source, Struct.getDescriptor())).isNotNull();
            } catch (InvalidJsonException e) {
                assertThat(e).as("seed %d", seed).hasMessageMatching("(?s)line \\d+, column \\d+[:,] .+");
            } catch (RuntimeException | StackOverflowError e) {
                throw new AssertionError("seed " + seed + ":\n" + yaml, e);
            }
        }
        assertThat(compared).isGreaterThan(SEEDS / 10);
    }

    private static String damaged(Random random) {
        StringBuilder text = new StringBuilder(WHOLE);
        for (int times = 1 + random.nextInt(3); times > 0; times--) {
            int at = random.nextInt(text.length() + 1);
            int removed = random.nextInt(3) == 0 ? random.nextInt(12) : 0;
            text.replace(at, at + removed, PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }

    private static @Nullable Node readByAnother(String yaml) {
        try {
            return new Yaml(new LoaderOptions()).compose(new StringReader(yaml));
        } catch (YAMLException e) {
            return null;
        }
    }

    /** Returns a value as maps, lists and texts, since the type of a scalar depends on its field. */
    private static Object texts(JsonElement json) {
        if (json instanceof JsonObject object) {
            Map<Object, Object> members = new HashMap<>();
            object.asMap().forEach((name, value) -> members.put(name, texts(value)));
            return members;
        }
        if (json instanceof JsonArray array) {
            return array.asList().stream().map(YamlFuzzTest::texts).toList();
        }
        return json.isJsonNull() ? "" : json.getAsString();
    }

    private static Object texts(Node node) {
        if (node instanceof SequenceNode list) {
            return list.getValue().stream().map(YamlFuzzTest::texts).toList();
        }
        if (node instanceof ScalarNode scalar) {
            boolean isPacked = List.of(Tag.BINARY, Tag.INT, Tag.NULL).contains(scalar.getTag());
            return isPacked ? scalar.getValue().strip().replaceAll("\\s", "") : scalar.getValue();
        }
        Map<Object, Object> members = new HashMap<>();
        for (NodeTuple member : ((MappingNode) node).getValue()) {
            Object value = texts(member.getValueNode());
            if (member.getKeyNode().getTag().equals(Tag.MERGE)) {
                for (Object merged : value instanceof List<?> list ? list : List.of(value)) {
                    ((Map<?, ?>) merged).forEach(members::putIfAbsent);
                }
            } else {
                members.put(texts(member.getKeyNode()), value);
            }
        }
        return members;
    }
}
