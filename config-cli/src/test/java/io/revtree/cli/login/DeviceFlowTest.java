package io.revtree.cli.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.cli.credentials.IssuerClient;
import io.revtree.cli.credentials.IssuerLogin;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.server.TestIssuer;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the device flow against an issuer whose time moves only while the flow pauses. */
class DeviceFlowTest {

    private static final Path TLS = Path.of("../config-server/src/test/resources/io/revtree/server/tls");

    private final TestIssuer issuer = new TestIssuer(InstantSource.fixed(Instant.now()), null);
    private final List<String> notes = new ArrayList<>();
    private final List<Long> pauses = new ArrayList<>();

    DeviceFlowTest() throws IOException {}

    @AfterEach
    void stop() {
        issuer.close();
    }

    /** Runs the flow, with one of the steps in each of its first pauses. */
    private IssuerLogin logIn(Runnable... steps) {
        return logInAt(client(issuer.url().toString(), TestIssuer.CLIENT, null), steps);
    }

    private IssuerLogin logInAt(IssuerClient client, Runnable... steps) {
        return new DeviceFlow(client, notes::add, issuer::now, pause -> {
                    issuer.advance(pause);
                    if (pauses.size() < steps.length) {
                        steps[pauses.size()].run();
                    }
                    pauses.add(pause.toSeconds());
                })
                .run(List.of("openid"));
    }

    private static IssuerClient client(String url, String id, @Nullable String caFile) {
        return new IssuerClient(url, id, caFile, null, false);
    }

    private void approve() {
        issuer.logIn("anna");
    }

    @Test
    void theFlowShowsItsCodeAndAsksUntilTheUserHasLoggedIn() {
        IssuerLogin login = logIn(() -> {}, this::approve);

        assertThat(notes)
                .containsExactly("to log in, open " + issuer.url()
                        + "/activate?user_code=WDJB-MJHT and confirm the code WDJB-MJHT");
        assertThat(pauses).containsExactly(1L, 1L);
        assertThat(login.tokens().expiry())
                .isEqualTo(issuer.now().plus(TestIssuer.LIFETIME).minusSeconds(10));
        assertThat(login.toString())
                .doesNotContain(login.tokens().access(), login.tokens().refresh());
    }

    @Test
    void anIssuerWithOnlyTheRequiredMembersIsAskedEveryFiveSeconds() {
        issuer.editAnswers(
                "/device", json -> json.keySet().removeAll(List.of("interval", "verification_uri_complete")));

        logIn(this::approve);

        assertThat(notes).singleElement().asString().endsWith("/activate and enter the code WDJB-MJHT");
        assertThat(pauses).containsExactly(5L);
    }

    @Test
    void slowDownLengthensAllFurtherPauses() {
        logIn(issuer::slowDownOnce, () -> {}, this::approve);

        assertThat(pauses).containsExactly(1L, 6L, 6L);
    }

    @Test
    void aDenialEndsTheFlow() {
        assertThatThrownBy(() -> logIn(issuer::deny))
                .isInstanceOf(CommandFault.class)
                .hasMessageContaining("denied");
    }

    @ParameterizedTest
    @CsvSource({"250, 1", "3000, 3"}) // The issuer itself keeps a code for 600 s.
    void aCodeExpiresByTheClockOfTheShellOrOfTheIssuer(int announced, int pauseCount) {
        issuer.editAnswers("/device", json -> {
            json.put("expires_in", announced);
            json.put("interval", 250);
        });

        assertThatThrownBy(this::logIn).isInstanceOf(CommandFault.class).hasMessageContaining("has expired");
        assertThat(pauses).hasSize(pauseCount);
    }

    @Test
    void theFlowOutlastsAnOutageWithBackoffAndOneNote() {
        logIn(() -> issuer.away(true), this::approve, () -> issuer.away(false));

        assertThat(pauses).containsExactly(1L, 2L, 4L);
        assertThat(notes).filteredOn(note -> note.contains("still waiting")).hasSize(1);
    }

    @Test
    void anOutageUntilTheCodeExpiresIsTheError() {
        assertThatThrownBy(() -> logIn(() -> issuer.away(true)))
                .isInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("503");
    }

    @Test
    void anUnknownClientIsNamed() {
        assertThatThrownBy(() -> logInAt(client(issuer.url().toString(), "other", null)))
                .hasMessageContainingAll("invalid_client", "the client other");
    }

    /** No request goes to these addresses: none has a scheme that HTTP could use. */
    @ParameterizedTest
    @CsvSource({
        "/.well-known/openid-configuration, issuer, other, calls itself other",
        "/.well-known/openid-configuration, device_authorization_endpoint, '', does not have the device flow",
        "/.well-known/openid-configuration, token_endpoint, plain://127.0.0.1/token, does not protect a login",
        "/device, verification_uri_complete, javascript:alert(1), does not protect a login",
        "/device, device_code, '', without a valid device_code",
        "/token, access_token, secret words, without a valid access_token"
    })
    void aWrongAnswerIsRefused(String path, String member, String value, String problem) {
        approve();
        issuer.editAnswers(path, json -> json.put(member, value));

        assertThatThrownBy(this::logIn)
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(problem)
                .hasMessageNotContaining("secret");
    }

    /** Only the text is checked; nothing connects. */
    @Test
    void anAddressOnAnotherMachineNeedsTls() {
        IssuerClient client = client("https://sso.example", "revtree", null);

        assertThat(client.address("https://sso.example/#/device")).hasFragment("/device");
        assertThatThrownBy(() -> client.address("http://sso.example/token")).hasMessageContaining("https://");
    }

    @Test
    void textFromTheIssuerStaysShortText() {
        String odd = "A\u001b[2J\r\n\u009b" + Character.toString(0x202e) + "B".repeat(5000);
        approve();
        issuer.editAnswers("/device", json -> json.put("user_code", odd));
        issuer.editAnswers("/token", json -> json.put("error", odd));

        assertThatThrownBy(this::logIn).message().matches("[ -~]{1,600}");
        assertThat(notes).singleElement().asString().matches("[ -~]{1,600}");
    }

    @Test
    @Tag("ci")
    void anIssuerWithItsOwnAuthorityNeedsThatFile() throws IOException {
        Path certificate = TLS.resolve("first.crt");
        TlsSettings tls = TlsSettings.of(
                StoreUrl.parse("https://localhost?cert=" + certificate + "&key=" + TLS.resolve("first.key")));
        try (TestIssuer secure = new TestIssuer(InstantSource.system(), tls.context())) {
            secure.logIn("anna");
            String url = secure.url().toString();

            assertThatThrownBy(() -> logInAt(client(url, TestIssuer.CLIENT, null)))
                    .hasMessageContaining("--issuer-ca");
            assertThat(logInAt(client(url, TestIssuer.CLIENT, certificate.toString()))
                            .tokens()
                            .access())
                    .isNotEmpty();
        }
    }
}
