package io.revtree;

import io.revtree.internal.commit.branch.Branches;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.internal.history.watch.BranchWatchers;
import java.time.Duration;

/**
 * The branches of a root as its users get them, with their watches: opens, creates and deletes them. The root's own
 * branch cannot be deleted. Thread-safe.
 */
final class RootBranches {

    private final Repository repository;
    private final RootParts parts;
    private final Branches branches;
    private final BranchWatchers watches;

    RootBranches(RootParts parts) {
        this.parts = parts;
        this.repository = parts.repository();
        this.branches = parts.branches();
        this.watches = parts.watches();
    }

    ConfigBranch open(String name) {
        return new ConfigBranch(parts, branches.open(name));
    }

    /** Returns the target of one merge, which the root does not follow. */
    ConfigBranch openToMergeInto(String name, CommitOptions options) {
        return new ConfigBranch(parts, branches.openToMergeInto(name), options);
    }

    ConfigBranch create(String name, CharSequence revision) {
        return new ConfigBranch(parts, branches.create(name, repository.find(revision)));
    }

    void delete(String name, Duration grace) {
        delete(repository, branches, watches, name, grace);
    }

    static void delete(Repository repository, Branches branches, BranchWatchers watches, String name, Duration grace) {
        refuseOwn(repository, name);
        branches.delete(name, grace);
        watches.unfollow(name);
    }

    boolean compareAndDelete(String name, CommitId expected) {
        refuseOwn(repository, name);
        boolean deleted = branches.compareAndDelete(name, expected.blob());
        if (deleted) {
            watches.unfollow(name);
        }
        return deleted;
    }

    private static void refuseOwn(Repository repository, String name) {
        if (name.equals(repository.settings().branch())) {
            throw new InvalidNameException("'" + name + "' is the branch in use; switch to another branch first");
        }
    }
}
