package io.revtree.server;

import static io.revtree.server.LayeredFleet.COMMIT;
import static io.revtree.server.LayeredFleet.DRY_RUN;
import static io.revtree.server.LayeredFleet.node;
import static io.revtree.server.LayeredFleet.set;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.FieldPath;
import io.revtree.Schema;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.service.Outcome;
import io.revtree.service.Review;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeService;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Protection;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Patch;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.Deadline;
import io.revtree.status.DeadlineStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayerRightsTest {
    private final LayeredFleet fleet;

    LayerRightsTest(@TempDir Path folder) {
        fleet = new LayeredFleet(folder);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private static final Grant HOSTS = Grant.writing("/hosts/*");
    private static final Grant GROUPS = Grant.writing("/groups/*");
    private static final Grant REVEAL = new Grant(List.of(), List.of(), List.of("/**"), List.of(), Grant.ALL_BRANCHES);

    private static Grant approving(String pattern) {
        return new Grant(List.of(), List.of(), List.of(), List.of(pattern), Grant.ALL_BRANCHES);
    }

    private Outcome write(Write write, Grant... rights) {
        return fleet.as("ann", rights).head("main").write(write, COMMIT);
    }

    private void protect() {
        fleet.protections.add(new Protection("main", List.of("/hosts/h1"), 1));
    }

    private Review review(long id) {
        return fleet.admin().proposals().review(id, 0);
    }

    /** Commits a change, and returns each way for a caller to take it back. */
    private List<Consumer<TreeService>> waysBack(String path, String assignment) {
        Folder files = new Folder(
                "files", List.of(path), null, Map.of(path, fleet.root.head().get(path)));
        fleet.commit(path, assignment);
        fleet.root.branch("back", "main").revert("main");
        Consumer<TreeService> apply =
                caller -> caller.head("main").apply(files, new ApplyOptions(false, true, false), COMMIT, count -> {});
        List<Consumer<TreeService>> ways = new ArrayList<>(List.of(apply));
        for (Write write : List.<Write>of(
                new Write.Revert("main"),
                new Write.Restore(path, "main~1", null),
                new Write.Undo(path),
                new Write.Merge("back"),
                new Write.CherryPick("back"))) {
            ways.add(caller -> caller.head("main").write(write, COMMIT));
        }
        return ways;
    }

    @Test
    void gainingALayerNeedsReadAndForItsSecretsReveal() {
        Write join = set("/hosts/h1", "groups[+]=vault");
        assertThatThrownBy(() -> write(join, HOSTS))
                .hasMessageStartingWith(
                        "ann may not let a node inherit from /groups/vault without the right to read it");
        assertThatThrownBy(() -> write(join, HOSTS, GROUPS))
                .hasMessageStartingWith("ann may not let a node inherit the secrets of /groups/vault");
        assertThat(write(join, HOSTS, Grant.reading("/groups/vault"), REVEAL).isCommitted())
                .isTrue();
    }

    @Test
    void noKindOfWriteGainsAHiddenLayer() {
        assertThat(waysBack("/hosts/x", "groups=[]"))
                .allSatisfy(way -> assertThatThrownBy(() -> way.accept(fleet.as("ann", HOSTS)))
                        .hasMessageContaining("may not let a node inherit from /groups/vault"));
        assertThatThrownBy(() -> write(Write.Edits.of(new Edit.Move("/hosts/h1", "/hosts/n")), HOSTS))
                .hasMessageContaining("may not let a node inherit from /groups/core");
        long id = fleet.propose(set("/hosts/h1", "groups[+]=vault"));
        assertThatThrownBy(() -> fleet.as("ann", HOSTS).proposals().land(id, null, 0))
                .hasMessageContaining("may not let a node inherit from /groups/vault");
    }

    @Test
    void uncoveringAHiddenSecretNamesNeitherHeirNorLayer() {
        fleet.commit("/groups/core", "password=cover");
        fleet.commit("/hosts/x", "groups[+]=core");
        Write uncover = Write.Edits.of(new Edit.Put("/groups/core", node("Group", "id: 'core'"), false));
        assertThatThrownBy(() -> write(uncover, Grant.writing("/groups/core")))
                .hasMessageContaining("inherit a secret from a part of the tree")
                .hasMessageNotContaining("/");
    }

    @Test
    void layersAndHeirsAreWrittenWithoutRightsOnEachOther() {
        assertThat(write(set("/groups/vault", "mtu=1"), GROUPS).isCommitted()).isTrue();
        assertThat(write(set("/hosts/x", "mtu=2"), HOSTS).isCommitted()).isTrue();
    }

    @Test
    void replacingAnInheritedSecretNeedsNoReveal() {
        assertThat(write(set("/groups/vault", "password=new"), GROUPS).isCommitted())
                .isTrue();
    }

    @Test
    void noKindOfWriteChangesAProtectedHeirThroughItsLayer() {
        protect();
        assertThat(waysBack("/groups/core", "mtu=9000")).allSatisfy(way -> {
            assertThatThrownBy(() -> way.accept(fleet.admin()))
                    .hasMessageStartingWith("/hosts/h1 inherits this change, and is protected");
            assertThatThrownBy(() -> way.accept(fleet.as("ann", GROUPS)))
                    .hasMessageContaining("is protected")
                    .hasMessageNotContaining("h1");
        });
        fleet.commit("/hosts/h1", "mtu=1");
        assertThat(write(set("/groups/core", "mtu=2"), GROUPS).isCommitted()).isTrue();
    }

    @Test
    void endingTheInheritanceOfAProtectedHeirNeedsAReview() {
        protect();
        Schema stored = fleet.root.head().schema();
        SchemaWrite write = new SchemaWrite(
                SchemaWrite.builder(stored, stored.files(), null)
                        .inherits("estate.Host")
                        .build(),
                null);
        TreeHead head = fleet.admin().head("main");
        assertThatThrownBy(() -> head.changeSchema(write, COMMIT, count -> {}))
                .hasMessageContaining("/hosts/h1 inherits this change");
        Review review = review(requireNonNull(head.changeSchema(write, COMMIT.by(Passage.PROPOSAL), count -> {})
                        .outcome()
                        .proposal())
                .id());
        assertThat(review.approvalsMissing()).isOne();
        assertThat(requireNonNull(review.change().heirs()).count()).isEqualTo(4);
    }

    @Test
    void anApproverReadsTheLayerAndApprovesForTheProtectedHeirs() {
        protect();
        long id = fleet.propose(set("/groups/core", "mtu=9000"));
        assertThatThrownBy(() -> fleet.admin().proposals().land(id, null, 0)).hasMessageContaining("1 more approval");
        assertThat(fleet.as("bob", GROUPS, approving("/**"))
                        .proposals()
                        .review(id, 0)
                        .whyNotApprove())
                .contains("lacks the right");
        assertThat(fleet.as("bob", GROUPS, HOSTS, approving("/groups/*"))
                        .proposals()
                        .review(id, 0)
                        .whyNotApprove())
                .contains("lacks the right");
        fleet.as("bob", Grant.reading("/groups/core", "/hosts/h1"), approving("/hosts/h1"))
                .proposals()
                .approve(id, requireNonNull(review(id).change().changeId()), 0);
        assertThat(fleet.as("ann", GROUPS).proposals().land(id, null, 0).isCommitted())
                .isTrue();
    }

    @Test
    void anApprovalLastsUntilTheEffectiveChangeDiffers() {
        protect();
        long id = fleet.propose(set("/groups/core", "mtu=9000"));
        fleet.as("bob", GROUPS, HOSTS, approving("/**"))
                .proposals()
                .approve(id, requireNonNull(review(id).change().changeId()), 0);
        fleet.commit("/hosts/h1", "note=unrelated", "dns[+]=own");
        assertThat(review(id).approvalsMissing()).isZero();
        fleet.commit("/hosts/h3", "mtu=null");
        assertThat(review(id).approvalsMissing()).isOne();
    }

    @Test
    void theWriterOfALayerDecidesOnItsWaitingCommit() {
        WriteOptions waiting = COMMIT.confirming(new Deadline(Duration.ofHours(1), null));
        String first = requireNonNull(
                        fleet.write(set("/groups/core", "mtu=1"), waiting).commit())
                .id()
                .toString();
        assertThatThrownBy(() -> fleet.as("bob", HOSTS, Grant.reading("/**"))
                        .confirmations()
                        .confirm(first))
                .hasMessageContaining("may not confirm");
        assertThat(fleet.as("ann", GROUPS).confirmations().confirm(first).hasEnded())
                .isTrue();
        fleet.as("ann", GROUPS).head("main").write(set("/groups/core", "mtu=2"), waiting);
        assertThat(fleet.as("ann", GROUPS).confirmations().rollback(null).state())
                .isEqualTo(DeadlineStatus.State.TAKEN_BACK);
    }

    @Test
    void aViolationQuotesNoValueOfAHiddenLayer() {
        fleet.commit("/hosts/x", "uplink=h1");
        fleet.write(set("/groups/vault", "uplink=HIDEOUT"), COMMIT.waiving(true, false));
        Write uncover = Write.Edits.of(new Edit.Put("/hosts/x", node("Host", "id: 'x' groups: 'vault'"), false));
        assertThat(fleet.write(uncover, DRY_RUN).violations()).asString().contains("HIDEOUT");
        assertThat(fleet.as("ann", HOSTS).head("main").write(uncover, DRY_RUN).violations())
                .isNotEmpty()
                .allMatch(each -> each.value() == null)
                .asString()
                .doesNotContain("HIDEOUT");
    }

    private Outcome writeWaiting(Write write, Grant... rights) {
        return fleet.as("ann", rights)
                .head("main")
                .write(write, COMMIT.confirming(new Deadline(Duration.ofHours(1), null)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /hosts/h1     | password=cover | /hosts/h1 | groups[+]=vault
        /groups/core  | password=cover | /hosts/h1 | groups=["vault","core"]
        /hosts/x      | groups=[]      | /hosts/x  | password=
        /groups/vault | password=      | /hosts/h1 | groups[+]=vault
        """)
    void noRollbackUncoversASecret(String firstNode, String first, String secondNode, String second) {
        fleet.commit("/hosts/x", "password=own");
        Grant revealsCore = new Grant(List.of(), List.of(), List.of("/groups/core"), List.of(), Grant.ALL_BRANCHES);
        writeWaiting(setOrClear(firstNode, first), HOSTS, GROUPS, revealsCore);

        assertThatThrownBy(() -> write(setOrClear(secondNode, second), HOSTS, GROUPS, revealsCore))
                .hasMessageContaining("its rollback could uncover");
        fleet.root.confirmations().confirm("main");
        assertThat(write(setOrClear(secondNode, second), HOSTS, GROUPS, revealsCore)
                        .isCommitted())
                .isTrue();
    }

    private static Write setOrClear(String path, String assignment) {
        return assignment.equals("password=")
                ? Write.Edits.of(new Edit.Update(path, new Patch.Value(FieldPath.parse("password"), null)))
                : set(path, assignment);
    }

    @Test
    void aWaitingCommitHoldsUpNoWriteThatCannotUncoverASecret() {
        writeWaiting(set("/hosts/h1", "password=cover"), HOSTS);
        writeWaiting(set("/groups/vault", "password=new", "mtu=2"), GROUPS);

        assertThat(List.of(
                        write(set("/hosts/h1", "mtu=1", "password=other"), HOSTS),
                        write(set("/hosts/h2", "groups=[]"), HOSTS),
                        write(set("/hosts/h1", "groups[+]=vault"), HOSTS, Grant.reading("/**"), REVEAL)))
                .allMatch(Outcome::isCommitted);
    }

    @Test
    void aNodeThatBeginsToInheritAWaitingValueReliesOnItsCommit() {
        fleet.commit("/hosts/x", "groups=[\"core\",\"vault\"]");
        writeWaiting(set("/groups/core", "mtu=1400"), GROUPS);

        assertThat(fleet.commit("/hosts/h1", "note=inherited before").reliesOn())
                .isEmpty();
        assertThat(fleet.commit("/hosts/h3", "mtu=null").reliesOn()).hasSize(1);
        assertThat(fleet.commit("/groups/vault", "mtu=null").reliesOn()).hasSize(1);
        assertThat(fleet.commit("/hosts/h2", "mtu=7").reliesOn()).isEmpty();
        assertThat(fleet.write(new Write.Undo("/hosts/h2"), COMMIT).reliesOn()).hasSize(1);
        assertThat(fleet.write(
                                Write.Edits.of(new Edit.Add("/hosts", node("Host", "id: 'n' groups: 'core'"), true)),
                                COMMIT)
                        .reliesOn())
                .hasSize(1);
    }

    @Test
    void theRemedyOfARefusalDoesNotTellWhetherHiddenNodesReferToAMovedOne() {
        fleet.root.add("/groups", node("Group", "id: 'unused'"));
        List<String> none = List.of();
        Grant proposing =
                new Grant(none, none, none, none, Grant.ALL_BRANCHES, Map.of(), List.of("/groups/*"), none, false);

        for (String group : List.of("/groups/unused", "/groups/core")) {
            assertThatThrownBy(() -> write(
                            Write.Edits.of(new Edit.Move(group, "/groups/moved")),
                            proposing,
                            Grant.writing("/hosts/x")))
                    .as(group)
                    .hasMessageEndingWith("propose the change for a review");
        }
    }
}
