package io.revtree.service.review;

import io.revtree.ChangeId;
import io.revtree.CommitGuard.Change;
import io.revtree.Region;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalProtos.Login;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The rules by which approvals of one change count. The strictest protection that the change touches sets their number. Immutable. */
final class Approvers {

    private final Permit caller;
    private final Entry entry;
    private final Change change;
    private final @Nullable ChangeId id;
    private final @Nullable Set<String> authors;
    private final List<Permit.Protected> touched;

    /**
     * @param caller a permit of the policy in force
     * @param change the change without the edits of hooks
     * @param id the id of the change; null if it cannot be merged
     * @param authors the authors of the commits that the merge brings; null if they are unknown
     */
    Approvers(Permit caller, Entry entry, Change change, @Nullable ChangeId id, @Nullable Set<String> authors) {
        this.caller = caller;
        this.entry = entry;
        this.change = change;
        this.id = id;
        this.authors = authors;
        this.touched = caller.protections(entry.getInto()).stream()
                .filter(each -> change.firstEffectiveChange(each.region(), Region.NONE) != null)
                .toList();
    }

    /** Returns these rules for the change as it is on another head. */
    Approvers of(Change other) {
        return new Approvers(caller, entry, other, id, authors);
    }

    /** Returns whether somebody has the rights of an approver, whoever has made the change. */
    boolean hasRights(Permit approver) {
        return (change.changesSchema() || change.firstChange(Region.ALL, Region.NONE) != null)
                && lackOfRights(approver) == null;
    }

    /** Returns the reason for which somebody cannot approve the change; null if there is none. */
    @Nullable
    String whyNot(Permit approver) {
        String name = approver.caller().name();
        if (isProposer(approver.caller(), entry)) {
            return name + " has proposed the change, so somebody else must approve it";
        } else if (authors == null) {
            return "commits of the branch were pruned, so their authors are unknown; make the change on a new branch";
        } else if (authors.contains(name)) {
            return name + " is an author of the change, so somebody else must approve it";
        }
        return lackOfRights(approver);
    }

    private @Nullable String lackOfRights(Permit approver) {
        String name = approver.caller().name();
        if (approver.caller().ceiling() == Identity.Ceiling.READ) {
            return name + " has the role read, and approving needs the role write";
        } else if (change.firstChange(Region.ALL, approver.readable()) != null) {
            return name + " may not read all of the change, as an approver must";
        } else if (touched.stream()
                .anyMatch(each -> change.firstEffectiveChange(each.region(), approver.readable()) != null)) {
            return name + " may not read all protected nodes that inherit the change, as an approver must";
        }
        boolean mayApprove = touched.isEmpty()
                ? approver.approvable() != Region.NONE && covers(approver, Region.ALL)
                : touched.stream().allMatch(each -> covers(approver, each.region()));
        return mayApprove ? null : name + " lacks the right to approve the changed paths";
    }

    private boolean covers(Permit approver, Region paths) {
        return change.firstEffectiveChange(paths, approver.approvable()) == null;
    }

    /** Returns the reason for which an approval does not count now; null if it counts. */
    @Nullable
    String whyVoid(Approval approval) {
        if (!ChangeId.parse(approval.getChange()).equals(id)) {
            return "the change is not the one that " + approval.getApprover() + " has approved";
        }
        Permit approver = permitOf(approval);
        return approver == null ? "the login of " + approval.getApprover() + " was removed" : whyNot(approver);
    }

    /** Returns the approvals that count. */
    List<Approval> counting() {
        return entry.getApprovalsList().stream()
                .filter(each -> whyVoid(each) == null)
                .toList();
    }

    /** Returns the number of approvals that the change lacks. */
    int missing() {
        int needed =
                touched.stream().mapToInt(Permit.Protected::approvals).max().orElse(0);
        return Math.max(0, needed - counting().size());
    }

    private @Nullable Permit permitOf(Approval approval) {
        Login login = approval.getLogin();
        Map<String, List<String>> claims = new HashMap<>();
        login.getClaimsMap().forEach((name, values) -> claims.put(name, List.copyOf(values.getValuesList())));
        return caller.of(new Identity(
                approval.getApprover(),
                Identity.Ceiling.valueOf(login.getRole()),
                login.getIssuer().isEmpty() ? null : login.getIssuer(),
                Set.copyOf(login.getGroupsList()),
                claims));
    }

    /** Returns whether a caller has made a proposal, perhaps under an earlier name. */
    static boolean isProposer(Identity caller, Entry entry) {
        return caller.name().equals(entry.getProposer())
                || (!entry.getProposerSubject().isEmpty()
                        && entry.getProposerSubject().equals(subject(caller)));
    }

    /** Returns the text that identifies the user of an issuer under any name; empty for other callers. */
    static String subject(Identity caller) {
        List<String> issuer = caller.claims().getOrDefault("iss", List.of());
        List<String> user = caller.claims().getOrDefault("sub", List.of());
        return issuer.isEmpty() || user.isEmpty() ? "" : issuer.get(0) + " " + user.get(0);
    }

    /** Returns the record of a caller's approval. */
    static Approval approval(Identity approver, ChangeId change) {
        Login.Builder login = Login.newBuilder()
                .setRole(approver.ceiling().name())
                .setIssuer(Objects.requireNonNullElse(approver.issuer(), ""))
                .setSubject(subject(approver))
                .addAllGroups(new TreeSet<>(approver.groups()));
        approver.claims()
                .forEach((name, values) -> login.putClaims(
                        name, Login.Values.newBuilder().addAllValues(values).build()));
        return Approval.newBuilder()
                .setApprover(approver.name())
                .setChange(change.toString())
                .setLogin(login)
                .build();
    }
}
