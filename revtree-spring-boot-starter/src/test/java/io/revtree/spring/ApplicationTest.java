package io.revtree.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.revtree.ChangeId;
import io.revtree.CommitOptions;
import io.revtree.ConfigPath;
import io.revtree.ConfigPreview;
import io.revtree.ConfigRoot;
import io.revtree.NodeNotFoundException;
import io.revtree.RevisionId;
import io.revtree.Violations;
import io.revtree.examples.Inventory;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.cassandra.autoconfigure.CassandraAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.ResponseStatusException;

/** A whole application with a web server, as its clients see it. */
class ApplicationTest {

    private static final String URL = "memory:" + UUID.randomUUID();
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static ConfigurableApplicationContext context;
    private static KvStore store;

    @EnableAutoConfiguration
    @Import({AdapterController.class, OwnAnswers.class, ConfigCheckTest.Vlans.class, DevicePusher.class})
    @RestController
    static class Application {

        private final ConfigRoot root;

        Application(ConfigRoot root) {
            this.root = root;
        }

        @GetMapping("/adapters/{id}")
        ResponseEntity<Adapter> get(@PathVariable("id") String id) {
            String path = ConfigPath.format("/adapters/{}", id);
            return ResponseEntity.ok()
                    .eTag(root.head().revision(path, 0).toString())
                    .body(root.get(path, Adapter.class));
        }

        @PutMapping("/adapters/{id}")
        void put(
                @PathVariable("id") String id,
                @RequestHeader(name = "If-Match", required = false) RevisionId etag,
                @RequestBody Adapter adapter) {
            String path = ConfigPath.format("/adapters/{}", id);
            root.transactVoid(tx -> {
                if (etag != null) {
                    tx.require(path, 0, etag);
                }
                tx.put(path, adapter);
            });
        }

        @PostMapping("/adapters")
        void addAll(@RequestBody List<Adapter> adapters) {
            root.transactVoid(tx -> adapters.forEach(adapter -> tx.add("/adapters", adapter)));
        }

        @PostMapping("/devices")
        void add(@RequestBody Device device) {
            root.add("/devices", device);
        }

        @ConfigCheck("/adapters/*")
        void vendor(Adapter adapter, String path, Violations out) {
            if (adapter.getVendor().equals("unknown")) {
                out.add(path, "vendor", "known-vendor", "name the vendor");
            }
        }

        @PostMapping("/previewed")
        ConfigPreview preview(@RequestBody Adapter adapter) {
            return root.prepare(tx -> tx.add("/adapters", adapter)).preview();
        }

        @PostMapping("/expected")
        void addExpected(@RequestParam("expect") String id, @RequestBody Adapter adapter) {
            root.with(CommitOptions.standard().expect(ChangeId.parse(id))).add("/adapters", adapter);
        }

        @GetMapping("/wrapped/{how}")
        Adapter wrapped(@PathVariable("how") String how) {
            try {
                return root.get("/adapters/none", Adapter.class);
            } catch (NodeNotFoundException e) {
                throw switch (how) {
                    case "status" -> new ResponseStatusException(HttpStatus.GONE, "sold", e);
                    case "advice" -> new IllegalStateException("teapot", e);
                    default -> new CompletionException(e);
                };
            }
        }

        @GetMapping("/broken")
        void broken() {
            throw new io.revtree.store.StoreUnavailableException("10.0.0.1 does not answer");
        }
    }

    /** The application's handler for its own exceptions. */
    @RestControllerAdvice
    static class OwnAnswers {

        @ExceptionHandler
        ResponseEntity<String> answer(IllegalStateException fault) {
            return ResponseEntity.status(418).body(fault.getMessage());
        }
    }

    @BeforeAll
    static void start() {
        // The tree has rules that the application's own classes do not switch on.
        store = KvStores.open(URL);
        ConfigRoot.builder(store, Inventory.schemaWithRules())
                .create(Network.getDefaultInstance())
                .close();
        context = new SpringApplication(Application.class, TrialController.class)
                .run(
                        "--server.port=0",
                        "--server.address=127.0.0.1",
                        "--revtree.url=" + URL,
                        "--revtree.root-type=" + Network.class.getName(),
                        "--management.endpoint.health.show-details=always",
                        "--spring.autoconfigure.exclude=" + CassandraAutoConfiguration.class.getName(),
                        "--spring.main.banner-mode=off");
    }

    @AfterAll
    static void stop() {
        context.close();
        store.close();
    }

    private static HttpResponse<String> send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(
                        "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json");
        return CLIENT.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void messagesAreJsonAndETagsGuardThem() throws Exception {
        assertThat(send("PUT", "/adapters/a", "{\"id\":\"a\",\"vendor\":\"v\"}").statusCode())
                .isEqualTo(200);
        HttpResponse<String> read = send("GET", "/adapters/a", "");
        assertThat(read.body()).isEqualTo("{\"id\":\"a\",\"vendor\":\"v\"}");
        String etag = read.headers().firstValue("ETag").orElseThrow();

        assertThat(send("PUT", "/adapters/a", "{\"id\":\"a\",\"vendor\":\"w\"}", "If-Match", etag)
                        .statusCode())
                .isEqualTo(200);
        HttpResponse<String> late = send("PUT", "/adapters/a", "{\"id\":\"a\"}", "If-Match", etag);
        assertThat(late.statusCode()).isEqualTo(412);
        assertThat(late.body()).contains("\"kind\":\"CONFLICT\"", "\"ours\":{\"id\":\"a\",\"vendor\":\"w\"}");
        assertThat(send("PUT", "/adapters/a", "{\"id\":\"a\"}", "If-Match", "none")
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void theControllerOfTheManualTellsWhoChangedWhat() throws Exception {
        assertThat(send("PUT", "/adapters/olt", "{\"id\":\"olt\",\"version\":\"2.0\"}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(send("PUT", "/adapters/olt/version", "2.1", "From", "anna").body())
                .isEqualTo("{\"id\":\"olt\",\"version\":\"2.1\"}");
        assertThat(send("GET", "/adapters", "").body()).contains("{\"id\":\"olt\",\"version\":\"2.1\"}");
        assertThat(send("GET", "/adapters/olt/history", "").body())
                .contains(
                        "\"author\":\"anna\"",
                        "\"message\":\"update /adapters/olt\"",
                        "\"changedFieldPaths\":[\"version\"]");
    }

    @Test
    void faultsAreProblemDetails() throws Exception {
        HttpResponse<String> missing = send("GET", "/adapters/none", "");
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(missing.headers().firstValue("Content-Type")).contains("application/problem+json");
        assertThat(missing.body()).contains("\"kind\":\"NOT_FOUND\"", "\"path\":\"/adapters/none\"", "\"detail\":");

        HttpResponse<String> invalid = send("PUT", "/adapters/a", "{\"ident\":\"a\"}");
        assertThat(invalid.statusCode()).isEqualTo(400);
        assertThat(invalid.body()).contains("has no field ident");

        HttpResponse<String> broken = send("GET", "/broken", "");
        assertThat(broken.statusCode()).isEqualTo(503);
        assertThat(broken.headers().firstValue("Retry-After")).contains("1");
        assertThat(broken.body()).doesNotContain("10.0.0.1");
    }

    @Test
    void violationsOfRulesAndOfChecksAreAnsweredTogetherAndCountedAsOneRefusal() throws Exception {
        Counter refusals = context.getBean(MeterRegistry.class)
                .get("revtree.check.refusals")
                .counter();
        double before = refusals.count();

        HttpResponse<String> refused = send("POST", "/devices", "{\"id\":\"d\",\"vlan\":5000}");

        assertThat(refused.statusCode()).isEqualTo(422);
        String manual = Files.readString(Path.of("../docs/guides/spring-boot.md"));
        int shown = manual.indexOf("\"violations\": [");
        assertThat(refused.body()).containsIgnoringWhitespaces(manual.substring(shown, manual.indexOf("]", shown) + 1));
        assertThat(refusals.count()).isEqualTo(before + 1);
    }

    @Test
    void aRefusedCommitIsAnsweredWithItsViolations() throws Exception {
        HttpResponse<String> refused = send("PUT", "/adapters/u", "{\"id\":\"u\",\"vendor\":\"unknown\"}");
        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body())
                .contains(
                        "\"kind\":\"REFUSED\"",
                        "\"violations\":[{\"path\":\"/adapters/u\",\"field\":\"vendor\",\"rule\":\"known-vendor\","
                                + "\"message\":\"name the vendor\"}]",
                        "\"violationCount\":1");
    }

    @Test
    void anUnexpectedChangeIsAnsweredWithItsPreview() throws Exception {
        String preview = send("POST", "/previewed", "{\"id\":\"p\"}").body();
        String expected = "/expected?expect=" + preview.replaceAll(".*\"changeId\":\"(\\w{64})\".*", "$1");
        HttpResponse<String> another = send("POST", expected, "{\"id\":\"q\"}");
        assertThat(another.statusCode()).isEqualTo(409);
        assertThat(another.body()).contains("\"preview\":{", "\"path\":\"/adapters/q\"");
        assertThat(send("POST", expected, "{\"id\":\"p\"}").statusCode()).isEqualTo(200);
    }

    @Test
    void aWrongFieldInAListIsNamed() throws Exception {
        HttpResponse<String> invalid = send("POST", "/adapters", "[{\"id\":\"x\"},{\"ident\":\"y\"}]");
        assertThat(invalid.statusCode()).isEqualTo(400);
        assertThat(invalid.body()).contains("\"kind\":\"INVALID\"", "has no field ident");
    }

    @Test
    void exceptionsOfTheApplicationAreAnsweredAsItSays() throws Exception {
        assertThat(send("GET", "/wrapped/status", "").statusCode()).isEqualTo(410);
        HttpResponse<String> own = send("GET", "/wrapped/advice", "");
        assertThat(own.statusCode()).isEqualTo(418);
        assertThat(own.body()).isEqualTo("teapot");

        HttpResponse<String> carried = send("GET", "/wrapped/completion", "");
        assertThat(carried.statusCode()).isEqualTo(404);
        assertThat(carried.body()).contains("\"path\":\"/adapters/none\"");
    }

    private static String tryOut(String adapter) throws Exception {
        return send("POST", "/trials", "{\"id\":\"" + adapter + "\"}").body().replace("\"", "");
    }

    @Test
    void aCommitWithADeadlineIsConfirmedUnlessItWasTakenBack() throws Exception {
        String kept = tryOut("kept");
        assertThat(send("POST", "/trials/" + kept + "/confirm", "").body()).contains(kept, "\"state\":\"CONFIRMED\"");

        String late = tryOut("late");
        DeadlineStatus takenBack = context.getBean(Confirmations.class).rollback(late);

        HttpResponse<String> refusal = send("POST", "/trials/" + late + "/confirm", "");
        assertThat(refusal.statusCode()).isEqualTo(409);
        assertThat(refusal.body()).contains("\"kind\":\"CONFLICT\"", "rolled back");
        assertThat(send("POST", "/trials/" + takenBack.result() + "/confirm", "")
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void theHealthEndpointAsksTheStore() throws Exception {
        String health = send("GET", "/actuator/health", "").body();
        assertThat(health)
                .contains(
                        "\"revtree\":{",
                        "\"branch\":\"main\"",
                        context.getBean(ConfigRoot.class).head().commit().id().toString());
    }

    @Test
    void aFailingDeviceShowsInTheMetricsAndLeavesTheApplicationUp() throws Exception {
        context.getBean(ConfigRoot.class)
                .add("/devices", Device.newBuilder().setId("unplugged").build());
        MeterRegistry registry = context.getBean(MeterRegistry.class);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> registry.get("revtree.reconcilers").gauge().value() == 1
                        && registry.get("revtree.reconciler.failing")
                                        .tag("reconciler", "push")
                                        .gauge()
                                        .value()
                                == 1);
        assertThat(send("GET", "/actuator/health/revtree", "").body())
                .contains("\"status\":\"UP\"", "\"reconcilers\":{\"push\":{\"state\":\"active\"}}");
    }
}
