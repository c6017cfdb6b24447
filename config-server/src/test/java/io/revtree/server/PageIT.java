package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance.Collected;
import io.revtree.Pruned;
import io.revtree.Retention;
import io.revtree.examples.Inventory;
import io.revtree.examples.access.AdminState;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Note;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore;
import io.revtree.store.tck.FaultyStore.Call;
import io.revtree.store.tck.FaultyStore.Fault;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The page in a browser. */
class PageIT {

    private static final String DEVICE = "/tree/devices/olt-01";

    private final ServedNetwork network = new ServedNetwork();

    @BeforeEach
    void makeHistory() {
        edit("Bruno", "Move to VLAN 12", device -> device.setVlan(12));
        edit(
                "Carla",
                "Disable for maintenance",
                device -> device.setAdminState(AdminState.DISABLED)
                        .setVendor("Lumen")
                        .putLabels("site", "Faro"));
    }

    private void edit(String author, String message, UnaryOperator<Device.Builder> change) {
        Device _ = network.root
                .with(CommitOptions.standard().author(author).message(message))
                .edit(
                        "/devices/olt-01",
                        Device.class,
                        device -> change.apply(device.toBuilder()).build());
    }

    private static void edit(ConfigBranch branch, String path, UnaryOperator<Device.Builder> change) {
        Device _ = branch.edit(
                path, Device.class, device -> change.apply(device.toBuilder()).build());
    }

    private Device device(String path) {
        return network.root.refresh().get(path, Device.class);
    }

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void aFieldIsPutBackByTwoClicksAndEverybodySeesIt() {
        try (Browser operator = Browser.open(network.server);
                Browser colleague = Browser.open(network.server)) {
            colleague.go(DEVICE);
            operator.go("/tree/");
            operator.find(".children a", "devices").click();
            operator.find("tbody a", "olt-01").click();
            operator.find("h1", "olt-01");
            assertThat(operator.find("main tr", "vlan").getText())
                    .contains("12")
                    .contains("Bruno");

            operator.find("[aria-label^='Undo'][aria-label$=' vlan']").click();
            WebElement preview = operator.find("dialog[open]");
            assertThat(preview.getText()).contains("12").contains("7").contains("anna");
            operator.find("dialog button.main").click();
            operator.awaitGone("dialog");

            assertThat(operator.find("main tr", "anna").getText())
                    .contains("vlan")
                    .contains("7");
            assertThat(operator.focused().getText())
                    .as("Enter does not undo it")
                    .isEqualTo("olt-01");
            assertThat(colleague.find("main tr", "anna").getText())
                    .contains("vlan")
                    .contains("7");
            assertThat(device("/devices/olt-01").getVlan()).isEqualTo(7);
        }
    }

    @Test
    void anEditIsShownBeforeItIsMade() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE + "?edit");
            WebElement vlan = browser.find("input[name=vlan]");
            vlan.clear();
            vlan.sendKeys("99");
            browser.find("form.fields button.main").click();
            assertThat(browser.find("dialog .after").getText()).isEqualTo("99");
            browser.find("dialog button.main").click();
            browser.awaitGone("form.fields");

            Device device = device("/devices/olt-01");
            assertThat(device.getVlan()).isEqualTo(99);
            assertThat(device.getLabelsMap()).containsEntry("site", "Faro");
        }
    }

    @Test
    void anEditLeavesOtherFieldsAsTheyAre() {
        edit("Bruno", "Import", device -> device.setVendor("Lumen\r\nFaro").setAdminStateValue(9));
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE + "?edit");
            assertThat(browser.find("[name=admin_state]").getDomProperty("value"))
                    .isEqualTo("9");
            browser.find("[name=vlan]").sendKeys("0");
            browser.find("form.fields button.main").click();
            browser.find("dialog button.main").click();
            browser.awaitGone("form.fields");

            Device device = device("/devices/olt-01");
            assertThat(device.getVlan()).isEqualTo(120);
            assertThat(device.getVendor()).isEqualTo("Lumen\r\nFaro");
            assertThat(device.getAdminStateValue()).isEqualTo(9);
        }
    }

    @Test
    @Tag("full")
    void aFormDoesNotKeepWhatWasTypedIntoAnother() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE + "?edit");
            browser.find("[name=serial_number]");
            browser.find("input[type=search]").sendKeys("/devices/olt-02", Keys.ENTER);
            browser.find("h1", "olt-02");
            browser.find("main a", "Edit").click();
            browser.find("[name=serial_number]").sendKeys("typed");
            browser.hold("/v1/blame");
            browser.back();
            browser.awaitHeld();
            browser.back();
            browser.find("h1", "olt-01");

            assertThat(browser.find("[name=serial_number]").getDomProperty("value"))
                    .isEmpty();
        }
    }

    @Test
    @Tag("full")
    void aTextCanHaveSeveralLines() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/notes?add=1");
            browser.find("[name=by]").sendKeys("Anna");
            browser.find("form.fields [name=text]")
                    .sendKeys("one", Keys.chord(Keys.SHIFT, Keys.ENTER), "two", Keys.ENTER, "three");
            browser.find("form.fields button.main").click();
            browser.find("dialog button.main").click();
            browser.awaitGone("form.fields");

            assertThat(network.root.refresh().list("/notes", Note.class))
                    .containsExactly(Note.newBuilder()
                            .setText("one\ntwo\nthree")
                            .setBy("Anna")
                            .build());
        }
    }

    @Test
    @Tag("full")
    void aPreviewHasNoLinksThatWouldLeaveIt() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE);
            browser.find("[aria-label^='Undo'][aria-label$=' vlan']").click();

            assertThat(browser.find("dialog .place").getText()).contains("/devices/olt-01");
            assertThat(browser.all("dialog a")).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void aPlaceIsUpdatedWhileCommitsGoOn() {
        AtomicInteger vlan = new AtomicInteger(7_000_000);
        ScheduledExecutorService program = Executors.newSingleThreadScheduledExecutor();
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE);
            ScheduledFuture<?> _ = program.scheduleAtFixedRate(
                    () -> edit("program", "Count", device -> device.setVlan(vlan.incrementAndGet())),
                    0,
                    40,
                    TimeUnit.MILLISECONDS);
            assertThat(browser.find("main tr", "700").getText()).contains("vlan");
        } finally {
            program.shutdownNow();
        }
    }

    @Test
    @Tag("full")
    void aCommitDoesNotGetInTheWayOfALink() {
        try (Browser browser = Browser.open(network.server);
                Browser colleague = Browser.open(network.server)) {
            colleague.go(DEVICE);
            browser.go("/tree/devices");
            browser.hold("/v1/blame");
            browser.find("tbody a", "olt-01").click();
            edit("Bruno", "Move on", device -> device.setVlan(13));
            colleague.find("main tr", "13");
            browser.release();

            browser.find("h1", "olt-01");
            assertThat(browser.focused().getText()).isEqualTo("olt-01");
            assertThat(browser.find("main tr", "13").getText()).contains("vlan");
        }
    }

    @Test
    @Tag("full")
    void theFocusStaysOnItsLineWhenOthersAppear() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices");
            browser.press(Keys.TAB, Keys.ENTER); // skips the bar at the top
            browser.press(Keys.ARROW_DOWN, Keys.ARROW_DOWN);
            assertThat(browser.focused().getText()).isEqualTo("olt-02");
            network.root.add("/devices", Device.newBuilder().setId("olt-00").build());
            browser.find("tbody a", "olt-00");
            assertThat(browser.focused().getText()).isEqualTo("olt-02");

            network.root.remove("/devices/olt-02");
            browser.find("h1", "devices 2");
            assertThat(browser.focused().getText()).isEqualTo("devices 2");
        }
    }

    @Test
    void aSearchFindsAndRefusesAsTheCommandDoes() {
        edit(
                "Anna",
                "Name the vendor",
                device -> device.setVendor("Fjord Optics").setVlan(7));
        try (Browser browser = Browser.open(network.server)) {
            for (String text : List.of(
                    "vendor=Fjord Optics",
                    "vendor=\"Fjord Optics\"",
                    "'/devices/*' 'vendor=Fjord Optics'",
                    "vendor = Fjord Optics vlan = 7 /devices/*")) {
                browser.go("/find?text=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
                assertThat(browser.address()).as(text).isEqualTo(DEVICE);
            }
            browser.press("/", "/devices/* vlna=7", Keys.ENTER);
            assertThat(browser.find("main .problem").getText()).contains("has no field vlna", "vlan");
            browser.go("/find?text=admin_state=disabled");
            assertThat(browser.find("main .problem").getText()).contains("did you mean DISABLED");
        }
    }

    @Test
    @Tag("full")
    void aSearchThatIsLateDoesNotTakeTheUserAway() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/");
            browser.hold("/v1/exists");
            browser.press("/", "olt-01", Keys.ENTER);
            browser.find("nav a", "History").click();
            browser.find("h1", "History");
            browser.release();

            assertThat(browser.address()).isEqualTo("/log");
        }
    }

    @Test
    @Tag("full")
    void childrenAreFoundByTheBeginningOfTheirKeys() throws IOException {
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(store, Inventory.network());
                RevtreeServer server = RevtreeServer.builder(root)
                        .withoutLogin("anna")
                        .stopIdleMillis(1)
                        .start();
                Browser browser = Browser.open(server)) {
            browser.go("/tree/devices");
            browser.find("input[name=key]").sendKeys("onu-07", Keys.ENTER);
            browser.find("main a", "Clear the filter");
            assertThat(browser.all("tbody a"))
                    .hasSize(49)
                    .allMatch(key -> key.getText().startsWith("onu-07-"));

            browser.go("/tree/logical_devices/central-01/ports?key=onu-01");
            assertThat(browser.all("tbody a")).hasSize(49);
        }
    }

    @Test
    void aNewTagNeverMovesAnother() {
        Commit tagged = network.root.tag("release-1", "main~1");
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/branches");
            browser.all("input[name=ref]").get(1).sendKeys("release-1", Keys.ENTER);

            assertThat(browser.find("output", "release-1").getText()).contains("There is a tag release-1 already");
            assertThat(network.root.tags()).containsEntry("release-1", tagged);
        }
    }

    @Test
    @Tag("full")
    void fieldsOfAnEarlierStateArePutBackOneByOne() {
        String first = network.root.at("main~2").commit().id().toString();
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE + "?at=" + first);
            assertThat(browser.find("main tr", "vlan").getText()).contains("7").contains("now 12");
            browser.find("[aria-label^='Undo'][aria-label$=' vlan']").click();
            browser.find("dialog button.main").click();
            browser.awaitGone("dialog");
            browser.awaitGone("[aria-label^='Undo'][aria-label$=' vlan']");

            assertThat(device("/devices/olt-01").getVlan()).isEqualTo(7);
            assertThat(device("/devices/olt-01").getVendor()).isEqualTo("Lumen");
        }
    }

    @Test
    void aRemovedNodeIsBroughtBack() {
        network.root
                .with(CommitOptions.standard().author("Carla").message("Scrap it"))
                .remove("/devices/olt-02");
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices/olt-02");
            assertThat(browser.find("main").getText())
                    .contains("It was removed")
                    .contains("Carla")
                    .contains("Scrap it");
            browser.find("main button", "Bring it back").click();
            browser.find("dialog button.main").click();
            browser.awaitGone("dialog");
            assertThat(browser.find("main tr", "vlan").getText()).contains("8");
        }
    }

    @Test
    @Tag("full")
    void theHistoryOfTheTreeNamesWhatEachCommitChanged() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/log");
            assertThat(browser.find(".log li", "Bruno").getText())
                    .contains("/devices/olt-01")
                    .contains("vlan")
                    .contains("7")
                    .contains("12");
            browser.find(".steps a", "/devices/olt-01").click();
            browser.find("h1", "olt-01");
        }
    }

    @Test
    @Tag("full")
    void anEarlierStateIsNamedByItsCommit() {
        String id = network.root.at("main~1").commit().id().toString();
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE + "?at=" + id);
            assertThat(browser.find("[role=status]").getText())
                    .contains("Bruno")
                    .contains("Move to VLAN 12")
                    .doesNotContain(id.substring(0, 12));
            browser.go("/compare?from=" + id + "&to=main");
            assertThat(browser.find("form.sides").getText()).contains("Move to VLAN 12", "Disable for maintenance");
        }
    }

    @Test
    @Tag("full")
    void aSearchStaysInTheBranchThatIsShown() {
        Device _ = network.root
                .branch("rollout", "main")
                .edit(
                        "/devices/olt-01",
                        Device.class,
                        device -> device.toBuilder().setVlan(300).build());
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/?at=rollout");
            browser.press("/", "olt-01", Keys.ENTER);
            assertThat(browser.find("main tr", "vlan").getText()).contains("300");
            assertThat(browser.find("[role=status]").getText()).contains("rollout");
        }
    }

    @Test
    @Tag("full")
    void aLongChangeIsShownFromItsBeginning() {
        try (Browser browser = Browser.open(network.server)) {
            browser.resize(1280, 500);
            browser.go(DEVICE + "?at=main~2");
            browser.find("button", "Restore this state").click();
            WebElement dialog = browser.find("dialog[open]");
            browser.press("!");

            assertThat(dialog.getDomProperty("scrollTop")).isEqualTo("0");
            assertThat(browser.find("dialog [name=message]").getDomProperty("value"))
                    .as("what is typed replaces the suggested reason")
                    .isEqualTo("!");
        }
    }

    @Test
    @Tag("full")
    void aNodeIsShownWhoseHistoryWasPruned() {
        Pruned unusedPruned = network.root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
        Collected unusedCollected = network.root.collectGarbage();
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE);
            assertThat(browser.find("main tr", "vlan").getText()).contains("12", "At or before");
            assertThat(browser.all("[aria-label^='Undo'][aria-label$=' vlan']")).isEmpty();
            assertThat(browser.find(".actions").getText()).doesNotContain("Compare");

            browser.find("td .commit").click();
            browser.find("h1", "Disable for maintenance");
            assertThat(browser.find("main").getText()).contains("the changes are not known");
        }
    }

    @Test
    void conflictsOfAMergeAreDecidedInPlace() {
        ConfigBranch rollout = network.root.branch("rollout", "main");
        Device _ = rollout.edit(
                "/devices/olt-01",
                Device.class,
                device -> device.toBuilder().setVlan(300).build());
        edit("Bruno", "Try VLAN 13", device -> device.setVlan(13));
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/branches");
            browser.find("button", "Merge into main").click();
            assertThat(browser.find("dialog button.main").isEnabled()).isFalse();
            browser.find("dialog label", "Take rollout").click();
            assertThat(browser.find("dialog .after").getText()).isEqualTo("300");
            browser.find("dialog button.main").click();
            browser.awaitGone("dialog");

            assertThat(device("/devices/olt-01").getVlan()).isEqualTo(300);
        }
    }

    @Test
    @Tag("full")
    void conflictsThatOthersChangeMeanwhileAreDecidedAgain() {
        ConfigBranch rollout = network.root.branch("rollout", "main");
        edit(rollout, "/devices/olt-01", device -> device.setVlan(300));
        edit(rollout, "/devices/olt-02", device -> device.setVlan(300));
        edit("Bruno", "Try VLAN 13", device -> device.setVlan(13));
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/branches");
            browser.find("button", "Merge into main").click();
            browser.find("dialog label", "Take rollout").click();
            browser.find("dialog .after", "300");
            edit("Bruno", "Try VLAN 14", device -> device.setVlan(14));
            edit(network.root, "/devices/olt-02", device -> device.setVlan(15));
            browser.find("dialog button.main").click();

            assertThat(browser.find("dialog .problem").getText()).contains("in the meantime");
            assertThat(browser.find("dialog .conflict", "14").getText()).contains("300");
            browser.find("dialog .changes > li", "olt-02")
                    .findElement(By.tagName("input"))
                    .click();
            assertThat(browser.find("dialog .before").getText()).isEqualTo("14");
            browser.find("dialog button.main").click();
            browser.awaitGone("dialog");
            assertThat(device("/devices/olt-01").getVlan()).isEqualTo(300);
            assertThat(device("/devices/olt-02").getVlan()).isEqualTo(15);
        }
    }

    @Test
    @Tag("full")
    void quickChoicesInAMergeAllCount() {
        ConfigBranch rollout = network.root.branch("rollout", "main");
        for (String path : List.of("/devices/olt-01", "/devices/olt-02")) {
            edit(rollout, path, device -> device.setVlan(300));
            edit(network.root, path, device -> device.setVlan(13));
        }
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/branches");
            browser.find("button", "Merge into main").click();
            browser.find("dialog label", "Take rollout");
            browser.hold("dry_run=");
            browser.find("dialog button", "Keep main everywhere").click();
            browser.awaitHeld();
            browser.all("dialog .theirs input").forEach(WebElement::click);
            browser.find("dialog .changed", "olt-02");
            browser.find("dialog .after", "300");
            browser.release();

            assertThat(browser.all("dialog .after")).hasSize(2);
            assertThat(browser.find("dialog button.main").isEnabled()).isTrue();
        }
    }

    @Test
    @Tag("full")
    void theTreeIsWalkedByKeys() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/");
            browser.find(".children a", "devices");
            browser.press(Keys.TAB, Keys.ENTER); // skips the bar at the top
            browser.press(Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ARROW_RIGHT);
            browser.find("tbody a", "olt-02");
            browser.press(Keys.ARROW_DOWN, Keys.ARROW_DOWN, Keys.ENTER);
            browser.find("h1", "olt-02");
            browser.press(Keys.ARROW_LEFT);
            browser.find("h1", "devices");
            assertThat(browser.focused().getText()).isEqualTo("olt-02");
            browser.back();
            browser.find("h1", "olt-02");

            browser.press("/", "olt-01", Keys.ENTER);
            browser.find("h1", "olt-01");
            browser.press("?");
            assertThat(browser.find("dialog[open]").getText()).contains("Search");
        }
    }

    @Test
    @Tag("full")
    void aStoreThatIsAwayIsWaitedFor() throws IOException {
        try (FaultyStore store = FaultyStore.over(KvStores.open("memory:"), 1);
                ConfigRoot root = ConfigRoot.create(
                        store, Network.newBuilder().setName("north").build());
                RevtreeServer server = RevtreeServer.builder(root)
                        .withoutLogin("anna")
                        .stopIdleMillis(1)
                        .start();
                Browser browser = Browser.open(server)) {
            browser.go("/tree/");
            browser.find("h1", "north");
            store.chance(Call.READ_REF, Fault.UNAVAILABLE, 1);
            browser.find("nav a", "History").click();
            browser.find("h1", "The tree cannot be read now");
            store.chance(Call.READ_REF, Fault.UNAVAILABLE, 0);
            browser.find("h1", "History");
        }
    }

    @Test
    @Tag("full")
    void anAnswerThatBreaksOffIsAskedForAgain() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go(DEVICE);
            browser.breakOff("/v1/branches");
            browser.find("nav a", "Branches").click();
            browser.find("h1", "Branches");
            assertThat(browser.find("main").getText()).contains("Disable for maintenance");
        }
    }

    @Test
    @Tag("full")
    void anyKeyHasALink() {
        List<String> keys = List.of("..", "<img src=x onerror=alert(1)>", "北京/中心, 二层", "محطة", "a%20b?c#d&e=f");
        network.root.transactVoid(transaction -> keys.forEach(key ->
                transaction.add("/devices", Device.newBuilder().setId(key).build())));
        try (Browser browser = Browser.open(network.server)) {
            for (String key : keys) {
                browser.go("/tree/devices");
                browser.find("tbody a", key).click();
                browser.find("h1", key);
                assertThat(browser.find("main tr", "id").getText()).contains(key);
            }
        }
    }

    @Test
    void aLinkThatWasUsedSaysSo() throws IOException {
        try (ServedNetwork guarded = new ServedNetwork(builder -> builder.tokens(tokens()));
                Browser first = Browser.open(guarded.server);
                Browser second = Browser.open(guarded.server)) {
            URI link = guarded.server.loginUri("anna");
            first.go(link.getPath() + "?" + link.getQuery());
            first.find("h1", "north");
            second.go(link.getPath() + "?" + link.getQuery());
            assertThat(second.find(".login").getText()).contains("This link has been used");
            first.go(link.getPath() + "?" + link.getQuery());
            first.find("h1", "north");
        }
    }

    @Test
    void whoMayOnlyReadGetsNoButtonsThatWrite() throws IOException {
        try (ServedNetwork guarded = new ServedNetwork(builder -> builder.tokens(tokens()));
                Browser browser = Browser.open(guarded.server)) {
            browser.go(DEVICE);
            browser.find("input[name=token]").sendKeys(tokens().add("rita", Role.READ));
            browser.find("button.main").click();

            assertThat(browser.find("main tr", "vlan").getText()).contains("7");
            assertThat(browser.find(".who").getText()).contains("rita");
            assertThat(browser.all("main button")).isEmpty();
        }
    }

    @Test
    void aUserLogsOut() throws IOException {
        try (ServedNetwork guarded = new ServedNetwork(builder -> builder.tokens(tokens()));
                Browser browser = Browser.open(guarded.server)) {
            URI link = guarded.server.loginUri("anna");
            browser.go(link.getPath() + "?" + link.getQuery());

            browser.find(".who button", "Log out").click();

            browser.find(".login");
            browser.go(DEVICE);
            assertThat(browser.find("main h1").getText()).isEqualTo("Log in to Revtree");
        }
    }

    private static TokenFile tokens() {
        return new TokenFile(Path.of("target", "page-tokens"));
    }

    @Test
    void thePageIsAccessibleInLightAndDarkColours() throws IOException {
        try (Browser browser = Browser.open(network.server)) {
            for (String place : new String[] {
                "/tree/",
                "/tree/devices",
                DEVICE,
                DEVICE + "?edit",
                DEVICE + "?at=main~1",
                "/tree/devices/none",
                "/log",
                "/branches",
                "/compare?a=/devices/olt-01&b=/devices/olt-02",
                "/compare?from=main~1",
                "/find?text=vlan=12"
            }) {
                browser.go(place);
                assertThat(browser.violations()).as(place).isEmpty();
                assertThat(browser.violationsInTheDark()).as(place).isEmpty();
            }
            browser.go(DEVICE);
            browser.find("[aria-label^='Undo'][aria-label$=' vlan']").click();
            browser.find("dialog[open]");
            assertThat(browser.violations()).as("the dialog").isEmpty();
            assertThat(browser.violationsInTheDark()).as("the dialog").isEmpty();
        }
    }

    @Test
    @Tag("full")
    void timesAdvanceWithoutAChange() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/log");
            browser.run("const later = Date.now() + 2.5 * 3600_000; Date.now = () => later;");
            browser.find(".log time", "2 hours ago");
        }
    }

    @Test
    @Tag("full")
    void aCopiedTableHasOneLineForEachRow() {
        try (Browser browser = Browser.open(network.server)) {
            browser.go("/tree/devices?column=vlan");
            String copied = browser.run(
                    "getSelection().selectAllChildren(document.querySelector('tbody')); return `${getSelection()}`;");
            assertThat(copied.strip().lines()).containsExactly("olt-01\t12", "olt-02\t8");
        }
    }
}
