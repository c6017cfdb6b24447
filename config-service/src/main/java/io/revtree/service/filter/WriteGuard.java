package io.revtree.service.filter;

import io.revtree.CommitOptions;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.CommitGuard;
import io.revtree.service.access.Permit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.RequestException;
import org.jspecify.annotations.Nullable;

/**
 * The judge of one caller's commits, by their change. Thread-safe.
 *
 * @param branch the branch whose rights and protections hold
 * @param passage the way past protections
 * @param written the branch that gets the commits; another one only if it belongs to a proposal
 * @param isProposal whether the commit only opens a proposal, for which the right {@code propose} suffices. Amending one needs {@code write},
 *     so that a caller with less cannot exchange the change between another's review and landing
 */
public record WriteGuard(Permit permit, String branch, Passage passage, String written, boolean isProposal)
        implements CommitGuard {
    private static final String HIDDEN = "a part of the tree that it may not read";

    /** Returns the guard of a proposal's landing. */
    public static WriteGuard ofLanding(Permit permit, String branch) {
        return new WriteGuard(permit, branch, Passage.PROPOSAL, branch, false);
    }

    /** Returns the nodes that the commits may change. */
    public Region granted() {
        return isProposal ? permit.proposable(branch) : permit.writable(branch);
    }

    /**
     * Returns the options that hold commits to this guard; without a policy, there is nothing to hold them to.
     *
     * @throws RequestException if the caller may not write on the branch at all, or may not override
     */
    public CommitOptions options() {
        if (passage == Passage.OVERRIDE) {
            permit.requireAdmin("override a protection");
        }
        if (granted() == Region.NONE) {
            throw refusal("write on " + where(), permit.proposable(branch) != Region.NONE);
        }
        return permit.hasPolicy() ? Bridge.CORE.guardedBy(CommitOptions.standard(), this) : CommitOptions.standard();
    }

    @Override
    public void judge(Change change) {
        if (change.changesSchema()) {
            permit.requireSchemaChange(() -> Bridge.CORE.beyondExtension(change));
        }
        Region granted = granted();
        if (change.firstChange(Region.ALL, granted) != null) {
            String path = change.firstChange(permit.readable(), granted);
            // Once a readable path is named, the remedy must not tell whether the change also reaches hidden nodes.
            Region seen = path == null ? Region.ALL : permit.readable();
            throw refusal(
                    path == null ? "make this change, which reaches " + HIDDEN : "change " + path + " on " + where(),
                    change.firstChange(seen, permit.proposable(branch)) == null);
        }
        if (permit.isByRules()) {
            checkLayers(change);
            checkUncoveredSecrets(change);
        }
        if (passage == Passage.DIRECT) {
            permit.protections(branch).forEach(each -> checkProtection(change, each.region()));
            checkRollbacks(change);
        }
    }

    /** @param isProposable whether the caller could propose the refused change */
    private RequestException refusal(String action, boolean isProposable) {
        String lack = permit.caller().name() + " may not " + action;
        if (isProposable && passage == Passage.DIRECT) {
            return new RequestException(
                    RequestException.Reason.PROTECTED,
                    lack + " without the right write; propose the change for a review");
        } else if (isProposable) {
            return RequestException.forbidden(lack + " without the right write; "
                    + (written.equals(branch)
                            ? "ask somebody who has it to land the proposal"
                            : "reject the proposal, and propose the new change"));
        }
        return permit.refusal(action, isProposal ? "propose or write" : "write");
    }

    /** Refuses a change after which a rollback would change a protected node beyond what was reviewed. No approval lifts that. */
    public void checkRollbacks(Change change) {
        permit.protections(branch).stream()
                .map(Permit.Protected::region)
                .reduce(Region::union)
                .ifPresent(protect -> Bridge.CORE.checkRollbacks(change, protect, permit.readable()));
    }

    /** A driver gets all that its target inherits, so the author must be allowed to know that. */
    private void checkLayers(Change change) {
        String layer = change.firstGainedLayer(permit.readable(), permit.revealable());
        if (layer == null) {
            return;
        }
        throw permit.refusal(
                layer.isEmpty()
                        ? "let a node inherit a secret from " + HIDDEN
                        : mayRead(layer)
                                ? "let a node inherit the secrets of " + layer + " without the right to reveal them"
                                : "let a node inherit from " + layer + " without the right to read it");
    }

    /** Nothing refuses a rollback, so the write that it would turn into a gain is refused instead. */
    private void checkUncoveredSecrets(Change change) {
        if (Bridge.CORE.mayUncoverSecret(change, () -> permit.waitingChanges(written)) && !permit.revealsAll()) {
            throw new RequestException(
                    RequestException.Reason.FORBIDDEN,
                    "a waiting commit also changes layers or inherited secrets, and after this change its rollback could uncover a secret;"
                            + " wait until that commit is confirmed or rolled back, or ask an admin");
        }
    }

    private void checkProtection(Change change, Region region) {
        String path = change.firstEffectiveChange(region, Region.NONE);
        if (path == null) {
            return;
        }
        String subject = change.firstChange(region, Region.NONE) != null
                ? path
                : (mayRead(path) ? path : "a node in " + WriteResults.HIDDEN) + " inherits this change, and";
        throw new RequestException(
                RequestException.Reason.PROTECTED,
                subject + " is protected on branch '" + branch + "'; propose the change for a review");
    }

    private boolean mayRead(String path) {
        return permit.readable() == Region.ALL
                || permit.allowed(written, path).read().hasPlace();
    }

    private String where() {
        return "branch '" + written + "'"
                + (written.equals(branch) ? "" : ", which has the rights of '" + branch + "'");
    }

    /** Returns the served branch if nobody relies on the written one. The merge back is judged anyway. */
    @Override
    public @Nullable String upstream() {
        boolean isProtected =
                written.equals(branch) && !permit.protections(branch).isEmpty();
        return isProtected || permit.isLive(written) ? null : permit.servedBranch();
    }

    @Override
    public Region visible() {
        return permit.readable();
    }

    @Override
    public String note() {
        return passage == Passage.OVERRIDE ? "protection overridden" : "";
    }
}
