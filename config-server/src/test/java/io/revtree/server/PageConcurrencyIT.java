package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Maintenance.Collected;
import io.revtree.Pruned;
import io.revtree.Retention;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Note;
import io.revtree.examples.access.Port;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page makes each change from the state that its user saw, and never overwrites a colleague's commit unasked. */
class PageConcurrencyIT {

    private static final String DEVICE = "/tree/devices/olt-01";

    private final ServedNetwork network = new ServedNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private Device device() {
        return network.root.refresh().get("/devices/olt-01", Device.class);
    }

    private void colleaguePatches(String path, String patch) {
        assertThat(network.patch("/v1" + path, patch).statusCode()).isEqualTo(200);
    }

    @Test
    void anEditIsMergedWithCommitsSinceItsFormWasOpened() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE + "?edit");
            browser.fill("labels", "{\"mine\": \"1\"}");
            browser.fill("vlan", "43");
            colleaguePatches(DEVICE, "{\"labels\": {\"theirs\": \"2\"}, \"vlan\": 44}");
            browser.preview();

            assertThat(browser.find("dialog .conflict").getText())
                    .contains("44", "43")
                    .doesNotContain("labels");
            assertThat(browser.find("dialog button.main").isEnabled()).isFalse();
            browser.find("dialog button", "Cancel").click();
            assertThat(browser.find("[name=vlan]").getDomProperty("value")).isEqualTo("43");

            browser.preview();
            browser.find("dialog label", "Take your change").click();
            browser.find("dialog .before", "44");
            browser.hold("message=");
            browser.find("dialog button.main").click();
            browser.awaitHeld();
            colleaguePatches(DEVICE, "{\"vlan\": 45}");
            browser.release();
            browser.find("dialog .problem", "in the meantime");
            assertThat(device().getVlan()).as("the choice was about 44").isEqualTo(45);

            browser.commit();
            assertThat(device().getVlan()).isEqualTo(43);
            assertThat(device().getLabelsMap()).isEqualTo(Map.of("mine", "1", "theirs", "2"));
        }
    }

    private String colleagueCommits(String patch) {
        colleaguePatches(DEVICE, patch);
        return network.root.refresh().commit().id().toString();
    }

    @Test
    @Tag("full")
    void aRevertOfSeveralCommitsHasOneDecisionForEachPlace() {
        Device before = device();
        String first = colleagueCommits("{\"vlan\": 12}");
        String second = colleagueCommits("{\"vlan\": 13, \"firmware_version\": \"9\"}");
        colleagueCommits("{\"vlan\": 14}");
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE);
            browser.run("""
                    const {revert} = await import('/page/changes/revert.js');
                    const {preview} = await import('/page/editing/preview.js');
                    const caller = await (await import('/page/client/api.js')).getCaller();
                    const page = {caller, branch: 'main', again() {}, go() {}, preview: (change) => preview(page, change)};
                    revert(page, [{id: '%s'}, {id: '%s'}]);""".formatted(first, second));

            browser.find("dialog", "Revert 2 commits");
            browser.find("dialog .conflict", "When reverting commit " + first.substring(0, 7));
            assertThat(browser.all("dialog .conflict")).hasSize(1);
            browser.find("dialog label", "Take what was before").click();
            browser.commit();

            assertThat(device()).isEqualTo(before);
        }
    }

    @Test
    void anUndoTakesBackOnlyTheChangeThatItShowed() {
        colleaguePatches(DEVICE + "?message=First", "{\"vlan\": 12}");
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE);
            browser.find("main button", "Undo the last change").click();
            browser.find("dialog .undone", "First");
            browser.hold("/v1/undo");
            browser.find("dialog button.main").click();
            browser.awaitHeld();
            colleaguePatches(DEVICE + "?message=Second", "{\"vlan\": 13}");
            browser.release();
            browser.find("dialog .problem", "in the meantime");
            browser.find("dialog .undone", "Second");
            assertThat(device().getVlan()).isEqualTo(13);

            browser.commit();
            assertThat(device().getVlan()).isEqualTo(12);
        }
    }

    @Test
    void buttonsActOnTheStateThatWasShown() {
        colleaguePatches(DEVICE, "{\"vlan\": 12, \"vendor\": \"Lumen\"}");
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE + "?at=main~1");
            colleaguePatches(DEVICE, "{\"vlan\": 13, \"model\": \"G5\"}");
            browser.find("[aria-label^='Undo'][aria-label$=' vlan']").click();
            assertThat(browser.find("dialog .conflict").getText()).contains("13", "7");
            browser.find("dialog button", "Cancel").click();

            browser.find("button", "Restore this state").click();
            browser.find("dialog label", "Keep the other change").click();
            browser.commit();
            assertThat(device())
                    .extracting(Device::getVlan, Device::getModel, Device::getVendor)
                    .containsExactly(13, "G5", "");

            browser.go(DEVICE);
            browser.find("main button", "Remove").click();
            browser.find("dialog[open]");
            network.root.add(
                    "/devices/olt-01/ports", Port.newBuilder().setPortNo(5).build());
            browser.find("dialog button.main").click();
            browser.find("dialog .problem", "in the meantime");
            browser.find("dialog label", "Take your change").click();
            browser.find("dialog .place", "/devices/olt-01/ports/5");
            browser.commit();
            assertThat(network.root.refresh().exists("/devices/olt-01")).isFalse();
        }
    }

    @Test
    @Tag("full")
    void aChildWithoutAKeyIsNotChangedInPlaceOfAnother() {
        for (String text : List.of("first", "second", "third")) {
            network.root.add("/notes", Note.newBuilder().setText(text).build());
        }
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/notes/1?edit");
            browser.fill("text", "edited");
            network.root.remove("/notes/0");
            browser.preview();
            browser.commit();
            assertThat(notes()).containsExactly("edited", "third");
            assertThat(browser.address()).isEqualTo("/tree/notes/0");

            browser.find("main button", "Remove").click();
            browser.find("dialog .minus", "edited");
            network.root.remove("/notes/0");
            browser.find("dialog button.main").click();
            browser.find("dialog .problem", "in the meantime");
            assertThat(browser.find("dialog button.main").isEnabled()).isFalse();
            assertThat(notes()).containsExactly("third");

            browser.go("/tree/notes/0");
            assertThat(browser.all("button[aria-label^='Undo']"))
                    .as("the earlier value is that of another note")
                    .isEmpty();

            browser.go("/tree/notes/0?edit");
            browser.fill("text", "mine");
            colleaguePatches("/tree/notes/0", "{\"text\": \"theirs\"}");
            browser.preview();
            browser.find("dialog label", "Take your change").click();
            browser.find("dialog .plan > .changes > .changed .minus", "theirs");
        }
    }

    @Test
    @Tag("full")
    void editsOfDifferentFieldsOfAChildWithoutAKeyAreBothKept() {
        network.root.add("/notes", Note.newBuilder().setText("first").build());
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/notes/0?edit");
            browser.fill("by", "me");
            colleaguePatches("/tree/notes/0", "{\"text\": \"theirs\"}");
            assertThat(browser.preview().getText()).doesNotContain("Both sides");
            browser.commit();
            assertThat(network.root.refresh().get("/notes/0", Note.class))
                    .extracting(Note::getBy, Note::getText)
                    .containsExactly("me", "theirs");

            browser.go("/tree/notes/0?edit");
            browser.fill("by", "myself");
            colleaguePatches("/tree/notes/0", "{\"text\": \"again\"}");
            network.root.add("/notes", Note.newBuilder().setText("added").build());
            browser.preview();
            assertThat(browser.find("dialog .ours").getText()).contains("again", "added");
            assertThat(browser.find("dialog .theirs").getText())
                    .contains("myself", "theirs")
                    .doesNotContain("added");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void aPruneStopsOnlyTheChangeOfAPlaceThatOthersChanged(boolean isCollected) {
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE + "?edit");
            browser.fill("vlan", "43");
            commitAndPrune("/tree", "{\"operator\": \"one\"}", isCollected);
            browser.find("form.fields button.main").click();
            assertThat(browser.find("dialog[open], output:not(:empty)").getText())
                    .contains("43", "Save");
            commitAndPrune("/tree", "{\"operator\": \"two\"}", isCollected);
            browser.commit();
            assertThat(device().getVlan()).isEqualTo(43);

            browser.go(DEVICE + "?edit");
            browser.fill("vlan", "44");
            commitAndPrune(DEVICE, "{\"vlan\": 45}", isCollected);
            browser.find("form.fields button.main").click();
            assertThat(browser.find("output:not(:empty)").getText()).contains("/devices/olt-01 has changed", "reload");
            assertThat(browser.find("[name=vlan]").getDomProperty("value")).isEqualTo("44");
            assertThat(device().getVlan()).isEqualTo(45);

            browser.find("form.fields button", "Cancel").click();
            browser.find("main button", "Remove").click();
            browser.find("dialog[open]");
            commitAndPrune("/tree", "{\"operator\": \"three\"}", isCollected);
            browser.commit();
            assertThat(network.root.refresh().exists("/devices/olt-01")).isFalse();
        }
    }

    private void commitAndPrune(String path, String patch, boolean isCollected) {
        colleaguePatches(path, patch);
        Retention latest = Retention.latestAndTagged();
        Pruned unusedPruned = network.root.prune(isCollected ? latest.grace(Duration.ZERO) : latest);
        if (isCollected) {
            Collected unusedCollected = network.root.collectGarbage();
        }
    }

    private List<String> notes() {
        return network.root.refresh().list("/notes", Note.class).stream()
                .map(Note::getText)
                .toList();
    }
}
