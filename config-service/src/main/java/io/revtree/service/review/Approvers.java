package io.revtree.service.review;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.ChangedPlace;
import io.revtree.internal.bridge.CommitGuard.Change;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalProtos.Login;
import io.revtree.proposal.ProposalRecords;
import io.revtree.service.Review;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Permit;
import io.revtree.service.access.Who;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules by which approvals of one change are valid. An {@link ApprovalTally} adds them up. Not thread-safe. */
final class Approvers {

    private final Permit caller;
    private final Entry entry;
    private final Change change;
    private final @Nullable ChangeId id;
    private final @Nullable Set<String> authors;
    private final List<Permit.Protected> touched;

    // Each of these walks the change, and a review needs it several times.
    private final Map<Approval, Optional<String>> verdicts = new HashMap<>();
    private @Nullable Collection<ChangedPlace> judged;
    private @Nullable ApprovalTally tally;
    private @Nullable List<Review.WaitingPaths> waiting;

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

    /**
     * Returns whether somebody has the rights of an approver. An author has them only if it reads the whole change, or a stranger could gain
     * them by committing one of its own nodes to the branch.
     */
    boolean hasRights(Permit approver) {
        return (change.changesSchema() || change.firstChange(Region.ALL, Region.NONE) != null)
                && (lackOfRights(approver) == null || lacksOnlyLayers(approver))
                && (authors == null || !authors.contains(approver.caller().name()) || readsChange(approver));
    }

    /** Returns whether somebody may read all nodes that the change edits. */
    boolean readsChange(Permit reader) {
        return change.firstChange(Region.ALL, reader.readable()) == null;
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
        }
        // The answer for the reader of a part depends on that part alone, and not on whether a hidden one is protected.
        boolean readsChange = readsChange(approver);
        Collection<ChangedPlace> places = readsChange || !touched.isEmpty() ? judged() : List.of();
        Region own = approver.approvable();
        if (own != Region.NONE
                && (places.isEmpty() ? readsChange : places.stream().anyMatch(place -> counts(approver, place)))) {
            return null;
        } else if (lacksOnlyLayers(approver)) {
            return name + " may not read all layers of the changed nodes, which an approver must be able to do";
        }
        return readsChange
                ? name + " lacks the right to approve the changed paths"
                : name + " may read only a part of the change, and may approve no protected path in it";
    }

    /** Returns whether the change edits a node that somebody may read and approve, whatever its layers are. That suffices to reject it. */
    private boolean lacksOnlyLayers(Permit approver) {
        return (!touched.isEmpty() || readsChange(approver))
                && judged().stream()
                        .anyMatch(place ->
                                place.isOwn() && place.isIn(approver.approvable()) && place.isIn(approver.readable()));
    }

    /** Returns whether an approval counts at a place. A team approves its own nodes and heirs, without seeing the others. */
    static boolean counts(Permit approver, ChangedPlace place) {
        return place.isIn(approver.approvable()) && place.isReadableIn(approver.readable());
    }

    /** Returns the places that approvals are for: the protected ones, or all if none is protected. */
    private Collection<ChangedPlace> judged() {
        if (judged == null) {
            judged = Bridge.CORE.places(
                    change,
                    touched.stream()
                            .map(Permit.Protected::region)
                            .reduce(Region::union)
                            .orElse(Region.ALL));
        }
        return judged;
    }

    /** Returns the reason for which an approval does not count now; null if it counts. */
    @Nullable
    String whyVoid(Approval approval) {
        return verdicts.computeIfAbsent(approval, each -> Optional.ofNullable(judge(each)))
                .orElse(null);
    }

    private @Nullable String judge(Approval approval) {
        if (!ChangeId.parse(ProposalRecords.changeOf(approval)).equals(id)) {
            return "the change was altered after " + approval.getApprover()
                    + " approved it, by a commit to the proposal or to a node that it reaches";
        } else if (!approval.getInputs().isEmpty() && !hasSameInputs(approval)) {
            return "the values that " + approval.getApprover() + " tested it with have changed; repeat the check";
        }
        Permit approver = permitOf(approval);
        String series = approval.getLogin().getTokenSeries();
        if (approver == null) {
            return "the login of " + approval.getApprover() + " was removed";
        } else if (!series.isEmpty() && !approver.hasTokenOf(series)) {
            return "the token that " + approval.getApprover() + " approved with was revoked";
        }
        return whyNot(approver);
    }

    private boolean hasSameInputs(Approval approval) {
        try {
            return approval.getInputs().equals(Bridge.CORE.inputsDigest(change, approval.getReadsList()));
        } catch (NodeNotFoundException | InvalidPathException e) { // a later schema has changed the field
            return false;
        }
    }

    /** Returns the approvals that count. */
    List<Approval> counting() {
        return entry.getApprovalsList().stream()
                .filter(each -> whyVoid(each) == null)
                .toList();
    }

    /** Returns the greatest number of approvals that one path lacks. */
    int missing() {
        return tally().missing();
    }

    /**
     * Returns the paths that lack approvals, as the caller may know them.
     *
     * @param shown the commits as the caller sees them; the author of a hidden one is hidden too
     */
    List<Review.WaitingPaths> waiting(ProposalDiff diff, Stream<Commit> shown) {
        if (waiting == null) {
            boolean readsChange = readsChange(caller);
            Set<String> known = new HashSet<>(
                    readsChange && authors != null
                            ? authors
                            : shown.map(Commit::author).toList());
            known.add(entry.getProposer());
            // A migration converts the nodes of a team without showing the proposal to it.
            Predicate<Permit> findsProposal =
                    other -> !change.changesSchema() || new ProposalView(other, entry, diff).isVisible();
            waiting = tally().waiting(readsChange, who -> known.contains(who.author()), findsProposal);
        }
        return waiting;
    }

    private ApprovalTally tally() {
        if (tally == null) {
            tally = new ApprovalTally(
                    caller,
                    change,
                    touched,
                    counting().stream()
                            .map(this::permitOf)
                            .filter(Objects::nonNull)
                            .toList());
        }
        return tally;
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
        return is(caller, entry.getProposer(), entry.getProposerSubject());
    }

    /** Returns whether a caller has given an approval, perhaps under an earlier name. */
    static boolean hasGiven(Identity caller, Approval approval) {
        return is(caller, approval.getApprover(), approval.getLogin().getSubject());
    }

    private static boolean is(Identity caller, String name, String subject) {
        return caller.name().equals(name) || (!subject.isEmpty() && subject.equals(subject(caller)));
    }

    /** Returns the text that identifies the user of an issuer under any name; empty for other callers. */
    static String subject(Identity caller) {
        List<String> issuer = caller.claims().getOrDefault("iss", List.of());
        List<String> user = caller.claims().getOrDefault("sub", List.of());
        return issuer.isEmpty() || user.isEmpty() ? "" : issuer.get(0) + " " + user.get(0);
    }

    /** Returns whether an approver is a token that a protection requires. */
    static boolean isCheck(Permit approver) {
        return approver.caller().issuer() == null
                && approver.required().contains(new Who.Token(approver.caller().name()));
    }

    /** Returns the record of the caller's approval. */
    Approval approval(ChangeId approved, List<String> reads) {
        Identity approver = caller.caller();
        Login.Builder login = Login.newBuilder()
                .setRole(approver.ceiling().name())
                .setIssuer(Objects.requireNonNullElse(approver.issuer(), ""))
                .setSubject(subject(approver))
                .setTokenSeries(caller.tokenSeries())
                .addAllGroups(new TreeSet<>(approver.groups()));
        approver.claims()
                .forEach((name, values) -> login.putClaims(
                        name, Login.Values.newBuilder().addAllValues(values).build()));
        return Approval.newBuilder()
                .setChange(approved.toString())
                .setApprover(approver.name())
                .setInputs(isCheck(caller) || !reads.isEmpty() ? Bridge.CORE.inputsDigest(change, reads) : "")
                .addAllReads(reads)
                .setLogin(login)
                .build();
    }
}
