package io.revtree.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.reconciler.Reconciler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The output and the exit codes of {@code status}. */
@Tag("ci")
class StatusOutputTest {

    private static final String SERVICES = "/services/*";
    private static final String DB = "/services/db";

    @RegisterExtension
    private static final Stages STAGES = new Stages();

    private final Stage stage = STAGES.next(UnaryOperator.identity());
    private final CommandLineRun shell = stage.storeShell("anna");

    @Test
    void theExampleOfTheManualIsPrinted() throws IOException {
        stage.reconcile("push", SERVICES, "port 5432 is in use\nnothing was changed", DB);
        shell.run("pause", "push").prints();

        Result status = shell.run("status");

        assertThat(status.code()).isEqualTo(1);
        assertThat(withoutTimes(Files.readString(Path.of("../docs/guides/reconcilers.md"))))
                .contains("$ revtree status\n" + withoutTimes(status.out()) + status.err());
    }

    @Test
    void aPatternWithoutTargetsIsPointedOut() {
        stage.reconcile("push", "/services/typo", "", DB);

        assertThat(shell.run("status").out()).contains("0 of 0 applied", "NO TARGETS");
    }

    @Test
    void theControlCharactersOfADeviceDoNotReachTheTerminal() {
        stage.reconcile("push", SERVICES, "\u001b[2Jone\r\ntwo\u0007\u009b\n\nthree\rfour\nfive\nsix", DB);

        assertThat(shell.run("status").out())
                .endsWith(
                        "    |  [2Jone\n    | two\n    | three\n    | four\n    and 2 more lines; --pending shows all\n");
        assertThat(shell.run("status", "--pending").out()).endsWith("    | four\n    | five\n    | six\n");
        assertThat(shell.run("status", "--pending", "--json").out().strip()).doesNotContainPattern("\\p{Cc}");
    }

    @Test
    void manyDueTargetsDoNotHideAFailingOneAndAreAllListedOnRequest() {
        stage.reconcile("push", "/services/*/ports/*", "refused", DB + "/ports/5432");
        String ports = IntStream.rangeClosed(1, 1_100)
                .mapToObj(n -> "{number: " + n + "}")
                .collect(Collectors.joining(", ", "{id: app, ports: [", "]}"));
        shell.runWith(ports, "import", "-", "/services/app", "--format", "yaml").commit();
        CommandLineRun remote = stage.serverShell("rita");

        assertThat(remote.run("status").out())
                .startsWith("push: 3 of 1104 applied, 1101 due (1 failing)")
                .endsWith("  /services/db/ports/5432: failed, 1 attempt\n    | refused\n");
        assertThat(remote.run("status", "--pending", "--json").out().lines().distinct())
                .hasSize(1_101);
        assertThat(remote.run("status", "--wait", "main", "--timeout", "0s").out())
                .contains("5432: failed", "  /services/app/ports/1: due\n")
                .endsWith("  and 1095 more; --pending lists all\n");
    }

    @Test
    void aWaitEndsWhenTheLastReconcilerHasAppliedTheCommit() {
        stage.reconcile("audit", "/services/*/ports/*", "");
        Semaphore calls = new Semaphore(0);
        try (ConfigRoot root = stage.open();
                Reconciler push = Reconciler.builder(root, "push", SERVICES, Message.class)
                        .instance("host-1")
                        .start(target -> calls.acquire())) {
            CompletableFuture<Result> wait = Scenarios.inBackground(() -> shell.run("status", "--wait", "main"));
            Result early = shell.run("status", "--wait", "main", "--timeout", "0s");
            calls.release(3);

            assertThat(early.code()).isEqualTo(1);
            assertThat(early.err()).containsPattern("push: \\w{12} was not applied to 3 targets within 0s\n");
            assertThat(wait.join().code()).isZero();
            assertThat(wait.join().out()).contains("audit: 4 of 4", push.name() + ": 3 of 3", "  runs in host-1\n");
        }
    }

    @Test
    void aWaitForACommitThatWasTakenBackFailsAtOnce() {
        stage.awaitKeeper();
        CommandLineRun remote = stage.serverShell("anna");
        String commit = remote.run("set", DB, "replicas=9", "--confirm-within", "1h")
                .out()
                .strip();
        String rollback = remote.run("rollback").out().strip().substring(0, 12);
        stage.reconcile("push", SERVICES, "refused", DB);

        for (CommandLineRun each : List.of(shell, remote)) {
            Result wait = each.run("status", "--wait", commit, "--timeout", "1h");
            assertThat(wait.code()).isEqualTo(1);
            assertThat(wait.err()).contains(commit.substring(0, 12) + " was rolled back by commit " + rollback);
        }
        shell.run("show", rollback).succeeds();
    }

    @Test
    void aWaitForNoReconcilerIsNeverASuccess() {
        assertThat(shell.run("status").code()).isZero();
        shell.run("status", "--wait", "main").fails(1, "no reconciler follows a branch that has");

        stage.reconcile("push", SERVICES, "");
        stage.administer("branch", "lab");
        stage.administer("set", DB, "replicas=9", "--branch", "lab");

        shell.run("status", "--wait", "lab").fails(1, "no reconciler follows a branch that has");
        shell.run("status", "push", "--wait", "lab").fails(1, "follows the branch main, which does not have");
        shell.run("pause", "push", "--branch", "lab").fails(1, "follows the branch main");
        for (String time : List.of("5", "-1s", "99999999999d", "")) {
            shell.run("status", "--wait", "main", "--timeout=" + time).fails(2, "such as 5m");
        }
    }

    @Test
    void aReconcilerOfADeletedBranchIsAProblemButHoldsUpNoWaitForOthers() {
        stage.reconcile("push", SERVICES, "");
        stage.administer("branch", "lab");
        try (ConfigRoot root = stage.open()) {
            Reconciler.builder(root, "trial", SERVICES, Message.class)
                    .branch("lab")
                    .start(target -> {})
                    .close();
        }
        stage.administer("branch", "-d", "lab");

        assertThat(shell.run("status").code()).isEqualTo(1);
        assertThat(shell.run("status").out()).containsPattern("  PROBLEM: .*lab");
        shell.run("status", "--wait", "main").succeeds();
        shell.run("status", "trial", "--wait", "main").fails(1, "lab");
    }

    private static String withoutTimes(String text) {
        return text.replaceAll("at \\d{4}-[\\d:T-]+Z|\\d+ minutes ago", "TIME");
    }
}
