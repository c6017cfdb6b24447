package io.revtree.service.root;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The tags or the branches of a tree. Thread-safe. */
record RootRefs(ConfigRoot root, RefKind kind) {

    private static final Pattern COMMIT_ID = Pattern.compile("[0-9a-f]{64}");

    @Nullable
    Commit find(String name) {
        return kind == RefKind.TAG ? root.findTag(name) : root.findBranch(name);
    }

    Commit set(String name, String revision, RefCondition condition) {
        boolean isConditional = !condition.equals(RefCondition.NONE);
        CommitId expected = isConditional ? expected(name, condition) : null;
        if (kind == RefKind.BRANCH) {
            return createBranch(name, revision, isConditional, expected);
        }
        if (!isConditional) {
            return root.tag(name, revision);
        }
        Commit commit = root.at(revision).commit();
        if (!root.compareAndSetTag(name, expected, commit.id().toString())) {
            throw changed(name);
        }
        return commit;
    }

    private Commit createBranch(String name, String revision, boolean isConditional, @Nullable CommitId expected) {
        if (expected != null) {
            throw RequestException.unfit(
                    "there is a branch '" + name + "' already, and only a commit can move a branch");
        }
        try {
            return root.branch(name, revision).head().commit();
        } catch (InvalidNameException e) {
            throw isConditional && find(name) != null ? changed(name) : e;
        }
    }

    void delete(String name, RefCondition condition) {
        if (condition.equals(RefCondition.NONE)) {
            if (kind == RefKind.TAG) {
                root.deleteTag(name);
            } else {
                root.deleteBranch(name);
            }
            return;
        }
        CommitId expected = expected(name, condition);
        if (expected == null) {
            throw new RevisionNotFoundException(
                    "there is no " + kind.name().toLowerCase(Locale.ROOT) + " '" + name + "'");
        }
        if (!(kind == RefKind.TAG
                ? root.compareAndDeleteTag(name, expected)
                : root.compareAndDeleteBranch(name, expected))) {
            throw changed(name);
        }
    }

    /** Returns the commit that a name stands for, and must stand for until it is written; null if there is none. */
    private @Nullable CommitId expected(String name, RefCondition condition) {
        Commit commit = find(name);
        if (commit != null && condition.mustBeAbsent()) {
            throw RequestException.conditionFailed("'" + name + "' exists already");
        }
        List<String> ids = condition.commits();
        if (ids != null
                && (commit == null
                        || !(ids.isEmpty() || ids.contains(commit.id().toString())))) {
            boolean isForeign = !ids.isEmpty() && ids.stream().noneMatch(COMMIT_ID.asMatchPredicate());
            throw isForeign ? ConditionCheck.foreign(ids.get(0), "'" + name + "'") : changed(name);
        }
        return commit == null ? null : commit.id();
    }

    private static RequestException changed(String name) {
        return RequestException.conditionFailed("'" + name + "' has changed or does not exist any more; read it again");
    }
}
