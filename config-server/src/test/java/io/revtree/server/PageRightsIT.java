package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Port;
import io.revtree.service.access.Grant;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The page of users for whom rules decide: it shows what they may read, and offers what they may do. */
class PageRightsIT {

    private static final String OWN = "/devices/olt-01";
    private static final String OTHER = "/devices/olt-02";
    private static final String CONTROLS = "main button:not(.id), main .button";

    private GuardedNetwork network;

    @BeforeEach
    void serve(@TempDir Path folder) {
        network = new GuardedNetwork(folder);
    }

    @AfterEach
    void close() {
        network.close();
    }

    private static List<String> texts(Browser browser, String selector) {
        return browser.all(selector).stream().map(WebElement::getText).toList();
    }

    private String setVlan(CommitOptions options, String path, int vlan) {
        Device _ = network.root
                .with(options)
                .edit(
                        path,
                        Device.class,
                        device -> device.toBuilder().setVlan(vlan).build());
        return network.root.head().commit().id().toString();
    }

    private void setLabel(String device, String label) {
        Port _ = network.root.edit(
                device + "/ports/1",
                Port.class,
                port -> port.toBuilder().setLabel(label).build());
    }

    @Test
    void aPartialReaderFindsItsNodesFromTheTopAndWatchesThem() throws IOException {
        String hidden = setVlan(CommitOptions.standard().author("Olga").message("Renumber"), OTHER, 80);
        try (Browser rita = network.logIn("rita", Role.WRITE, "/")) {
            rita.find("main h1", "You have no rights here yet");

            network.enforce(Map.of("rita", List.of(Grant.reading(OWN + "/ports/**"))));
            rita.reload();
            rita.find(".key-only", "only your part of this tree");
            assertThat(texts(rita, ".children a")).containsExactly("devices 1");
            rita.find(".children a").click();
            rita.find(".rows", "only the key");
            rita.find(".rows .item", "olt-01").click();
            rita.find(".key-only", "only some nodes below it");
            assertThat(texts(rita, CONTROLS)).isEmpty();
            rita.find(".children a", "ports").click();
            rita.find(".rows", "uplink");
            setLabel(OWN, "downlink");
            rita.find(".rows", "downlink");

            setLabel(OTHER, "downlink");
            rita.find(".top input").sendKeys("downl", Keys.ENTER);
            rita.find("main h1", "1");
            assertThat(rita.find(".matches").getText()).contains(OWN).doesNotContain(OTHER);

            rita.go("/tree" + OTHER);
            assertThat(rita.find("main").getText()).contains("You may not see this", "rita may not");
            rita.go("/commit/" + hidden);
            assertThat(rita.find("main").getText())
                    .contains("that you may not read")
                    .doesNotContain("1970", "Olga");
            rita.go("/branches");
            assertThat(rita.find(".ref").getText()).contains("that you may not read");
            assertThat(texts(rita, CONTROLS)).isEmpty();
        }
    }

    @Test
    void aCallerWhoMayOnlyProposeEditsIntoAProposal() throws IOException {
        List<String> none = List.of();
        network.enforce(Map.of(
                "pia",
                List.of(new Grant(
                        List.of("/**"),
                        none,
                        none,
                        none,
                        Grant.ALL_BRANCHES,
                        Map.of(),
                        List.of(OWN + "/**"),
                        none,
                        false))));

        try (Browser pia = network.logIn("pia", Role.WRITE, "/tree" + OTHER)) {
            pia.find("main h1", "olt-02");
            assertThat(texts(pia, CONTROLS)).doesNotContain("Edit", "Remove");
            assertThat(pia.find(".top").getText()).doesNotContain("read only");
            pia.go("/tree" + OWN);
            pia.find("main .protected", "Changes here need a review");
            pia.find("main a", "Edit").click();
            pia.fill("vlan", "12");
            pia.preview();
            pia.find("dialog button.main", "Propose change").click();

            pia.find("main", "ask somebody who has it to land the proposal");
            assertThat(texts(pia, CONTROLS)).doesNotContain("Land");
        }
    }

    @Test
    @Tag("full")
    void aWriterOfOneDeviceGetsButtonsOnlyForThatOne() throws IOException {
        Grant team = new Grant(List.of("/**"), List.of(OWN + "/**"), List.of(), List.of(), List.of("main", "team/*"));
        network.enforce(Map.of("anna", List.of(team)));
        ConfigBranch unusedOwn = network.root.branch("team/a", "main");
        ConfigBranch unusedOther = network.root.branch("other", "main");
        CommitOptions waiting = CommitOptions.standard().confirmWithin(Duration.ofHours(1));
        String own = setVlan(waiting.message("Own"), OWN, 70);
        String other = setVlan(waiting.message("Other"), OTHER, 80);
        try (Browser anna = network.logIn("anna", Role.WRITE, "/tree" + OWN)) {
            assertThat(texts(anna, CONTROLS))
                    .contains("Edit", "Remove", "Undo the last change")
                    .doesNotContain("Rename");
            anna.find("button[aria-label='Confirm: Own']");
            assertThat(anna.find(".deadline", "Other").getText()).doesNotContain("Roll back");

            anna.go("/tree" + OTHER + "?edit=1");
            assertThat(texts(anna, CONTROLS)).containsExactly("Compare");
            anna.go("/tree/devices");
            assertThat(texts(anna, CONTROLS)).doesNotContain("Add");
            anna.go("/tree" + OWN + "/ports");
            assertThat(texts(anna, CONTROLS)).contains("Add");
            anna.go("/commit/" + own);
            assertThat(texts(anna, CONTROLS)).contains("Revert", "Undo");
            anna.go("/commit/" + other);
            assertThat(texts(anna, CONTROLS)).containsExactly("The tree at this commit");
            anna.go("/branches");
            assertThat(anna.all("[aria-label^=Delete]"))
                    .map(button -> button.getDomAttribute("aria-label"))
                    .containsExactly("Delete team/a");

            network.enforce(Map.of("anna", List.of(Grant.writing("/devices/*"))));
            anna.go("/tree/devices");
            assertThat(texts(anna, CONTROLS)).contains("Add");
            anna.go("/tree" + OTHER + "?edit=1");
            anna.fill("vlan", "12");
            network.enforce(Map.of("anna", List.of(team)));
            anna.find("form.fields button.main").click();
            anna.find("#field-problem", "Not allowed: anna may not change " + OTHER);

            network.enforce(Map.of("anna", List.of(Grant.writing(OTHER))));
            setLabel(OWN, "hidden from anna");
            anna.preview();
            anna.commit();
            assertThat(network.vlan(OTHER)).isEqualTo(12);
            assertThat(network.root.get(OTHER + "/ports/1", Port.class).getLabel())
                    .isEqualTo("uplink");
        }
    }

    @Test
    @Tag("full")
    void aWaitingCommitThatAlsoChangedHiddenNodesHasNoButtons() throws IOException {
        network.enforce(Map.of("anna", List.of(Grant.writing(OWN + "/**"))));
        network.root
                .with(CommitOptions.standard().confirmWithin(Duration.ofHours(1)))
                .transactVoid(tree -> {
                    tree.remove(OWN + "/ports/1");
                    tree.remove(OTHER);
                });
        try (Browser anna = network.logIn("anna", Role.WRITE, "/tree" + OWN)) {
            anna.find(".deadline", "left to confirm");
            assertThat(anna.all(".deadline button")).isEmpty();
        }
    }
}
