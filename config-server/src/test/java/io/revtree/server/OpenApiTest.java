package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.examples.access.Device;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.http.HttpResponses;
import io.revtree.server.http.Route;
import io.revtree.server.http.SiteGuard;
import io.revtree.server.login.AuditLog;
import io.revtree.server.login.SessionStore;
import io.revtree.server.login.Sessions;
import io.revtree.server.resource.AgentResource;
import io.revtree.server.resource.LoginResource;
import io.revtree.server.resource.Routes;
import io.revtree.server.resource.StoreResource;
import io.revtree.server.resource.WatchResource;
import io.revtree.server.transport.BodyLimit;
import io.revtree.server.transport.Limits;
import io.revtree.server.transport.MemoryBudget;
import io.revtree.server.watch.Watches;
import io.revtree.service.Proposals;
import io.revtree.service.agent.AgentService;
import io.revtree.service.live.LiveNodes;
import io.revtree.service.root.RootService;
import io.swagger.v3.parser.OpenAPIV3Parser;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The description of the API says what the server does. */
class OpenApiTest {

    private static final JsonObject DESCRIPTION = read();

    /** Routes for browsers, and for the command line of the same version. */
    private static final Set<String> NOT_DESCRIBED = Set.of(LoginResource.CODE_PATH, StoreResource.PREFIX);

    /** Routes that read no parameters, because they must answer whatever is wrong. */
    private static final Set<String> PROBES = Set.of("/livez", "/readyz");

    private final ServerMetrics metrics = new ServerMetrics(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
    private final ServedNetwork network;

    OpenApiTest(@TempDir Path folder) {
        network = new ServedNetwork(
                ServedNetwork.memory(),
                store -> ServedNetwork.createWithSecrets(store, folder),
                builder -> builder.withoutLogin("anna").metrics(metrics));
    }

    /** One method of one path. */
    record Operation(String path, String method, JsonObject description) {

        List<JsonObject> parameters(String in) {
            List<JsonObject> found = new ArrayList<>();
            if (description.has("parameters")) {
                for (JsonElement each : description.getAsJsonArray("parameters")) {
                    JsonObject parameter = resolve(each.getAsJsonObject());
                    if (parameter.get("in").getAsString().equals(in)) {
                        found.add(parameter);
                    }
                }
            }
            return found;
        }

        /** Returns a request with the examples in the description. */
        HttpRequest.Builder example(ServedNetwork network, String... more) {
            String url = path;
            for (JsonObject parameter : parameters("path")) {
                url = url.replace("{" + parameter.get("name").getAsString() + "}", example(parameter));
            }
            List<String> query = new ArrayList<>(List.of(more));
            for (JsonObject parameter : parameters("query")) {
                if (parameter.has("example")) {
                    query.add(parameter.get("name").getAsString() + "=" + example(parameter));
                }
            }
            HttpRequest.Builder request = network.to(url + "?" + String.join("&", query));
            BodyPublisher body = BodyPublishers.noBody();
            if (description.has("requestBody")) {
                Map.Entry<String, JsonElement> content = description
                        .getAsJsonObject("requestBody")
                        .getAsJsonObject("content")
                        .entrySet()
                        .iterator()
                        .next();
                request.header("Content-Type", content.getKey());
                body = BodyPublishers.ofString(
                        content.getValue().getAsJsonObject().get("example").toString());
            }
            return request.method(method.toUpperCase(Locale.ROOT), body);
        }

        private static String example(JsonObject parameter) {
            return URLEncoder.encode(parameter.get("example").getAsString(), StandardCharsets.UTF_8);
        }

        @Override
        public String toString() {
            return method + " " + path;
        }
    }

    private static JsonObject read() {
        try (InputStream in =
                Objects.requireNonNull(Routes.class.getResourceAsStream("/io/revtree/server/openapi.json"))) {
            return JsonParser.parseReader(new InputStreamReader(in, StandardCharsets.UTF_8))
                    .getAsJsonObject();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static JsonObject resolve(JsonObject element) {
        if (!element.has("$ref")) {
            return element;
        }
        JsonObject found = DESCRIPTION;
        for (String name : element.get("$ref").getAsString().substring(2).split("/", -1)) {
            found = found.getAsJsonObject(name);
        }
        return found;
    }

    static Stream<Operation> operations() {
        return DESCRIPTION.getAsJsonObject("paths").entrySet().stream()
                .flatMap(path -> path.getValue().getAsJsonObject().entrySet().stream()
                        .map(method -> new Operation(
                                path.getKey(),
                                method.getKey(),
                                method.getValue().getAsJsonObject())));
    }

    private static Stream<Operation> operationsWithParameters() {
        return operations().filter(operation -> !PROBES.contains(operation.path));
    }

    /** Makes the revisions and the reconciler that the examples name. */
    @BeforeEach
    void makeRevisions() {
        network.root.tag("before-upgrade", "main");
        network.root
                .branch("lab", "main")
                .update(
                        "/devices/olt-02",
                        Device.newBuilder().setId("olt-02").setVlan(20).build());
        network.root.update(
                "/devices/olt-01",
                Device.newBuilder().setId("olt-01").setVlan(10).build());
        Bridge.CORE
                .register(
                        network.root,
                        "push",
                        "/devices/*",
                        "main",
                        Device.class,
                        InstanceOptions.STORED.withWaves("1"),
                        null)
                .edit(true, LedgerEdit::advanceRollouts);
    }

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void theDescriptionIsValid() {
        String served = network.get("/v1/openapi.json").body();

        var parsed = new OpenAPIV3Parser().readContents(served);

        assertThat(parsed.getMessages()).isEmpty();
        assertThat(parsed.getOpenAPI().getPaths())
                .hasSize(DESCRIPTION.getAsJsonObject("paths").size());
    }

    /** Returns the routes of a server with metrics. */
    static Routes routes(io.revtree.ConfigRoot root) {
        Sessions sessions = new Sessions(
                new SessionStore(Bridge.CORE.sessions(root), InstantSource.system()),
                token -> fail("no token is looked up"),
                (record, content) -> null);
        AuditLog audit = new AuditLog(false, event -> {});
        RootService service = new RootService(root, false);
        MemoryBudget memory = new MemoryBudget(1 << 20, 1, Server::new);
        Limits limits = new Limits(new Server(), memory, new BodyLimit(1, 1));
        return new Routes(
                new LoginResource(sessions, audit),
                new WatchResource(service, new Watches(new LiveNodes(root, service))),
                new AgentResource(
                        new AgentService(root, service.codec()),
                        new HttpResponses(new SiteGuard(Set.of(), Set.of()), limits, service, audit)),
                new StoreResource(null, memory),
                "",
                () -> "");
    }

    @Test
    void everyRouteIsDescribedAndNoOther() {
        Set<String> routes = Stream.concat(
                        Routes.OPEN.stream(),
                        routes(network.root).all().stream().map(Route::path))
                .map(route -> route.replace("/*", ""))
                .filter(route -> !NOT_DESCRIBED.contains(route))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(operations().map(operation -> operation.path.replaceAll("(?<!/proposals)/\\{(?!name}).*", "")))
                .hasSameElementsAs(routes);
    }

    @ParameterizedTest
    @MethodSource("operations")
    @Tag("ci")
    void theExampleOfAnOperationGetsTheDescribedAnswer(Operation operation) throws Exception {
        if (operation.description.get("tags").toString().contains("deadlines")) {
            network.patch("/v1/tree/devices/olt-01?confirm_within=1h", "{\"vlan\": 11}");
        }

        HttpResponse<InputStream> response = network.client.send(
                prepared(operation)
                        .example(network)
                        .header("Accept", "application/json")
                        .build(),
                BodyHandlers.ofInputStream());

        try (InputStream body = response.body()) {
            assertThat(response.statusCode()).isBetween(200, 299);
            assertThat(operation.description.getAsJsonObject("responses").keySet())
                    .contains(String.valueOf(response.statusCode()));
            JsonObject described = resolve(operation
                    .description
                    .getAsJsonObject("responses")
                    .getAsJsonObject(String.valueOf(response.statusCode())));
            if (described.toString().contains("application/json")) {
                assertThat(DescribedAnswers.check(response, new String(body.readAllBytes(), StandardCharsets.UTF_8)))
                        .as("the answer is validated")
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /v1/caller                   | "name":     | "odd":1,"name":     | 'odd'
            /v1/log?changes=1            | "author":   | "odd":1,"author":   | 'odd'
            /v1/log?changes=1            | "pointer":  | "odd":1,"pointer":  | 'odd'
            /v1/branches                 | "author":   | "odd":1,"author":   | 'odd'
            /v1/tree/devices             | "key":      | "odd":1,"key":      | 'odd'
            /v1/reconcilers              | "pattern":  | "odd":1,"pattern":  | 'odd'
            /v1/tree/devices/none        | "title":    | "odd":1,"title":    | 'odd'
            /v1/reconcilers/push         | "due":2,    | ''                  | required
            /v1/reconcilers/push         | "due":2     | "due":"2"           | integer
            /v1/reconcilers/push/targets | "DUE"       | "due"               | enumeration
            /v1/state                    | "time":"    | "time":"at          | date-time
            """)
    void anAnswerThatDiffersFromItsDescriptionFails(String url, String real, String changed, String complaint) {
        HttpResponse<String> response = network.get(url);

        assertThatThrownBy(
                        () -> DescribedAnswers.check(response, response.body().replace(real, changed)))
                .hasMessageFindingMatch("differs from openapi.json: .*" + complaint);
    }

    /** Opens the proposal that an example names, and returns the operation with the id of its change. */
    private Operation prepared(Operation operation) {
        if (operation.path.matches(".*/(call|report)")) {
            return preparedForAgent(operation);
        } else if (!operation.path.startsWith("/v1/proposals/")) {
            return operation;
        }
        Proposals proposals = new RootService(network.root, false).as("ben").proposals();
        long id = proposals.propose("lab", null, "Move olt-02", null).id();
        String change = String.valueOf(proposals.review(id, 0).change().changeId());
        return withExpectedChange(operation, change);
    }

    /** Gives the reconciler to the server, and a report the number of an open call. */
    private Operation preparedForAgent(Operation operation) {
        network.root.reconcilers().forget("push");
        Reconciler.builder(network.root, "push", "/devices/*", Device.class).registerForAgents(List.of(), false);
        if (operation.path.endsWith("/call")) {
            return operation;
        }
        JsonObject call = ServedNetwork.json(network.send(
                network.to("/v1/reconcilers/push/call?path=/devices/olt-01").POST(BodyPublishers.noBody())));
        String withNumber =
                operation.description.toString().replaceFirst("\"number\":\\d+", "\"number\":" + call.get("number"));
        return new Operation(
                operation.path,
                operation.method,
                JsonParser.parseString(withNumber).getAsJsonObject());
    }

    /** Adds the example that the document cannot have: the id of the change to approve. */
    private static Operation withExpectedChange(Operation operation, String change) {
        Operation copy = new Operation(operation.path, operation.method, operation.description.deepCopy());
        copy.parameters("query").stream()
                .filter(parameter -> parameter.get("name").getAsString().equals("expect") && parameter.has("required"))
                .forEach(parameter -> parameter.addProperty("example", change));
        return copy;
    }

    @ParameterizedTest
    @MethodSource("operationsWithParameters")
    @Tag("ci")
    void theServerKnowsTheParametersOfAnOperationAndNoOther(Operation operation) {
        HttpResponse<String> refused =
                network.send(withExpectedChange(operation, "0".repeat(64)).example(network, "nonsense=1"));

        assertThat(refused.statusCode()).as(refused.body()).isEqualTo(400);
        String known = ServedNetwork.json(refused)
                .get("detail")
                .getAsString()
                .replaceFirst("there is no parameter nonsense here(; there are )?", "");
        assertThat(operation.parameters("query").stream()
                        .map(parameter -> parameter.get("name").getAsString())
                        .sorted()
                        .collect(Collectors.joining(", ")))
                .isEqualTo(known);
    }

    @Test
    void everyOperationThatCommitsTakesADeadline() {
        assertThat(operations()
                        .filter(operation ->
                                operation.description.toString().matches(".*responses/(Outcome|Created).*")))
                // A proposal has its deadline from the start.
                .filteredOn(operation -> !operation.path.endsWith("/land"))
                .isNotEmpty()
                .allSatisfy(operation -> assertThat(operation.parameters("query"))
                        .map(parameter -> parameter.get("name").getAsString())
                        .contains("confirm_within", "confirm_when_applied", "propose", "override"));
    }

    @Test
    void otherMethodsAreRefused() {
        for (String path : DESCRIPTION.getAsJsonObject("paths").keySet()) {
            List<Operation> described = operationsWithParameters()
                    .filter(operation -> operation.path.equals(path))
                    .toList();
            for (String method : List.of("get", "put", "patch", "post", "delete")) {
                if (!described.isEmpty()
                        && described.stream()
                                .noneMatch(operation -> operation.method().equals(method))) {
                    HttpRequest.Builder request = described.get(0).example(network);
                    assertThat(network.send(request.method(method.toUpperCase(Locale.ROOT), BodyPublishers.noBody()))
                                    .statusCode())
                            .as(method + " " + path)
                            .isEqualTo(405);
                }
            }
        }
    }

    @Test
    void everyWriteThatChecksAnEntityTagDescribesIfMatch() {
        assertThat(operations()
                        .filter(each -> each.path.matches("/v1/(tree|tags|branches).*") && !each.method.equals("get")))
                .isNotEmpty()
                .allSatisfy(write -> assertThat(write.parameters("header"))
                        .extracting(header -> header.get("name").getAsString())
                        .contains("If-Match"));
    }
}
