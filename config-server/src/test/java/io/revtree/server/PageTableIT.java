package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Note;
import io.revtree.examples.access.Port;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Protection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The table of lists and searches: its filter, its selection, one commit for many nodes, and its download. */
class PageTableIT {

    private static final String WHERE = "[name=where]";
    private static final String PREVIEW = "dialog:has(.plan) ";

    /** Serves devices from d-00000 on, each with its number plus one as its VLAN. Every fifth is of the model "spine". */
    private static ServedNetwork fleet(int size) {
        Network.Builder tree = Network.newBuilder().setName("a>b");
        for (int i = 0; i < size; i++) {
            tree.addDevices(Device.newBuilder()
                    .setId(String.format(Locale.ROOT, "d-%05d", i))
                    .setVlan(i % 4000 + 1)
                    .setModel(i % 5 == 0 ? "spine" : "leaf")
                    .putLabels("site", "Tromsø"));
        }
        return new ServedNetwork(
                ServedNetwork.memory(),
                store -> ConfigRoot.create(store, tree.build()),
                builder -> builder.withoutLogin("anna"));
    }

    private static Device device(ServedNetwork network, int number) {
        return network.root.refresh().get(String.format(Locale.ROOT, "/devices/d-%05d", number), Device.class);
    }

    private static List<String> keys(Browser browser) {
        return browser.all(".rows .item").stream().map(WebElement::getText).toList();
    }

    private static void tick(Browser browser, String row) {
        browser.find("[aria-label='Select " + row + "']").click();
    }

    private static void chooseField(Browser browser, String field) {
        browser.find(".tools button", "Set a field").click();
        browser.find(".set-field [name=field]").sendKeys(field);
        browser.find("#new-value");
    }

    private static void save(Browser browser) {
        browser.find(PREVIEW + "button.main:enabled").click();
        browser.awaitGone("dialog");
    }

    /** Returns the lines of the file that the page gives to the browser. */
    private static List<String> download(Browser browser) {
        String _ = browser.run("""
                delete document.body.dataset.file;
                HTMLAnchorElement.prototype.click = () => {};
                URL.createObjectURL = (file) => file.text().then((text) => { document.body.dataset.file = text; });""");
        browser.find(".tools button", "Download").click();
        browser.find("[data-file]");
        return browser.run("return document.body.dataset.file").lines().toList();
    }

    @Test
    void thirtyDevicesAreChangedInOneCommit() throws IOException {
        try (ServedNetwork network = fleet(150);
                Browser browser = Browser.open(network.server)) {
            Commit before = network.root.head().commit();
            browser.go("/tree/devices");
            browser.type(WHERE, "model = spine" + Keys.ENTER);
            browser.find(".tools", "30 matching");
            tick(browser, "this page");
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.violationsInTheDark()).isEmpty();
            chooseField(browser, "labels.rack");
            assertThat(browser.violations()).isEmpty();
            browser.press(Keys.TAB, "r 7", Keys.ENTER);
            browser.find(PREVIEW, "the same edit in 30 nodes");
            save(browser);

            browser.awaitGone(".rows :checked");
            assertThat(network.root.refresh().commit().parents()).containsExactly(before.id());
            for (int i = 0; i < 150; i++) {
                assertThat(device(network, i).getLabelsOrDefault("rack", "")).isEqualTo(i % 5 == 0 ? "r 7" : "");
            }
        }
    }

    @Test
    @Tag("full")
    void aSelectionOutlastsPagesAndLiveUpdatesAndLosesOnlyRemovedNodes() {
        try (ServedNetwork network = fleet(150);
                Browser browser = Browser.open(network.server)) {
            browser.go("/find?text=model=leaf");
            tick(browser, "/devices/d-00001");
            browser.press(Keys.TAB, Keys.DOWN, Keys.SPACE);
            browser.find(".tools", "2 selected");
            browser.find(".tools button", "Select all that match").click();
            browser.find(".tools", "120 selected, 20 not on this page");
            browser.find("main a", "Next").click();
            browser.find(".tools", "120 selected, 100 not");
            network.root.remove("/devices/d-00001");
            browser.find(".tools", "119 selected, 99 not");
            chooseField(browser, "vlan");
            browser.press(Keys.ENTER);
            browser.find(PREVIEW, "Clear vlan of 119 nodes");
            save(browser);
            assertThat(List.of(device(network, 0), device(network, 2), device(network, 149)))
                    .extracting(Device::getVlan)
                    .containsExactly(1, 0, 0);

            tick(browser, "this page");
            browser.type("[name=key]", "d-0014" + Keys.ENTER);
            browser.find(".tools", "8 matching");
            assertThat(browser.all(".rows :checked")).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void aSelectedPositionDoesNotPassToAnotherChild() {
        try (ServedNetwork network = fleet(0);
                Browser browser = Browser.open(network.server)) {
            for (String text : List.of("first", "second")) {
                network.root.add("/notes", Note.newBuilder().setText(text).build());
            }
            browser.go("/tree/notes");
            tick(browser, "0");
            network.root.remove("/notes/0");
            browser.find("tbody tr:first-child", "second");
            assertThat(browser.all(".rows :checked")).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void theInputOutlastsARefusalAndAnotherUsersChangeIsAConflict() {
        try (ServedNetwork network = fleet(3);
                Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices");
            tick(browser, "this page");
            chooseField(browser, "vlan");
            browser.type("#new-value", "many" + Keys.ENTER);
            browser.find(".set-field output", "vlan");
            browser.type("#new-value", "50" + Keys.ENTER);
            browser.find(PREVIEW + "button", "Cancel").click();
            browser.awaitGone(PREVIEW);
            assertThat(network.patch("/v1/tree/devices/d-00001", "{\"vlan\": 44}")
                            .statusCode())
                    .isEqualTo(200);
            browser.press(Keys.ENTER);
            browser.find("dialog .conflict label", "the other change").click();
            save(browser);
            assertThat(List.of(device(network, 0), device(network, 1), device(network, 2)))
                    .extracting(Device::getVlan)
                    .containsExactly(50, 44, 50);
        }
    }

    @Test
    @Tag("full")
    void onlyAWriterSetsAFieldInThePresentAndAProtectedOneIsProposed(@TempDir Path folder) throws IOException {
        try (GuardedNetwork network = new GuardedNetwork(folder)) {
            network.enforce(
                    Map.of("anna", List.of(Grant.writing("/**")), "rita", List.of(Grant.reading("/devices/**"))),
                    new Protection("main", List.of("/devices/**"), 1));
            try (Browser rita = network.logIn("rita", Role.WRITE, "/find?text=vendor=null")) {
                tick(rita, "this page");
                assertThat(rita.find(".tools", "3 selected").getText()).doesNotContain("Set a field");
            }
            try (Browser anna = network.logIn("anna", Role.WRITE, "/tree/devices?at=main")) {
                tick(anna, "this page");
                assertThat(anna.find(".tools", "3 selected").getText()).doesNotContain("Set a field");
                anna.go("/tree/devices");
                tick(anna, "this page");
                chooseField(anna, "vlan");
                anna.press(Keys.TAB, "12", Keys.ENTER);
                anna.find("dialog button.main", "Propose change").click();
                anna.find(".verdict", "Needs 1 approval");
                anna.awaitGone("dialog");
                assertThat(network.vlan("/devices/olt-01")).isEqualTo(7);
            }
        }
    }

    @Test
    @SuppressWarnings("try") // the reconciler only has to run
    @Tag("full")
    void theStatusFiltersAndSortsAllPagesAndAnEditHasReachAndDeadline() {
        try (ServedNetwork network = fleet(230);
                Reconciler _ = Reconciler.builder(network.root, "push", "/devices/*", Device.class)
                        .backoff(Duration.ofHours(1), Duration.ofHours(1))
                        .start(target -> {
                            if (target.path().endsWith("225")) {
                                throw new IOException("no answer");
                            }
                        });
                Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices");
            browser.find(".delivery", "1 failing");
            browser.find("[name=status] option", "failing").click();
            browser.find("main button", "Filter").click();
            browser.find(".tools", "1 matching");
            assertThat(keys(browser)).containsExactly("d-00225");

            browser.go("/find?text=model=spine");
            browser.find("thead a", "Status").click();
            browser.find("tbody tr:first-child:has([href$='225']) .mark", "retrying");

            tick(browser, "this page");
            chooseField(browser, "vlan");
            browser.press(Keys.TAB, "900", Keys.ENTER);
            browser.find("dialog .effect", "46 targets");
            browser.find("dialog option[value='10m']").click();
            save(browser);
            browser.find("button", "Confirm");
        }
    }

    @Test
    @Tag("full")
    void aFilterThatReachesItsBoundSaysSoAndGoesOn() {
        try (ServedNetwork network = fleet(10_001);
                Browser browser = Browser.open(network.server)) {
            browser.go("/find?text=/devices/*&key=d-1");
            assertThat(browser.find("main").getText())
                    .contains("paused at /devices/d-09999")
                    .doesNotContain("Nothing", "No key", "No row");
            browser.find("main a", "Continue the search").click();
            browser.find(".rows", "d-10000");

            browser.go("/tree/devices");
            tick(browser, "this page");
            browser.find(".tools button", "Select all that match").click();
            browser.find(".notice", "Too many nodes");

            browser.go("/tree/devices?key=d-0");
            tick(browser, "this page");
            browser.find(".tools button", "Select all that match").click();
            browser.find(".tools", "10,000 selected");
            chooseField(browser, "model");
            browser.press(Keys.TAB, "edge", Keys.ENTER);
            save(browser);
            assertThat(device(network, 9_999).getModel()).isEqualTo("edge");
        }
    }

    @Test
    @Tag("full")
    void searchAndFilterKnowAllOperatorsAndQuotesKeepAText() {
        try (ServedNetwork network = fleet(10);
                Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices");
            Map.of(
                            "vlan>7",
                            3,
                            "vlan >= 7",
                            4,
                            "vlan <3",
                            2,
                            "'/devices/*' 'vlan<=3'",
                            3,
                            "/devices/* model != spine",
                            8,
                            "model ~ ^sp",
                            2,
                            "model = leaf vlan > 2 vlan<5",
                            2,
                            "labels[\"site\"] ~ \"oms\"",
                            10)
                    .forEach((text, count) -> {
                        browser.type(".top input", text + Keys.ENTER);
                        browser.find("h1", "Found " + count + " for " + text);
                    });
            browser.type(".top input", "\"a>b\"" + Keys.ENTER);
            browser.find(".matches mark", "a>b");

            browser.go("/tree/devices");
            browser.type(WHERE, "spine" + Keys.ENTER);
            browser.find("main output", "Write each condition");
            browser.type(WHERE, "vlna > 8" + Keys.ENTER);
            browser.find("main .problem", "has no field vlna");
            browser.type(WHERE, "vlan > 8" + Keys.ENTER);
            browser.find(".tools", "2 matching");
            assertThat(keys(browser)).containsExactly("d-00008", "d-00009");
        }
    }

    @Test
    @Tag("full")
    void aDownloadHasTheColumnsAndOrderOfAllMatchesOrOfTheSelection() {
        try (ServedNetwork network = fleet(150);
                Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices?where=model=leaf&column=labels/site");
            assertThat(download(browser)).hasSize(121).startsWith("id,labels.site", "d-00001,Tromsø");
            browser.go("/tree/devices?key=d-0014&column=vlan&sort=-vlan&branch=main");
            assertThat(download(browser)).hasSize(11).startsWith("id,vlan", "d-00149,150");
            tick(browser, "d-00141");
            tick(browser, "d-00147");
            assertThat(download(browser)).containsExactly("id,vlan", "d-00147,148", "d-00141,142");
            browser.go("/find?text=model=spine");
            assertThat(download(browser)).hasSize(31);
        }
    }

    @Test
    @Tag("full")
    void longPathsShowAllThatTellsThemApart() throws IOException {
        try (ServedNetwork network = fleet(0);
                Browser browser = Browser.open(network.server)) {
            String site = "friedrichshain-samariterkirche-north-tower-";
            for (String id : List.of(site + "core", site + site + "ap1")) {
                network.root.add(
                        "/devices",
                        Device.newBuilder()
                                .setId(id)
                                .addPorts(Port.newBuilder().setPortNo(1).setLabel("uplink"))
                                .addPorts(Port.newBuilder().setPortNo(2))
                                .build());
            }
            browser.resize(1360, 600);
            browser.go("/find?text=/devices/*/ports/*");

            assertThat(keys(browser)).hasSize(4).contains("…/" + site + "core/…/1");
            assertThat(
                            browser.run(
                                    "return String([...document.querySelectorAll('.rows .item')].some((a) => a.scrollWidth > a.clientWidth))"))
                    .isEqualTo("false");
            PagePicturesIT.take(browser, "paths.png");
            tick(browser, "/devices/" + site + "core/ports/1");
        }
    }

    @Test
    @Tag("full")
    void theElementsOfListsDoNotCrowdOutPlainFields() {
        try (ServedNetwork network = PageSchema.serve();
                Browser browser = Browser.open(network.server)) {
            for (int i = 1; i <= 3; i++) {
                String cable =
                        "{'id':'c#','length':#,'vendor':'acme','elements':'copper','spares':[{'item':1#},{'item':2#},{'item':3#}]}";
                assertThat(network.send(
                                        "POST",
                                        "/v1/tree/cables",
                                        "application/json",
                                        cable.replace('\'', '"').replace("#", String.valueOf(i)))
                                .statusCode())
                        .isLessThan(300);
            }
            browser.go("/tree/cables");

            assertThat(browser.all(".rows thead a"))
                    .map(WebElement::getText)
                    .containsExactly("length", "elements", "vendor");
        }
    }
}
