package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.root.RootService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;

/** The warnings about a write on the page. */
class PageAdviceIT {

    private static final String DEVICE = "/devices/olt-01";

    @Test
    void aPreviewBeginsWithItsAdvice(@TempDir Path folder) throws IOException {
        try (ServedNetwork fleet = PageFleet.serve(folder);
                Browser browser = Browser.open(fleet.server)) {
            browser.go("/tree/hosts/edge-1?edit");
            browser.fill("mtu", "1400");
            browser.preview();
            assertThat(browser.all(".advice")).isEmpty();
            browser.find("dialog button", "Cancel").click();
            browser.awaitGone("dialog");
            fleet.root
                    .with(CommitOptions.standard().confirmWithin(Duration.ofHours(2)))
                    .setField("/hosts/edge-1", "mtu", 1400);
            browser.fill("firmware", "26.1");
            browser.preview();

            WebElement advice = browser.find("dialog .advice li");

            assertThat(advice.getText()).contains("Warning: relies on commit", "can still be rolled back");
            assertThat(browser.find(".advice small").getText()).isEqualTo("relies-on-unconfirmed");
            assertThat(browser.find(".advice code").getText()).startsWith("revtree unconfirmed --wait ");
            assertAbove(advice, browser.find("dialog .changes"));
            assertAccessible(browser);
        }
    }

    @Test
    @Tag("full")
    void aReviewHasItsAdviceAboveTheChangeAndTheVerdict() throws IOException {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            network.root
                    .with(CommitOptions.standard().author("<b>Bruno</b>").message("Move to VLAN 12"))
                    .setField(DEVICE, "vlan", 12);
            network.root.branch("old", "main").setField(DEVICE, "vlan", 7);
            new RootService(network.root, false).as("Carla").proposals().propose("old", null, "Tidy up", null);
            browser.go("/proposals/1");

            WebElement advice = browser.find(".advice li", "undoes-commit");

            assertThat(advice.getText()).contains("<b>Bruno</b>", DEVICE);
            assertAbove(advice, browser.find(".changes"));
            assertAccessible(browser);
            browser.usePhone();
            assertAbove(advice, browser.find(".verdict"));
        }
    }

    @Test
    @Tag("full")
    void theChoiceOfAConfirmingReconcilerWarnsOfItsFailingTarget() {
        try (ServedNetwork network = new ServedNetwork()) {
            FailingFleet fleet = new FailingFleet(network.root);
            try (Reconciler push = Reconciler.builder(network.root, "push", "/devices/*", Message.class)
                            .start(target -> {
                                throw new PermanentFailure("no answer");
                            });
                    Browser browser = Browser.open(network.server)) {
                fleet.await(status -> status.failing() == 2);
                browser.go("/tree" + DEVICE);
                browser.find("main", push.name());
                browser.find("main a", "Edit").click();
                browser.fill("vlan", "12");
                browser.preview();
                browser.find("[name=confirm_within] [value='10m']").click();
                browser.find("[name=confirm_when_applied] [value=push]").click();

                assertThat(browser.find("dialog .advice li", "failing-targets").getText())
                        .contains(DEVICE);

                browser.find("[name=confirm_within] [value='']").click();
                browser.awaitGone(".advice");
            }
        }
    }

    @Test
    @Tag("full")
    void adviceThatArisesAfterThePreviewComesWithTheCommit() {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            network.root.branch("lab", "main").setField("/devices/olt-02", "vlan", 9);
            browser.go("/tree" + DEVICE + "?edit&branch=lab");
            browser.fill("vlan", "12");
            browser.preview();
            new RootService(network.root, false).as("Carla").proposals().propose("lab", null, "Try", null);

            browser.commit();

            browser.find(".toast", "Warning: somebody else has proposed branch 'lab'");
        }
    }

    private static void assertAbove(WebElement upper, WebElement lower) {
        assertThat(upper.getRect().getY() + upper.getRect().getHeight())
                .isLessThanOrEqualTo(lower.getRect().getY());
    }

    private static void assertAccessible(Browser browser) throws IOException {
        assertThat(browser.violations()).isEmpty();
        assertThat(browser.violationsInTheDark()).isEmpty();
    }
}
