package io.revtree.leaks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.revtree.leaks.Attempt.Fate;
import io.revtree.leaks.Evidence.Place;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The doors of HTTP. */
final class Http {

    private static final String JSON = "application/json";
    private static final String YAML = "application/yaml";
    private static final String PATCH = "application/merge-patch+json";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI server;
    private final String token;
    private final Evidence evidence;

    Http(URI server, String token, Evidence evidence) {
        this.server = server;
        this.token = token;
        this.evidence = evidence;
    }

    List<Door> doors() {
        return List.of(
                Door.changing("PUT json", it -> tree(it, "PUT", it.path(), JSON, it.json())),
                Door.changing("PUT yaml", it -> tree(it, "PUT", it.path() + "?depth=all", YAML, it.yaml())),
                Door.changing("PATCH", it -> tree(it, "PATCH", it.path(), PATCH, it.json())),
                Door.adding("POST", it -> tree(it, "POST", "/devices", JSON, it.json())),
                Door.changing(
                        "PUT field",
                        it -> it.singleValues().stream()
                                .allMatch(value -> tree(
                                        it,
                                        "PUT",
                                        it.path() + "?field=" + value.field(),
                                        JSON,
                                        value.json().toString()))),
                Door.changing("op put", it -> commit(it, Map.of("op", "put", "path", it.path(), "value", it.object()))),
                Door.adding("op add", it -> commit(it, Map.of("op", "add", "path", "/devices", "value", it.object()))),
                Door.changing(
                        "op patch", it -> commit(it, Map.of("op", "patch", "path", it.path(), "value", it.object()))),
                Door.changing(
                        "op update", it -> commit(it, Map.of("op", "update", "path", it.path(), "value", it.object()))),
                Door.changing(
                        "op set",
                        it -> commit(
                                it,
                                Map.of(
                                        "op",
                                        "set",
                                        "path",
                                        it.path(),
                                        "value",
                                        it.object(),
                                        "fields",
                                        it.object().keySet()))),
                Door.changing(
                        "op assign",
                        it -> commit(it, Map.of("op", "assign", "path", it.path(), "value", it.assignments()))),
                Door.changing(
                        "op put field",
                        it -> it.singleValues().stream()
                                .allMatch(value -> commit(
                                        it,
                                        Map.of(
                                                "op",
                                                "put",
                                                "path",
                                                it.path(),
                                                "field",
                                                value.field(),
                                                "value",
                                                value.json())))));
    }

    private boolean tree(Attempt attempt, String method, String place, String type, String body) {
        String query = attempt.fate() == Fate.CONFLICTING ? "base=" + attempt.base() : option(attempt);
        return send(method, "/v1/tree" + place + (place.contains("?") ? "&" : "?") + query, type, body) < 300;
    }

    private boolean commit(Attempt attempt, Map<String, Object> edit) {
        String body = new Gson().toJson(Map.of("edits", List.of(edit), "base", attempt.base()));
        return send("POST", "/v1/commits?" + option(attempt), JSON, body) < 300;
    }

    private static String option(Attempt attempt) {
        return switch (attempt.fate()) {
            case PREVIEWED -> "dry_run=true";
            case UNEXPECTED -> "expect=" + Attempt.OTHER_CHANGE;
            default -> "dry_run=false";
        };
    }

    /** Makes each slip with the device {@code a}. */
    void slip() {
        for (String text : Slips.JSON) {
            refused("PUT", "/v1/tree/devices/a", JSON, text);
            refused("PATCH", "/v1/tree/devices/a", PATCH, text);
            refused("POST", "/v1/parse?path=/devices/a", JSON, text);
        }
        Slips.YAML.forEach(text -> refused("POST", "/v1/tree/devices", YAML, text));
        Slips.COMMITS.forEach(body -> refused("POST", "/v1/commits", JSON, body));
        for (List<String> assignments : Slips.ASSIGNMENTS) {
            Map<String, Object> edit = Map.of("op", "assign", "path", "/devices/a", "value", assignments);
            refused("POST", "/v1/commits", JSON, new Gson().toJson(Map.of("edits", List.of(edit))));
        }
    }

    private void refused(String method, String url, String type, String body) {
        assertThat(send(method, url, type, body)).as("%s %s", method, body).isEqualTo(400);
    }

    private int send(String method, String url, String type, String body) {
        HttpResponse<String> answer = exchange(
                request(url).header("Content-Type", type).method(method, BodyPublishers.ofString(body)),
                BodyHandlers.ofString());
        evidence.add(Place.HTTP_ANSWERS, method + " " + url + " " + body, answer.headers() + answer.body());
        return answer.statusCode();
    }

    String get(String url) {
        HttpResponse<String> answer = exchange(request(url), BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    /** Returns the events behind one commit, up to the beginning of that of another. */
    String events(String from, String until) {
        try (Stream<String> lines = exchange(request("/v1/watch?pattern=/**&from=" + from), BodyHandlers.ofLines())
                .body()) {
            return lines.takeWhile(line -> !line.contains(until)).collect(Collectors.joining("\n"));
        }
    }

    private HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(server.resolve(url)).header("Authorization", "Bearer " + token);
    }

    private <T> HttpResponse<T> exchange(HttpRequest.Builder request, BodyHandler<T> body) {
        try {
            return client.send(request.build(), body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
