package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.status.TargetStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests for the options of {@code reconcile}: those that it refuses, stores, replaces and forgets. */
@DisabledOnOs(OS.WINDOWS)
class ReconcileOptionsTest extends ReconciledLab {

    @Test
    @Tag("ci")
    void theNativeFormIsStoredAndEachSwitchRepeatsTheCalls() {
        root.setField("/profiles/guest", "vlan", 0);
        callOnce();
        callOnce("--native");
        assertThat(root.reconcilers().retry("push", "/")).isOne();
        callOnce();
        callOnce("--no-native");

        assertThat(calls())
                .map(call -> call.getAsJsonObject("wanted").has("vlan"))
                .containsExactly(false, true, true, false);
        assertMembers(calls().get(1), "{certain: false}");
    }

    private void callOnce(String... options) {
        try (RunningCommand push = start("/profiles/guest", RECORD, options)) {
            push.awaitPrinted("is applied");
            awaitArrival(push);
        }
    }

    @Test
    @Tag("ci")
    void aRunningProgramKeepsItsFormWhenAStandbyBringsAnother() {
        try (RunningCommand push = start("/profiles/guest", RECORD)) {
            awaitArrival(push);
            try (RunningCommand standby = start("/profiles/guest", RECORD, "--native")) {
                standby.awaitPrinted("started");
                root.setField("/profiles/guest", "vlan", 0);
                awaitArrival(push);
            }
        }

        assertThat(calls())
                .map(call -> call.getAsJsonObject("wanted").has("vlan"))
                .containsExactly(true, false);
        assertThat(cli.run("status", "push").out()).contains("--native");
    }

    @Test
    @Tag("ci")
    void anObserverAndTheReadsHaveTheNativeForm() {
        root.setField("/profiles/guest", "vlan", 0);
        String observer = script("observe.sh", RECORD + "; exit 1");
        try (RunningCommand push = start(
                "/switches/b",
                "true",
                "--native",
                "--read",
                "/profiles",
                "--observe",
                observer,
                "--observe-every",
                "1s")) {
            awaitState(push, "/switches/b", State.DRIFTED);
        }

        assertThat(calls().get(0).toString()).contains("\"ports\":[]", "{\"name\":\"guest\",\"vlan\":0}");
    }

    @Test
    void aRestartWithFurtherReadsRepeatsTheCallsThatLackedThem() throws IOException {
        String[] reads = {"--refs", "--read", "/profiles/new", "--read", "/profiles"};
        try (RunningCommand push = start("/switches/*", "true", reads)) {
            awaitArrival(push);
        }
        root.setField("/switches/b", "profile", "office");
        try (RunningCommand push = start("/switches/*", "true")) {
            awaitArrival(push);
        }
        try (RunningCommand push = start("/switches/*", RECORD, reads)) {
            push.awaitPrinted("/switches/b is applied");
            awaitArrival(push);
        }

        assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(1);
        assertThat(cli.run("status").out()).contains("stored options: " + String.join(" ", reads));
    }

    @Test
    void aRenamedIdentityStopsTheCallsUntilItIsNamedAgain() {
        try (RunningCommand push = start("/profiles/*", "true", "--identity", "vlan")) {
            awaitArrival(push);
        }
        assertThat(cli.run(
                                "schema",
                                "--schema",
                                cli.file("lab.proto", PROTO.replace("vlan", "tag"))
                                        .toString())
                        .code())
                .isZero();
        assertThat(root.reconcilers().status("push").problem()).contains("no longer fits --identity vlan");

        try (RunningCommand push = start("/profiles/*", "true", "--identity", "tag")) {
            awaitArrival(push);
        }
        cli.run("reconcile", "other", "/switches/*", "--identity", "password", "--", "true")
                .fails(1, "cannot identify a device");
    }

    @Test
    void forgettingAPendingRemovalWarns() {
        try (RunningCommand push = start("/switches/*", "true")) {
            awaitArrival(push);
        }
        root.remove("/switches/b");

        assertThat(cli.run("reconcile", "--forget", "push").err())
                .contains("warning: push has pending removals", "/switches/b");
    }

    @Test
    void forgettingWaitingTargetsAsksOrWarnsAndPrintsTheCommandThatBringsItBack() throws IOException {
        cli.run("reconcile", "web", "/switches/*", "--agents", "--refs", "--waves", "1", "--soak", "90m");
        String options = root.reconcilers().status("web").options();
        try (AskingCommand forget =
                new AskingCommand("memory:" + folder.getFileName(), true, "reconcile", "--forget", "web")) {
            forget.awaitTold("Forget it?", 1);
            forget.type("n");
            assertThat(forget.end().code()).isEqualTo(1);
        }

        String told = cli.run("reconcile", "--forget", "web").err();
        assertThat(told).contains("warning: web has 2 targets waiting");
        assertThat(root.reconcilers().list()).isEmpty();
        cli.run(told.substring(told.indexOf("reconcile web"))
                .strip()
                .replace("'", "")
                .split(" ", -1));
        assertThat(root.reconcilers().status("web").options())
                .isEqualTo(options)
                .contains("--refs", "--soak 1h30m");
    }

    @Test
    void wrongArgumentsAreRefusedBeforeAnythingIsRegistered() {
        refused("push /switches/* true", 2, "then -- and the command");
        refused("push /switches/a /switches/b -- true", 2, "one PATTERN in quotes");
        refused("push -- true", 2, "then -- and the command");
        refused("push /switches/* -- ./absent.sh", 1, "'./absent.sh' cannot be started: there is no such file");
        refused("push /switches/* --observe ./absent.sh -- true", 1, "cannot be started");
        refused("push /switches/* --repair -- true", 2, "--repair needs --observe");
        refused("push /switches/* --timeout 0s -- true", 2, "--timeout", "from 1s to 365d");
        refused("push /switches/* --backoff 5m,1s -- true", 2, "--backoff", "such as 1s,5m");
        refused("push /switches/* --concurrency 0 -- true", 2, "--concurrency", "from 1 to");
        refused("push /switches/* --calls-per-second 0 -- true", 2, "--calls-per-second", "at least");
        refused("push /switches/* --sealed --key-file key -- true", 2, "leave out --key-file");
        refused("push /switches/* --read /profile -- true", 1, "/profile");
        refused("push /switch/* -- true", 1, "/switch");
        refused("push /switches/* --branch absent -- true", 1, "absent");
        refused(
                "push /switches/* --server http://localhost:1 -- true",
                2,
                "needs the store itself",
                "--store https://HOST");
        refused("--forget push --sealed", 2, "--forget takes only");
        refused("--forget push", 1, "push");

        assertThat(root.reconcilers().list()).isEmpty();
    }

    @Test
    void malformedOptionsOfWavesAreRefusedBeforeAnythingIsStored() {
        refused("push /switches/* --wave-timeout 1m -- true", 2, "need --waves");
        refused("push /switches/* --waves none --soak 10m -- true", 2, "need --waves");
        refused("push /switches/* --waves 5,5 -- true", 2, "--waves: ", "5 must be larger");
        refused("push /switches/* --waves 1 --window 02:00-04:00 -- true", 2, "--window: ", "a time zone");
        refused("push /switches/* --waves 1 --wave-by profil -- true", 1, "profile");
        refused("push /switches/* --waves 1 --wave-by password -- true", 1, "not a secret");
        refused("push /switches/* --canary-per profile -- true", 2, "need --waves");
        refused("push /switches/* --waves 1 --canary-per profil -- true", 1, "profile");
        refused("push /switches/* --waves 1 --canary-per password -- true", 1, "not a secret");
        assertThat(root.reconcilers().list()).isEmpty();
    }

    @Test
    void aRingOfZeroAndADroppedSafeguardAreWarnedOf() {
        cli.run("set", "/profiles/guest", "vlan=0").commit();
        try (RunningCommand first = start("/profiles/*", "true", "--waves", "1", "--wave-by", "vlan")) {
            first.awaitPrinted("Targets whose vlan is 0 go last");
            first.awaitPrinted("started");
        }
        try (RunningCommand second = start("/profiles/*", "true", "--waves", "1", "--canary-per", "vlan")) {
            second.awaitPrinted("DROPS --wave-by vlan, adds --canary-per vlan. They were: --waves 1 --wave-by vlan");
            second.awaitPrinted("started");
        }
    }

    @Test
    void aStartWithoutItsObserverAndItsExitCodeNamesThem() {
        try (RunningCommand first = start("/profiles/*", "true", "--observe", "true", "--absent-exit", "69")) {
            first.awaitPrinted("started");
        }
        try (RunningCommand second = start("/profiles/*", "true")) {
            second.awaitPrinted("DROPS --observe PROGRAM, DROPS --absent-exit 69");
            second.awaitPrinted("started");
        }
    }

    @Test
    void anotherArgumentAndAMistypedNameAreNamed() {
        try (RunningCommand first = cli.start("reconcile", "push", "/profiles/*", "--", "true", "dev")) {
            first.awaitPrinted("started");
        }
        try (RunningCommand second = cli.start("reconcile", "push", "/profiles/*", "--", "true", "lab")) {
            second.awaitPrinted("CHANGES the driver");
            second.awaitPrinted("started");
        }
        try (RunningCommand third = cli.start("reconcile", "psuh", "/profiles/*", "--", "true")) {
            third.awaitPrinted("psuh is NEW, and lacks the stored options of push");
            third.awaitPrinted("started");
        }
    }
}
