package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page shows the violations of a tree's rules where they are, offers keys, and links references both ways. */
class PageRulesIT {

    private final ServedNetwork campus = CampusTree.serve("""
            profiles { name: "gold" } profiles { name: "silver" } profiles { name: "x/y: z" }
            ports { id: "a" owner: "anna" copper: "cat6" profile: "gold" spares: "silver"
              shifts { key: "night" value: "silver" } queues { weight: 1 profile: "gold" } }
            ports { id: "b2" owner: "bo" fibre: "os2" %s } %s
            """.formatted(
                    "spares: 'silver' ".repeat(60),
                    IntStream.range(10, 70)
                            .mapToObj("profiles { name: 'p%d' }"::formatted)
                            .collect(Collectors.joining(" "))));

    @AfterEach
    void close() {
        campus.close();
    }

    private static String below(Browser browser, String field) {
        return browser.find("tr:has([name=" + field + "][aria-invalid]) .violations")
                .getText();
    }

    private static List<String> offered(Browser browser, String input, String first) {
        browser.find(input + " + datalist option:first-of-type[value='" + first + "']");
        return browser.all(input + " + datalist option").stream()
                .map(option -> String.valueOf(option.getDomAttribute("value")))
                .toList();
    }

    @Test
    void violationsStandAtTheirFieldsAndLinesUntilKeysAreChosen() throws IOException {
        try (Browser browser = Browser.open(campus.server)) {
            browser.go("/tree/ports?add");
            browser.fill("id", "b");
            browser.fill("vlan", "13");
            browser.fill("queues", "[{weight: 1},\n{weight: 500}]");
            browser.fill("shifts", "day: <b>tin</b>");
            browser.preview();
            assertThat(browser.find("dialog .added").getText())
                    .contains("/ports/b", "queues[1].weight = 500", "uint32.lte", "owner", "medium", "port.vlan");
            browser.find("dialog button", "Cancel").click();

            browser.find("tr:has([name=queues]) .violations button", "Line 2");
            assertThat(below(browser, "owner")).contains("required");
            assertThat(below(browser, "copper")).contains("medium", "required");
            assertThat(below(browser, "shifts")).contains("shifts[\"day\"] = \"<b>tin</b>\"", "refers_to");
            assertThat(browser.find("#other-violations").getText()).contains("VLAN 13 needs a profile");
            assertThat(browser.violations()).isEmpty();
            browser.resize(1100, 1000);
            PagePicturesIT.take(browser, "violations.png");

            browser.fill("profile", "p");
            assertThat(offered(browser, "[name=profile]", "p10")).hasSize(20);
            browser.press("6");
            assertThat(offered(browser, "[name=profile]", "p60")).hasSize(10);
            browser.press("1");
            browser.find("[name=shifts] .key-picker input").sendKeys("x/");
            assertThat(offered(browser, "[name=shifts] .key-picker input", "x/y: z"))
                    .hasSize(1);
            browser.press("y: z", Keys.ENTER);
            browser.find("button[data-offers]", "spares").sendKeys(Keys.ENTER);
            browser.press(Keys.TAB, "gold", Keys.ENTER, "silver", Keys.ENTER);
            browser.fill("queues", "[]");
            browser.fill("owner", "bo");
            browser.fill("fibre", "os2");
            browser.awaitGone("td .violations");
            browser.preview();
            browser.commit();
            assertThat(campus.get("/v1/tree/ports/b").body())
                    .containsIgnoringWhitespaces(
                            "\"profile\":\"p61\"", "[\"gold\",\"silver\"]", "{\"day\":\"x/y: z\"}");
        }
    }

    @Test
    @Tag("full")
    void anAdminCommitsAViolationInAnAnyOnlyByConsentAndFindsItLater() {
        try (Browser browser = Browser.open(campus.server)) {
            browser.go("/tree/ports/a?edit=yaml");
            browser.type("yaml-editor textarea", """
                    {id: a, owner: anna, copper: cat6,
                    extra: {"@type": x/campus.Queue,
                    profile: tin}}""");
            browser.preview();
            browser.find("dialog button", "Cancel").click();
            browser.find("#node-violations li", "Line 3 extra.profile = \"tin\"");
            assertThat(browser.find(".ace_gutter-cell.wrong").getText()).isEqualTo("3");

            browser.preview();
            assertThat(browser.find("dialog button.main").isEnabled()).isFalse();
            browser.find("[name=ignore_rules]").click();
            browser.commit();
            browser.find(".target.dangling", "/profiles/tin does not exist");
            browser.find(".crumbs a", "tree").click();
            browser.find("main a", "Check the rules").click();
            assertThat(browser.find(".violations").getText()).contains("/ports/a extra.profile = \"tin\"", "refers_to");
        }
    }

    @Test
    @Tag("full")
    void referencesAreLinkedBothWaysProtectTheirTargetAndFollowItsRenaming() throws IOException {
        String before = campus.root.head().commit().id().toString();
        try (Browser browser = Browser.open(campus.server)) {
            browser.go("/tree/ports");
            browser.hold("/v1/references");
            browser.find("tbody a[href='/tree/ports/a']").click();
            browser.find("main tr", "gold");
            browser.release();
            browser.find(".target");
            assertThat(browser.all(".target")).hasSize(4);
            browser.find(".target", "/profiles/silver").click();
            browser.find("main .note", "12 more");
            assertThat(browser.all(".referrers a")).hasSize(50);
            browser.back();
            browser.find(".target", "/profiles/gold").click();
            browser.find(".referrers li", "/ports/a queues[0].profile");
            assertThat(browser.violations()).isEmpty();

            browser.find("main button", "Remove").click();
            assertThat(browser.find("dialog .violations a", "/ports/a").getDomAttribute("href"))
                    .isEqualTo("/tree/ports/a");
            assertThat(browser.find("dialog button.main").isEnabled()).isFalse();
            browser.find("dialog button", "Cancel").click();

            browser.find("main a", "Rename").click();
            browser.fill("name", "gold, 24/7");
            assertThat(browser.preview().getText()).contains("renamed", "2 references follow");
            browser.find("dialog summary").click();
            browser.find("dialog .changed", "/ports/a");
            browser.commit();
            browser.find("h1", "gold, 24/7");
            browser.find(".referrers li", "/ports/a profile");

            browser.go("/tree/profiles/gold?at=" + before);
            browser.find(".referrers a", "/ports/a").click();
            assertThat(browser.find(".target").getDomAttribute("href")).isEqualTo("/tree/profiles/gold?at=" + before);
        }
    }

    @Test
    @Tag("full")
    void aWriterIsOfferedKeysForOneValueOfAMapAndCannotIgnoreRules(@TempDir Path folder) throws IOException {
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        String token = tokens.add("willi", Role.WRITE);
        try (RevtreeServer guarded = RevtreeServer.builder(campus.root)
                        .tokens(tokens)
                        .stopIdleMillis(1)
                        .start();
                Browser browser = Browser.open(guarded)) {
            browser.go("/tree/ports/a");
            browser.find("input[name=token]").sendKeys(token, Keys.ENTER);
            browser.find("button[aria-label='Edit shifts.night']").sendKeys(Keys.ENTER);
            browser.type(".in-place input", "g");
            assertThat(offered(browser, ".in-place input", "gold")).hasSize(1);
            browser.press("x", Keys.ENTER);
            browser.find("dialog .violations", "refers_to");
            assertThat(browser.all("[name=ignore_rules]")).isEmpty();

            browser.find("dialog button", "Cancel").click();
            browser.find(".in-place .violations", "shifts[\"night\"] = \"gx\"");
            assertThat(browser.focused().getDomProperty("value")).isEqualTo("gx");
        }
    }
}
