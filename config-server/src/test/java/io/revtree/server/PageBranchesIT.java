package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.MergeChoice;
import io.revtree.examples.access.Device;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Branches on the page: what they change, how they are merged, and what a merge replaced. */
class PageBranchesIT {

    private final ServedNetwork network = new ServedNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private Device device() {
        return network.root.refresh().get("/devices/olt-01", Device.class);
    }

    private static void set(ConfigBranch branch, String author, int vlan, String model) {
        branch.with(CommitOptions.standard().author(author))
                .update(
                        "/devices/olt-01",
                        Device.newBuilder()
                                .setId("olt-01")
                                .setVlan(vlan)
                                .setModel(model)
                                .build());
    }

    @Test
    @Tag("full")
    void aMergeShowsTheNewestCommitsOfItsBranch() {
        ConfigBranch rollout = network.root.branch("rollout", "main");
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/branches");
            set(rollout, "planning", 300, "");
            browser.find("button", "Merge into main").click();
            assertThat(browser.find("dialog .plan").getText()).contains("300");

            set(rollout, "planning", 300, "G5");
            browser.find("dialog button.main").click();
            browser.find("dialog .problem", "in the meantime");
            assertThat(device().getVlan()).isEqualTo(7);
            browser.commit();
            assertThat(device().getModel()).isEqualTo("G5");
        }
    }

    @Test
    @Tag("full")
    void oneOfManyTagsIsFoundByHowItsNameBegins() {
        for (int i = 100; i < 250; i++) {
            network.root.tag("v" + i);
        }
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/branches");
            browser.find(".empty", "the first 100 tags");
            assertThat(browser.all(".ref")).hasSize(101);

            browser.find("input[name=begins]").sendKeys("v249\n");
            browser.find(".ref", "v249");
            assertThat(browser.all(".ref")).hasSize(1);

            browser.go("/compare");
            browser.find("input[name=from]").clear();
            browser.find("input[name=from]").sendKeys("v24");
            browser.find("form:has(option[value=v249])");
        }
    }

    @Test
    void aBranchThatHasMovedIsNotDeleted() {
        ConfigBranch rollout = network.root.branch("rollout", "main");
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/branches");
            set(rollout, "planning", 300, "");
            browser.find("button", "Delete").click();
            browser.answer(true);

            browser.find(".notice", "rollout was not deleted");
            browser.find(".ref", "planning");
            browser.find("button", "Delete").click();
            browser.answer(true);
            browser.awaitGone("button[aria-label='Delete rollout']");
        }
    }

    @Test
    @Tag("full")
    void aBranchIsToldApartFromMainBeforeAndAfterItsMerge() {
        set(network.root.branch("rollout", "main"), "planning", 300, "");
        set(network.root, "night shift", 78, "");
        network.root.remove("/devices/olt-02");
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/branches");
            browser.find("main a", "Compare with main").click();
            assertThat(browser.find(".changes").getText()).contains("300").doesNotContain("78", "olt-02");

            Commit _ = network.root
                    .with(CommitOptions.standard().author("Carla"))
                    .merge("rollout", conflict -> MergeChoice.THEIRS);
            browser.go("/tree/devices/olt-01");
            assertThat(browser.find("main tr", "vlan").getText())
                    .contains("planning", "merged by", "Carla", "Undo to 78");
        }
    }
}
