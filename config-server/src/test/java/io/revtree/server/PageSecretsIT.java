package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import build.buf.validate.ValidateProto;
import com.google.gson.JsonObject;
import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.TextFormat;
import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.server.http.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page shows secrets as sealed, takes them in password fields, and reveals one at a time. Plain ones all have "hush". */
class PageSecretsIT {

    private static final String PROTO = """
            name: "plant.proto" package: "plant" syntax: "proto3"
            dependency: ["google/protobuf/any.proto", "buf/validate/validate.proto"]
            message_type { name: "Plant"
              field { name: "routers" number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "Router" } }
            message_type { name: "Router"
              field { name: "id" number: 1 type: TYPE_STRING }
              field { name: "site" number: 2 type: TYPE_STRING }
              field { name: "password" number: 3 type: TYPE_STRING
                options { [buf.validate.field] { ignore: IGNORE_IF_ZERO_VALUE string { min_len: 8 } } } }
              field { name: "host_key" number: 4 type: TYPE_BYTES }
              field { name: "communities" number: 5 label: LABEL_REPEATED type: TYPE_STRING }
              field { name: "tokens" number: 6 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "TokensEntry" }
              field { name: "login" number: 7 type: TYPE_MESSAGE type_name: "Login" }
              field { name: "extra" number: 8 type: TYPE_MESSAGE type_name: ".google.protobuf.Any" }
              field { name: "tunnels" number: 9 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "Tunnel" }
              nested_type { name: "TokensEntry" options { map_entry: true }
                field { name: "key" number: 1 type: TYPE_STRING }
                field { name: "value" number: 2 type: TYPE_STRING } } }
            message_type { name: "Login"
              field { name: "name" number: 1 type: TYPE_STRING } }
            message_type { name: "Tunnel"
              field { name: "peer" number: 1 type: TYPE_STRING }
              field { name: "key" number: 2 type: TYPE_STRING } }
            """;

    private static final String ROUTER = "/routers/core-1";
    private static final String PAGE = "/tree" + ROUTER;
    private static final String API = "/v1/tree" + ROUTER;
    private static final String PEM = "-----BEGIN KEY-----\nhush-é\n-----END KEY-----\n";

    private final ServedNetwork plant;

    PageSecretsIT(@TempDir Path folder) throws IOException, DescriptorValidationException {
        Keyring keys = Keyring.generate(folder.resolve("key"));
        Schema schema = schema(keys);
        plant = new ServedNetwork(
                ServedNetwork.memory(),
                store -> ConfigRoot.builder(store, schema)
                        .keyring(keys)
                        .create(DynamicMessage.getDefaultInstance(schema.root())),
                builder -> builder.withoutLogin("willi"));
        String router = """
                {"id": "core-1", "site": "Faro", "password": "hush-first", "host_key": "%s",
                 "communities": ["hush-read", "hush-write"], "tokens": {"backup": "hush-token"}, "login": {"name": "hush-root"},
                 "extra": {"@type": "x/plant.Tunnel", "peer": "core-2", "key": "hush-tunnel"},
                 "tunnels": [{"peer": "core-2"}]}""".formatted(base64("hush-bytes"));
        assertThat(plant.send("POST", "/v1/tree/routers", Reply.JSON, router).statusCode())
                .isEqualTo(201);
    }

    private static Schema schema(Keyring keys) throws IOException, DescriptorValidationException {
        ExtensionRegistry rules = ExtensionRegistry.newInstance();
        ValidateProto.registerAllExtensions(rules);
        FileDescriptor file = FileDescriptor.buildFrom(
                TextFormat.parse(PROTO, rules, FileDescriptorProto.class),
                new FileDescriptor[] {Any.getDescriptor().getFile(), ValidateProto.getDescriptor()});
        return Schema.builder(file.findMessageTypeByName("Plant"))
                .child("plant.Plant.routers", "id")
                .rules()
                .secret("plant.Router.password")
                .secret("plant.Router.host_key")
                .secret("plant.Router.communities")
                .secret("plant.Router.tokens")
                .secret("plant.Router.login")
                .secret("plant.Tunnel.key")
                .sealWith(keys.publicKey())
                .build();
    }

    @AfterEach
    void close() {
        plant.close();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private JsonObject stored() {
        return json(plant.get(API));
    }

    private String revealed() {
        return plant.root.head().revealed().get(ROUTER).toString();
    }

    private static void assertNoSecretIn(Browser browser) {
        assertThat(browser.traces()).doesNotContain("hush");
    }

    private static void assertOnlyBadgesIn(Browser browser) {
        assertThat(browser.traces()).doesNotContain("hush", SealedText.PREFIX, base64(SealedText.PREFIX));
    }

    private static void toggle(Browser browser, String label) {
        browser.find("button[aria-label='" + label + "']").sendKeys(Keys.ENTER);
    }

    @Test
    void anAdminRevealsOneValueUntilItIsHiddenChangedOrLeft() throws IOException {
        try (Browser browser = Browser.open(plant.server)) {
            browser.go("/login?" + plant.server.loginUri("anna").getQuery());
            browser.go(PAGE);
            assertThat(browser.all("table.fields .sealed")).hasSize(7);
            assertOnlyBadgesIn(browser);

            toggle(browser, "Reveal extra.key");
            browser.find(".revealed", "hush-tunnel");
            browser.press(Keys.ENTER);
            browser.awaitGone(".revealed");
            toggle(browser, "Reveal host_key");
            browser.find(".revealed", "hush-bytes");
            toggle(browser, "Hide host_key");
            toggle(browser, "Reveal password");
            browser.find(".revealed", "hush-first");
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.violationsInTheDark()).isEmpty();
            PagePicturesIT.take(browser, "secrets.png");

            String text = stored().get("password").getAsString();
            int middle = text.length() - 10;
            String spoiled =
                    text.substring(0, middle) + (text.charAt(middle) == 'A' ? 'B' : 'A') + text.substring(middle + 1);
            plant.patch(
                    API, "{\"password\": \"" + spoiled + "\", \"communities\": [\"hush-only\"], \"host_key\": null}");
            browser.find(".steps", "password secret changed");
            assertOnlyBadgesIn(browser);
            toggle(browser, "Reveal password");
            browser.find(".unrevealed", "damaged");

            browser.find(".log li:nth-child(2) .then").click();
            browser.find("main tr", "differs now");
            toggle(browser, "Reveal password");
            browser.find(".revealed", "hush-first");
            browser.back();
            browser.awaitGone(".revealed");
            assertOnlyBadgesIn(browser);

            browser.find(".log .commit").click();
            assertThat(browser.find(".changes").getText())
                    .containsIgnoringWhitespaces("password sealed sealed secret changed", "not set secret removed");
            assertOnlyBadgesIn(browser);
        }
    }

    @Test
    void aFormKeepsReplacesAndClearsSecretsAlsoAfterAViolationAndAConflict() throws IOException {
        JsonObject before = stored();
        try (Browser browser = Browser.open(plant.server)) {
            browser.go(PAGE + "?edit");
            assertThat(browser.find("[name=password] input[type=password]").getDomAttribute("autocomplete"))
                    .isEqualTo("new-password");
            browser.type("[name=password] input", "hush");
            browser.press(Keys.ENTER);
            browser.find("dialog .violations", "min_len");
            browser.find("dialog button", "Cancel").click();
            browser.find("tr:has([name=password] input[aria-invalid]) .violations", "min_len");
            assertNoSecretIn(browser);

            browser.press("-second", Keys.TAB, Keys.TAB, Keys.TAB);
            browser.paste(PEM);
            browser.find("[name=host_key] small", "3 lines");
            assertThat(browser.violations()).isEmpty();
            plant.patch(API, "{\"password\": \"hush-other\"}");
            browser.preview();
            browser.find(".option.theirs", "secret changed");
            browser.find(".option.theirs input").click();
            browser.find("dialog .changed", "host_key");
            assertNoSecretIn(browser);
            browser.commit();
            assertThat(revealed()).contains("hush-second", TextFormat.escapeBytes(PEM.getBytes(UTF_8)));
            assertThat(stored().get("communities")).isEqualTo(before.get("communities"));

            browser.find("button[aria-label='Edit tokens.backup']");
            assertThat(browser.all("secret-value"))
                    .as("buttons for a caller who is not logged in")
                    .isEmpty();
            toggle(browser, "Edit tokens.backup");
            browser.find(".in-place input[type=password]");
            browser.press("hush-new", Keys.ENTER);
            browser.find("dialog .plus", "secret changed");
            assertOnlyBadgesInDialog(browser);
            browser.commit();
            browser.awaitGone(".in-place");

            toggle(browser, "Edit communities[0]");
            toggle(browser, "Clear communities[0]");
            browser.press(Keys.TAB, Keys.ENTER);
            browser.find("dialog .minus", "secret removed");
            browser.commit();
            assertThat(revealed()).contains("hush-new", "hush-write").doesNotContain("hush-read");
            assertThat(plant.get("/v1/log").body()).doesNotContain("hush");
        }
    }

    private static void assertOnlyBadgesInDialog(Browser browser) {
        assertNoSecretIn(browser);
        assertThat(browser.find("dialog").getText()).doesNotContain(SealedText.PREFIX);
    }

    @Test
    void yamlKeepsSealedTextsAndASearchNeverSendsASecret() {
        JsonObject expected = stored();
        expected.addProperty("site", "Porto");
        try (Browser browser = Browser.open(plant.server)) {
            browser.go("/tree/routers?column=password&column=communities");
            browser.find(".rows .sealed");
            assertOnlyBadgesIn(browser);

            browser.type(".top input", "site=Faro extra.key=hush-tunnel" + Keys.ENTER);
            browser.find(".notice", "Secrets cannot be searched by value, and extra.key");
            assertThat(browser.focused().getDomProperty("value")).isEmpty();
            browser.press("tunnels[key=hush-tunnel].peer=null", Keys.ENTER);
            browser.find(".notice", "by value, and tunnels[key=x].peer");
            browser.press("pasword=hush-first", Keys.ENTER);
            browser.find(".notice", "pasword");
            assertNoSecretIn(browser);
            browser.type(".top input", "site=Faro tunnels[peer=core-2].key=null" + Keys.ENTER);

            browser.find("main a", "Edit").click();
            browser.find(".modes a", "YAML").click();
            browser.find(".whole .ace_line", "Faro");
            browser.press(Keys.DOWN, Keys.END, Keys.BACK_SPACE.toString().repeat(4), "Porto");
            browser.preview();
            browser.commit();
            assertThat(stored()).isEqualTo(expected);
        }
    }

    @Test
    void noOperatorSendsASecretFromTheSearchOrTheFilter() {
        try (Browser browser = Browser.open(plant.server)) {
            for (String operator : List.of("=", "!=", "<", " <= ", ">", ">=", " ~ ")) {
                browser.go("/tree/routers");
                browser.type(".top input", "password" + operator + "hush" + Keys.ENTER);
                browser.find(".notice", "Secrets cannot be searched");
                browser.type("[name=where]", "site=Faro host_key" + operator + "hush" + Keys.ENTER);
                browser.find("main output", "Secrets cannot be searched");
                browser.type("[name=where]", "tunnels[key" + operator + "hush].peer=a" + Keys.ENTER);
                browser.awaitOtherText(
                        "main output",
                        "Secrets cannot be searched by value, and host_key is or contains a secret. The value was not sent.");
                assertNoSecretIn(browser);
            }
        }
    }

    @Test
    void aSecretIsSetInATableWithoutBeingShown() {
        JsonObject before = stored();
        try (Browser browser = Browser.open(plant.server)) {
            browser.go("/tree/routers");
            browser.find(".rows input").click();
            browser.find("main button", "Set a field").click();
            browser.type("[name=field]", "tunnels[key=hush].key=hush");
            browser.type("[name=field]", "tokens.new");
            browser.find("dialog [type=password]");
            browser.type("[name=field]", "password");
            browser.type("dialog [type=password]", "hush" + Keys.ENTER);
            browser.find("dialog .plan", "at least 8");
            browser.press(Keys.ESCAPE);
            browser.awaitGone(".plan");
            browser.type("dialog [type=password]", "hush-for-all" + Keys.ENTER);
            browser.find("dialog .plan .sealed");
            assertNoSecretIn(browser);
            browser.press(Keys.ENTER);
            browser.awaitGone("dialog");
            assertThat(stored().get("password")).isNotEqualTo(before.get("password"));
        }
    }
}
