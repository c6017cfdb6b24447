package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A review shows all that a proposal changes, the dangerous parts first. */
class PageReviewIT {

    private static final String ADAPTER = Device.getDescriptor().getFullName() + ".adapter";
    private static final Schema SCHEMA = Schema.builder(Network.getDefaultInstance())
            .rules()
            .refersTo(ADAPTER, "/adapters")
            .build();

    private final ServedNetwork network = new ServedNetwork(
            ServedNetwork.memory(),
            store -> ConfigRoot.builder(store, SCHEMA).create(network()),
            builder -> builder.withoutLogin("Anna"));
    private final ConfigBranch tidy = network.root.branch("tidy", "main");

    private static Network network() {
        Network.Builder network = Network.newBuilder()
                .setName("north")
                .addAdapters(adapter("xgs"))
                .addAdapters(adapter("gpon"));
        for (int i = 1; i <= 6; i++) {
            network.addDevices(Device.newBuilder().setId("olt-0" + i).setVlan(7).setAdapter(i < 3 ? "xgs" : "gpon"));
        }
        return network.build();
    }

    private static Adapter adapter(String id) {
        return Adapter.newBuilder().setId(id).setVendor("Maker of " + id).build();
    }

    @AfterEach
    void close() {
        network.close();
    }

    private void propose() {
        assertThat(network.send("POST", "/v1/proposals?branch=tidy&title=Tidy", "", "")
                        .statusCode())
                .isBetween(200, 201);
    }

    @Test
    @Tag("full")
    void aLargeChangeIsExplainedCountedGroupedAndPaged() throws IOException {
        tidy.with(CommitOptions.standard().author("Anna").message("Tidy\n\n<b>Not before Friday.</b>"))
                .transactVoid(tree -> {
                    tree.move("/adapters/xgs", "/adapters/xgs-2");
                    for (int i = 100; i < 205; i++) {
                        tree.add("/adapters", adapter("a" + i));
                    }
                    for (int i = 3; i <= 5; i++) {
                        Device _ = tree.edit(
                                "/devices/olt-0" + i,
                                Device.class,
                                device -> device.toBuilder().setVlan(12).build());
                    }
                });
        tidy.with(CommitOptions.standard().author("Ben").message("Retire")).remove("/devices/olt-06");
        propose();
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/proposals/1");
            assertThat(browser.find(".commits").getText())
                    .containsSubsequence("Anna", "<b>Not before Friday.</b>", "Ben", "Retire");
            assertThat(browser.find(".kinds").getText()).isEqualTo("1 removed 1 renamed 3 changed 105 added");
            assertThat(browser.find(".changes > li").getText()).startsWith("removed /devices/olt-06");
            assertThat(browser.find("li.renamed").getText())
                    .contains("/adapters/xgs to /adapters/xgs-2, 2 references follow");
            assertThat(browser.find("li.changed").getText())
                    .contains("the same edit in 3 nodes")
                    .doesNotContain("olt-05");
            browser.find("li.changed button").click();
            browser.find("li.changed li", "/devices/olt-05");

            browser.find("further-pages button", "8 left").click();
            browser.find("further-pages .added", "/adapters/a204");
            assertThat(browser.all("li.added")).hasSize(105);
        }
    }

    @Test
    @Tag("full")
    void aChangeOfTheSchemaAloneIsShownWhereverChangesAre() throws IOException {
        try (ConfigRoot lax = ConfigRoot.builder(
                        network.store, SCHEMA.toBuilder().rules(false).build())
                .open(Network.getDefaultInstance())) {
            lax.branch("tidy").upgradeSchema("Tidy");
        }
        String commit = "/commit/" + tidy.refresh().commit().id();
        try (Browser browser = Browser.open(network.server)) {
            for (String place : new String[] {commit, "/compare?from=main&to=tidy", "/branches?merge=tidy"}) {
                browser.go(place);
                browser.find(".schema .weakens", "rules are off");
                assertThat(browser.find("body").getText()).as(place).doesNotContain("no difference");
            }
            assertThat(browser.find("dialog button.main").isEnabled()).isTrue();
            browser.go("/log?at=tidy");
            browser.find(".steps", "schema changed: may weaken");

            propose();
            browser.go("/proposals/1");
            browser.find(".review section > :first-child", "may weaken a rule or a secret");
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.violationsInTheDark()).isEmpty();
        }
    }

    @Test
    void aProposalThatCannotBeMergedSaysWhy() throws IOException {
        tidy.setField("/devices/olt-01", "vlan", 21);
        propose();
        network.root.deleteBranch("tidy");

        try (Browser browser = Browser.open(network.server)) {
            browser.go("/proposals/1");

            assertThat(browser.find(".verdict", "Blocked").getText()).contains("does not exist any more");
        }
    }
}
