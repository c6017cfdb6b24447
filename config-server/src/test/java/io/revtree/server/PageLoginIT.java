package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A session that ends while the page is open. */
class PageLoginIT {

    private static final String DEVICE = "/devices/olt-01";

    @Test
    void aLoginOverThePageKeepsTheInputAndRepeatsARequestOnlyForItsUser(@TempDir Path folder) throws IOException {
        try (GuardedNetwork network = new GuardedNetwork(folder);
                Browser browser = network.logIn("Ada", Role.ADMIN, "/tree" + DEVICE + "?edit=1")) {
            String token = network.tokens.add("Ben", Role.ADMIN);
            browser.fill("vlan", "12");
            browser.preview();
            browser.find("dialog option[value='10m']").click();
            clickAsTheSessionEnds(browser, "dialog button.main", "expect=");
            assertThat(browser.all("dialog[open] .login")).hasSize(1);
            assertThat(browser.violations()).isEmpty();
            browser.type(".login input", "wrong" + Keys.ENTER);
            browser.find(".login output", "not known");
            browser.type(".login input", token + Keys.ENTER);
            browser.find("dialog .problem", "logged in as Ben");
            assertThat(network.vlan(DEVICE)).isEqualTo(7);
            browser.commit();
            assertThat(network.vlan(DEVICE)).isEqualTo(12);

            clickAsTheSessionEnds(browser, ".deadline button.main", "/v1/confirm");
            browser.type(".login input", token + Keys.ENTER);
            browser.find(".deadline", "Confirmed by Ben");
        }
    }

    private static void clickAsTheSessionEnds(Browser browser, String button, String request) {
        browser.hold(request);
        browser.find(button).click();
        browser.awaitHeld();
        browser.deleteCookies();
        browser.release();
    }
}
