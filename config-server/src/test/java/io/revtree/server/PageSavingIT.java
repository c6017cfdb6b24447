package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** A commit whose answer is late or lost. */
class PageSavingIT {

    @Test
    void aCommitThatIsUnderWayCannotBeCancelledAndItsOutcomeIsAlwaysTold() {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices/olt-01");
            browser.find("main a", "Edit").click();
            browser.fill("vlan", "12");
            browser.preview();
            browser.breakOff("expect=");
            browser.find("dialog button.main").click();
            assertThat(browser.find("dialog .problem").getText()).contains("may have been saved");

            browser.hold("expect=");
            browser.find("dialog button.main").click();
            browser.awaitHeld();
            browser.press(Keys.ESCAPE, Keys.ESCAPE);
            assertThat(browser.find("dialog[open] footer").getText())
                    .contains("Saving …")
                    .doesNotContain("Cancel");
            assertThat(browser.all("dialog :is(button, input):enabled")).isEmpty();

            browser.back();
            browser.awaitGone("dialog[open], form.fields");
            browser.find("nav a", "History").click();
            browser.release();
            browser.find(".toast", "Committed to main");
            browser.find(".log", "Set vlan");
            assertThat(browser.address()).isEqualTo("/log");
        }
    }
}
