package io.revtree.scenarios;

import static io.revtree.scenarios.Write.assign;
import static io.revtree.scenarios.Write.patch;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.cli.CommandLineRun;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.reconciler.Reconciler;
import io.revtree.scenarios.Hazard.Folder;
import io.revtree.scenarios.Hazard.Input;
import io.revtree.scenarios.Hazard.Request;
import io.revtree.service.access.Grant;
import io.revtree.service.request.AdviceCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

/** Each write of the {@link HazardTable} gets the same advice from every front end that can make it, and its code stops it. */
class HazardTest {

    private static final String ROWS = "io.revtree.scenarios.HazardTable#ROWS";

    private static Stage start;

    @BeforeAll
    static void applyHosts(@TempDir Path folder) {
        start = Stage.forHazards(folder);
        start.administer("apply", HazardTable.HOSTS.writtenFor(start).toString());
    }

    @AfterAll
    static void close() {
        start.close();
    }

    @Test
    void theTableHasEveryCodeForValues() {
        Set<AdviceCode> ofSchemas = EnumSet.range(AdviceCode.WEAKENS_SCHEMA, AdviceCode.MIGRATION_STEP);

        assertThat(HazardTable.ROWS.stream().flatMap(row -> row.codes().stream()))
                .containsAll(AdviceCode.names(EnumSet.complementOf(EnumSet.copyOf(ofSchemas))));
    }

    @ParameterizedTest
    @FieldSource(ROWS)
    void everyFrontEndGivesTheSameAdviceAndStopsOnIt(Hazard hazard) {
        List<Door.Kind> able =
                Stream.of(Door.Kind.values()).filter(hazard.input()::fits).toList();
        for (Door.Kind kind : EachDoor.chosen(able, hazard.name())) {
            try (Stage stage = start.copy(UnaryOperator.identity())) {
                hazard.history().accept(stage);
                check(hazard, new AdviceDoor(stage, stage.door(kind, "ada")));
            } catch (AssertionError | Refusal e) {
                throw new AssertionError(hazard + ", " + kind + ": " + e.getMessage(), e);
            }
        }
    }

    private static void check(Hazard hazard, AdviceDoor at) {
        Input input = hazard.input();
        Set<String> codes = hazard.codes();
        assertCodes("the dry run", at.send(input, Map.of("dry_run", "true")), codes);
        if (at.door() instanceof HttpDoor http && input instanceof Request request && request.fitsPage()) {
            assertCodes("the page's preview", Answers.advice(http.preview(request.write())), codes);
        }
        if (at.door() instanceof ShellDoor shell && input instanceof Folder folder) {
            checkPlan(shell.shell(), folder.writtenFor(at.stage()), codes);
        }

        for (String code : codes) {
            Map<String, String> dryRun = Map.of("fail_on", code, "dry_run", "true");
            if (at.door() instanceof ShellDoor) {
                assertStopped("the dry run", at, code, () -> at.send(input, dryRun));
            } else {
                assertCodes("the dry run with fail_on", at.send(input, dryRun), codes);
            }
            assertStopped("the commit", at, code, () -> at.send(input, Map.of("fail_on", code)));
            assertStopped("the proposal", at, code, () -> at.send(input, Map.of("fail_on", code, "propose", "true")));
        }

        long id = at.door().proposals(true).size() + 1L;
        assertCodes("the proposal", at.send(input, Map.of("propose", "true")), codes);
        assertCodes("the review", at.review(id), hazard.reviewCodes());
        for (String code : hazard.reviewCodes()) {
            assertStopped("the landing", at, code, () -> at.land(id, code));
        }

        List<Object> before = at.stage().refs();
        assertCodes("the commit", at.send(input, Map.of("fail_on", allBut(codes))), codes);
        assertThat(at.stage().refs()).as("other codes stop nothing").isNotEqualTo(before);
    }

    private static void checkPlan(CommandLineRun shell, Path folder, Set<String> codes) {
        Path saved = folder.resolveSibling(folder.getFileName() + ".plan");
        String failOn = String.join(",", codes);

        Result plan =
                shell.run("plan", folder.toString(), "--format=markdown", "--out=" + saved, "--fail-on=" + failOn);

        assertCodes("the Markdown plan", ShellDoor.advice(plan.out()), codes);
        assertThat(plan.code()).as(plan.err()).isEqualTo(codes.isEmpty() ? 0 : 1);
        assertThat(saved.toFile().exists()).as("the plan is saved").isEqualTo(codes.isEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void aMistypedCodeIsRefused(Door.Kind kind) {
        try (Stage stage = start.copy(UnaryOperator.identity())) {
            Door door = stage.door(kind, "anna");
            List<Object> before = stage.refs();

            Refusal refusal = catchThrowableOfType(
                    Refusal.class,
                    () -> door.write(patch("/hosts/a", "{mtu: 9000}").with("fail_on", "undoes-commit,undoes-comit")));

            assertThat(refusal).hasMessageContaining("'undoes-comit' is not a code");
            assertThat(refusal.signal).isEqualTo(Fault.MALFORMED.signalAt(kind));
            assertThat(stage.refs()).isEqualTo(before);
        }
    }

    @Test
    void theVariableHasTheCodesOfACommandWithoutTheOption() {
        try (Stage stage = start.copy(UnaryOperator.identity())) {
            List<Object> before = stage.refs();

            stage.storeShell("anna")
                    .with("REVTREE_FAIL_ON", "empty-lsit")
                    .run("set", "/hosts/a", "mtu=9000")
                    .fails(2, "REVTREE_FAIL_ON", "'empty-lsit' is not a code");
            CommandLineRun shell = stage.storeShell("anna").with("REVTREE_FAIL_ON", "undoes-commit,empty-list");
            assertThat(shell.run("set", "/hosts/a", "mtu=9000", "dns=[]").code())
                    .isEqualTo(1);
            assertThat(stage.refs()).isEqualTo(before);

            assertThat(shell.run("set", "/hosts/a", "mtu=9000", "dns=[]", "--fail-on", "")
                            .code())
                    .isZero();
            assertThat(stage.refs()).isNotEqualTo(before);
        }
    }

    @Test
    void aConfirmingReconcilerGetsAdviceOnlyIfItMakesNoCallForTheCommit() throws InterruptedException {
        try (Stage stage = start.copy(UnaryOperator.identity());
                ConfigRoot root = stage.open()) {
            String ofTarget = "/hosts/b/ports/p2 vlan=7";
            UnaryOperator<String> adviceFor = edit -> stage.storeShell("anna")
                    .run(("set " + edit + " --confirm-within=1h --confirm-when-applied=push --dry-run").split(" "))
                    .err();
            try (Reconciler push = Reconciler.builder(root, "push", "/hosts/*/ports/*", Message.class)
                    .start(_ -> {})) {
                assertThat(root.reconcilers()
                                .await(push.name(), "main", Duration.ofMinutes(2))
                                .isComplete())
                        .isTrue();

                assertThat(adviceFor.apply(ofTarget)).contains("push: 1 target").doesNotContain("idle-reconciler");
                assertThat(adviceFor.apply("/hosts/c note=new"))
                        .contains("reaches none of its targets", "[idle-reconciler]");
                stage.administer("pause", "push");
                assertThat(adviceFor.apply(ofTarget)).contains("revtree resume push", "[idle-reconciler]");
                stage.administer("resume", "push");
            }
            assertThat(adviceFor.apply(ofTarget)).contains("no instance is running", "[idle-reconciler]");
        }
    }

    @Test
    void aCallerWithHiddenTargetsIsNotToldThatTheCommitReachesNone() {
        try (Stage stage = start.copy(UnaryOperator.identity())) {
            stage.reconcile("push", "/hosts/*/ports/*", "");
            stage.access(caller -> List.of(Grant.writing(caller.name().equals("anna") ? "/hosts/c/**" : "/**")));
            stage.awaitKeeper();
            String[] edit =
                    "set /hosts/c note=new --confirm-within=1h --confirm-when-applied=push --dry-run".split(" ");

            assertThat(stage.serverShell("ben").run(edit).err()).contains("reaches none of its targets");
            assertThat(stage.serverShell("anna").run(edit).err())
                    .contains("no instance is running")
                    .doesNotContain("reaches none");
        }
    }

    /** The server's check runs in the dry run that finds the advice, so the colleague's commit lands right behind that. */
    @ParameterizedTest
    @EnumSource(names = {"SERVER_SHELL", "HTTP", "GRPC"})
    void aCommitBehindTheSearchForAdviceGetsNoHazardPast(Door.Kind kind) {
        AtomicReference<Runnable> colleague = new AtomicReference<>(() -> {});
        UnaryOperator<ConfigRoot.Builder> overtaken = program -> program.check((commit, violations) ->
                CompletableFuture.runAsync(colleague.getAndSet(() -> {}), Thread.ofPlatform()::start)
                        .join());
        try (Stage stage = start.copy(overtaken)) {
            stage.administer("set", "/hosts/c", "dns=[\"ns9\"]");
            Door door = stage.door(kind, "anna");
            colleague.set(() -> stage.administer("rm", "/hosts/c", "--field", "dns"));

            Refusal refusal = catchThrowableOfType(
                    Refusal.class,
                    () -> door.write(assign("/hosts/c", "dns[+]=ns3").with("fail_on", "hides-inherited")));

            assertThat(refusal).isNotNull();
            assertThat(refusal.advice).containsExactly("hides-inherited");
            assertThat(door.get("/hosts/c").getAsJsonObject().keySet()).doesNotContain("dns");
        }
    }

    private static void assertCodes(String step, Collection<String> found, Set<String> expected) {
        assertThat(found).as(step).containsExactlyInAnyOrderElementsOf(expected);
    }

    /** A proposal has a branch, so the refs show it too. */
    private static void assertStopped(String step, AdviceDoor at, String code, ThrowingCallable request) {
        List<Object> before = at.stage().refs();

        Refusal refusal = catchThrowableOfType(Refusal.class, request);

        assertThat(refusal).as("the refusal of %s by %s", step, code).isNotNull();
        assertThat(refusal.signal)
                .as(refusal.getMessage())
                .isEqualTo(Fault.REFUSED.signalAt(at.door().kind()));
        assertThat(refusal.advice).as(refusal.getMessage()).contains(code);
        assertThat(at.stage().refs()).as(step).isEqualTo(before);
    }

    private static String allBut(Set<String> codes) {
        return Stream.of(AdviceCode.values())
                .map(AdviceCode::toString)
                .filter(code -> !codes.contains(code))
                .collect(joining(","));
    }
}
