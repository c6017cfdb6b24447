package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import io.revtree.server.http.Reply;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The forms of the page: their controls, their errors, and input that is not saved yet. */
class PageFormsIT {

    private final ServedNetwork site = PageSchema.serve();

    @AfterEach
    void close() {
        site.close();
    }

    private String cable(String key) throws IOException {
        return JsonFormat.printer()
                .omittingInsignificantWhitespace()
                .print(site.root.refresh().get("/cables/" + key));
    }

    private void add(String cable) {
        assertThat(site.send("POST", "/v1/tree/cables", Reply.JSON, cable).statusCode())
                .isEqualTo(201);
    }

    @Test
    @Tag("full")
    void aNewChildNeedsItsKeyAndGetsItsReadOnlyFields() throws IOException {
        try (Browser browser = Browser.open(site.server)) {
            browser.go("/tree/cables?add");
            assertThat(browser.find("[name=id]:invalid").getDomProperty("validationMessage"))
                    .isNotEmpty();
            assertThat(browser.find("[name=delay]").getDomAttribute("placeholder"))
                    .isEqualTo("1.5s");
            assertThat(browser.find("[name=spares]").getDomAttribute("data-placeholder"))
                    .isEqualTo("[{\"id\": \"text\"}]");
            browser.fill("id", "a/9 x");
            browser.fill("vendor", "Lumen");
            browser.find("select[name=shielded]").sendKeys("false");
            browser.preview();

            assertThat(browser.find("dialog .place").getText()).contains("/cables/a%2F9 x");
            assertThat(browser.find("dialog [name=message]").getDomProperty("value"))
                    .isEqualTo("Add a/9 x to /cables");
            browser.commit();
            assertThat(cable("a%2F9 x")).isEqualTo("{\"id\":\"a/9 x\",\"vendor\":\"Lumen\",\"shielded\":false}");
        }
    }

    @Test
    void valuesReachTheTreeAsTheyWereReadOrTyped() throws IOException {
        add("""
                {"id": "a", "length": 120, "losses": [-0.0, 1e300], "spares": [{"serials": [18446744073709551615]}]}""");
        try (Browser browser = Browser.open(site.server)) {
            browser.go("/tree/cables/a?edit");
            browser.fill("item", "7");
            browser.fill("serials", "[9007199254740993]");
            browser.fill("extra", "{\"none\": null}");
            browser.preview();
            browser.commit();

            assertThat(cable("a")).isEqualTo("""
                    {"id":"a","length":120,"item":7,"serials":["9007199254740993"],"extra":{"none":null},\
                    "losses":[-0.0,1.0E300],"spares":[{"serials":["18446744073709551615"]}]}""");
            assertThat(site.root.head().commit().message()).isEqualTo("Set item, serials, extra of /cables/a");
        }
    }

    @Test
    @Tag("full")
    void lineEndsAreKeptAndValuesOfDifferentTypesLookDifferent() throws IOException {
        add("""
                {"id": "a", "elements": "a\\r\\nb\\nc\\r\\n", "url": "x\\ry\\r\\n", "extra": {"a": 8080, "b": null, "c": []}}""");
        try (Browser browser = Browser.open(site.server)) {
            browser.go("/tree/cables/a?edit");
            browser.find("[name=elements]").sendKeys(Keys.chord(Keys.CONTROL, Keys.END), "d\ne");
            browser.fill("extra", "{\"a\": \"8080\", \"b\": \"\", \"c\": {}}");
            browser.preview();
            assertThat(browser.all("dialog .row .value"))
                    .map(WebElement::getText)
                    .containsExactly("a", "b", "c", "d", "e", "8080", "\"8080\"", "null", "\"\"", "[]", "{}");
            browser.commit();

            assertThat(cable("a")).contains("\"a\\r\\nb\\nc\\r\\nd\\r\\ne\"", "\"x\\ry\\r\\n\"");
        }
    }

    @Test
    @Tag("full")
    void aConflictShowsTheMemberOfAOneofThatEachSideHas() {
        add("{\"id\": \"a\", \"url\": \"first\"}");
        try (Browser browser = Browser.open(site.server)) {
            browser.go("/tree/cables/a?edit");
            browser.fill("url", "mine");
            site.patch("/v1/tree/cables/a", "{\"socket\": \"theirs\"}");
            browser.preview();

            assertThat(browser.find("dialog .ours").getText()).contains("socket", "theirs");
            assertThat(browser.find("dialog .theirs").getText()).contains("url", "mine");
        }
    }

    @Test
    @Tag("full")
    void aSubMessageIsPutBackToItsValueBeforeAPartWasCleared() throws IOException {
        add("{\"id\": \"a\", \"twin\": {\"length\": 1, \"item\": 2}}");
        site.patch("/v1/tree/cables/a", "{\"twin\": {\"length\": 5}}");
        site.patch("/v1/tree/cables/a?message=cleared", "{\"twin\": {\"item\": null}}");
        site.patch("/v1/tree/cables/a", "{\"length\": 9}");
        try (Browser browser = Browser.open(site.server)) {
            browser.go("/tree/cables/a");
            assertThat(browser.find("main tr", "twin").getText()).contains("cleared");
            browser.find("[aria-label^='Undo'][aria-label$=' twin']").click();
            browser.commit();

            assertThat(cable("a")).contains("\"twin\":{\"length\":5,\"item\":2}");
        }
    }

    @Test
    @Tag("full")
    void aWrongValueIsMarkedUntilItIsCorrected() {
        add("{\"id\": \"a\"}");
        try (Browser browser = Browser.open(site.server)) {
            browser.go("/tree/cables/a?edit");
            browser.fill("length", "12x");
            browser.find("form.fields button.main").click();
            assertThat(browser.find("[role=alert]", "length").getText())
                    .isEqualTo("length: \"12x\" is not a whole number from 0 to 4294967295");
            assertThat(browser.find("[aria-invalid]").getDomProperty("value")).isEqualTo("12x");

            browser.fill("length", "12");
            assertThat(browser.all("[aria-invalid], [role=alert]:not(:empty)")).isEmpty();

            browser.fill("spares", "[{\"item\": -1}]");
            // This line appears a moment after the typing, and would move the button from under a click.
            browser.find("[name=spares] [role=status]", "-1 is not a whole number");
            browser.find("form.fields button.main").click();
            browser.find("[role=alert]", "Correct line 1 of spares first.");
            browser.find("[name=spares][aria-invalid]");
        }
    }

    @Test
    @Tag("full")
    void inputIsLeftOnlyAfterAQuestionAndIsThereOnTheWayBack() {
        add("{\"id\": \"a\"}");
        try (Browser browser = Browser.open(site.server)) {
            browser.go("/tree/cables/a");
            browser.find("main a", "Edit").click();
            browser.fill("length", "12");
            browser.find("nav a", "History").click();
            browser.answer(false);
            assertThat(browser.address()).endsWith("edit=1");
            browser.find("nav a", "History").click();
            browser.answer(true);
            browser.find("h1", "History");
            site.patch("/v1/tree/cables/a", "{\"length\": 13}");

            browser.back();
            assertThat(browser.find("[name=length]").getDomProperty("value")).isEqualTo("12");
            browser.back();
            browser.find("main a", "Edit");
            browser.forward();
            browser.preview();
            assertThat(browser.find("dialog .conflict").getText()).contains("13", "12");
        }
    }
}
