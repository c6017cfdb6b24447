package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.examples.access.Device;
import io.revtree.status.DeadlineStatus;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Confirmed commits on the page: the choice in the dialog, and the banner. */
class PageDeadlinesIT {

    @Test
    void theBannerDecidesEachOfSeveralCommitsAndCountsOnWithoutTheServer() throws IOException {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            browser.resize(1100, 560);
            browser.go("/tree/devices/olt-01");
            browser.find("main a, main button", "Edit").click();
            browser.fill("vlan", "12");
            browser.preview();
            browser.find("dialog option[value='10m']").click();
            browser.commit();
            browser.find(".deadline", "left to confirm");
            assertThat(network.root.confirmations("anna").status(null).left())
                    .isBetween(Duration.ofMinutes(5), Duration.ofMinutes(10));
            PagePicturesIT.take(browser, "deadline.png");

            CommitOptions ben = CommitOptions.standard().author("ben").confirmWithin(Duration.ofHours(2));
            network.root.with(ben.message("<i>Retire</i>")).remove("/devices/olt-02");
            browser.find(".deadline", "<i>Retire</i>");
            browser.find("button[aria-label^='Roll back: Set vlan']").click();
            browser.find(".deadline.rolled-back", "Rolled back by anna");
            assertThat(network.root
                            .refresh()
                            .get("/devices/olt-01", Device.class)
                            .getVlan())
                    .isEqualTo(7);
            assertThat(network.root.confirmations().unconfirmed())
                    .map(DeadlineStatus::author)
                    .containsExactly("ben");
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.violationsInTheDark()).isEmpty();

            browser.find(".deadline button", "Confirm").click();
            browser.find(".deadline.confirmed", "Confirmed by anna");

            network.root.with(ben).remove("/devices/olt-01");
            browser.find("[role=timer]");
            network.server.close();
            browser.find(".deadlines .warning", "The deadline keeps running");
            String before = browser.find("[role=timer]").getText();
            browser.awaitOtherText("[role=timer]", before);
        }
    }

    @Test
    @Tag("full")
    void aPhoneFoldsTheHeaderAndTheBanner() throws IOException {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            CommitOptions waiting = CommitOptions.standard().confirmWithin(Duration.ofHours(2));
            network.root.with(waiting).remove("/devices/olt-01");
            network.root.with(waiting).remove("/devices/olt-02");
            browser.usePhone();
            browser.go("/tree/");
            browser.find(".deadlines", "2 commits have a deadline");
            assertThat(browser.find("main").getRect().getY()).isLessThan(120);
            assertThat(browser.violations()).isEmpty();

            browser.find(".deadlines button", "Show").click();
            browser.find(".deadline button", "Confirm").click();
            browser.find(".deadline.confirmed");
            browser.find(".top button", "Menu").click();
            browser.find("nav a", "History").click();
            browser.find("h1", "History");
            assertThat(browser.find(".top nav").isDisplayed()).isFalse();
        }
    }

    @Test
    @Tag("full")
    void aRollbackIsShownToEveryNewPageUntilItIsDismissed() {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            for (String message : new String[] {"First", "Second"}) {
                network.root
                        .with(CommitOptions.standard().message(message).confirmWithin(Duration.ofHours(2)))
                        .remove("/devices/olt-01");
                network.root.confirmations().rollback("main");
            }
            browser.go("/tree/");
            browser.find(".deadlines a", "See them in Overview").click();
            browser.find("button[aria-label='Dismiss: First']").click();
            browser.go("/tree/");
            browser.reload();
            assertThat(browser.find(".deadlines section", "Second").getText())
                    .contains("Rolled back")
                    .doesNotContain("First");
        }
    }

    @Test
    @Tag("full")
    void aValueThatStandsOnlyByAWaitingCommitIsSaidTo() {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices/olt-01?edit=1");
            browser.fill("vlan", "12");
            browser.fill("model", "G4");
            Device _ = network.root
                    .with(CommitOptions.standard().author("ben").message("Try").confirmWithin(Duration.ofHours(2)))
                    .edit(
                            "/devices/olt-01",
                            Device.class,
                            device -> device.toBuilder().setVlan(12).build());
            browser.preview();
            browser.find("dialog .advice", "relies-on-unconfirmed");
            browser.commit();
            assertThat(browser.find(".toast", "Committed").getText()).doesNotContain("relies");
        }
    }

    @Test
    @Tag("full")
    void manyRollbacksTakeOneLineAndHideNoWaitingCommit() throws IOException {
        try (ServedNetwork network = new ServedNetwork();
                Browser browser = Browser.open(network.server)) {
            CommitOptions waiting = CommitOptions.standard().confirmWithin(Duration.ofHours(2));
            for (int i = 0; i < 4; i++) {
                network.root.with(waiting).remove("/devices/olt-01");
                network.root.confirmations().rollback("main");
            }
            browser.resize(1360, 600);
            browser.go("/tree/devices/olt-02");
            browser.find(".deadline", "4 commits were rolled back");
            assertThat(browser.all(".deadline")).hasSize(1);
            assertThat(browser.violations()).isEmpty();
            PagePicturesIT.take(browser, "rollbacks.png");

            network.root.with(waiting.message("Mine")).remove("/devices/olt-01");
            browser.reload();
            browser.find(".deadline button", "Roll back").click();
            browser.find(".rolled-back", "Mine");
            browser.find(".deadline button", "Dismiss all").click();
            browser.reload();
            browser.find(".rolled-back", "Mine");
            assertThat(browser.all(".deadline")).hasSize(1);
        }
    }
}
