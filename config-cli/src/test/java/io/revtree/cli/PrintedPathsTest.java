package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.Rounds;
import io.revtree.Schema;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.value.Assignments;
import io.revtree.service.value.NodeValues;
import io.revtree.service.value.ValueFilter;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests on random nodes with awkward keys that every printed path can be typed in get, find and set. */
class PrintedPathsTest {

    private static final int FIRST_SEED = Integer.getInteger("revtree.seed", 1);

    private static final List<String> PIECES =
            List.of("a", "a", "b", ".", "[", "]", "=", "\"", "\\", " ", "*", "+", "0", "ä", "\n", "@type", "null");

    private static final Schema SCHEMA = Schema.builder(NestedTree.SCHEMA.root())
            .deepMerge()
            .mergeKey("Listener.routes", "name")
            .build();

    private final Descriptor type = SCHEMA.root().findFieldByName("listeners").getMessageType();
    private final JsonCodec codec = new JsonCodec(SCHEMA.root());

    @Test
    void everyPrintedPathNamesItsLeafAndNoOther() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + Rounds.of(160); seed++) {
            Message node = codec.read(listener(new Random(seed)).toString(), type);
            String description = "seed " + seed;
            NodeValues.of(SCHEMA, node).forEachLeaf(leaf -> check(node, leaf, description + ": " + leaf.path()));
        }
    }

    private void check(Message node, NestedValue leaf, String description) {
        String printed = leaf.path().toString();
        assertThat(NodeValues.own(NodeValues.of(SCHEMA, node), NodeValues.path(printed))
                        .pointer())
                .as(description)
                .isEqualTo(leaf.pointer());
        List<String> present = List.of(printed + "=" + (leaf.isFree() ? leaf.json() : leaf.text()));
        assertThat(new ValueFilter(present, List.of(type), SCHEMA, codec).test(node))
                .as(description)
                .isTrue();
        Message changed = Assignments.toSet(List.of(printed + "=x=]"), node, SCHEMA)
                .update()
                .message();
        assertThat(changed).as(description).isEqualTo(leaf.replacedBy("x=]"));
    }

    private static JsonObject listener(Random random) {
        JsonObject router = new JsonObject();
        router.addProperty("@type", "type.googleapis.com/Router");
        router.add("routes", routes(random));
        router.add("headers", texts(random));
        JsonObject fallbacks = new JsonObject();
        fallbacks.add(Integer.toString(random.nextInt(5) - 2), route(random));
        JsonObject listener = new JsonObject();
        listener.add("routes", routes(random));
        listener.add("labels", texts(random));
        listener.add("values", free(random, 3));
        listener.add("config", router);
        listener.add("fallbacks", fallbacks);
        return listener;
    }

    private static JsonArray routes(Random random) {
        JsonArray routes = new JsonArray();
        IntStream.range(0, 2).forEach(i -> routes.add(route(random)));
        return routes;
    }

    private static JsonObject route(Random random) {
        JsonObject route = new JsonObject();
        route.addProperty("name", text(random) + "n");
        route.addProperty("cluster", text(random) + "c");
        return route;
    }

    private static JsonObject texts(Random random) {
        JsonObject texts = new JsonObject();
        IntStream.range(0, 3).forEach(i -> texts.addProperty(text(random), text(random) + "v"));
        return texts;
    }

    private static JsonObject free(Random random, int depth) {
        JsonObject object = new JsonObject();
        for (int i = 0; i < 3; i++) {
            JsonElement member =
                    depth > 1 && random.nextBoolean() ? free(random, depth - 1) : new JsonPrimitive(text(random));
            JsonArray list = new JsonArray();
            list.add(member);
            object.add(text(random), random.nextInt(4) == 0 ? list : member);
        }
        return object;
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(4), 0, PIECES.size()).forEach(piece -> text.append(PIECES.get(piece)));
        return text.toString();
    }
}
