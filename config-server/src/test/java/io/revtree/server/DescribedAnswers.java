package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.NonValidationKeyword;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validator of HTTP answers against {@code openapi.json}. The document lets clients expect further members and values;
 * this class validates against a closed copy, so that an undocumented one fails. Thread-safe.
 */
final class DescribedAnswers {

    /** The routes that also take their parameter as the rest of the URL's path. */
    private static final Pattern WIDE = Pattern.compile("^(/v1/(tree|tags|branches))/.*");

    private static final String NAME = "urn:revtree:openapi";
    private static final JsonNode DOCUMENT = closedDocument();
    private static final Map<String, Schema> SCHEMAS = new ConcurrentHashMap<>();
    private static final SchemaRegistry REGISTRY = SchemaRegistry.withDialect(
            Dialect.builder(Dialects.getOpenApi31())
                    .unknownKeywordFactory((keyword, context) -> new NonValidationKeyword(keyword))
                    .build(),
            registry -> registry.schemas(Map.of(NAME, DOCUMENT.toString())));

    private static final List<Map.Entry<Pattern, JsonNode>> PATHS = DOCUMENT.get("paths").properties().stream()
            .map(path -> Map.entry(Pattern.compile(path.getKey().replaceAll("\\{\\w+}", "[^/]+")), path.getValue()))
            .toList();

    private DescribedAnswers() {}

    /** Fails if an answer differs from its description. Returns whether its body was validated. */
    static boolean check(HttpResponse<?> response, String body) {
        String type = response.headers().firstValue("Content-Type").orElse("").split(";", -1)[0];
        String method = response.request().method();
        String path = response.uri().getRawPath();
        int status = response.statusCode();
        JsonNode responses = responses(method, path);
        if (responses == null) {
            return false;
        }
        String answer = "the answer %d %s to %s %s".formatted(status, type, method, path);
        String code = String.valueOf(status);
        JsonNode expected = responses.path(status < 400 || responses.has(code) ? code : "default");
        if (expected.has("$ref")) {
            expected = DOCUMENT.at(expected.get("$ref").asText().substring(1));
        }
        JsonNode described =
                body.isEmpty() ? expected : expected.path("content").path(type);
        assertThat(described.isMissingNode())
                .withFailMessage("openapi.json lacks %s", answer)
                .isFalse();
        if (body.isEmpty() || !type.endsWith("json")) {
            return false;
        }
        Schema schema = SCHEMAS.computeIfAbsent(
                described.get("schema").toString(),
                text -> REGISTRY.getSchema(text.replace("\"#/", "\"" + NAME + "#/")));
        var errors = schema.validate(
                body, InputFormat.JSON, run -> run.executionConfig(config -> config.formatAssertionsEnabled(true)));
        assertThat(errors)
                .withFailMessage(() -> "%s differs from openapi.json: %s%n%.2000s".formatted(answer, errors, body))
                .isEmpty();
        return true;
    }

    /** Returns the responses of the operation that a request calls; null if it calls none. */
    private static @Nullable JsonNode responses(String method, String path) {
        String route = WIDE.matcher(path).replaceFirst("$1");
        return PATHS.stream()
                .filter(each -> each.getKey().matcher(route).matches())
                .findFirst()
                .map(each ->
                        each.getValue().path(method.toLowerCase(Locale.ROOT)).get("responses"))
                .orElse(null);
    }

    private static JsonNode closedDocument() {
        try (InputStream in = RevtreeServer.class.getResourceAsStream("openapi.json")) {
            JsonNode document = new ObjectMapper().readTree(in);
            document.at("/components/schemas").forEach(DescribedAnswers::closeInside);
            document.findValues("schema").forEach(DescribedAnswers::close);
            // Any object is a valid node, so these two forms are recognized by a member.
            recognize(document.at("/components/schemas/Node"), "@base64", "BinaryValue");
            recognize(
                    document.at("/paths/~1v1~1tree/get/responses/200/content/application~1json/schema"),
                    "items",
                    "Children");
            return document;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void recognize(JsonNode schema, String member, String name) {
        close(schema.withObjectProperty("dependentSchemas")
                .putObject(member)
                .put("$ref", "#/components/schemas/" + name));
    }

    /** Closes the schema of a whole value. */
    private static void close(JsonNode schema) {
        if (Stream.of("properties", "$ref", "allOf", "anyOf").anyMatch(schema::has)) {
            ((ObjectNode) schema).put("unevaluatedProperties", false);
        }
        closeInside(schema);
    }

    /** Closes the values inside a schema. The schema itself stays open, since {@code allOf} may add members to it. */
    private static void closeInside(JsonNode schema) {
        if (schema instanceof ObjectNode object) {
            if (object.has("x-extensible-enum")) {
                object.set("enum", object.remove("x-extensible-enum"));
            }
            object.path("properties").forEach(DescribedAnswers::close);
            close(object.path("items"));
            close(object.path("additionalProperties"));
            object.path("allOf").forEach(DescribedAnswers::closeInside);
            object.path("anyOf").forEach(DescribedAnswers::closeInside);
        }
    }
}
