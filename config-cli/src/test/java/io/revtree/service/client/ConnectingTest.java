package io.revtree.service.client;

import static io.revtree.service.client.ServedSite.COMMIT;
import static io.revtree.service.client.ServedSite.assigning;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.revtree.Commit;
import io.revtree.ConfigException;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.service.TreeHead;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.Write;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** URLs, tokens, TLS, and programs that are not the expected server. */
class ConnectingTest {

    private static final Path TLS = Path.of("../config-server/src/test/resources/io/revtree/server/tls");

    private static String branchAt(Object url, @Nullable String token) {
        try (ServerClient client = ServerClient.connect(url.toString(), () -> token, line -> {})) {
            return client.branch();
        }
    }

    @Test
    void theTokenDecidesAuthorAndRights(@TempDir Path folder) throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String read = tokens.add("reader", Role.READ);
        String write = tokens.add("writer", Role.WRITE);
        try (ServedSite site = new ServedSite(builder -> builder.tokens(tokens).pathPrefix("/revtree"));
                ServerClient reader = ServerClient.connect(site.server.uri() + "/", () -> read, line -> {});
                ServerClient writer = ServerClient.connect(site.server.uri().toString(), () -> write, line -> {})) {
            Write change = assigning("/single", "n=1");
            TreeHead head = writer.head(null);

            assertThat(head.write(change, COMMIT).commit())
                    .extracting(Commit::author)
                    .isEqualTo("writer");
            assertThatThrownBy(() -> reader.head(null).write(change, COMMIT))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("this needs write");
            assertThatThrownBy(site.remote::branch)
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("needs a token");
            assertThat(tokens.remove("writer")).isTrue();
            assertThatThrownBy(() -> head.write(change, COMMIT))
                    .isExactlyInstanceOf(StoreException.class)
                    .hasMessageContaining("does not know the token")
                    .hasMessageNotContaining(write);
        }
    }

    @Test
    void tlsTakesAnAuthorityAndAClientCertificate(@TempDir Path folder) throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        assertThat(tokens.add("second", Role.READ)).isNotEmpty();
        try (ServedSite site = new ServedSite(builder -> builder.tls(TLS.resolve("first.crt"), TLS.resolve("first.key"))
                .clientCertificates(TLS.resolve("second.crt"), tokens))) {
            String trusting = site.server.uri() + "?ca=" + TLS.resolve("first.crt");

            assertThat(branchAt(
                            trusting + "&cert=" + TLS.resolve("second.crt") + "&key=" + TLS.resolve("second.key"),
                            null))
                    .isEqualTo("main");
            assertThatThrownBy(() -> branchAt(trusting, null)).hasMessageContaining("needs a token");
            assertThatThrownBy(site.remote::branch)
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("?ca=FILE");
        }
    }

    /** Only the URL is parsed; nothing connects. */
    @ParameterizedTest
    @CsvSource({
        "http://config.example, unencrypted",
        "https://anna:secret@config.example, must not contain a login",
        "https://config.example?token=secret, must not contain a login",
        "https://config.example?timeout=1s, no option timeout",
        "http://localhost?ca=ca.crt, is for TLS",
        "redis://:secret@localhost, needs --store"
    })
    void aWrongUrlIsRefusedWithoutItsSecrets(String url, String problem) {
        assertThatThrownBy(() -> ServerUrl.parse(url))
                .isInstanceOf(InvalidStoreUrlException.class)
                .hasMessageContaining(problem)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            404 | application/problem+json | {"kind": "NOT_FOUND", "detail": "there is nothing at /v1/state; see docs/server.md"} | check the path
            503 | application/problem+json | {"kind": "TRY_AGAIN", "detail": "redis is down"} | redis is down
            200 | text/html                | <html>    | not a Revtree server
            200 | application/json         | {"a": 1}  | not answer like Revtree
            200 | application/json         | [1        | not answer like Revtree
            414 | text/html                | <html>    | shorter paths
            502 | text/html                | <html>    | check that the server behind it runs
            307 | text/plain               | moved     | redirects to /elsewhere;
            """)
    void anotherProgramIsNamedAndGetsOneRequest(int status, String type, String body, String problem)
            throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.getResponseHeaders().add("Content-Type", type);
            exchange.getResponseHeaders().add("Location", "/elsewhere?code=1");
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        other.start();
        try (ServerClient client =
                ServerClient.connect("http://127.0.0.1:" + other.getAddress().getPort(), () -> "token", line -> {})) {
            assertThatThrownBy(() -> client.deleteRef(RefKind.TAG, "t", RefCondition.NONE))
                    .isInstanceOf(StoreException.class)
                    .isNotInstanceOf(UnknownOutcomeException.class)
                    .hasMessageContaining(problem);
            assertThat(requests).hasValue(1);
        } finally {
            other.stop(0);
        }
    }

    @Test
    void aRequestBeyondALimitIsRefusedWithARemedyForTheShell() {
        try (ServedSite site =
                new ServedSite(builder -> builder.withoutLogin("anna").bodyBytes(1_024))) {
            TreeHead head = site.remote.head(null);

            assertThatThrownBy(() -> head.write(assigning("/single", "text=" + "x".repeat(2_000)), COMMIT))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContainingAll("1024 bytes", "a smaller part of the tree");
            Folder folder = new Folder("config", Collections.nCopies(200, "/items/*"), null, Map.of());
            assertThatThrownBy(() -> head.apply(folder, ApplyOptions.STANDARD, COMMIT, count -> {}))
                    .hasMessageContainingAll("1024 bytes", "a folder is one request")
                    .hasMessageNotContaining("several requests");
            assertThatThrownBy(() -> head.get("/items/" + "x".repeat(33_000), 0))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("shorter paths");
        }
    }

    @Test
    @Tag("ci")
    void aServerThatNeitherReadsNorAnswersIsGivenUp() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String url = "http://127.0.0.1:" + silent.getLocalPort() + "?requestTimeout=100ms";
            Connection connection =
                    new Connection(ServerUrl.parse(url), () -> null, new Answers(new ReceivedSchemas()));
            ApiRequest large = new ApiRequest("POST", "/v1/commits").body("x".repeat(8 << 20));

            assertThatThrownBy(() -> branchAt(url, null)).isInstanceOf(StoreUnavailableException.class);
            assertThatThrownBy(() -> connection.json(large, answer -> answer))
                    .isInstanceOf(UnknownOutcomeException.class);
        }
    }
}
