package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.examples.access.Device;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Protection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Rectangle;

/** Proposals on the page, between a user who changes a protected path and one who reviews. */
class PageProposalsIT {

    private static final String DEVICE = "/devices/olt-01";
    private static final Protection DEVICES = new Protection("main", List.of("/devices/**"), 1);
    private static final Map<String, List<Grant>> GRANTS = Map.of(
            "Anna", List.of(Grant.writing("/**")),
            "Ben", List.of(new Grant(List.of(), List.of("/**"), List.of(), List.of("/**"), Grant.ALL_BRANCHES)));

    private GuardedNetwork network;

    @BeforeEach
    void serve(@TempDir Path folder) {
        network = new GuardedNetwork(folder);
        network.enforce(GRANTS, DEVICES);
    }

    @AfterEach
    void close() {
        network.close();
    }

    private static void setVlan(ConfigBranch branch, String path, int vlan) {
        Device _ = branch.with(CommitOptions.standard().author("Anna").message("Move to the business VLAN"))
                .edit(
                        path,
                        Device.class,
                        device -> device.toBuilder().setVlan(vlan).build());
    }

    @Test
    void anEditOfAProtectedNodeLandsAfterAnotherUserHasApprovedIt() throws IOException {
        try (Browser anna = network.logIn("Anna", Role.WRITE, "/tree" + DEVICE);
                Browser ben = network.logIn("Ben", Role.WRITE, "/proposals")) {
            ben.find("main", "No proposal waits");
            anna.find("main .protected", "Changes here need a review");
            anna.find("main a", "Edit").click();
            anna.fill("vlan", "12");
            assertThat(anna.preview().getText()).doesNotContain("Override");
            anna.type("dialog [name=message]", "<i>Renumber</i>");
            anna.find("dialog option[value='10m']").click();
            anna.find("dialog button.main", "Propose change").click();
            anna.find(".verdict", "Needs 1 approval");
            assertThat(anna.all("main button.main")).isEmpty();
            assertThat(network.vlan(DEVICE)).isEqualTo(7);

            ben.find(".top nav .count", "1");
            ben.find(".ref .mark", "needs approval");
            ben.find("main .item", "<i>Renumber</i>").click();
            assertThat(ben.find(".review .changes").getText()).contains(DEVICE, "vlan", "7", "12");
            ben.find("main", "unless it is confirmed within 10m");
            Rectangle approve = ben.find("button.main", "Approve").getRect();
            ben.find("button.main", "Approve").click();
            assertThat(ben.find("button.main", "Land").getRect().getY())
                    .isGreaterThan(approve.getY() + approve.getHeight());

            anna.find(".approvals", "Ben approved");
            anna.go("/tree" + DEVICE);
            anna.find(".awaited", "ready to land");
            anna.find(".awaited a", "<i>Renumber</i>").click();
            anna.find("button.main", "Land").click();
            anna.find(".deadline", "left to confirm");
            ben.find(".verdict", "Landed by Anna");
            ben.awaitGone(".top nav .count");
            assertThat(network.vlan(DEVICE)).isEqualTo(12);

            anna.find(".deadline button", "Roll back").click();
            ben.find(".verdict", "rolled back");
            ben.go("/proposals?all=1");
            ben.find(".ref .mark", "rolled back");
        }
    }

    @Test
    void aChangeThatMovesIsShownAgainAndNotApproved() throws IOException {
        ConfigBranch branch = network.root.branch("business", "main");
        setVlan(branch, DEVICE, 300);
        try (Browser anna = network.logIn("Anna", Role.WRITE, "/compare?from=main&to=business&merge_base=1");
                Browser ben = network.logIn("Ben", Role.WRITE, "/proposals")) {
            anna.find("main button", "Propose").click();
            anna.find("dialog button.main").click();
            anna.find("main h1", "Move to the business VLAN");

            ben.go("/branches?merge=business");
            assertThat(ben.address()).isEqualTo(anna.address());
            ben.find("nav a", "Branches").click();
            assertThat(ben.find(".ref", "See proposal #1").getText()).doesNotContain("Merge into");
            ben.find(".ref .item", "business").click();
            assertThat(ben.find(".branch-bar").getText()).doesNotContain("Merge into");
            ben.find(".branch-bar a", "See proposal #1").click();
            ben.find(".verdict");
            ben.hold("/approve");
            ben.find("button.main", "Approve").click();
            ben.awaitHeld();
            setVlan(branch, DEVICE, 310);
            ben.release();
            ben.find(".moved");
            ben.find(".review .after", "310");
            assertThat(ben.find("main button.main").isEnabled()).isFalse();
            assertThat(ben.all(".approvals li, .notice")).isEmpty();

            ben.find(".moved button").click();
            ben.find("button.main:enabled", "Approve").click();
            ben.find("button.main", "Land");
            setVlan(branch, "/devices/olt-02", 310);
            branch.remove("/devices/olt-03/ports/1");
            ben.resize(1100, 900);
            ben.reload();
            ben.find(".approvals .void", "Ben approved");
            ben.find(".top nav .count");
            ben.find("button.main:enabled", "Approve");

            assertThat(ben.violations()).isEmpty();
            assertThat(ben.violationsInTheDark()).isEmpty();

            setVlan(network.root, DEVICE, 99);
            assertThat(ben.find(".conflict").getText()).contains("In main", "99", "In the proposal", "310");
            assertThat(ben.all("main button.main")).isEmpty();
            ben.find(".verdict button", "Reject").click();
            ben.find("dialog input").sendKeys("<b>Too late</b>", Keys.ENTER);
            assertThat(anna.find(".verdict", "Rejected by Ben").getText()).contains("<b>Too late</b>");
        }
    }

    @Test
    @Tag("full")
    void anUnforeseenProtectionKeepsTheEditAndOnlyAnAdminsChoiceOverridesIt() throws IOException {
        network.enforce(GRANTS);
        try (Browser admin = network.logIn("Ada", Role.ADMIN, "/tree" + DEVICE + "?edit=1")) {
            admin.fill("vlan", "12");
            admin.preview();
            network.enforce(GRANTS, DEVICES);
            admin.find("dialog button.main", "Save").click();
            admin.find("dialog button.main", "Propose change");
            assertThat(network.vlan(DEVICE)).isEqualTo(7);

            admin.find("[name=override]").click();
            admin.find("dialog button.main", "Override and commit");
            admin.commit();
            assertThat(network.vlan(DEVICE)).isEqualTo(12);
            assertThat(network.root.head().commit().message()).contains("overridden");

            admin.go("/commit/" + network.root.head().commit().id());
            admin.find("main button", "Revert").click();
            admin.find("dialog button.main", "Propose change").click();
            admin.find(".review .after", "7");

            admin.go("/tree" + DEVICE);
            admin.find("button[aria-label='Edit model']").sendKeys(Keys.ENTER);
            admin.type(".slot input, .slot textarea", "G4-2" + Keys.ENTER);
            admin.find("dialog button.main", "Propose change").click();
            admin.find(".review .after", "G4-2");
            admin.back();
            admin.find("main button", "Remove").click();
            admin.find("dialog button.main", "Propose change").click();
            admin.find(".review .removed", DEVICE);

            setVlan(network.root.branch("business", "main"), "/devices/olt-02", 300);
            admin.go("/branches?merge=business");
            admin.find("dialog button.main", "Propose change").click();
            admin.find(".review .after", "300");
            assertThat(network.vlan(DEVICE)).isEqualTo(12);
            assertThat(network.vlan("/devices/olt-02")).isEqualTo(8);
        }
    }
}
