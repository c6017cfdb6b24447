package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.service.text.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that random documents, imported in any two batches, come out equal in the native form. */
@Tag("ci")
class TwoBatchesTest {
    private static final int DOCUMENTS = 4;
    private static final int MEMBERS = 150;
    private static final List<String> NAMES = List.of(
            "name",
            "Name",
            "id",
            "a_b",
            "aB",
            "a-b",
            "a b",
            "7",
            "12",
            "é\"\\",
            "labels",
            "LabelsEntry",
            "root",
            "google",
            "message",
            "_",
            "x.io/y",
            "eth0",
            "eth1",
            "items",
            "file_name",
            "password",
            "站点",
            "角色",
            "a::b",
            "",
            "%s");
    private static final List<String> SCALARS = List.of(
            "0",
            "-7",
            "4294967296",
            "0.5",
            "false",
            "true",
            "\"\"",
            "\"yes\"",
            "\"010\"",
            "\"7\"",
            "\"~\"",
            "\"a\\nb\"",
            "\"text\"",
            "null");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, DOCUMENTS})
    void randomDocumentsComeOutEqual(int firstBatch) {
        long seed = Long.getLong("revtree.seed", 1);
        Random random = new Random(seed * DOCUMENTS + firstBatch);
        List<JsonObject> documents = documents(random);
        InferShell shell = new InferShell(folder);
        for (int i = 0; i < DOCUMENTS; i++) {
            boolean isJson = random.nextBoolean();
            shell.revtree.file(
                    (i < firstBatch ? "in/" : "later/in/") + i + (isJson ? ".json" : ".yaml"),
                    isJson ? documents.get(i).toString() : Json.yaml(documents.get(i)) + "\n");
        }

        assertThatCode(() -> {
                    shell.adopt("in");
                    if (firstBatch < DOCUMENTS) {
                        Matcher decision = Pattern.compile("add( --secret .*); to leave")
                                .matcher(shell.attempt("revtree infer --extend later/in")
                                        .err());
                        shell.extend("later/in" + (decision.find() ? decision.group(1) : ""));
                        assertThat(shell.run("revtree infer --extend later/in").err())
                                .contains("the stored schema fits");
                    }
                })
                .as("seed %s", seed)
                .doesNotThrowAnyException();

        for (int i = 0; i < DOCUMENTS; i++) {
            assertThat(shell.exported("/in/" + i).getAsJsonObject().entrySet())
                    .as("seed %s", seed)
                    .hasSameElementsAs(documents.get(i).entrySet());
        }
        String schema = shell.run("revtree schema").out();
        IntStream.range(0, MEMBERS)
                .mapToObj(member -> "m" + member)
                .filter(name -> isPlainScalar(name, documents))
                .forEach(name -> assertThat(schema)
                        .as("seed %s", seed)
                        .containsPattern("optional (string|bool|int32|int64|double) " + name + " ="));
    }

    private static boolean isPlainScalar(String name, List<JsonObject> documents) {
        List<JsonElement> values = documents.stream()
                .filter(each -> each.has(name))
                .map(each -> each.get(name))
                .toList();
        return values.stream().allMatch(JsonElement::isJsonPrimitive)
                && values.stream()
                                .map(JsonElement::getAsJsonPrimitive)
                                .map(value -> List.of(value.isNumber(), value.isString()))
                                .distinct()
                                .count()
                        == 1;
    }

    private static List<JsonObject> documents(Random random) {
        long[] layouts = random.longs(MEMBERS).toArray();
        List<JsonObject> documents =
                Stream.generate(JsonObject::new).limit(DOCUMENTS).toList();
        for (int member = 0; member < MEMBERS; member++) {
            long layout = layouts[random.nextInt(MEMBERS)]; // members of one layout often share a message
            for (JsonObject document : documents) {
                if (random.nextInt(5) > 0) {
                    document.add("m" + member, value(layout, random, 3));
                }
            }
        }
        return documents;
    }

    /** Returns a random value. Those of one layout are mostly alike, as in real files, so that they get types. */
    private static JsonElement value(long layout, Random random, int depth) {
        Random form = new Random(random.nextInt(12) == 0 ? random.nextLong() : layout);
        int kind = depth == 0 ? 0 : form.nextInt(5);
        long common = form.nextLong();
        if (kind == 0) {
            return JsonParser.parseString(SCALARS.get(form.nextInt(SCALARS.size() - 1) + random.nextInt(2)));
        }
        if (kind == 1) {
            JsonArray list = new JsonArray();
            Stream.generate(() -> value(common, random, depth - 1))
                    .limit(random.nextInt(4))
                    .forEach(list::add);
            return list;
        }
        JsonObject object = new JsonObject();
        for (int i = random.nextInt(5); i > 0; i--) {
            object.add(
                    NAMES.get((kind == 2 ? random : form).nextInt(NAMES.size())),
                    value(kind == 2 ? common : form.nextLong(), random, depth - 1));
        }
        return object;
    }
}
