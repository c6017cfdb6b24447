package io.revtree.internal.check.gate;

import io.revtree.RejectedChangeException;
import io.revtree.internal.check.hooks.Hooks;
import io.revtree.internal.check.hooks.TimeLimit;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The checks of an open tree: its rules, and then those of the program, in their order and with the limits that hold for
 * code of the user. Thread-safe.
 */
public final class Checks {

    private final RulesBySchema rules;
    private final List<Check> checks;
    private final Duration limit;

    /** The commit that the current thread is checking. */
    @SuppressWarnings("ThreadLocalUsage") // one for each tree, since a check may write to another tree
    private final ThreadLocal<@Nullable Candidate> checking = new ThreadLocal<>();

    /** @param limit how long one check may take */
    public Checks(RulesBySchema rules, List<Check> checks, Duration limit) {
        this.rules = rules;
        this.checks = checks;
        this.limit = limit;
    }

    public RulesBySchema rules() {
        return rules;
    }

    /** Returns whether a commit that links a schema has rules or checks to pass. */
    public boolean holdFor(BlobId schema) {
        return !isEmpty() || rules.hasRules(schema);
    }

    /** Returns whether the program has no checks of its own. */
    public boolean isEmpty() {
        return checks.isEmpty();
    }

    /**
     * Calls every check in this thread, unless the branch would not move.
     *
     * @param stored returns a tree that is in the store, and similar to those of the commit
     * @param timeLimit lets other commits go ahead if a check takes too long
     * @throws RejectedChangeException if a check throws or takes too long
     */
    public Findings of(Candidate commit, Supplier<Tree> stored, TimeLimit timeLimit) {
        Findings findings = new Findings();
        new RuleCheck(rules, commit, stored).reportTo(findings);
        commit.found().forEach(findings::add);
        if (isEmpty() || !commit.moves()) {
            return findings;
        }
        refuseInCheck();
        checking.set(commit);
        try {
            for (int i = 0; i < checks.size(); i++) {
                Check check = checks.get(i);
                call(i, () -> check.check(commit, rules, stored, findings), timeLimit);
            }
        } finally {
            checking.remove();
        }
        return findings;
    }

    private void call(int index, Runnable check, TimeLimit timeLimit) {
        boolean inTime;
        try {
            inTime = timeLimit.limited(limit, check);
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            if (e instanceof RuntimeException fault && Hooks.isFaultOfStorage(fault)) {
                throw fault;
            }
            throw new RejectedChangeException("/", name(index) + " failed, so nothing was committed: " + e, e);
        }
        if (!inTime) {
            throw new RejectedChangeException(
                    "/",
                    name(index) + " took longer than the limit of " + limit
                            + "; nothing was committed; make it quicker or set a longer hookTimeout");
        }
    }

    private String name(int index) {
        return checks.size() == 1 ? "the check" : "check " + (index + 1) + " of " + checks.size();
    }

    /**
     * Refuses an edit, a commit or a preview of any branch by a check.
     *
     * @throws RejectedChangeException if a check of this tree is running in this thread
     */
    public void refuseInCheck() {
        Candidate commit = isEmpty() ? null : checking.get();
        if (commit != null) {
            throw new RejectedChangeException(
                    "/",
                    "a check of a commit to branch '" + commit.branch()
                            + "' is running in this thread, and can only read; edit in a before hook");
        }
    }
}
