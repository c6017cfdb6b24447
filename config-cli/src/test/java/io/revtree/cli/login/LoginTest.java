package io.revtree.cli.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.ConfigRoot;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.RunningCommand;
import io.revtree.cli.credentials.GivenToken;
import io.revtree.cli.credentials.SavedLogin;
import io.revtree.cli.terminal.Terminal;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.TestIssuer;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.service.client.Credentials;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code revtree login} and {@code logout}, and the commands that use a login, at a server with an issuer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LoginTest {

    private static final String ACCESS = """
            issuers:
              corp: {url: "%s", audience: %s, client: revtree-login}
            rules:
              - {who: ["group:corp/netops"], write: ["/**"]}
            """;

    private KvStore store;
    private ConfigRoot root;

    private Path folder;
    private TestIssuer issuer;
    private RevtreeServer server;
    private String url;
    private CommandLineRun revtree;

    @BeforeAll
    void openTree(@TempDir Path tree) {
        store = KvStores.open("rocksdb:" + new CommandLineRun(tree).initSmall().store());
        root = ConfigRoot.builder(store).load();
    }

    @AfterAll
    void closeTree() {
        root.close();
        store.close();
    }

    @BeforeEach
    void start(@TempDir Path own) throws IOException {
        folder = own;
        issuer = new TestIssuer();
        revtree = new CommandLineRun(folder).with("REVTREE_STORE", "").with("HOME", folder.toString());
        server = serve(TestIssuer.AUDIENCE, builder -> builder.port(0));
        url = server.uri().toString();
        revtree.with("REVTREE_SERVER", url);
    }

    @AfterEach
    void stop() {
        server.close();
        issuer.close();
    }

    private RevtreeServer serve(String audience, UnaryOperator<RevtreeServer.Builder> settings) throws IOException {
        Path access = revtree.file(audience + ".yaml", ACCESS.formatted(issuer.url(), audience));
        return settings.apply(TestServers.builder(root).access(AccessFile.open(access, root)))
                .start();
    }

    /** Ends the server and its streams, and starts one that refuses all earlier tokens. */
    private void restartWithOtherAudience(Runnable meanwhile) throws IOException {
        int port = server.uri().getPort();
        server.close();
        meanwhile.run();
        server = serve("other", builder -> builder.port(port));
    }

    /** Gives the running server other settings for its issuer. */
    private void trust(String audience, String further) {
        revtree.file(TestIssuer.AUDIENCE + ".yaml", ACCESS.formatted(issuer.url(), audience + further));
    }

    private String otherToken() {
        Map<String, Object> claims = issuer.claims("anna", "netops");
        claims.put("aud", "other");
        return issuer.sign(claims);
    }

    private CommandLineRun.Result logIn(String user, String... groups) {
        issuer.logIn(user, groups);
        CommandLineRun.Result login = revtree.run("login");
        assertThat(login.code()).as(login.err()).isZero();
        return login;
    }

    private List<Path> loginFiles() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().matches(".*/logins/.*(?<!\\.lock)"))
                    .toList();
        }
    }

    private Path loginFile() throws IOException {
        assertThat(loginFiles()).hasSize(1);
        return loginFiles().get(0);
    }

    private Terminal terminal() {
        return new Terminal(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                OutputStream.nullOutputStream(),
                Map.of("HOME", folder.toString()));
    }

    private String head() {
        return root.refresh().commit().id().toString();
    }

    private void expireLogin() throws IOException {
        Files.writeString(
                loginFile(),
                Files.readString(loginFile()).replaceFirst("\"expiry\":\"[^\"]+", "\"expiry\":\"" + Instant.EPOCH));
    }

    @Test
    void aLoginMakesItsUserTheAuthorOfLaterCommits() throws IOException {
        revtree.run("ls").fails(3, "needs a login; run revtree login --server " + url);

        CommandLineRun.Result login = logIn("anna", "netops");

        assertThat(login.out()).isEqualTo("logged in at " + url + " as corp:anna\n");
        assertThat(login.err().lines()).singleElement().asString().contains("WDJB-MJHT");
        revtree.run("set", "/", "name=by-anna").commit();
        assertThat(root.refresh().commit().author()).isEqualTo("corp:anna");
        assertThat(issuer.requests(TestIssuer.TOKEN)).isEqualTo(1);
        assertThat(loginFile()).startsWith(folder.resolve(".config/revtree/logins"));
        assertThat(Files.getPosixFilePermissions(loginFile())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aUserWithoutRightsIsTold() {
        assertThat(logIn("ben").err()).contains("no rule grants corp:ben anything");
    }

    @Test
    void whoamiNamesTheIssuerAndWarnsOfMissingRights() {
        revtree.run("whoami").fails(3, "needs a login");
        logIn("anna", "netops");
        revtree.run("whoami")
                .prints("name   corp:anna", "role   write", "login  the token of revtree login, issued by corp");

        logIn("ben");
        CommandLineRun.Result ben = revtree.run("whoami");

        assertThat(ben.code()).isZero();
        assertThat(ben.out()).startsWith("name   corp:ben\n");
        assertThat(ben.err()).contains("no rule grants corp:ben anything");
    }

    @Test
    void aGivenTokenWinsOverTheLogin() {
        revtree.with("REVTREE_TOKEN", issuer.token("carl", "netops"));
        assertThat(logIn("anna", "netops").err()).contains("REVTREE_TOKEN is set");

        revtree.run("set", "/", "name=by-carl").commit();

        assertThat(root.refresh().commit().author()).isEqualTo("corp:carl");
    }

    @Test
    void aLoginGoesOnlyToItsOwnServer() throws IOException {
        revtree.with("XDG_CONFIG_HOME", folder.resolve("settings").toString());
        logIn("anna", "netops");

        assertThat(loginFile()).startsWith(folder.resolve("settings"));
        revtree.run("ls", "--server", url + "/?requestTimeout=2m").succeeds();
        try (RevtreeServer other = serve(TestIssuer.AUDIENCE, builder -> builder.port(0))) {
            revtree.run("ls", "--server", other.uri().toString()).fails(3, "needs a login");
        }
    }

    @Test
    void aTokenThatTheServerRefusesIsNotSaved() throws IOException {
        issuer.logIn("anna", "netops");
        issuer.editAnswers(TestIssuer.TOKEN, json -> json.put("access_token", otherToken()));

        CommandLineRun.Result login = revtree.run("login");

        assertThat(login.code()).isEqualTo(3);
        assertThat(login.err()).contains("refuses the token", "audience");
        assertThat(loginFiles()).isEmpty();
    }

    @Test
    void severalIssuersNeedAChoiceAndNoneNeedsAToken() throws IOException {
        try (TestIssuer second = new TestIssuer();
                RevtreeServer both =
                        serve(TestIssuer.AUDIENCE, builder -> builder.port(0).issuer(second.named("lab")));
                RevtreeServer plain = TestServers.builder(root)
                        .tokens(new TokenFile(folder.resolve("tokens")))
                        .port(0)
                        .start()) {
            second.logIn("lisa");
            revtree.with("REVTREE_SERVER", both.uri().toString());
            revtree.run("login").fails(2, "--issuer from corp, lab");
            revtree.run("login", "--issuer", "labs").fails(2, "has no issuer labs");
            assertThat(revtree.run("login", "--issuer", "lab").out()).contains("as lab:lisa");

            revtree.with("REVTREE_SERVER", plain.uri().toString());
            revtree.run("login").fails(1, "has no issuer");
            assertThat(revtree.run("ls").err()).contains("revtree token").doesNotContain("login");
        }
    }

    @Test
    void anInterruptedLoginSavesNothing() throws IOException {
        CompletableFuture<CommandLineRun.Result> login = new CompletableFuture<>();
        Thread shell = new Thread(() -> login.complete(revtree.run("login")));
        shell.start();
        RunningCommand.await(() -> issuer.requests(TestIssuer.TOKEN) > 0, () -> "a question to the issuer");

        shell.interrupt();

        assertThat(login.join().err()).contains("interrupted");
        assertThat(loginFiles()).isEmpty();
    }

    @Test
    void shellsThatFindTheTokenExpiredRenewItOnce() {
        logIn("anna", "netops");
        Terminal terminal = terminal();
        String first = new SavedLogin(url, terminal, issuer::now).token();
        issuer.advance(TestIssuer.LIFETIME);
        issuer.hang(true);

        CompletableFuture<String> one = CompletableFuture.supplyAsync(
                new SavedLogin(url, terminal, issuer::now)::token, work -> new Thread(work).start());
        RunningCommand.await(() -> issuer.requests(TestIssuer.TOKEN) == 2, () -> "the first renewal");
        CompletableFuture<String> two = new CompletableFuture<>();
        Thread second = new Thread(() -> two.complete(new SavedLogin(url, terminal, issuer::now).token()));
        second.start();
        RunningCommand.await(() -> second.getState() == Thread.State.BLOCKED, () -> "the second shell waits");
        issuer.hang(false);

        assertThat(one.join()).isNotEqualTo(first).isEqualTo(two.join());
        assertThat(issuer.requests(TestIssuer.TOKEN)).isEqualTo(2);
    }

    @Test
    void anExpiredLoginSurvivesAnOutageOfTheIssuer() throws IOException {
        logIn("anna", "netops");
        expireLogin();

        issuer.away(true);
        revtree.run("ls").fails(3, "the issuer " + issuer.url(), "try again later");
        issuer.away(false);
        revtree.run("ls").succeeds();
    }

    @Test
    void aSessionThatHasEndedAsksForANewLoginAndTheIssuerOnlyOnce() throws IOException {
        logIn("anna", "netops");
        restartWithOtherAudience(issuer::revoke);

        revtree.run("ls").fails(3, "no longer accepts your login", "revtree login --server " + url);
        revtree.run("ls").fails(3, "no longer accepts your login");

        assertThat(issuer.requests(TestIssuer.TOKEN)).isEqualTo(2);
    }

    @Test
    void aWatchRenewsATokenThatTheServerNoLongerTakes() throws IOException {
        logIn("anna", "netops");
        try (RunningCommand watch = revtree.start("watch", "/", "--from", head())) {
            revtree.run("set", "/", "name=before-renewal").commit();
            watch.awaitPrinted("before-renewal");

            restartWithOtherAudience(
                    () -> issuer.editAnswers(TestIssuer.TOKEN, json -> json.put("access_token", otherToken())));
            revtree.with("REVTREE_TOKEN", otherToken())
                    .run("set", "/", "name=after-renewal")
                    .commit();

            watch.awaitPrinted("after-renewal");
        }
    }

    @Test
    void aWatchReadsItsTokenFileAgain() throws IOException {
        String file = revtree.file("token", issuer.token("anna", "netops")).toString();
        try (RunningCommand watch = revtree.start("watch", "/", "--from", head(), "--token-file", file)) {
            revtree.run("set", "/", "name=before-rotation", "--token-file", file)
                    .commit();
            watch.awaitPrinted("before-rotation");

            restartWithOtherAudience(() -> revtree.file("token", otherToken()));
            revtree.run("set", "/", "name=after-rotation", "--token-file", file).commit();

            watch.awaitPrinted("after-rotation");
        }
    }

    @Test
    void aTokenFileThatIsEmptiedOrDeletedKeepsItsLastToken() throws IOException {
        Path file = revtree.file("token", "first");
        Credentials given = Objects.requireNonNull(GivenToken.of(file.toString(), terminal()));
        Files.writeString(file, "second");
        assertThat(given.token()).isEqualTo("second");

        Files.writeString(file, "");
        assertThat(given.token()).isEqualTo("second");
        Files.delete(file);
        assertThat(given.token()).isEqualTo("second");
    }

    @Test
    void aHomeThatIsNotAPathHasNoLogins() {
        revtree.with("HOME", "a\0b");

        revtree.run("ls").fails(3, "needs a login");
        revtree.run("login").fails(1, "set HOME or XDG_CONFIG_HOME");
    }

    @Test
    void aLogoutDeletesTheLoginAndRevokesIt() throws IOException {
        logIn("anna", "netops");
        Path file = loginFile();
        expireLogin();
        Path copy = Files.copy(file, folder.resolve("copy"));

        revtree.run("logout").prints("logged out of " + url);

        revtree.run("ls").fails(3, "needs a login");
        revtree.run("logout").isNote("you are not logged in at " + url);
        Files.move(copy, file);
        revtree.run("ls").succeeds(); // An access token holds until it expires.
        assertThat(Files.readString(file)).contains("\"refresh_token\":null");
    }

    @Test
    void aLogoutWorksWhileTheIssuerIsAway() throws IOException {
        logIn("anna", "netops");
        issuer.away(true);

        CommandLineRun.Result logout = revtree.run("logout");

        assertThat(logout.code()).isZero();
        assertThat(logout.err()).contains("not revoked");
        assertThat(loginFiles()).isEmpty();
    }

    @Test
    void aFileThatIsDamagedOrOpenToOthersIsNotUsed() throws IOException {
        logIn("anna", "netops");
        Files.setPosixFilePermissions(loginFile(), PosixFilePermissions.fromString("rw-r--r--"));
        revtree.run("ls").fails(1, "is open to other users", "revtree login");

        logIn("anna", "netops");
        revtree.run("ls").succeeds();
        Files.writeString(loginFile(), "{\"server\": [");
        revtree.run("ls").fails(1, "is damaged");
        assertThat(revtree.run("logout").code()).isZero();
        assertThat(loginFiles()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"opaque", "ya29.a0.opaque", "for another audience"})
    void theIdTokenStandsInForAnAccessTokenThatIsNotForTheServer(String kind) throws IOException {
        issuer.logIn("anna", "netops");
        issuer.editAnswers(
                TestIssuer.TOKEN, json -> json.put("access_token", kind.contains("opaque") ? kind : otherToken()));
        assertThat(revtree.run("login").err())
                .contains(kind.contains("opaque") ? "opaque" : kind, "audience: revtree-login")
                .doesNotContain("revtree token");

        trust(TestIssuer.CLIENT, "");
        assertThat(logIn("anna", "netops").out()).contains("as corp:anna");
        expireLogin();
        revtree.run("ls").succeeds();

        expireLogin();
        issuer.editAnswers(TestIssuer.TOKEN, json -> json.remove("id_token"));
        revtree.run("ls").fails(3, "no ID token", "run revtree login");
    }

    @Test
    void anAccessTokenForTheServerIsPreferredToTheIdToken() {
        trust(TestIssuer.CLIENT, "");
        Map<String, Object> claims = issuer.claims("anna", "netops");
        claims.put("aud", List.of("account", TestIssuer.CLIENT));
        issuer.editAnswers(TestIssuer.TOKEN, json -> json.put("access_token", issuer.sign(claims)));

        logIn("anna", "guests");

        revtree.run("ls").succeeds();
    }

    @Test
    void theShellCanHaveItsOwnClientWithAPublicSecret() throws IOException {
        trust(TestIssuer.SHELL_CLIENT, ", shell-client: revtree-shell, shell-client-public-secret: known");
        issuer.refuseGrants(form -> "known".equals(form.get("client_secret")) ? "" : "invalid_request");
        issuer.editAnswers("/device", json -> {
            json.keySet().removeIf(member -> member.startsWith("verification_uri"));
            json.put("verification_url", issuer.url() + "/enter");
        });

        assertThat(logIn("anna", "netops").err()).contains("/enter and enter the code");
        expireLogin();
        revtree.run("ls").succeeds();
    }

    @Test
    void aRenewalRepeatsTheScopesUnlessTheIssuerHasGrantedFewer() throws IOException {
        logIn("anna", "netops");
        issuer.refuseGrants(form -> "openid profile".equals(form.get("scope")) ? "" : "invalid_request");
        expireLogin();
        revtree.run("ls").succeeds();

        issuer.refuseGrants(form -> form.containsKey("scope") ? "invalid_scope" : "");
        expireLogin();
        revtree.run("ls").succeeds();
    }

    @Test
    void aLoginThatWasSavedWithoutItsScopesIsRenewed() throws IOException {
        logIn("anna", "netops");
        JsonObject saved = JsonParser.parseString(Files.readString(loginFile())).getAsJsonObject();
        saved.keySet().removeAll(List.of("scope", "client_secret", "takes_id_token"));
        Files.writeString(loginFile(), saved.toString());
        expireLogin();

        revtree.run("ls").succeeds();
        assertThat(issuer.requests(TestIssuer.TOKEN)).isEqualTo(2);
    }

    @Test
    void everyRefusedRenewalAsksForANewLogin() throws IOException {
        logIn("anna", "netops");
        issuer.refuseGrants(form -> "invalid_request");
        expireLogin();

        revtree.run("ls").fails(3, "invalid_request: See rule 7.", "run revtree login --server " + url);
    }

    @Test
    void aUserWhoseGroupsAreLeftOutLearnsTheCause() {
        Map<String, Object> claims = issuer.claims("anna");
        claims.remove("groups");
        claims.put("_claim_names", Map.of("groups", "src1"));
        issuer.editAnswers(TestIssuer.TOKEN, json -> json.put("access_token", issuer.sign(claims)));

        assertThat(logIn("anna").err()).contains("has left the groups out");
        assertThat(revtree.run("ls").err()).contains("has left the groups out");
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"okta", "auth0", "entra", "google", "dex"})
    void aRecipeOfTheManualMakesOneUserOfPageAndShell(String name) throws IOException, InterruptedException {
        String settings = Pattern.compile("\n  " + name + ":\n    url: .*\n((    .*\n)+)")
                .matcher(Files.readString(Path.of("../docs/operations/sso.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .replace("CLIENT", TestIssuer.CLIENT)
                .replace("SHELL", TestIssuer.SHELL_CLIENT);
        revtree.file("google.secret", "of the page");
        revtree.file(
                TestIssuer.AUDIENCE + ".yaml",
                "issuers:\n  corp:\n    url: %s\n%srules: []\n".formatted(issuer.url(), settings));
        Map<String, Object> ofVersionOne = issuer.claims("anna");
        ofVersionOne.putAll(Map.of("iss", issuer.url() + "/v1", "aud", TestIssuer.CLIENT));
        String access = switch (name) {
            case "entra" -> issuer.sign(ofVersionOne);
            case "auth0", "google" -> "opaque";
            default -> otherToken();
        };
        issuer.editAnswers(TestIssuer.TOKEN, json -> json.put("access_token", access));
        issuer.editIdTokens(claims -> claims.put(name.equals("entra") ? "oid" : "sub", "00u1"));
        issuer.refuseGrants(
                form -> form.containsKey("client_secret") == name.equals("google") ? "" : "invalid_request");

        assertThat(logIn("anna").out()).contains("as corp:00u1");
        HttpClient browser = HttpClient.newHttpClient();
        HttpResponse<String> step = browser.send(
                HttpRequest.newBuilder(URI.create(url + "/login/start?issuer=corp&next=/v1/caller"))
                        .build(),
                BodyHandlers.ofString());
        String cookie = "";
        while (step.statusCode() / 100 == 3) {
            for (String set : step.headers().allValues("Set-Cookie")) {
                cookie = set.split(";", 2)[0];
            }
            URI next = step.uri().resolve(step.headers().firstValue("Location").orElseThrow());
            step = browser.send(
                    HttpRequest.newBuilder(next).header("Cookie", cookie).build(), BodyHandlers.ofString());
        }
        assertThat(step.body()).contains("corp:00u1");
    }
}
