package io.revtree.upgrade;

import static io.revtree.upgrade.Deployment.HOSTS;
import static io.revtree.upgrade.Deployment.SERVERS;
import static io.revtree.upgrade.Deployment.SWITCHES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.revtree.EarlierLibrary;
import io.revtree.upgrade.Clients.Change;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's steps for an upgrade without downtime, from the previous release to this build, while two writers commit. */
@Tag("ci")
@EnabledOnOs(OS.LINUX) // the driver needs flock
class RollingUpgradeTest {

    private static final String PREVIOUS = "0.5";

    /** The answers after which the agents and the watch reconnect. Nginx logs 499 for a client that has gone. */
    private static final String INTERRUPTED = "(499|502|503) \\w+ /v1/(watch|reconcilers/web/(call|report))\\b.*";

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @TempDir
    private Path folder;

    private Release previous;
    private Release current;
    private Processes processes;
    private Switches switches;
    private Deployment deployment;
    private Clients clients;

    @BeforeEach
    void startThePreviousRelease() throws Exception {
        previous = new Release.Earlier(PREVIOUS, closedLater(new EarlierLibrary(PREVIOUS)));
        current = new Release.Current(folder);
        processes = closedLater(new Processes(folder));
        switches = new Switches(folder);
        deployment = new Deployment(folder, processes, previous);
        deployment.startReconciler("active", previous);
        previous.output(deployment.user("anna"), "status", "push", "--wait=main", "--timeout=2m");
        deployment.startReconciler("standby", previous);
        clients = closedLater(new Clients(folder, processes, deployment, previous));
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        opened.push(resource);
        return resource;
    }

    @AfterEach
    void closeAll() {
        assertAll(opened.stream().map(resource -> resource::close));
    }

    @Test
    void nothingIsLost() throws Exception {
        String toConfirm = clients.run("anna", "set", "/settings/confirmed", "value=2", "--confirm-within=1h");
        String toRollBack = clients.run("anna", "set", "/settings/rolled-back", "value=2", "--confirm-within=1h");
        String proposal = clients.run("anna", "set", "/settings/reviewed", "value=2", "--propose", "-m", "Review me");
        clients.run("ben", "approve", proposal, "--expect=" + changeId(proposal));
        clients.awaitCommits();
        List<String> beforeBackup = previous.log(deployment.user("anna"), "/");

        followTheManual();

        clients.run("anna", "confirm", toConfirm);
        clients.run("anna", "rollback", toRollBack);
        clients.run("anna", "land", proposal);
        assertAll(
                this::assertWaitingWorkIsSettled,
                this::assertEachCommitIsKeptAndWatchedOnce,
                this::assertNoRequestWasRefused,
                this::assertTheRollOutWentOnInOrder,
                this::assertDevicesHaveTheHead,
                () -> current.output(Map.of("REVTREE_STORE", deployment.store), "verify"),
                () -> assertTheBackupRestores(beforeBackup));
    }

    private void followTheManual() throws Exception {
        ManualSteps manual = new ManualSteps();

        manual.step("""
                1. Read Mixing releases for the release that you run. From 0.4 with waves, follow its order in steps 3 and 4.
                """);
        assertThat(manual.releases).contains("### Programs and servers of " + PREVIOUS);

        manual.step("2. Make a backup.");
        processes.run("backup", previous.commandLine("backup", "--store=" + deployment.store, "backup"));

        manual.step("""
                3. Take one server out of the load balancer, stop it with SIGTERM, and start the new release. Add it again when /readyz
                answers 200, and repeat that for the other server. Watches and agents reconnect by themselves, and the running server
                keeps all deadlines.
                """);
        for (String server : SERVERS) {
            deployment.balancer.takeOut(server);
            clients.awaitScript(); // or a request could still be on its way to that server
            deployment.startServer(server, current);
            deployment.awaitReady(server);
            clients.awaitCommits();
            deployment.balancer.add(server);
            clients.awaitScript();
        }

        manual.step("""
                4. Replace the reconciler's standby, and then its active instance. The standby takes over when the active one stops.
                Start both with all their options.
                """);
        String rollOut = beginRollOutThatHangsInItsSecondWave();
        deployment.startReconciler("standby", current);
        processes.stop("active");
        clients.run("anna", "status", "push", "--wait=" + rollOut, "--timeout=2m");
        deployment.startReconciler("active", current);
        clients.awaitCommits();

        manual.step("5. Deploy your own programs that open the store.");
        clients.replaceProgram(current);
        clients.awaitCommits();

        manual.step("""
                6. Upgrade the agents and the command lines. Those of the previous release work with the new servers meanwhile.
                """);
        for (String host : HOSTS) {
            deployment.startAgent(host, current);
        }
        clients.replaceCommandLine(current);
        clients.awaitCommits();

        manual.step("""
                7. Check revtree status. Only then use the features of the new release, since many of them lock older programs out.
                """);
        clients.stopWriters(); // or a target could always be due
        clients.run("anna", "status", "--wait=main", "--timeout=2m");
        assertThat(clients.run("anna", "status")).contains("push: 3 of 3 applied", "web: 2 of 2 applied");

        manual.assertNoneLeft();
    }

    private String beginRollOutThatHangsInItsSecondWave() throws IOException {
        switches.clearJournal();
        switches.hangNextCall("s2");
        String commit = clients.run(
                "anna",
                "set",
                "/switches/*",
                "--where=value=1",
                "value=2",
                "--confirm-within=1h",
                "--confirm-when-applied=push");
        processes.await("the second wave begins", () -> switches.hasHung("s2"));
        return commit;
    }

    private void assertWaitingWorkIsSettled() {
        processes.await(
                "the reconciler confirms its commit",
                () -> clients.run("anna", "unconfirmed").isEmpty());
        assertThat(clients.run("anna", "proposals")).isEmpty();
        assertThat(value("/settings/confirmed")).isEqualTo(2);
        assertThat(value("/settings/rolled-back")).isEqualTo(1);
        assertThat(value("/settings/reviewed")).isEqualTo(2);
    }

    private void assertEachCommitIsKeptAndWatchedOnce() {
        processes.await(
                "the watch prints the last commit",
                () -> !clients.watched("/settings/reviewed").isEmpty());
        clients.acknowledged().forEach((path, last) -> {
            List<Change> watched = clients.watched(path);
            assertThat(watched)
                    .as(path)
                    .map(Change::value)
                    .isEqualTo(IntStream.rangeClosed(2, last).boxed().toList());
            List<String> history = new ArrayList<>(current.log(deployment.user("anna"), path));
            Collections.reverse(history);
            history.remove(0); // the import
            assertThat(history)
                    .as(path)
                    .isEqualTo(watched.stream().map(Change::commit).toList());
            assertThat(value(path)).as(path).isEqualTo(last);
        });
        assertThat(clients.watched("/settings/rolled-back")).map(Change::value).containsExactly(2, 1);
        for (String path :
                List.of("/settings/confirmed", "/settings/reviewed", "/switches/s1", "/switches/s2", "/switches/s3")) {
            assertThat(clients.watched(path)).as(path).map(Change::value).containsExactly(2);
        }
    }

    private void assertNoRequestWasRefused() throws IOException {
        assertThat(deployment.balancer.answers())
                .isNotEmpty()
                .filteredOn(answer -> !answer.startsWith("2"))
                .allMatch(answer -> answer.matches(INTERRUPTED));
    }

    /** The journal would also have a line for calls that overlap. */
    private void assertTheRollOutWentOnInOrder() {
        assertThat(switches.journal())
                .containsExactly(
                        PREVIOUS + " calls s1 with 2",
                        PREVIOUS + " checks s1",
                        PREVIOUS + " calls s2 with 2",
                        "this build calls s2 with 2",
                        "this build checks s1 s2",
                        "this build calls s3 with 2",
                        "this build checks s1 s2 s3");
    }

    private void assertDevicesHaveTheHead() throws IOException {
        for (String name : SWITCHES) {
            assertThat(switches.value(name)).as(name).isEqualTo(value("/switches/" + name));
        }
        for (String host : HOSTS) {
            assertThat(deployment.valueAtAgent("/hosts/" + host)).as(host).isEqualTo(value("/hosts/" + host));
        }
    }

    private void assertTheBackupRestores(List<String> beforeBackup) {
        String url = deployment.url("restored");
        Map<String, String> restored = Map.of("REVTREE_STORE", url);
        current.output(Map.of(), "copy", "--from=rocksdb:" + folder.resolve("backup"), "--to=" + url);
        current.output(restored, "verify");
        assertThat(current.log(restored, "/"))
                .containsAll(beforeBackup)
                .isSubsetOf(current.log(deployment.user("anna"), "/"));
    }

    private String changeId(String proposal) {
        return clients.run("ben", "proposals", proposal).replaceAll("(?s).*\nchange (\\w+).*", "$1");
    }

    private int value(String path) {
        return Integer.parseInt(clients.run("anna", "get", path, "--field=value"));
    }
}
