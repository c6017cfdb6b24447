package io.revtree.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.RuleViolationException;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderStatus;
import io.revtree.folder.PreparedApply;
import io.revtree.it.release.program.Cable;
import io.revtree.it.release.program.Device;
import io.revtree.it.release.program.Profile;
import io.revtree.it.release.program.Vlan;
import io.revtree.it.stand.Eventually;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Finishes the work that a release left in the side branches of its saved tree, and checks each result. */
final class SavedWork {

    private final ConfigRoot root;

    SavedWork(ConfigRoot root) {
        this.root = root;
    }

    void assertRulesHold() {
        Map.<String, Object>of("vlan", 5_000, "profile", "none", "address", "192.0.2.1")
                .forEach((field, value) -> assertThatThrownBy(
                                () -> root.setField("/devices/d6", field, value), "a wrong %s", field)
                        .isInstanceOf(RuleViolationException.class));
    }

    /** Runs the reconciler until only its failed target is due, and returns the calls. */
    List<String> reconcile() {
        List<String> calls = new CopyOnWriteArrayList<>();
        try (Reconciler push = Reconciler.builder(root, "push", "/devices/*", Device.class)
                .collectGarbage(false)
                .start(target -> calls.add(target.path() + ": " + describe(target.applied()) + " -> "
                        + describe(target.isRemoved() ? null : target.wanted())
                        + (target.isCertain() ? "" : ", uncertain")))) {
            Eventually.holds(
                    "the due targets are applied",
                    () -> push.isActive()
                            && root.reconcilers().targets("push", TargetQuery.PENDING).stream()
                                    .allMatch(target -> target.state() == TargetStatus.State.FAILED));
        }
        return calls;
    }

    private static String describe(@Nullable Device device) {
        return device == null ? "absent" : (device.getVlan() + " " + device.getPassword()).strip();
    }

    void rollBackTheCommit() {
        assertThat(root.confirmations().rollback(waiting("a waiting commit")).state())
                .isEqualTo(DeadlineStatus.State.TAKEN_BACK);
        assertThat(root.refresh().get("/devices/d2", Device.class).getVlan()).isEqualTo(2);
    }

    void confirmTheMerge() {
        assertThat(root.confirmations().confirm(waiting("a waiting merge")).state())
                .isEqualTo(DeadlineStatus.State.CONFIRMED);
        assertThat(root.refresh().commit().parents())
                .hasSize(2)
                .endsWith(root.at("rollout").commit().id());
    }

    private String waiting(String subject) {
        return root.confirmations().unconfirmed().stream()
                .filter(status -> status.subject().equals(subject))
                .findFirst()
                .orElseThrow()
                .commit()
                .toString();
    }

    /** Only the saved base tells an edit of a file from a hotfix in the tree. */
    void applyTheFolders() {
        Map<String, Message> profiles = new TreeMap<>();
        Map.of("gold", 9_100, "silver", 1_600, "bronze", 1_400)
                .forEach((name, mtu) -> profiles.put(
                        "/profiles/" + name,
                        Profile.newBuilder().setName(name).setMtu(mtu).build()));
        assertThat(apply(new Folder("profiles", List.of("/profiles/*"), null, profiles)))
                .isEqualTo("APPLIED: changes [/profiles/gold], drift [/profiles/bronze]");

        Commit exported = root.folders().list().stream()
                .map(FolderStatus::exported)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        assertThat(apply(vlanFolder("exported", exported.id(), 56, "vlan 8")))
                .isEqualTo("EXPORTED: changes [], drift [/vlans/56]");
        assertThat(apply(vlanFolder("interrupted", null, 64, "edited")))
                .isEqualTo("APPLIED: changes [/vlans/64], drift []");
    }

    private static Folder vlanFolder(String name, @Nullable CommitId exported, int number, String purpose) {
        String path = "/vlans/" + number;
        return new Folder(
                name,
                List.of(path),
                exported,
                Map.of(
                        path,
                        Vlan.newBuilder().setNumber(number).setPurpose(purpose).build()));
    }

    private String apply(Folder folder) {
        PreparedApply apply = root.prepareApply(
                folder, ApplyOptions.STANDARD, conflict -> fail("a conflict at " + conflict.path()), done -> {});
        List<ConfigChange> changes = root.diff(apply.submit()).changes();
        return apply.report().base() + ": changes "
                + changes.stream().map(ConfigChange::path).toList() + ", drift "
                + apply.report().drift().stream().map(ConfigChange::path).toList();
    }

    /** The saved proposals have a withdrawn approval, a shared comment, and advice that only the proposer's request could give. */
    void assertTheReviewsAreWhole(ServedRelease server) throws IOException, InterruptedException {
        try (Client client = server.client("http")) {
            JsonObject review =
                    client.send(ScriptLine.parse("GET /v1/proposals/3", server)).getAsJsonObject("body");
            assertThat(review.get("approvals").toString()).contains("gil").doesNotContain("Ida");
            assertThat(review.getAsJsonArray("comments"))
                    .extracting(
                            comment -> comment.getAsJsonObject().get("shared").getAsBoolean())
                    .containsExactly(false, true);
            JsonObject advised =
                    client.send(ScriptLine.parse("GET /v1/proposals/6", server)).getAsJsonObject("body");
            assertThat(advised.getAsJsonObject("change").getAsJsonArray("advice"))
                    .extracting(advice -> advice.getAsJsonObject().get("code").getAsString())
                    .contains("empties-node");
        }
    }

    /** The path is protected, so the approval and the groups of its approver must come from the saved record. */
    void landTheProposal(ServedRelease server) throws IOException, InterruptedException {
        try (Client client = server.client("http")) {
            JsonObject landed = client.send(ScriptLine.parse("POST /v1/proposals/3/land", server));
            assertThat(landed.get("status").getAsInt()).as("%s", landed).isEqualTo(200);
            assertThat(root.refresh().commit().message())
                    .contains("Approved-by: corp:gil")
                    .doesNotContain("Ida");
            assertThat(root.get("/cables/r1,2", Cable.class).getMetres()).isEqualTo(3);
            assertThat(root.findBranch("proposals/3")).isNull();
            JsonObject all = client.send(ScriptLine.parse("GET /v1/proposals?all=true", server))
                    .getAsJsonObject("body");
            assertThat(all.getAsJsonArray("proposals"))
                    .extracting(
                            proposal -> proposal.getAsJsonObject().get("state").getAsString())
                    .endsWith("open", "landed", "rejected", "landed");
        }
    }

    /** Each of the two saved approvals covers one of the changed paths, and one of them is that of a required approver. */
    void landTheSharedProposal(ServedRelease server) throws IOException, InterruptedException {
        try (Client client = server.client("http")) {
            JsonObject landed = client.send(ScriptLine.parse("POST /v1/proposals/5/land", server));
            assertThat(landed.get("status").getAsInt()).as("%s", landed).isEqualTo(200);
            assertThat(root.refresh().commit().message()).contains("Approved-by: corp:gil", "Approved-by: checker");
            JsonObject review =
                    client.send(ScriptLine.parse("GET /v1/proposals/5", server)).getAsJsonObject("body");
            assertThat(review.getAsJsonArray("comments"))
                    .extracting(comment -> comment.getAsJsonObject().get("text").getAsString())
                    .containsExactly("Tested.\nNo faults in Jyväskylä.");
        }
    }
}
