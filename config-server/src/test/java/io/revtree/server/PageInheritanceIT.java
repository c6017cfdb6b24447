package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Protection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The page shows inherited values in place, and writes only those that the user overrides. */
class PageInheritanceIT {

    private final ServedNetwork fleet;

    PageInheritanceIT(@TempDir Path folder) {
        fleet = PageFleet.serve(folder);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private Browser open(String place) {
        Browser browser = Browser.open(fleet.server);
        browser.go(place);
        return browser;
    }

    private void patch(String path, String fields) {
        assertThat(fleet.patch("/v1/tree" + path, JsonParser.parseString(fields).toString())
                        .statusCode())
                .isEqualTo(200);
    }

    private void assertOwn(String host, String fields) {
        JsonObject own = json(fleet.get("/v1/tree/hosts/" + host));
        own.remove("name");
        own.remove("group");
        assertThat(own).isEqualTo(JsonParser.parseString(fields));
    }

    private static void assertAccessible(Browser browser) throws IOException {
        assertThat(browser.violations()).isEmpty();
        assertThat(browser.violationsInTheDark()).isEmpty();
    }

    private static WebElement button(Browser browser, String label) {
        return browser.find("button[aria-label='" + label + "']");
    }

    /** Overrides a value by a text; by the inherited value if the text is empty. */
    private static void override(Browser browser, String field, String text) {
        button(browser, "Override " + field).sendKeys(Keys.ENTER);
        if (!text.isEmpty()) {
            browser.type(".in-place :is(input, textarea)", text);
        }
        browser.find(".in-place .main").click();
        browser.commit();
        button(browser, "Inherit again: " + field);
        browser.awaitGone(".in-place");
    }

    private static void inheritAgain(Browser browser, String field) {
        button(browser, "Inherit again: " + field).sendKeys(Keys.ENTER);
        browser.commit();
        browser.awaitGone("[aria-label='Inherit again: " + field + "']");
    }

    @Test
    void anHeirShowsItsLayersAndFollowsThem() throws IOException {
        String first = fleet.root.head().commit().id().toString();
        try (Browser browser = open("/tree/hosts/edge-1")) {
            assertThat(browser.all(".layers a"))
                    .extracting(WebElement::getText)
                    .containsExactly("/defaults", "/groups/edge");
            assertThat(browser.find(".inherited", "25.12.5").getText()).contains("inherited from /groups/edge");
            assertThat(browser.find(".inherited", "ntp.example.net").getText()).contains("inherited from /defaults");
            browser.find(".overrides", "1500 from /defaults");
            assertAccessible(browser);

            patch("/groups/edge", "{firmware: '26.1'}");
            browser.find(".inherited", "26.1");
            patch("/defaults", "{mtu: 1400}");
            browser.find(".overrides", "1400");
            browser.find(".fold", "ntp").click();
            browser.find(".row", "partly inherited");

            browser.go("/tree/hosts/edge-1?at=" + first);
            browser.find(".inherited", "25.12.5");
            assertThat(browser.find(".layer a").getDomAttribute("href")).endsWith("/groups/edge?at=" + first);
            assertThat(browser.all(".override, .overrides button")).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void theHistoryOfAnHeirHasTheChangesOfItsLayers() throws IOException {
        patch("/groups/edge", "{firmware: '26.1'}");
        try (Browser browser = open("/tree/hosts/edge-1")) {
            assertThat(browser.find(".log > li", "inherited").getText()).contains("firmware", "25.12.5", "26.1");
            assertAccessible(browser);
            PagePicturesIT.take(browser, "inherited-history.png");

            browser.go("/log?path=/hosts/edge-1");
            browser.find(".value-choice a", "With inherited values").click();
            assertThat(browser.find(".log > li", "26.1").getText()).contains("/hosts/edge-1");
        }
    }

    @Test
    @Tag("full")
    void eachKindOfValueIsOverriddenAloneAndInheritedAgain() {
        String group = """
        {"name": "edge", "labels": {"a/b": "x", "tier": "gold"},
         "vars": {"bgp": {"asn": 1, "peers": ["p"], "hold": 9, "off": null}}}""";
        assertThat(fleet.send("PUT", "/v1/tree/groups/edge", "application/json", group)
                        .statusCode())
                .isEqualTo(200);
        try (Browser browser = open("/tree/hosts/edge-2")) {
            List<String> pinned = List.of("vars.bgp.off", "dns", "ntp.burst", "labels[\"a/b\"]");
            override(browser, "vars.bgp.peers", "- q");
            pinned.forEach(field -> override(browser, field, ""));
            override(browser, "mtu", "0");
            override(browser, "vars.bgp.asn", "2");
            assertOwn("edge-2", """
        {mtu: 0, dns: ['10.0.0.53', '10.0.1.53'], ntp: {burst: false}, labels: {'a/b': 'x'},
         vars: {bgp: {asn: 2, peers: ['q'], off: null}}}""");

            inheritAgain(browser, "vars.bgp.peers");
            pinned.forEach(field -> inheritAgain(browser, field));
            assertOwn("edge-2", "{mtu: 0, vars: {bgp: {asn: 2}}}");
            inheritAgain(browser, "vars.bgp.asn");
            inheritAgain(browser, "mtu");
            assertOwn("edge-2", "{}");
        }
    }

    @Test
    @Tag("full")
    void withoutDeepInheritanceAMessageIsOverriddenAsAWhole(@TempDir Path folder) {
        try (ServedNetwork flat = new ServedNetwork(
                        ServedNetwork.memory(),
                        store -> PageFleet.create(store, folder, false),
                        builder -> builder.withoutLogin("anna"));
                Browser browser = Browser.open(flat.server)) {
            browser.go("/tree/hosts/edge-1");
            inheritAgain(browser, "ntp");
            browser.find(".inherited", "ntp.example.net");
            assertThat(browser.all("[aria-label^='Override ntp']")).hasSize(1);
            override(browser, "ntp", "");
            assertThat(flat.get("/v1/tree/hosts/edge-1").body()).contains("ntp.example.net");
        }
    }

    @Test
    @Tag("full")
    void aValueOfAnotherShapeOrFieldOfAOneofCanInheritAgain() {
        patch("/groups/edge", "{dhcp: true, vars: {bgp: {asn: 1, hold: 9}, log: 'off'}}");
        patch("/hosts/edge-2", "{fixed: '10.0.0.2', vars: {bgp: false, log: {level: 3}, own: 1}}");
        try (Browser browser = open("/tree/hosts/edge-2")) {
            browser.find(".overrides", "dhcp: true");
            List.of("fixed", "vars.bgp", "vars.log").forEach(field -> inheritAgain(browser, field));
            assertOwn("edge-2", "{vars: {own: 1}}");
        }
    }

    @Test
    void anInheritedSecretIsRevealedButNeverCopied() {
        patch("/defaults", "{communities: ['hush-read']}");
        try (Browser browser = open("/login?" + fleet.server.loginUri("anna").getQuery())) {
            browser.go("/tree/hosts/edge-2");
            button(browser, "Reveal password").click();
            browser.find(".revealed", "hush-all");
            for (String field : List.of("password", "communities")) {
                button(browser, "Override " + field).click();
                browser.find(".in-place .main").click();
                browser.find(".in-place output", "Enter a value");
                assertThat(browser.traces()).doesNotContain(SealedText.PREFIX);
                browser.reload();
            }
            override(browser, "password", "hush-own");
            override(browser, "communities", "- hush-list");
            assertThat(fleet.root.head().revealed().get("/hosts/edge-2").toString())
                    .contains("hush-own", "hush-list");
        }
    }

    @Test
    void formsAndYamlSaveOnlyOwnValues() throws IOException {
        try (Browser browser = open("/tree/hosts/edge-1?edit=1")) {
            browser.find(".inherits", "25.12.5 from /groups/edge");
            browser.find(".inherits", "10.0.0.53");
            assertAccessible(browser);
            browser.fill("mtu", "8000");
            browser.preview();
            browser.commit();
            assertOwn("edge-1", "{mtu: 8000, ntp: {burst: true}}");

            browser.go("/tree/hosts/edge-1");
            button(browser, "Edit ntp").sendKeys(Keys.ENTER);
            assertThat(browser.find("yaml-editor").getDomAttribute("data-given"))
                    .isEqualToIgnoringNewLines("burst: true");

            browser.go("/tree/hosts/lab-1?edit=yaml");
            assertThat(browser.find("yaml-editor").getDomAttribute("data-given"))
                    .isEqualToIgnoringNewLines("name: lab-1");
            browser.type("yaml-editor textarea", "name: lab-1\nmtu: 7");
            browser.preview();
            browser.commit();
            assertOwn("lab-1", "{mtu: 7}");
        }
    }

    @Test
    @Tag("full")
    void aLayerShowsItsHeirsAfterItsValuesAndFollowsThem() throws IOException {
        try (Browser browser = open("/tree/groups")) {
            browser.hold("heirs=true");
            browser.find(".rows .item").click();
            browser.find("table.fields", "25.12.5");
            browser.release();
            browser.find(".heirs", "3 edge-1, edge-2, edge-3");

            browser.go("/tree/defaults");
            assertThat(browser.find(".heirs tr", "mtu").getText()).contains("3 edge-2, edge-3, lab-1", "1 edge-1");
            assertAccessible(browser);
            patch("/hosts/lab-1", "{mtu: 1}");
            browser.find(".heirs td:last-child a", "lab-1").click();
            browser.find("main h1", "lab-1");
        }
    }

    @Test
    @Tag("full")
    void searchesAndTablesUseEffectiveValuesOnRequest() throws IOException {
        try (Browser browser = open("/find?text=/hosts/*+firmware%3D25.12.5")) {
            browser.find("main h1", "Nothing found");
            browser.find(".value-choice a", "With inherited values").click();
            browser.find("main h1", "Found 3");
            browser.type(".top input", "24.10" + Keys.ENTER);
            browser.find(".matches", "/hosts/lab-1");

            browser.go("/tree/hosts?effective=true&column=firmware&column=mtu");
            patch("/groups/edge", "{mtu: 1400}");
            browser.find(".rows", "1400");
            browser.type("[name=where]", "mtu=1400" + Keys.ENTER);
            browser.find(".tools", "2 matching");
            assertAccessible(browser);
            browser.find("[aria-label='Select edge-2']").click();
            browser.find("button", "Select all that match").click();
            browser.find(".tools", "2 selected");
            patch("/hosts/edge-3", "{group: null}");
            browser.find(".tools", "1 selected");
            browser.find("button", "Set a field").click();
            browser.type("[name=field]", "firmware");
            browser.type("#new-value", "next" + Keys.ENTER);
            browser.find("dialog button.main:enabled", "Save").click();
            browser.awaitGone("dialog");
            assertOwn("edge-1", "{mtu: 9000, ntp: {burst: true}}");
            assertOwn("edge-2", "{firmware: 'next'}");
            assertOwn("edge-3", "{}");
            assertOwn("lab-1", "{}");
        }
    }

    @Test
    @Tag("full")
    void aHiddenLayerLeavesTheOwnValues(@TempDir Path folder) throws IOException {
        try (GuardedNetwork guarded = new GuardedNetwork(folder, store -> PageFleet.create(store, folder))) {
            guarded.enforce(Map.of("rita", List.of(Grant.reading("/hosts/**", "/defaults"))));
            try (Browser rita = guarded.logIn("rita", Role.WRITE, "/tree/hosts/edge-1")) {
                rita.find(".own-only", "/groups/edge");
                assertThat(rita.find("table.fields").getText()).contains("9000").doesNotContain("inherited");
                rita.go("/tree/hosts/lab-1");
                rita.find(".inherited", "24.10.2");
                assertThat(rita.all(".override, secret-value")).isEmpty();
                rita.go("/tree/hosts?effective=true");
                rita.find(".problem", "/groups/edge");
                rita.find(".value-choice a", "Own values").click();
                rita.find(".rows", "edge-1");
            }
        }
    }

    @Test
    @Tag("full")
    void previewsAndReviewsGroupEqualEffectiveChanges(@TempDir Path folder) throws IOException {
        try (GuardedNetwork guarded = new GuardedNetwork(folder, store -> PageFleet.create(store, folder))) {
            guarded.enforce(
                    Map.of("willi", List.of(Grant.writing("/**"))), new Protection("main", List.of("/hosts/**"), 1));
            try (Browser willi = guarded.logIn("willi", Role.WRITE, "/tree/defaults?edit=1")) {
                willi.fill("mtu", "1400");
                willi.fill("firmware", "24.10.3");
                willi.preview();
                willi.find("dialog .heir-changes", "the same change in 2 nodes");
                willi.find("dialog button.main", "Propose change").click();
                assertThat(willi.find(".review .heir-changes").getText())
                        .contains("of 3 nodes", "the same change in 2 nodes", "/hosts/lab-1")
                        .doesNotContain("edge-1");
                assertAccessible(willi);
            }
        }
    }

    @Test
    @Tag("full")
    void aTeamIsWarnedOfHiddenHeirsOnlyIfItEditsALayer(@TempDir Path folder) throws IOException {
        try (GuardedNetwork guarded = new GuardedNetwork(folder, store -> PageFleet.create(store, folder))) {
            guarded.enforce(Map.of("tea", List.of(Grant.writing("/hosts/edge-2", "/groups/**", "/defaults"))));
            try (Browser tea = guarded.logIn("tea", Role.WRITE, "/tree/hosts/edge-2?edit=1")) {
                tea.fill("mtu", "1400");
                tea.preview();
                assertThat(tea.find("dialog .heir-changes", "1500").getText()).doesNotContain("may change too");
                tea.commit();

                tea.go("/tree/defaults?edit=1");
                tea.fill("mtu", "1300");
                tea.preview();
                tea.find("dialog .heir-changes", "may change too");
                tea.commit();
            }
        }
    }

    @Test
    @Tag("full")
    void aTreeWithoutInheritanceAsksForNone() {
        try (ServedNetwork plain = new ServedNetwork();
                Browser browser = Browser.open(plain.server)) {
            browser.go("/tree/devices");
            assertThat(browser.all(".value-choice")).isEmpty();
            browser.find(".rows .item").click();
            browser.find("table.fields");
            assertThat(browser.requests()).doesNotContain("/v1/inheritance", "effective");
        }
    }
}
