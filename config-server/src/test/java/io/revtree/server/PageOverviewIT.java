package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.Proposal;
import io.revtree.service.access.Grant;
import io.revtree.service.root.RootService;
import io.revtree.status.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The overview and the title of the tab tell whoever is on call what is wrong. */
class PageOverviewIT {

    @Test
    void anIncidentAppearsWithItsCauseAndAlarmsOnEveryView() throws Exception {
        try (ServedNetwork network = new ServedNetwork(
                        ServedNetwork.memory(),
                        store -> ConfigRoot.create(store, FailingFleet.network(3)),
                        builder -> builder.withoutLogin("Anna").treeName("<i>plant</i>"));
                Browser browser = Browser.open(network.server)) {
            ConfigRoot root = network.root;
            FailingFleet fleet = new FailingFleet(root);
            try (Reconciler push = fleet.start(builder -> builder)) {
                browser.go("/overview");
                browser.find(".calm", "No alarm");
                browser.find(".brand", "<i>plant</i>");
                browser.awaitTitle("<i>plant</i> – Overview");

                fleet.setVlan("<b>Renumber</b>", 4010, 1, 2);
                root.with(CommitOptions.standard().deadline(new Deadline(Duration.ofHours(1), null)))
                        .add("/adapters", Adapter.newBuilder().setId("trial").build());
                root.branch("draft", "main").remove(FailingFleet.path(3));
                Proposal _ =
                        new RootService(root, false).as("Ben").proposals().propose("draft", null, "Retire one", null);
                assertThat(browser.find(".failure", "2 targets failing").getText())
                        .contains("olt-01 <b>refuses</b>", "Likely cause");
                browser.find(".overview .ref", "Retire one");
                browser.find(".last-hour", "3 nodes changed by 2 commits since the tree was created");
                browser.find(".overview .deadline button", "Roll back").click();
                browser.find(".alarm h1", "2 targets failing · 1 commit rolled back");
                assertThat(browser.violations()).isEmpty();
                assertThat(browser.violationsInTheDark()).isEmpty();
                browser.find(".overview .deadline button", "Dismiss").click();
                browser.find(".overview .deadline", "Rolled back");

                browser.find(".cause a", "<b>Renumber</b>").click();
                browser.awaitTitle("⚠ 2 targets failing – <i>plant</i> – <b>Renumber</b>");
                browser.find("button", "Revert").click();
                browser.commit();
                root.reconcilers().pause(push.name(), "Olga");
                browser.find("nav a", "Overview").click();
                browser.find(".stoppage", "paused by Olga");
                root.reconcilers().resume(push.name());
                browser.awaitTitle("<i>plant</i>");

                // The tab goes to the background, and its long pauses are shortened.
                browser.run("""
                        const {setTimeout} = window;
                        window.setTimeout = (run, millis) => setTimeout(run, millis === 15000 ? 100 : millis);
                        Object.defineProperty(document, 'hidden', {value: true});
                        document.dispatchEvent(new Event('visibilitychange'));""");
            }
            browser.awaitTitle("⚠ push is not running");
            browser.run("window.fetch = () => Promise.reject(new TypeError('network error'))");
            browser.awaitTitle("⚠ Status unknown");
            browser.find("main h1", "Status unknown");
        }
    }

    @Test
    void aPartialReaderLearnsNothingHiddenAndIsPromisedNothing(@TempDir Path folder) throws Exception {
        try (GuardedNetwork network = new GuardedNetwork(folder)) {
            FailingFleet fleet = new FailingFleet(network.root);
            network.enforce(Map.of("rita", List.of(Grant.reading("/devices/olt-01/**", "/adapters/**"))));
            try (Reconciler push = fleet.start(builder -> builder);
                    Browser rita = network.logIn("rita", Role.READ, "/overview")) {
                fleet.setVlan("Confidential", 4010, 2);
                fleet.settle();
                rita.reload();
                rita.find(".headline:not(.calm)", "No alarm in your part");
                rita.find(".last-hour", "that you may read changed since");

                fleet.setVlan("Confidential", 4011, 1, 3);
                fleet.settle();
                rita.reload();
                assertThat(rita.find(".failure").getText()).contains("1 target failing", push.name(), "by Anna");
                assertThat(rita.traces()).doesNotContain("Confidential", "olt-02", "olt-03", "4010<");

                network.enforce(Map.of("rita", List.of(Grant.reading("/devices/olt-01/**"))));
                rita.reload();
                assertThat(rita.find(".failure", "Cause unknown").getText()).doesNotContain("refuses");
            }
        }
    }

    @Test
    @Tag("full")
    void aLandedChangeNamesItsProposer() throws IOException {
        try (ServedNetwork network = new ServedNetwork(
                        ServedNetwork.memory(),
                        store -> ConfigRoot.create(store, FailingFleet.network(3)),
                        builder -> builder.withoutLogin("Anna"));
                Browser browser = Browser.open(network.server);
                Reconciler push = new FailingFleet(network.root).start(builder -> builder)) {
            network.root.branch("draft", "main").setField(FailingFleet.path(1), "vlan", 4010);
            RootService service = new RootService(network.root, false);
            Proposal proposal = service.as("Ben")
                    .proposals()
                    .propose("draft", null, "Renumber", new Deadline(Duration.ofHours(1), null));
            var _ = service.as("Olga").proposals().land(proposal.id(), null, 0);

            browser.resize(1360, 700);
            browser.go("/overview");
            assertThat(browser.find(".failure", push.name()).getText()).contains("proposed by Ben, landed by Olga");
            browser.find(".deadline", "proposed by Ben, landed by Olga");
            PagePicturesIT.take(browser, "proposer.png");
        }
    }

    @Test
    @Tag("full")
    void onlyARecordedLandingIsMarked() throws IOException {
        try (ServedNetwork network = new ServedNetwork(
                        ServedNetwork.memory(),
                        store -> ConfigRoot.create(store, FailingFleet.network(3)),
                        builder -> builder.withoutLogin("Anna"));
                Browser browser = Browser.open(network.server);
                Reconciler push = new FailingFleet(network.root).start(builder -> builder)) {
            network.root.branch("draft", "main").setField(FailingFleet.path(2), "vlan", 20);
            RootService service = new RootService(network.root, false);
            Proposal proposal = service.as("Ben").proposals().propose("draft", null, "Renumber", null);
            var _ = service.as("Olga").proposals().land(proposal.id(), null, 0);
            network.root.branch("typed", "main").setField(FailingFleet.path(1), "vlan", 4010);
            network.root.setField(FailingFleet.path(2), "vlan", 21);
            network.root
                    .with(CommitOptions.standard()
                            .author("Eve")
                            .message("Open (proposal 1)\n\nProposed-by: Ben\nApproved-by: ci"))
                    .merge("typed");

            browser.go("/overview");
            assertThat(browser.find(".failure", push.name()).getText())
                    .contains("by Eve")
                    .doesNotContain("Ben");
            browser.go("/log");
            browser.find(".log > li", "Open (proposal 1)");
            assertThat(browser.all(".landing")).hasSize(1);
            assertThat(browser.find(".log > li", "Renumber").getText()).contains("landed proposal 1");
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.violationsInTheDark()).isEmpty();
            PagePicturesIT.take(browser, "landing.png");
            browser.find(".log .commit", "Open").click();
            browser.find("h1", "Open");
            assertThat(browser.all(".landing")).isEmpty();
            browser.go("/tree" + FailingFleet.path(2));
            browser.find(".log .commit", "Renumber");
            assertThat(browser.all(".log .landing")).hasSize(1);
            browser.find(".log .commit", "Renumber").click();
            browser.find("h1", "Renumber");
            assertThat(browser.find(".landing").getDomAttribute("href")).endsWith("/proposals/1");
        }
    }
}
