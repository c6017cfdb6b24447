package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Port;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.reconciler.Target;
import io.revtree.reconciler.WaveCheck;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Protection;
import io.revtree.service.root.RootService;
import io.revtree.status.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;

/** The page shows whether changes have arrived at the targets of a real reconciler, and lets operators retry and pause. */
class PageReconcilersIT {

    private static final String FIRST = "/devices/olt-01";
    private static final String SECOND = "/devices/olt-02";
    private static final String MARKUP = "<b>refused</b> & <img src=x>";

    /** The exception with which each device answers. */
    private final Map<String, Exception> faults = new ConcurrentHashMap<>();

    private final TokenFile tokens;
    private final ServedNetwork network;
    private final ConfigRoot root;

    PageReconcilersIT(@TempDir Path folder) {
        tokens = new TokenFile(folder.resolve("tokens"));
        Network.Builder tree =
                Network.newBuilder().addAdapters(Adapter.newBuilder().setId("xgs"));
        for (int i = 1; i <= 3; i++) {
            tree.addDevices(Device.newBuilder()
                    .setId("olt-0" + i)
                    .setAdapter("xgs")
                    .setVlan(i)
                    .addPorts(Port.newBuilder().setPortNo(1)));
        }
        network = new ServedNetwork(
                ServedNetwork.memory(),
                store -> ConfigRoot.create(store, tree.build()),
                builder -> builder.tokens(tokens));
        root = network.root;
    }

    @AfterEach
    void close() {
        network.close();
    }

    private void push(Target<Device> target) throws Exception {
        Adapter _ = target.view().get("/adapters/xgs", Adapter.class);
        Exception fault = faults.get(target.path());
        if (fault != null) {
            throw fault;
        }
    }

    /** Starts the reconciler, and waits until all targets are applied. A failed call is repeated only on request. */
    private Reconciler start() throws InterruptedException {
        Reconciler push = Reconciler.builder(root, "push", "/devices/*", Device.class)
                .instance("controller-1")
                .backoff(Duration.ofHours(1), Duration.ofHours(1))
                .start(this::push);
        assertThat(root.reconcilers()
                        .await("push", "main", Duration.ofMinutes(1))
                        .isComplete())
                .isTrue();
        return push;
    }

    private void setVlan(String path, int vlan) {
        Device _ = root.with(CommitOptions.standard().author("Anna").message("Move to VLAN " + vlan))
                .edit(
                        path,
                        Device.class,
                        device -> device.toBuilder().setVlan(vlan).build());
    }

    private void logIn(Browser browser, Role role, String place) throws IOException {
        browser.go(place);
        browser.find("input[name=token]").sendKeys(tokens.add("Anna", role), Keys.ENTER);
        browser.find(".who", "Anna");
    }

    @Test
    void aChangeIsSeenFailingAndArriving() throws Exception {
        try (Reconciler push = start();
                Browser browser = Browser.open(network.server)) {
            browser.resize(1100, 700);
            logIn(browser, Role.WRITE, "/tree/devices");
            browser.find("tr:has([href$=olt-01]) .mark", "applied");
            String applied = root.head().commit().id().toString();

            faults.put(FIRST, new IOException("no answer from 10.0.0.1:830 within 30 s"));
            setVlan(FIRST, 300);
            browser.find("tr:has([href$=olt-01]) .mark", "retrying");
            browser.find("tr:has([href$=olt-02]) .mark", "applied");
            browser.find(".delivery", "1 failing");

            root.add("/adapters", Adapter.newBuilder().setId("unused").build());
            browser.find("nav a", "History").click();
            browser.find(".log li:nth-child(3) .mark", "applied");
            assertThat(browser.find(".log li:first-child .marks").getText()).isEqualTo("no target");
            assertThat(browser.find(".log li:nth-child(2) .marks", "1 failing").getText())
                    .contains("0 of 1");
            browser.find(".log li:nth-child(2) .commit").click();
            browser.find(".delivery", "applied to 0 of 1 target");
            assertThat(browser.find(".own-targets").getText())
                    .contains("failing", FIRST)
                    .doesNotContain(SECOND);

            browser.find(".changes a", FIRST).click();
            assertThat(browser.find(".delivery", "next try in").getText()).contains("1 attempt", "no answer from");
            assertThat(browser.find(".delivery .changes tr").getText()).contains("vlan", "1", "300");
            assertThat(browser.violations()).isEmpty();
            PagePicturesIT.take(browser, "target.png");

            root.reconcilers().pause("push", "Anna");
            Adapter _ = root.edit(
                    "/adapters/xgs",
                    Adapter.class,
                    adapter -> adapter.toBuilder().setVendor("Lumen").build());
            browser.find(".delivery .reads", "/adapters/xgs");
            root.reconcilers().resume("push");
            browser.find(".delivery", "next try in");
            browser.find(".delivery .reads", "/adapters/xgs");

            browser.find(".children a", "ports").click();
            browser.find(".delivery", "as a part of " + FIRST);
            faults.clear();
            browser.find(".delivery button", "Retry").sendKeys(Keys.ENTER);
            browser.find(".delivery .mark", "applied");
            assertThat(browser.focused().getText()).isEqualTo("Send again");
            assertThat(root.reconcilers().status(push.name()).failing()).isZero();

            browser.go("/tree/devices?at=" + applied);
            browser.find("nav a", "Reconcilers");
            assertThat(browser.all("main .mark"))
                    .as("marks of an earlier state")
                    .isEmpty();
            root.branch("draft", "main");
            browser.go("/tree/devices?branch=draft");
            browser.find("nav a", "Reconcilers");
            assertThat(browser.all(".mark")).as("marks of another branch").isEmpty();
        }
    }

    @Test
    @Tag("full")
    void aCommitThatWasTakenBackIsNotShownAsArrived() throws Exception {
        try (Reconciler push = start();
                Browser browser = Browser.open(network.server)) {
            Deadline hour = new Deadline(Duration.ofHours(1), null);
            root.with(CommitOptions.standard().deadline(hour).message("Retire")).remove(SECOND);
            root.confirmations().rollback("main");

            logIn(browser, Role.READ, "/log");
            browser.find(".log li:first-child .mark", "applied");
            assertThat(browser.find(".log li:first-child").getText()).containsPattern("Rollback of \\w{12} by ");
            browser.find(".log li:nth-child(2) .mark", "rolled back");
            assertThat(browser.violations()).isEmpty();

            browser.find(".log li:nth-child(2) .commit").click();
            assertThat(browser.find(".delivery", "rolled back").getText())
                    .contains(push.name())
                    .doesNotContain("applied to");
            browser.find(".delivery a", "See the rollback commit").click();
            browser.find(".delivery", "applied to 1 of 1 target");
        }
    }

    @Test
    @Tag("full")
    void anAdminPausesAndSeesThatNoInstanceRuns() throws Exception {
        try (Reconciler push = start();
                Browser browser = Browser.open(network.server)) {
            faults.put(FIRST, new IOException("no answer from 10.0.0.1:830 within 30 s"));
            faults.put(SECOND, new PermanentFailure(MARKUP));
            setVlan(FIRST, 300);
            setVlan(SECOND, 4010);
            logIn(browser, Role.ADMIN, "/reconcilers");
            WebElement error = browser.find(".pending-targets samp", MARKUP);
            browser.find(".counts", "2 failing");
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.violationsInTheDark()).isEmpty();

            // The line above the focused one goes.
            browser.find("button[aria-label='Retry " + SECOND + "']").sendKeys(Keys.SHIFT);
            faults.remove(FIRST);
            root.reconcilers().retry("push", FIRST);
            browser.awaitGone("a[href$=olt-01]");
            assertThat(browser.focused().getDomAttribute("aria-label")).isEqualTo("Retry " + SECOND);
            assertThat(error.getText()).isEqualTo(MARKUP);

            browser.find("button", "Pause").click();
            assertThat(browser.find(".reconciler .warning", "Anna").getText()).doesNotContain("revtree");
            browser.find(".warning", "push is paused");
            faults.clear();
            browser.find("button", "Retry all").click();
            browser.find(".pending-targets", "waits for the end of the pause");
            browser.find("button", "Resume").click();
            browser.find(".counts", "3 of 3 applied");

            push.stop(Duration.ZERO);
            root.remove(SECOND);
            browser.find(".warning", "No instance of push is running");
            browser.find(".reconciler .warning .command", "revtree reconcile --forget push");
            browser.find(".pending-targets a", SECOND).click();
            browser.find(".delivery", "removed from the tree");
            browser.find(".delivery", "waits for an instance");
        }
    }

    @Test
    void anAdminSeesTheWavesAndSteersThem() throws Exception {
        for (int i = 4; i <= 10; i++) {
            root.add(
                    "/devices",
                    Device.newBuilder().setId("olt-%02d".formatted(i)).build());
        }
        start().close();
        Semaphore verdicts = new Semaphore(0);
        WaveCheck check = targets -> {
            verdicts.acquire();
            throw new IOException("<olt-03> loses half of its packets");
        };
        try (Reconciler push = Reconciler.builder(root, "push", "/devices/*", Device.class)
                        .instance("controller-1")
                        .waves("1,30%,100%")
                        .check(check)
                        .start(this::push);
                Browser browser = Browser.open(network.server)) {
            browser.resize(1100, 820);
            root.with(CommitOptions.standard().author("Ben").message("Change the vendor"))
                    .setField("/adapters/xgs", "vendor", "Lumen");
            logIn(browser, Role.ADMIN, "/reconcilers");
            browser.find(".waves [aria-current]", "waits for the check");
            browser.find(".pending-targets", "waits for its wave");
            browser.find(".rollout", "targets waiting for a wave");
            assertThat(browser.find(".policy").getText())
                    .isEqualTo("A change goes to 1 target, then to 30% of the targets, then to all."
                            + " A check must pass after each wave. The first failure halts a roll-out."
                            + " A wave times out after 10 min.");

            browser.find("button", "Stop").click();
            browser.find(".waves .halted", "stopped by Anna");
            browser.find("button", "Pass wave 1").click();
            browser.find("dialog button", "Pass the wave").click();
            browser.find(".waves .checking", "2 of 2 applied");
            verdicts.release();

            browser.find(".halt samp", "<olt-03> loses");
            browser.find(".halt a", SECOND);
            browser.find(".halt button", "Revert 1 commit");
            browser.find(".warning", push.name() + " is halted");
            assertThat(browser.violations()).isEmpty();
            browser.find(".halt", "7 further targets, and every later change of /adapters");
            PagePicturesIT.take(browser, "rollout.png");

            browser.find("button", "Send all now").click();
            browser.find("dialog button", "Send all now").click();
            browser.find(
                    "body",
                    "Freed 7 targets, with "
                            + root.head().commit().id().toString().substring(0, 7));
            browser.find(".counts", "10 of 10 applied");
            browser.awaitGone(".waves");
        }
    }

    /** Starts a reconciler with waves on a branch, and waits until all targets are applied. Its devices refuse a VLAN above 4000. */
    private static Reconciler startWithWaves(ConfigRoot root, String branch) throws InterruptedException {
        Reconciler push = Reconciler.builder(root, "push", "/devices/*", Device.class)
                .branch(branch)
                .waves("1,100%")
                .start(target -> {
                    if (target.view().get(target.path(), Device.class).getVlan() > 4000) {
                        throw new PermanentFailure(MARKUP);
                    }
                });
        assertThat(root.reconcilers()
                        .await("push", branch, Duration.ofMinutes(1))
                        .isComplete())
                .isTrue();
        return push;
    }

    /** Lets the first device fail with two commits in one call. */
    private static void commitTwoSuspects(ConfigRoot root, String branch) {
        root.reconcilers().pause("push", "Olga");
        root.branch(branch)
                .with(CommitOptions.standard().author("Ben").message("Note the <i>model</i>"))
                .setField(FIRST, "model", "G5");
        root.branch(branch)
                .with(CommitOptions.standard().author("Carla").message("Renumber"))
                .setField(FIRST, "vlan", 4010);
        root.reconcilers().resume("push");
    }

    @Test
    void aHaltNamesItsSuspectsAndItsButtonEndsIt() throws Exception {
        try (Reconciler push = startWithWaves(root, "main");
                Browser browser = Browser.open(network.server)) {
            commitTwoSuspects(root, "main");
            logIn(browser, Role.WRITE, "/overview");
            browser.find(".stoppage", push.name() + ": halted roll-out");
            browser.find(".stoppage a", "See the remedies").click();

            browser.find(".halt button", "Revert 2 commits");
            assertThat(browser.find(".halt").getText())
                    .containsSubsequence(
                            "Failed", FIRST, MARKUP, "Suspects", "Renumber", "Carla", "<i>model</i>", "Ben");
            assertThat(browser.find(".remedies code").getText()).matches("revtree revert \\w{12} \\w{12}");
            browser.find(".pending-targets button", "Retry");
            assertThat(browser.find(".reconciler").getText()).doesNotContain("Retry all");
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.violationsInTheDark()).isEmpty();

            browser.find(".halt button").click();
            browser.find("dialog", "Revert 2 commits");
            browser.commit();
            browser.awaitGone(".halt");
            browser.find(".counts", "3 of 3 applied");
            Device device = root.refresh().get(FIRST, Device.class);
            assertThat(device.getVlan()).isEqualTo(1);
            assertThat(device.getModel()).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void aFailedCheckShowsTheCommitThatPassedApartFromTheSuspect() throws Exception {
        start().close();
        WaveCheck check = targets -> {
            if (root.refresh().get(FIRST, Device.class).getVlan() == 300) {
                throw new IOException("no traffic");
            }
        };
        try (Reconciler push = Reconciler.builder(root, "push", "/devices/*", Device.class)
                        .waves("1,100%")
                        .check(check)
                        .start(this::push);
                Browser browser = Browser.open(network.server)) {
            setVlan(FIRST, 200);
            assertThat(root.reconcilers()
                            .await(push.name(), "main", Duration.ofMinutes(1))
                            .isComplete())
                    .isTrue();
            setVlan(FIRST, 300);
            logIn(browser, Role.READ, "/reconcilers");

            assertThat(browser.find(".halt").getText())
                    .containsSubsequence("no traffic", "Suspect", "VLAN 300", "Earlier suspects", "VLAN 200")
                    .containsSubsequence("revtree revert", "revtree retry");
            assertThat(browser.all("main button")).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void theButtonOfAHaltRevertsOnTheBranchOfItsReconciler() throws Exception {
        root.branch("lab", "main");
        String main = root.head().commit().id().toString();
        try (Reconciler push = startWithWaves(root, "lab");
                Browser browser = Browser.open(network.server)) {
            commitTwoSuspects(root, "lab");
            logIn(browser, Role.WRITE, "/reconcilers");

            browser.find(".halt button", "Revert 2 commits").click();
            browser.find("dialog footer", "Commits to lab");
            browser.commit();

            browser.awaitGone(".halt");
            assertThat(browser.address()).isEqualTo("/reconcilers?branch=lab&name=" + push.name());
            assertThat(root.refresh().commit().id().toString()).isEqualTo(main);
        }
    }

    @Test
    @Tag("full")
    void theButtonOfAHaltRollsBackACommitThatWaits() throws Exception {
        try (Reconciler push = startWithWaves(root, "main");
                Browser browser = Browser.open(network.server)) {
            root.with(CommitOptions.standard().deadline(new Deadline(Duration.ofHours(1), null)))
                    .setField(FIRST, "vlan", 4010);
            logIn(browser, Role.ADMIN, "/reconcilers?name=" + push.name());

            browser.find(".remedies code", "revtree rollback");
            browser.find(".halt button", "Roll back").click();

            browser.find(".deadline", "Rolled back");
            browser.awaitGone(".halt");
        }
    }

    @Test
    @Tag("full")
    void theButtonOfAHaltKeepsToRightsAndReviews(@TempDir Path folder) throws Exception {
        try (GuardedNetwork guarded = new GuardedNetwork(folder);
                Reconciler push = startWithWaves(guarded.root, "main")) {
            commitTwoSuspects(guarded.root, "main");
            guarded.enforce(
                    Map.of(
                            "anna", List.of(Grant.reading("/**"), Grant.writing("/devices/**")),
                            "rita", List.of(Grant.reading("/**")),
                            "otto", List.of(Grant.reading("/**"), Grant.writing("/adapters/**")),
                            "paul", List.of(Grant.writing("/devices/**"))),
                    new Protection("main", List.of("/devices/**"), 1));
            String place = "/reconcilers?name=" + push.name();
            for (String name : List.of("rita", "otto")) {
                try (Browser browser = guarded.logIn(name, Role.WRITE, place)) {
                    browser.find(".remedies code", "--propose");
                    browser.reload(); // the rights are then read before the halt is drawn
                    browser.find(".remedies code", "--propose");
                    assertThat(browser.all("main button")).as(name).isEmpty();
                }
            }
            try (Browser paul = guarded.logIn("paul", Role.WRITE, place)) {
                paul.find(".reconciler .warning", "Seeing why needs the right to steer.");
                assertThat(paul.all(".halt")).isEmpty();
            }
            try (Browser anna = guarded.logIn("anna", Role.WRITE, place)) {
                anna.find(".halt button", "Revert 2 commits").click();
                anna.find("dialog button.main", "Propose change").click();
                anna.find(".verdict", "Needs 1 approval");
                assertThat(anna.find(".review .changes").getText()).contains(FIRST, "vlan", "model");
            }
            assertThat(guarded.vlan(FIRST)).isEqualTo(4010);
        }
    }

    @Test
    @Tag("full")
    void theRightToSteerAloneGivesTheButtonsAndTheWaves(@TempDir Path folder) throws Exception {
        try (GuardedNetwork guarded = new GuardedNetwork(folder);
                Reconciler push = startWithWaves(guarded.root, "main")) {
            commitTwoSuspects(guarded.root, "main");
            List<String> none = List.of();
            guarded.enforce(caller -> List.of(new Grant(
                    none, none, none, none, Grant.ALL_BRANCHES, Map.of(), none, List.of(push.name()), false)));
            try (Browser duty = guarded.logIn("duty", Role.WRITE, "/reconcilers")) {
                duty.find(".halt", "1 hidden target");
                duty.find(".waves", "1 of 1 failed");
                assertThat(duty.find("main").getText()).doesNotContain(FIRST, "Carla", "Renumber");
                duty.find(".reconciler button", "Pause").click();
                duty.find(".reconciler .warning", "paused by duty");
                duty.find(".rollout button", "Pass wave 1").click();
                duty.find("dialog button", "Pass the wave").click();
                duty.awaitGone(".halt");
            }
        }
    }

    @Test
    @Tag("full")
    void anotherTeamsReconcilerIsNotShownAsApplied(@TempDir Path folder) throws Exception {
        try (GuardedNetwork guarded = new GuardedNetwork(folder);
                Reconciler push = startWithWaves(guarded.root, "main")) {
            guarded.enforce(Map.of("otto", List.of(Grant.reading("/adapters/**"))));
            try (Browser otto = guarded.logIn("otto", Role.READ, "/reconcilers?name=" + push.name())) {
                otto.find(".counts", "It has no targets in your part of the tree.");
                assertThat(otto.all("main .mark, main progress")).isEmpty();
            }
        }
    }

    @Test
    @Tag("full")
    void aPhoneShowsTheValuesOfADeviceDespiteAllAlarms(@TempDir Path folder) throws Exception {
        try (GuardedNetwork guarded = new GuardedNetwork(folder);
                Reconciler push = startWithWaves(guarded.root, "main")) {
            ConfigRoot tree = guarded.root;
            CommitOptions waiting = CommitOptions.standard().confirmWithin(Duration.ofHours(2));
            for (int i = 0; i < 3; i++) {
                tree.with(waiting).setField("/adapters/xgs", "vendor", "Lumen");
                tree.confirmations().rollback("main");
                tree.branch("plan-" + i, "main").setField(FIRST, "model", "G" + i);
                new RootService(tree, false).as("Ben").proposals().propose("plan-" + i, null, "Replace it", null);
            }
            tree.with(waiting).setField("/adapters/xgs", "vendor", "Lumen");
            commitTwoSuspects(tree, "main");
            guarded.enforce(
                    Map.of("anna", List.of(Grant.writing("/**"))), new Protection("main", List.of("/devices/**"), 1));
            try (Browser anna = guarded.logIn("anna", Role.WRITE, "/tree" + FIRST)) {
                anna.find(".delivery samp", MARKUP);
                anna.usePhone();
                anna.find(".deadlines", "3 rolled back");
                anna.find(".notices summary", "3 proposals");
                WebElement halt = anna.find(".bars summary", push.name() + " is halted");
                WebElement failure = anna.find(".notices summary", "failed");
                anna.awaitGone(".phone-fold[open]");

                Rectangle second =
                        anna.find("table.fields tbody tr:nth-child(2)").getRect();
                assertThat(second.getY() + second.getHeight())
                        .isLessThan(Integer.parseInt(anna.run("return innerHeight")));
                assertThat(anna.violations()).isEmpty();
                assertThat(anna.violationsInTheDark()).isEmpty();

                failure.sendKeys(Keys.ENTER);
                anna.find(".delivery samp", MARKUP);
                halt.click();
                anna.find(".warning a", "See the remedies");
            }
        }
    }

    @Test
    @Tag("full")
    void aRefusedCommitIsNamedWithoutItsWholeId() throws Exception {
        try (Reconciler push = start();
                Browser browser = Browser.open(network.server)) {
            setVlan(SECOND, 300);
            String id = root.head().commit().id().toString();
            root.revert(id);
            faults.put(FIRST, new PermanentFailure("refused"));
            root.with(CommitOptions.standard().deadline(new Deadline(Duration.ofHours(1), push.name())))
                    .setField(FIRST, "vlan", 4010);
            logIn(browser, Role.READ, "/log");

            browser.find(".deadline", "Rolled back: push could not apply it to " + FIRST);
            browser.find(".log .commit", ": push could not apply it");
            browser.find(".log .commit", "revert " + id.substring(0, 12));
            assertThat(browser.find("body").getText()).doesNotContain(id);

            browser.usePhone();
            browser.find(".deadlines", "1 commit rolled back");
            assertThat(browser.find(".deadline").isDisplayed()).isFalse();
        }
    }

    @Test
    @Tag("full")
    void wavesHaveTheirPositionsAndQueuedTargetsNameTheOpenOne() throws Exception {
        start().close();
        try (Reconciler push = Reconciler.builder(root, "push", "/devices/*", Device.class)
                        .waves("1,10%,100%")
                        .soak(Duration.ofHours(1))
                        .start(this::push);
                Browser browser = Browser.open(network.server)) {
            root.setField("/adapters/xgs", "vendor", "Lumen");
            logIn(browser, Role.ADMIN, "/reconcilers?name=" + push.name());
            browser.find(".waves [aria-current]", "soaks");
            // Ten percent of three targets add none to the canary.
            browser.find(".waves .later", "Wave 3");

            browser.find("button", "Pass wave 1").click();
            browser.find("dialog button", "Pass the wave").click();
            browser.find(".waves [aria-current]", "2 of 2 applied");
            setVlan(FIRST, 300);
            browser.find(".queue", "The next roll-out begins after wave 3 of roll-out 1, which soaks until");
            browser.find("button", "Pass wave 3").click();
            browser.find("dialog", "Pass wave 3 of roll-out 1?");
            browser.find("dialog button", "Pass the wave").click();
            browser.find(".rollout", "Roll-out 2");
        }
    }

    @Test
    @Tag("full")
    void aReaderHasNoButtonsAndATreeWithoutReconcilersNoTraceOfThem() throws Exception {
        try (Browser browser = Browser.open(network.server)) {
            logIn(browser, Role.READ, "/tree/devices");
            browser.find(".rows a", "olt-01").click();
            browser.find("main tr", "vlan");
            assertThat(browser.all("live-status > *")).isEmpty();
            assertThat(browser.requests()).contains("/v1/reconcilers").doesNotContain("/v1/reconcilers?");

            start().close();
            setVlan(FIRST, 300);
            browser.go("/reconcilers");
            browser.find(".pending-targets", FIRST);
            assertThat(browser.all("main button")).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void aRenameSaysWhatTheReconcilerWillDo() throws Exception {
        start().close();
        try (Browser browser = Browser.open(network.server)) {
            logIn(browser, Role.WRITE, "/tree" + FIRST + "?rename=1");
            browser.fill("id", "olt-33");
            assertThat(browser.preview().getText())
                    .contains("push: 1 target (1 renamed)", "moved_to", FIRST + " to /devices/olt-33");
        }
    }

    @Test
    @Tag("full")
    void aRetryThatFailsAgainIsSeenAndItsErrorHasNoColourCodes() throws Exception {
        try (Reconciler push = start();
                Browser browser = Browser.open(network.server)) {
            faults.put(FIRST, new PermanentFailure("\033[1;31mrefused\033(B\033[m [31m]"));
            setVlan(FIRST, 4010);
            logIn(browser, Role.WRITE, "/tree" + FIRST);
            assertThat(browser.find(".delivery samp").getText()).isEqualTo("refused [31m]");
            browser.find(".delivery .facts", "last tried");
            String lastTry = ".delivery .facts time:nth-of-type(2)";
            String first = browser.find(lastTry).getDomAttribute("datetime");

            browser.find(".delivery button", "Retry").click();

            browser.find(".toast", "Asked " + push.name() + " to call " + FIRST);
            browser.find(lastTry + ":not([datetime='" + first + "'])");
        }
    }

    @Test
    @Tag("full")
    void theTargetsOfAbsentAgentsAreNotFetched() throws Exception {
        Reconciler.builder(root, "web", "/devices/*", Device.class).registerForAgents(List.of(), false);
        // The first agent makes the server take the reconciler up at once.
        network.send(
                "POST",
                "/v1/reconcilers/web/call?path=/devices/none&wait=1s",
                "",
                "",
                "Authorization",
                "Bearer " + tokens.add("host", Role.ADMIN));
        try (Browser browser = Browser.open(network.server)) {
            logIn(browser, Role.READ, "/reconcilers");

            browser.find(".counts", "3 not fetched");
            browser.find(".facts", "not fetched by its agent");
            browser.find(".counts", "3 absent");
            browser.find(".facts .mark", "absent");
        }
    }

    @Test
    @Tag("full")
    void anAppliedTargetIsListedIfItIsAbsent() throws Exception {
        try (Reconciler push = start();
                Browser browser = Browser.open(network.server)) {
            logIn(browser, Role.READ, "/reconcilers?name=" + push.name());
            browser.find(".counts", "3 of 3 applied");
            // A server misses no agent in its first 90 seconds, so the answers are edited.
            browser.run("""
                    const {fetch} = window;
                    window.fetch = async (...request) => {
                      const answer = await fetch(...request);
                      if (!answer.url.includes('/v1/reconcilers')) return answer;
                      const body = await answer.json();
                      for (const item of body.items) item.absent = item.name ? 1 : item.path.endsWith('olt-02');
                      return Response.json(body);
                    };""");

            assertThat(browser.find(".pending-targets", SECOND).getText())
                    .contains("applied", "absent")
                    .doesNotContain(FIRST);
            assertThat(browser.violations()).isEmpty();

            browser.find(".top nav a", "Overview").click();
            browser.find(".headline.unsure h1", "1 target absent");
            browser.find(".absence", "1 target cannot be reached");
        }
    }
}
