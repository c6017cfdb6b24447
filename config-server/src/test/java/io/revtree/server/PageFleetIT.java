package io.revtree.server;

import static io.revtree.server.SiteFleet.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.internal.bridge.Fleet;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.Proposal;
import io.revtree.service.access.Grant;
import io.revtree.service.root.RootService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page opens on the fleet, whose squares and bars lead to the devices. */
@SuppressWarnings("try") // a reconciler only has to run
class PageFleetIT {

    private static ServedNetwork serve(int... hosts) {
        return new ServedNetwork(
                ServedNetwork.memory(),
                store -> SiteFleet.create(store, hosts),
                builder -> builder.withoutLogin("Anna"));
    }

    private static void checkAccessibility(Browser browser) throws IOException {
        browser.resize(1400, 900);
        assertThat(browser.violations()).isEmpty();
        assertThat(browser.violationsInTheDark()).isEmpty();
        browser.usePhone();
        assertThat(browser.violations()).isEmpty();
        assertThat(browser.violationsInTheDark()).isEmpty();
        assertThat(browser.run("return document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo("true");
        browser.resize(1400, 900);
    }

    private static String focusedPath(Browser browser) {
        return String.valueOf(browser.focused().getDomAttribute("href")).replace("/tree", "");
    }

    @Test
    void thePageOpensOnLiveSquaresThatTheKeyboardReaches() throws IOException {
        try (ServedNetwork network = serve(100, 5);
                Browser browser = Browser.open(network.server)) {
            ConfigRoot root = network.root;
            browser.go("/");
            browser.find("nav [aria-current]", "Tree");
            try (Reconciler push = SiteFleet.start(root)) {
                browser.go("/");
                browser.find(".legend", "105 applied");
                browser.find("nav [aria-current]", "Overview");

                browser.find(".fleet select").sendKeys(Keys.TAB);
                browser.press(Keys.ARROW_DOWN, Keys.ARROW_RIGHT, Keys.ARROW_UP);
                assertThat(focusedPath(browser)).isEqualTo(path(0, 2));
                browser.press(Keys.TAB, Keys.END);
                assertThat(focusedPath(browser)).isEqualTo(path(1, 5));

                SiteFleet.fail(root, path(1, 5));
                browser.find(".fleet-groups > :first-child .failing[aria-label='bol-0005: failing']");
                assertThat(focusedPath(browser))
                        .as("after the groups changed places")
                        .isEqualTo(path(1, 5));
                browser.find(".failure");
                checkAccessibility(browser);
                browser.press(Keys.ENTER);
                browser.find("main h1", "bol-0005");

                browser.find("nav a", "Overview").click();
                browser.find(".fleet option", "firmware").click();
                browser.find(".fleet h3", "25.12");
                assertThat(browser.address()).isEqualTo("/overview?by=firmware");
                browser.go("/overview?by=nothing");
                browser.find(".fleet .problem", "nothing");
                browser.find(".fleet h3", "/sites/aachen/hosts");
                browser.find("nav a", "Tree").click();
                browser.find("main a", "sites");
            }
        }
    }

    @Test
    @Tag("full")
    void aLargeFleetHasBarsThatLeadToTheirFailingTargets() throws IOException {
        try (ServedNetwork network = serve(Fleet.LISTED_MAX, 1);
                Browser browser = Browser.open(network.server);
                Reconciler push = SiteFleet.start(network.root)) {
            for (int host = 1; host <= 5; host++) {
                network.root.setField(path(0, host), "vlan", host);
            }
            SiteFleet.fail(network.root, path(0, 2_000));
            browser.go("/");
            browser.find(".legend", "3,000 applied");
            assertThat(browser.all(".squares")).isEmpty();
            checkAccessibility(browser);

            browser.find(".last-hour details:not([open])", "Show the edits");
            browser.find(".headline a", "See the causes").click();
            browser.find(".failure a:focus");
            browser.find(".barred a", "aachen").click();
            browser.find(".members .squares > :first-child", "aac-2000");
            assertThat(browser.violations()).isEmpty();
            browser.find(".pager a", "Next").click();
            browser.find(".pager", "301–600 of 3,000 targets");
            browser.find(".members .squares a", "aac-0300").click();
            browser.find("main h1", "aac-0300");
        }
    }

    @Test
    @Tag("full")
    void waitingProposalsAndOpenRolloutsStandBesideTheFleet() throws IOException {
        try (ServedNetwork network = serve(20);
                Browser browser = Browser.open(network.server)) {
            ConfigRoot root = network.root;
            SiteFleet.start(root).close();
            try (Reconciler push = SiteFleet.start(
                    root,
                    "push",
                    SiteFleet.HOSTS,
                    builder -> builder.waves("1,100%").soak(Duration.ofHours(1)))) {
                browser.go("/");
                browser.find(".for-you", "No proposal waits for you.");

                root.setField("/roles/edge", "firmware", "26.1");
                root.branch("draft", "main").setField(path(0, 10), "vlan", 7);
                Proposal _ =
                        new RootService(root, false).as("Ben").proposals().propose("draft", null, "Renumber", null);
                browser.find(".for-you .ref", "Renumber");
                browser.find(".open-rollouts", "Wave 1 of 2 · 1 of 18 applied");
                browser.find(".legend", "17 waiting");
                checkAccessibility(browser);
            }
        }
    }

    @Test
    void aTeamSeesOnlyItsOwnAndASteererGetsAnOverview(@TempDir Path folder) throws IOException {
        List<String> none = List.of();
        Grant steering = new Grant(none, none, none, none, Grant.ALL_BRANCHES, Map.of(), none, List.of("other"), false);
        try (GuardedNetwork network = new GuardedNetwork(folder, store -> SiteFleet.create(store, 3, 4));
                Reconciler push = SiteFleet.start(network.root)) {
            SiteFleet.start(network.root, "other", "/sites/bologna/hosts/*", builder -> builder)
                    .close();
            SiteFleet.fail(network.root, path(1, 1));
            network.enforce(Map.of("rita", List.of(Grant.reading("/sites/aachen/**")), "sam", List.of(steering)));

            try (Browser rita = network.logIn("rita", Role.READ, "/")) {
                rita.find(".legend", "3 applied");
                assertThat(rita.find(".headline", "No alarm").getText())
                        .contains("You see only your part.")
                        .doesNotContain("other");
                assertThat(rita.traces()).doesNotContain("bologna", "bol-");
                rita.find(".squares a").click();
                rita.find("main h1", "aac-");
                assertThat(rita.run("return document.title + document.body.innerText"))
                        .doesNotContain("other");
            }
            try (Browser sam = network.logIn("sam", Role.WRITE, "/")) {
                sam.find(".stoppage", "other");
                sam.find(".last-hour", "that you may read");
                assertThat(sam.all(".fleet, .problem")).isEmpty();
            }
        }
    }
}
