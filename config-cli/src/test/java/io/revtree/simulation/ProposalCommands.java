package io.revtree.simulation;

import static io.revtree.simulation.Installation.MAIN;

import io.revtree.ChangeId;
import io.revtree.FieldPath;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Proposals;
import io.revtree.service.Review;
import io.revtree.service.TreeService;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The commands that propose, review and land changes. */
final class ProposalCommands {
    private final Installation product;
    private final ServedHistory history;
    private final CheckedCalls calls;
    private final TreeCommands tree;

    /** The open proposals by the number of the step that made them. */
    private final Map<Integer, Proposal> open = new TreeMap<>();

    /** The changes that the approvers of each proposal have seen. */
    private final Map<Long, List<Outcome>> approved = new HashMap<>();

    private final Map<Long, List<String>> comments = new TreeMap<>();

    /** The proposal for both teams' profiles, and the change that each of its approvers has seen. */
    private @Nullable Proposal shared;

    private final Map<String, ChangeId> sharedApprovals = new HashMap<>();

    ProposalCommands(Installation product, ServedHistory history, CheckedCalls calls, TreeCommands tree) {
        this.product = product;
        this.history = history;
        this.calls = calls;
        this.tree = tree;
    }

    void propose(Step step) {
        User user = step.user();
        String flags = CheckedCalls.flags(MAIN, step.deadline());
        Proposal proposal;
        if (proposesBranch(step)) {
            calls.log(step, user, "revtree propose " + step.team().branch() + flags);
            proposal = calls.ask(
                    user, service -> service.proposals().propose(step.team().branch(), MAIN, "work", step.deadline()));
        } else {
            Cell cell = step.chance("protected", 50) ? new Cell(User.PROTECTED, "mtu") : step.cell(product.plain(MAIN));
            String value = step.value(cell.field());
            calls.log(step, user, "revtree set " + cell + "=" + value + " --propose" + flags);
            WriteOptions options =
                    CheckedCalls.options(false).by(Passage.PROPOSAL).confirming(step.deadline());
            proposal = calls.ask(
                            user, service -> service.head(MAIN).write(TreeCommands.assignment(cell, value), options))
                    .proposal();
        }
        if (proposal != null) {
            open.put(step.number(), proposal);
            comment(proposal.id());
        }
    }

    private static boolean proposesBranch(Step step) {
        return step.chance("of a branch", 40);
    }

    /** Returns whether a step proposes a branch that has changed no value. */
    boolean proposesNoValue(Step step) {
        return proposesBranch(step)
                && tree.merging(step.team().branch(), MAIN).required().isEmpty();
    }

    void amend(Step step) {
        Proposal proposal = choose(step);
        boolean isListed = calls.ask(step.user(), service -> service.proposals().list(false)).stream()
                .anyMatch(each -> each.id() == proposal.id());
        tree.set(step, proposal.branch());
        Promise.TEAMS_ARE_APART.check(
                isListed || proposal.branch().equals(step.user().branch()),
                step.user(),
                "changed the hidden proposal",
                proposal.id());
        comment(proposal.id());
    }

    void approve(Step step) {
        long id = choose(step).id();
        User user = step.choose("approver", List.of(User.values()));
        calls.log(step, user, "revtree approve " + id);
        Outcome shown = review(user, id);
        ChangeId change = shown.changeId();
        if (change == null) {
            throw new Step.Inapplicable();
        }
        calls.ask(user, service -> service.proposals().approve(id, change, CheckedCalls.CHANGES_MAX));
        approved.computeIfAbsent(id, none -> new ArrayList<>()).add(shown);
    }

    void land(Step step) {
        Proposal proposal = choose(step);
        long id = proposal.id();
        calls.log(step, step.user(), "revtree land " + id);
        Outcome now = review(step.user(), id);
        Optional<Outcome> seen = approved.getOrDefault(id, List.of()).stream()
                .filter(each -> Objects.equals(each.changeId(), now.changeId()))
                .findFirst();
        Values before = history.protectedValues.of(product.plain(MAIN));
        calls.commit(
                step,
                MAIN,
                tree.merging(proposal.branch(), MAIN),
                seen.orElse(now),
                service -> service.proposals().land(id, null, CheckedCalls.CHANGES_MAX));
        Map<Cell, String> changed = before.changesTo(history.protectedValues.of(product.plain(MAIN)));
        Promise.REVIEW_IS_NOT_PASSED.check(seen.isPresent() || changed.isEmpty(), "nobody has approved", changed);
        open.values().removeIf(each -> each.id() == id);
    }

    /**
     * Edits the protected device or one of its layers, and takes the edit through a review if it needs one. There are few values, so that
     * equal ones hide each other.
     */
    void editProtectedHeir(Step step) {
        Cell cell = step.chance("profile", 20)
                ? new Cell(User.PROTECTED_DEVICE, "prof")
                : new Cell(
                        step.choose(
                                "node", List.of(User.PROTECTED_DEVICE, User.A.site(), "/profs/edge", User.PROTECTED)),
                        "dns");
        String value = cell.field().equals("prof") ? step.value("prof") : step.choose("dns", List.of("", "x", "y"));
        Write edit = value.isEmpty()
                ? Write.Edits.of(new Edit.Update(cell.path(), new Patch.Value(FieldPath.parse(cell.field()), null)))
                : TreeCommands.assignment(cell, value);
        Intent intent = Intent.exactly(Map.of(cell, value));
        String command = value.isEmpty() ? "rm " + cell.path() + " --field dns" : "set " + cell + "=" + value;
        if (step.user() == User.ADMIN && step.chance("override", 10)) {
            calls.write(
                    step,
                    MAIN,
                    command + " --override",
                    intent,
                    (head, options) -> head.write(edit, options.by(Passage.OVERRIDE)));
            return;
        }
        try {
            calls.write(step, MAIN, command, intent, edit);
        } catch (RequestException e) {
            if (e.reason() != RequestException.Reason.PROTECTED) {
                throw e;
            }
            landReviewed(step, edit, intent);
        }
    }

    private void landReviewed(Step step, Write edit, Intent intent) {
        User approver = step.user() == User.ADMIN ? User.A : User.ADMIN;
        calls.log(step, step.user(), "# is protected, so it is proposed, approved by " + approver + " and landed");
        WriteOptions options = CheckedCalls.options(false).by(Passage.PROPOSAL).confirming(step.deadline());
        long id = Objects.requireNonNull(
                        calls.ask(step.user(), service -> service.head(MAIN).write(edit, options))
                                .proposal())
                .id();
        Outcome shown = review(approver, id);
        calls.ask(approver, service -> service.proposals().approve(id, Objects.requireNonNull(shown.changeId()), 0));
        calls.commit(
                step, MAIN, intent, shown, service -> service.proposals().land(id, null, CheckedCalls.CHANGES_MAX));
    }

    /** A refusal changes no field, since the second run omits the step. A proposal that is stuck is given up by chance. */
    void reviewTogether(Step step) {
        Proposal proposal = shared == null || step.chance("anew", 15) ? proposeShared(step) : shared;
        long id = proposal.id();
        Outcome shown = review(User.ADMIN, id);
        ChangeId change = shown.changeId();
        if (change == null) {
            calls.log(step, User.ADMIN, "revtree land " + id);
            product.as(User.ADMIN).proposals().land(id, null, 0); // names the obstacle
            throw new AssertionError("proposal " + id + " has landed without a change");
        }
        List<String> waiting = new ArrayList<>(List.of("a", "b", User.CHECK));
        waiting.removeIf(name -> change.equals(sharedApprovals.get(name)));
        Proposal.Status status =
                product.as(User.ADMIN).proposals().review(id, 0).proposal().status();
        Promise.LANDS_AS_SHOWN.check(
                status != (waiting.isEmpty() ? Proposal.Status.NEEDS_APPROVAL : Proposal.Status.READY),
                "it is " + status + " without",
                waiting);
        if (waiting.isEmpty()) {
            calls.log(step, step.user(), "revtree land " + id);
            calls.commit(
                    step,
                    MAIN,
                    tree.merging(proposal.branch(), MAIN),
                    shown,
                    service -> service.proposals().land(id, null, CheckedCalls.CHANGES_MAX));
            shared = null;
        } else {
            String approver = step.choose("approver", waiting);
            calls.log(step, User.ADMIN, "# " + approver + " approves proposal " + id);
            product.proposalsOf(approver).approve(id, change, 0);
            sharedApprovals.put(approver, change);
            shared = proposal;
        }
    }

    private Proposal proposeShared(Step step) {
        calls.log(step, User.ADMIN, "revtree set '/profs/of-*' mtu=" + step.value("mtu") + " --propose");
        TreeService admin = product.as(User.ADMIN);
        Function<User, Write> edit =
                team -> TreeCommands.assignment(new Cell(team.profile(), "mtu"), step.value("mtu"));
        Proposal proposal = Objects.requireNonNull(admin.head(MAIN)
                .write(edit.apply(User.A), CheckedCalls.options(false).by(Passage.PROPOSAL))
                .proposal());
        admin.head(proposal.branch()).write(edit.apply(User.B), CheckedCalls.options(false));
        comment(proposal.id());
        return proposal;
    }

    /** Quotes the whole change of an open proposal, so that a team which wrongly reads the comment learns the other team's values. */
    private void comment(long id) {
        Proposals admin = product.as(User.ADMIN).proposals();
        Review review = admin.review(id, CheckedCalls.CHANGES_MAX);
        if (review.mayComment()) {
            comments.computeIfAbsent(id, none -> new ArrayList<>())
                    .add(admin.comment(id, review.change().changes().shown().toString(), null)
                            .text());
        }
    }

    void checkComments() {
        comments.forEach((id, texts) -> Promise.NOTHING_LOST.check(
                product.as(User.ADMIN).proposals().review(id, 0).comments().stream()
                        .map(Review.Comment::text)
                        .toList()
                        .equals(texts),
                "proposal",
                id,
                "has other comments"));
        for (User team : User.TEAMS) {
            product.as(team).proposals().list(true).forEach(each -> review(team, each.id()));
        }
    }

    private Outcome review(User user, long id) {
        return calls.ask(user, service -> service.proposals().review(id, CheckedCalls.CHANGES_MAX))
                .change();
    }

    private Proposal choose(Step step) {
        return step.choose(open.entrySet(), each -> "proposal " + each.getKey()).getValue();
    }
}
