package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.ProposedCommit;
import io.revtree.Violations;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The page shows the violations of checks, keeps the input, and commits only a change that has none. */
class PageChecksIT {

    private final ServedNetwork network = new ServedNetwork(
            ServedNetwork.memory(),
            store -> ConfigRoot.builder(store)
                    .check(PageChecksIT::check)
                    .create(Network.newBuilder()
                            .addDevices(Device.newBuilder().setId("olt-01").setVlan(7))
                            .addDevices(Device.newBuilder().setId("olt-02").setVlan(8))
                            .build()),
            builder -> builder.withoutLogin("anna"));

    @AfterEach
    void close() {
        network.close();
    }

    private static void check(ProposedCommit commit, Violations out) {
        var devices = commit.after().list("/devices", Device.class);
        for (Device device : devices) {
            String path = "/devices/" + device.getId();
            if (devices.stream().anyMatch(other -> !other.equals(device) && other.getVlan() == device.getVlan())) {
                out.add(path, "vlan", "unique-vlan", "another device has VLAN " + device.getVlan());
            }
        }
        if (devices.size() > 2 && !commit.message().contains("ticket")) {
            out.add("/devices", "", "ticket", "a new device needs a ticket in the message");
        }
    }

    @Test
    @Tag("full")
    void violationsStandAtTheirFieldsAndPreventTheCommit() throws IOException {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices?add");
            browser.fill("id", "olt-03");
            browser.fill("vlan", "8");
            browser.preview();
            assertThat(browser.find("dialog .added .violations").getText()).contains("has VLAN 8", "unique-vlan");
            assertThat(browser.find("dialog .plan > .violations").getText())
                    .contains("/devices/olt-02 vlan", "needs a ticket")
                    .doesNotContain("olt-03");
            assertThat(browser.find("dialog .problem").getText()).contains("3 violations");
            assertThat(browser.find("dialog button.main").isEnabled()).isFalse();
            assertThat(browser.violations()).as("accessibility").isEmpty();

            browser.find("dialog button", "Cancel").click();
            assertThat(browser.find("[name=vlan][aria-invalid] + * .violations").getText())
                    .containsOnlyOnce("has VLAN 8");
            assertThat(browser.focused().getDomProperty("value")).isEqualTo("8");
            assertThat(browser.find("#other-violations a[href='/tree/devices/olt-02']")
                            .getDomAttribute("target"))
                    .isEqualTo("_blank");
            browser.fill("vlan", "9");
            browser.awaitGone("td .violations, [aria-invalid]");

            browser.preview();
            browser.press("For ticket 12", Keys.ENTER);
            browser.find("dialog button.main:enabled");
            assertThat(network.root.refresh().exists("/devices/olt-03")).isFalse();
            browser.commit();
            assertThat(network.root.refresh().commit().message()).isEqualTo("For ticket 12");
        }
    }

    @Test
    void aRefusedCommitShowsItsViolationsAndKeepsTheInput() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices/olt-01?edit");
            browser.fill("vlan", "9");
            browser.preview();
            browser.press("My reason");
            assertThat(network.patch("/v1/tree/devices/olt-02", "{\"vlan\": 9}").statusCode())
                    .isEqualTo(200);
            browser.find("dialog button.main").click();

            browser.find("dialog .changed .violations", "has VLAN 9");
            assertThat(browser.find("dialog button.main").isEnabled()).isFalse();
            assertThat(browser.find("dialog [name=message]").getDomProperty("value"))
                    .isEqualTo("My reason");
            browser.find("dialog button", "Cancel").click();
            assertThat(browser.find("[name=vlan][aria-invalid]").getDomProperty("value"))
                    .isEqualTo("9");
            assertThat(browser.requests()).contains("/v1/blame").doesNotContain("/v1/references");
        }
    }
}
