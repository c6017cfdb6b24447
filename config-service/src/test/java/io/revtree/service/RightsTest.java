package io.revtree.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.FieldPath;
import io.revtree.MergeConflictException;
import io.revtree.Region;
import io.revtree.Retention;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.examples.access.Port;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.service.access.Access;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.RequestException.Reason;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.root.RootService;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The rights of a caller for conflicts, violations, messages, deadlines and folders. */
class RightsTest {

    private static final String OWN = "/devices/olt-1";
    private static final String OTHER = "/devices/olt-2";
    private static final WriteOptions COMMIT = new WriteOptions(null, false, null, Choices.NONE, 100, null);
    private static final WriteOptions DRY_RUN = new WriteOptions(null, true, null, Choices.NONE, 100, null);

    private final SmallNetwork network = new SmallNetwork();
    private final ConfigRoot root = network.root;
    private final TreeService team = team(root, Grant.writing(OWN + "/**"));

    @AfterEach
    void close() {
        network.close();
    }

    private static TreeService team(ConfigRoot root, Grant... grants) {
        return new RootService(root, false).as(permit(root, grants));
    }

    private static Permit permit(ConfigRoot root, Grant... grants) {
        AccessPolicy policy = caller -> List.of(grants);
        return new Access(root, () -> policy, caller -> caller)
                .permit(new Identity("team", Identity.Ceiling.WRITE), Audit.NONE);
    }

    private static void setVlans(ConfigBranch branch, int vlan, String... paths) {
        branch.transactVoid(edit -> List.of(paths).forEach(path -> edit.setField(path, "vlan", vlan)));
    }

    private static Write set(String path, String assignment) {
        return Write.Edits.of(new Edit.Update(path, new Patch.Assigned(List.of(assignment))));
    }

    private static void assertRefused(Reason reason, String words, ThrowingCallable request) {
        assertThatThrownBy(request)
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    @Test
    void aRightGuessOfAHiddenValueIsRefusedLikeAWrongOne() {
        Device hidden = network.device("olt-2");

        for (Write write : List.of(
                set(OTHER, "vlan=2"),
                set("/", "name=north"),
                Write.Edits.of(new Edit.Add(
                        "/devices", Device.newBuilder().setId("olt-2").build(), false)),
                Write.Edits.of(new Edit.PutChildren("/devices", List.of(hidden))),
                Write.Edits.of(new Edit.Put(
                        "/", Network.newBuilder().addDevices(hidden).build(), true)))) {
            assertRefused(
                    Reason.FORBIDDEN, "team may not read", () -> team.head(null).write(write, COMMIT));
        }
    }

    @Test
    void theConflictOfAReadableListDoesNotShowTheHiddenNodeThatHasIt() {
        root.branch("side", "main").setField("/notes/0", "text", "theirs");
        root.setField("/notes/0", "text", "ours");
        TreeHead head = team(root, Grant.writing("/notes/*")).head(null);

        assertThat(head.write(new Write.Merge("side"), DRY_RUN).conflicts().toString())
                .contains("notes")
                .doesNotContain("north");
        assertThatThrownBy(() -> head.write(new Write.Merge("side"), COMMIT))
                .isInstanceOfSatisfying(
                        MergeConflictException.class,
                        e -> assertThat(e.conflicts().toString()).doesNotContain("north"));
    }

    @Test
    void aProposalDoesNotShowTheHiddenNodeThatHasAConflictingList() {
        root.branch("side", "main").setField("/notes/0", "text", "theirs");
        root.setField("/notes/0", "text", "ours");
        Proposals proposals = team(root, Grant.writing("/notes/*")).proposals();
        long id = proposals.propose("side", null, "reword", null).id();

        assertThat(proposals.review(id, 100).change().conflicts().toString())
                .contains("notes")
                .doesNotContain("north");
        assertThatThrownBy(() -> proposals.land(id, null, 100))
                .isInstanceOfSatisfying(
                        MergeConflictException.class,
                        e -> assertThat(e.conflicts().toString()).doesNotContain("north"));
    }

    @Test
    void aHiddenConflictRefusesWithoutItsPlaceWhateverSideIsChosen() {
        setVlans(root.branch("side", "main"), 7, OWN, OTHER);
        setVlans(root, 8, OTHER);
        WriteOptions ours = new WriteOptions(null, false, null, Choices.of(List.of("ours"), null), 100, null);

        for (WriteOptions options : List.of(COMMIT, DRY_RUN, ours)) {
            assertRefused(
                    Reason.HIDDEN_CONFLICT,
                    "may not read",
                    () -> team.head(null).write(new Write.Merge("side"), options));
        }
    }

    @Test
    void aViolationWithHiddenDataRefusesWithoutNamingIt() {
        Schema ruled = Schema.builder(Network.getDefaultInstance())
                .unique("access.Device.vlan")
                .refersTo("access.Device.parent_id", "/devices")
                .build();
        try (ConfigRoot program = ConfigRoot.builder(network.store, ruled).load()) {
            program.upgradeSchema("rules");
            program.setField(OTHER, "parent_id", "olt-1");
            TreeService own = team(program, Grant.writing(OWN + "/**"));

            assertThatThrownBy(() -> own.head(null).write(set(OWN, "vlan=2"), COMMIT))
                    .isInstanceOf(RuleViolationException.class)
                    .hasMessageContaining(OWN + " vlan")
                    .hasMessageNotContaining("olt-2");
            assertThat(own.head(null)
                            .write(Write.Edits.of(new Edit.Remove(OWN)), DRY_RUN)
                            .violations())
                    .map(Violation::path)
                    .containsExactly("/");

            setVlans(program.with(CommitOptions.standard().ignoreRules()), 2, OWN);
            List<Violation> listed = new ArrayList<>();
            own.at(null).checkRules(listed::add);
            assertThat(listed).isEmpty();
        }
    }

    @Test
    void aPartOfACommitDoesNotQuoteItsMessageForThoseWhoReadOnlyThatPart() {
        ConfigBranch secretly = root.with(CommitOptions.standard().message("secret plan"));
        TreeService admin = new RootService(root, false)
                .as(new Access(root, () -> caller -> List.of(), caller -> caller)
                        .permit(new Identity("admin", Identity.Ceiling.ADMIN), Audit.NONE));
        Function<Write, String> message = write -> {
            admin.head(null).write(write, COMMIT);
            return team.head(null).commit().message();
        };

        setVlans(secretly, 7, OWN, OTHER);
        assertThat(message.apply(new Write.Undo(OWN))).startsWith("undo ").doesNotContain("secret");
        setVlans(secretly, 8, OWN, OTHER);
        assertThat(message.apply(new Write.Undo(OWN, FieldPath.parse("vlan"))))
                .startsWith("undo vlan of ")
                .doesNotContain("secret");
        setVlans(secretly, 9, OWN, OTHER);
        admin.head(null).write(new Write.Undo(OTHER), COMMIT);
        assertThat(message.apply(new Write.Undo("/"))).startsWith("undo ").doesNotContain("secret");
        setVlans(root.branch("side", "main").with(CommitOptions.standard().message("secret plan")), 10, OWN, OTHER);
        setVlans(root, 10, OTHER);
        assertThat(message.apply(new Write.CherryPick("side"))).isEqualTo("cherry-pick side");

        setVlans(root.with(CommitOptions.standard().message("open plan")), 11, OWN);
        assertThat(message.apply(new Write.Undo(OWN))).contains(": open plan");
        assertThat(message.apply(new Write.CherryPick("main~1"))).isEqualTo("open plan");
        assertThat(message.apply(new Write.Undo(OWN, FieldPath.parse("vlan")))).contains(": open plan");
    }

    @Test
    void aRevertOfSeveralCommitsNeedsTheRightsForAllAndShowsNoHiddenConflict() {
        setVlans(root, 7, OTHER);
        setVlans(root, 8, OWN);
        assertThatThrownBy(() -> team.head(null).write(new Write.Revert(List.of("main", "main~1")), COMMIT))
                .matches(RequestException::isForbidden);

        setVlans(root, 9, OTHER);
        assertRefused(
                Reason.HIDDEN_CONFLICT,
                "may not read",
                () -> team.head(null).write(new Write.Revert(List.of("main~1", "main~2")), DRY_RUN));
        assertThat(network.device("olt-1").getVlan()).isEqualTo(8);
    }

    @Test
    void aCherryPickAndAnUndoCopyNoHiddenMessage() {
        setVlans(root.branch("side", "main").with(CommitOptions.standard().message("secret plan")), 7, OWN, OTHER);
        setVlans(root, 7, OTHER);
        team.head(null).write(new Write.CherryPick("side"), COMMIT);
        assertThat(root.head().commit().message()).isEqualTo("cherry-pick side");

        setVlans(root.with(CommitOptions.standard().message("secret plan")), 8, OWN, OTHER);
        team.head(null).write(new Write.Undo("/"), COMMIT);

        assertThat(root.head().commit().message()).startsWith("undo ").doesNotContain("secret");
        assertThat(List.of(
                        network.device("olt-1").getVlan(),
                        network.device("olt-2").getVlan()))
                .containsExactly(7, 8);
    }

    @Test
    void theFirstChildrenBelowAHiddenNodeComeByAReplacement() {
        TreeService ports = team(root, Grant.writing(OWN + "/ports/**"));
        Port port = Port.newBuilder().setPortNo(1).build();

        ports.head(null).write(Write.Edits.of(new Edit.PutChildren(OWN + "/ports", List.of())), COMMIT);
        assertThat(ports.at(null).exists(OWN)).isFalse();
        ports.head(null).write(Write.Edits.of(new Edit.PutChildren(OWN + "/ports", List.of(port))), COMMIT);

        assertThat(root.list(OWN + "/ports")).containsExactly(port);
        assertThat(network.device("olt-1").getVlan()).isEqualTo(1);
    }

    @Test
    void onlyAdminsMoveTagsAndReplaceTheServedBranch() {
        team.setRef(RefKind.TAG, "v1", null, RefCondition.NONE);
        team.setRef(RefKind.BRANCH, "draft", null, RefCondition.NONE);

        assertRefused(Reason.FORBIDDEN, "move a tag", () -> team.setRef(RefKind.TAG, "v1", null, RefCondition.NONE));
        assertRefused(Reason.FORBIDDEN, "delete a tag", () -> team.deleteRef(RefKind.TAG, "v1", RefCondition.NONE));
        assertRefused(
                Reason.FORBIDDEN, "name of a branch", () -> team.setRef(RefKind.TAG, "draft", null, RefCondition.NONE));
        assertRefused(
                Reason.FORBIDDEN, "name of a tag", () -> team.setRef(RefKind.BRANCH, "v1", null, RefCondition.NONE));
        assertRefused(Reason.FORBIDDEN, "only admins", () -> team.deleteRef(RefKind.BRANCH, "main", RefCondition.NONE));
    }

    @Test
    void theBranchOfAProposalOffersTheRightsOfItsTarget() {
        Grant onMain = new Grant(List.of(), List.of(OWN + "/**"), List.of(), List.of(), List.of("main"));
        team(root, onMain).head(null).write(set(OWN, "vlan=7"), COMMIT.by(Passage.PROPOSAL));

        assertThat(permit(root, onMain).allowed("proposals/1", OWN).write()).isEqualTo(Region.Extent.ALL);
        assertThat(permit(root, onMain).allowed("proposals/2", OWN).write()).isEqualTo(Region.Extent.NONE);
    }

    private String waiting(String message, int vlan, String... paths) {
        setVlans(root.with(CommitOptions.standard().message(message).confirmWithin(Duration.ofHours(1))), vlan, paths);
        return root.head().commit().id().toString();
    }

    @Test
    void aDecisionOnAWaitingCommitNeedsTheRightToWriteAllOfIt() {
        String hidden = waiting("hidden", 5, OTHER);
        String both = waiting("both", 6, OWN, OTHER);
        String own = waiting("own", 7, OWN);
        Confirmations confirmations = team.confirmations();

        assertThat(confirmations.unconfirmed()).map(DeadlineStatus::subject).containsExactly("", "own");
        assertThatThrownBy(() -> confirmations.confirm(hidden))
                .hasMessageContaining("does not wait")
                .hasMessageNotContainingAny("hidden", "both");
        assertRefused(Reason.FORBIDDEN, "write everything that it changed", () -> confirmations.confirm(both));
        assertRefused(Reason.FORBIDDEN, "extend", () -> confirmations.extend(both, Duration.ofMinutes(1)));
        assertRefused(Reason.FORBIDDEN, "roll back", () -> confirmations.rollback(both));
        assertThat(confirmations.rollback(own).state()).isEqualTo(DeadlineStatus.State.TAKEN_BACK);
    }

    private Folder folder(String name, String pattern) {
        return new Folder(name, List.of(pattern), root.head().commit().id(), Map.of(OWN, root.getDeep(OWN)));
    }

    private static Outcome apply(TreeService caller, Folder folder, WriteOptions options) {
        return caller.head(null)
                .apply(folder, ApplyOptions.STANDARD, options, done -> {})
                .outcome();
    }

    private static Outcome plan(TreeService caller, Folder folder) {
        return caller.head(null)
                .plan(folder, ApplyOptions.STANDARD, DRY_RUN, done -> {})
                .outcome();
    }

    @Test
    void aFolderNeedsRightsOnAllThatItAndItsBaseCover() {
        TreeService reader = team(root, Grant.reading("/devices/**"), Grant.writing(OWN + "/**"));
        apply(network.service, folder("shared", "/devices/*"), COMMIT);

        Folder wide = folder("mine", "/devices/*");
        assertRefused(Reason.FORBIDDEN, "may not read everything", () -> plan(team, wide));
        assertThat(plan(reader, wide).kind()).isEqualTo(Outcome.Kind.PREVIEWED);
        for (WriteOptions options : List.of(DRY_RUN, COMMIT)) {
            assertRefused(Reason.FORBIDDEN, "may not write everything", () -> apply(reader, wide, options));
            assertRefused(Reason.FORBIDDEN, "another name", () -> apply(team, folder("shared", OWN), options));
        }
        assertRefused(
                Reason.FORBIDDEN, "another name", () -> team.keepExport("shared", "main", List.of(OWN), List.of()));
        assertThat(team.keepExport("mine", "main", List.of(OWN), List.of())).isTrue();
        assertThat(apply(team, folder("mine", OWN), COMMIT).kind()).isEqualTo(Outcome.Kind.UNCHANGED);
    }

    @Test
    void anExportReservesTheNameOfItsFolderForThoseWhoMayWriteItsNodes() {
        TreeService others = team(root, Grant.writing(OTHER + "/**"));
        assertThat(others.keepExport("theirs", "main", List.of(OTHER), List.of()))
                .isTrue();
        root.prune(Retention.lastCommits(1));

        assertRefused(
                Reason.FORBIDDEN, "another name", () -> team.keepExport("theirs", "main", List.of(OWN), List.of()));
        assertRefused(Reason.FORBIDDEN, "another name", () -> apply(team, folder("theirs", OWN), COMMIT));
        assertRefused(
                Reason.FORBIDDEN,
                "may not write everything",
                () -> team.keepExport("new", "main", List.of(OTHER), List.of()));
        assertThat(others.keepExport("theirs", "main", List.of(OTHER), List.of()))
                .isTrue();

        root.folders().forget("theirs");
        assertThat(team.keepExport("theirs", "main", List.of(OWN), List.of())).isTrue();
    }
}
