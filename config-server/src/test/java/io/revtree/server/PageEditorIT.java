package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.server.http.Reply;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.openqa.selenium.Keys;

/** The editors of the page: a leaf in its place, and YAML for a subtree or a whole node. Each test has a node of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PageEditorIT {

    private static final String EDITOR = "yaml-editor textarea";

    private final ServedNetwork network = new ServedNetwork();
    private Browser browser;

    @BeforeAll
    void open() {
        browser = Browser.open(network.server);
    }

    @AfterAll
    void close() {
        if (browser != null) {
            browser.close();
        }
        network.close();
    }

    private void add(String id) {
        String adapter = """
                id: %s
                config: {log_level: DEBUG, endpoints: [north, south], retries: 3}
                vendor_settings: {"@type": x/google.protobuf.Struct, value: {port: 80, name: "80"}}
                """.formatted(id);
        network.send("POST", "/v1/tree/adapters", Reply.YAML, adapter);
    }

    private String read(String place) {
        return network.get("/v1/tree/adapters/" + place + "&format=yaml").body();
    }

    private void edit(String label) {
        browser.find("button[aria-label='Edit " + label + "']").sendKeys(Keys.ENTER);
        browser.find(".in-place :focus");
    }

    private void commit() {
        browser.commit();
        browser.awaitGone(".in-place");
    }

    @Test
    @Tag("full")
    void aLeafIsEditedInPlaceAndKeepsTheChangeOfAColleague() throws IOException {
        add("leaf");
        browser.go("/tree/adapters/leaf");
        edit("config.retries");
        browser.press("9", Keys.ESCAPE);
        browser.awaitGone(".in-place");
        assertThat(browser.focused().getAccessibleName()).isEqualTo("Edit config.retries");

        edit("config.retries");
        browser.press("-1", Keys.ENTER);
        browser.find(".in-place [role=alert]", "is not a whole number");
        assertThat(browser.violations()).isEmpty();
        browser.type(".in-place [aria-invalid]", "4");
        network.patch("/v1/tree/adapters/leaf", "{\"config\": {\"endpoints\": [\"west\"]}}");
        browser.press(Keys.ENTER);
        commit();
        edit("config.log_level");
        browser.press("W", Keys.ENTER);
        commit();
        edit("vendor_settings.value.port");
        browser.press("81", Keys.ENTER);
        commit();

        assertThat(read("leaf?depth=0"))
                .contains("log_level: WARNING\n  endpoints:\n  - west\n  retries: 4\n", "port: 81\n", "name: \"80\"\n");
        assertThat(browser.all("script[src*=ace]"))
                .as("no leaf needs the YAML editor")
                .isEmpty();
    }

    @Test
    @Tag("full")
    void aSubtreeShowsAnErrorAtItsLineSurvivesLeavingAndGoesToTheBranchThatIsShown() throws IOException {
        add("subtree");
        network.root.refresh();
        network.root.branch("lab", "main");
        browser.go("/tree/adapters/subtree?branch=lab");
        edit("config");
        browser.type(EDITOR, "log_level: ERROR\nretrys: 5");
        browser.find("yaml-editor [role=status]", "did you mean retries?");
        browser.find(".ace_gutter-cell.wrong", "2");
        assertThat(browser.violations()).isEmpty();

        browser.find("nav a", "History").click();
        browser.answer(true);
        browser.find("h1", "History");
        browser.back();
        browser.find("yaml-editor", "retrys: 5");
        browser.type(EDITOR, "retries: 5");
        browser.press(Keys.ESCAPE, Keys.TAB);
        browser.awaitGone("yaml-editor :focus, .ace_gutter-cell.wrong");
        browser.find(".in-place button.main").click();
        commit();

        assertThat(read("subtree?field=config&at=lab")).isEqualTo("retries: 5\n");
        assertThat(read("subtree?field=config.retries")).isEqualTo("3\n");
    }

    @Test
    void aWholeNodeIsAddedAndChangedAsYaml() {
        browser.go("/tree/adapters?add=yaml");
        browser.type(EDITOR, "vendor: 1.10");
        browser.find("form.fields button.main").click();
        browser.find("[role=alert]", "has no key");
        browser.type(EDITOR, "id: whole\nvendor: 1.10");
        browser.preview();
        browser.commit();

        browser.go("/tree/adapters/whole?edit=yaml");
        browser.find("yaml-editor", "vendor: \"1.10\"");
        browser.type(EDITOR, "id: whole\nvendor: 1.10\nconfig:\n\tretries: 2");
        network.patch("/v1/tree/adapters/whole", "{\"vendor\": \"Lumen\"}");
        browser.preview();
        browser.commit();

        assertThat(read("whole?depth=0")).isEqualTo("id: whole\nvendor: Lumen\nconfig:\n  retries: 2\n");
    }
}
