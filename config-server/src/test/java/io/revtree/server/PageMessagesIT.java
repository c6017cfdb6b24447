package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WebElement;

/** The page's wording of the server's texts, for the forms that no other test of the page brings about. */
class PageMessagesIT {

    /** Returns the value of an expression, in which {@code script} is one of the page's modules. */
    private static String valueOf(Browser browser, String module, String expression) {
        return browser.run("return import('/page/" + module + ".js').then((script) => " + expression + ")");
    }

    @Test
    @Tag("full")
    void optionsAndPrincipalsAreWords() {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            browser.go("/tree/");

            String options = "--waves 2,10% --wave-by ring --canary-per groups --soak 90s --tolerate 2"
                    + " --wave-timeout 1h --window 'Sat 02:00-04:00 Europe/Lisbon' --excuse-absent";
            assertThat(valueOf(browser, "data/wave-policy", "script.policyInWords(`" + options + "`)"))
                    .isEqualTo("A change goes to 2 targets, then to 10% of the targets, then to all."
                            + " Targets go in the order of their field “ring”."
                            + " Each value of “groups” is first tried on one target."
                            + " Each wave is followed by a wait of 90 s. A roll-out tolerates 2 failed targets."
                            + " A wave times out after 1 h."
                            + " Calls begin only in the window Sat 02:00-04:00 Europe/Lisbon."
                            + " Confirmations do not wait for absent targets.");
            assertThat(valueOf(
                            browser,
                            "data/messages",
                            "['token:ci', 'user:corp/anna', 'group:corp/net/ops'].map(script.principalName)"))
                    .isEqualTo("[ci, anna (corp), a member of net/ops (corp)]");
        }
    }

    @Test
    void aRefusalWithCommandsIsShownAsSentences() {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices/olt-01?edit=1");
            String refusal =
                    "the value \"a; b\" is held; free it with revtree rollout push now /devices/olt-01, or wait;"
                            + " revtree status lists all; make one with revtree token NAME --role write";

            valueOf(browser, "widgets/dom", "script.report(document.querySelector('form.fields'), `" + refusal + "`)");

            assertThat(browser.find("form.fields output").getText().lines())
                    .containsExactly(
                            "The value \"a; b\" is held.",
                            "Free it with revtree rollout push now /devices/olt-01, or wait.",
                            "revtree status lists all.",
                            "Make one with revtree token NAME --role write");
            assertThat(browser.all("output code"))
                    .extracting(WebElement::getText)
                    .containsExactly(
                            "revtree rollout push now /devices/olt-01",
                            "revtree status",
                            "revtree token NAME --role write");
        }
    }
}
