package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.examples.Inventory;
import io.revtree.examples.access.AdminState;
import io.revtree.examples.access.Device;
import io.revtree.reconciler.Reconciler;
import io.revtree.service.Proposal;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes the pictures of the manual. {@code -Drevtree.it.page -Drevtree.pictures=docs/images} renews them there. */
@Tag("full")
class PagePicturesIT {

    private static final String DEVICE = "/devices/onu-07-11";
    private static final int BYTES_MAX = 150_000;

    private Duration age = Duration.ofDays(40);

    @Test
    void picturesShowThePageAsItIs() throws IOException {
        InstantSource past = () -> Instant.now().minus(age);
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.builder(store)
                        .clock(past.withZone(ZoneOffset.UTC))
                        .author("Anna")
                        .message("Import the inventory")
                        .create(Inventory.network());
                RevtreeServer server = RevtreeServer.builder(root)
                        .withoutLogin("Anna")
                        .treeName("production")
                        .stopIdleMillis(1)
                        .start();
                Browser browser = Browser.open(server)) {
            makeHistory(root);
            browser.resize(1100, 930);
            browser.go("/tree" + DEVICE);
            browser.find("tr", "night shift");
            take(browser, "node.png");
            browser.resize(1100, 770);
            browser.find("[aria-label^='Undo'][aria-label$=' vlan']").click();
            browser.find("dialog[open]");
            take(browser, "change.png");
            browser.go("/branches");
            browser.find("button", "Merge into main").click();
            browser.find("dialog label", "Take upgrade").click();
            browser.find("dialog .after");
            take(browser, "merge.png");
        }
    }

    @Test
    void picturesShowNestedValuesAndTheirDifferences() throws IOException {
        try (ServedNetwork gateway = GatewayTree.serve();
                Browser browser = Browser.open(gateway.server)) {
            ConfigRoot root = gateway.root;
            GatewayTree.commit(root, "Anna", "Import the gateway", "public", "/api api", "/shop shop", "/ web");
            String commit = GatewayTree.commit(
                    root,
                    "night shift",
                    "Send the shop to the canary",
                    "public",
                    "/api api",
                    "/shop shop-canary",
                    "/ web");
            browser.resize(1100, 580);
            browser.go(commit);
            take(browser, "difference.png");
            browser.resize(1100, 945);
            browser.go("/tree/listeners/public");
            take(browser, "nested.png");
        }
    }

    @Test
    void pictureShowsInheritedValues(@TempDir Path folder) throws IOException {
        try (ServedNetwork fleet = PageFleet.serve(folder);
                Browser browser = Browser.open(fleet.server)) {
            browser.resize(1100, 680);
            browser.go("/tree/hosts/edge-1");
            browser.find(".target");
            take(browser, "inherited.png");
        }
    }

    @Test
    @SuppressWarnings("try") // the reconciler only has to run
    void pictureShowsTheFleet() throws IOException {
        try (ServedNetwork network = new ServedNetwork(
                        ServedNetwork.memory(),
                        store -> SiteFleet.create(store, 126, 108, 118, 96, 124, 104, 112, 90, 122),
                        builder -> builder.withoutLogin("Anna").treeName("production"));
                Browser browser = Browser.open(network.server)) {
            ConfigRoot root = network.root;
            try (Reconciler push = SiteFleet.start(root)) {
                SiteFleet.fail(root, SiteFleet.path(3, 23), SiteFleet.path(3, 24), SiteFleet.path(6, 57));
            }
            UnaryOperator<Reconciler.Builder<Message>> inWaves =
                    builder -> builder.waves("1,25%,100%").soak(Duration.ofHours(1));
            try (Reconciler push = SiteFleet.start(root, "push", SiteFleet.HOSTS, inWaves)) {
                root.setField("/roles/core", "firmware", "26.1");
                SiteFleet.await(root, "push", status -> status.due() == 3 + 95);
                root.reconcilers().passWave("push", 1, 1);
                propose(root, "Ben", "Move aac-0007 to the guest VLAN", SiteFleet.path(0, 7));
                propose(root, "Olga", "Give esp-0042 a VLAN of its own", SiteFleet.path(4, 42));
                browser.resize(1400, 774);
                browser.go("/");
                browser.find(".open-rollouts", "Wave 2");
                browser.find(".open-rollouts", "soaking");
                browser.find(".failure");
                take(browser, "fleet.png");
            }
        }
    }

    private static void propose(ConfigRoot root, String proposer, String title, String host) {
        root.branch(proposer, "main").setField(host, "vlan", 30);
        Proposal _ = new RootService(root, false).as(proposer).proposals().propose(proposer, null, title, null);
    }

    private void makeHistory(ConfigRoot root) {
        edit(
                root,
                21,
                "planning",
                "Move to the business VLAN",
                device -> device.setVlan(77).putLabels("contract", "business"));
        edit(root, 9, "field service", "Exchange the unit", device -> device.setModel("G4-2"));
        ConfigBranch upgrade = root.branch("upgrade", "main");
        edit(upgrade, 8, "planning", "Prepare VLAN 300", device -> device.setVlan(300));
        edit(root, 3, "Anna", "Fault on the line", device -> device.setAdminState(AdminState.DISABLED));
        edit(root, 1, "night shift", "Try another VLAN", device -> device.setVlan(12));
        age = Duration.ZERO;
    }

    private void edit(
            ConfigBranch branch, int daysAgo, String author, String message, UnaryOperator<Device.Builder> change) {
        age = Duration.ofDays(daysAgo);
        Device _ = branch.with(CommitOptions.standard().author(author).message(message))
                .edit(
                        DEVICE,
                        Device.class,
                        device -> change.apply(device.toBuilder()).build());
    }

    static void take(Browser browser, String name) throws IOException {
        String folder = System.getProperty("revtree.pictures", "config-server/target/pictures");
        Path file = Path.of("..", folder, name);
        browser.picture(file);
        assertThat(file).isNotEmptyFile();
        assertThat(file.toFile().length()).as(name).isLessThan(BYTES_MAX);
    }
}
