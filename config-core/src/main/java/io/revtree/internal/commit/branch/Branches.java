package io.revtree.internal.commit.branch;

import io.revtree.PrunedRevisionException;
import io.revtree.Retention;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.InvalidNameException;
import io.revtree.store.BlobId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The branches of an open tree, each of which this process opens once. Creates and deletes branches as well.
 * Thread-safe.
 */
public final class Branches {

    private static final int NAMES_SHOWN_MAX = 10;

    private final Repository repository;
    private final CommitFollower follower;
    private final ConcurrentMap<String, Branch> open = new ConcurrentHashMap<>();
    private volatile @Nullable DeadlineGuard deadlines;
    private volatile List<WorkflowGuard> guards = List.of();

    public Branches(Repository repository, CommitFollower follower) {
        this.follower = follower;
        this.repository = repository;
    }

    /** Lets commits have deadlines. The guard is set afterwards, because it commits to these branches itself. */
    public void guardDeadlines(DeadlineGuard guard) {
        deadlines = guard;
    }

    /** Sets the preconditions of migrations and moves, before any branch is opened. */
    public void guardWrites(List<WorkflowGuard> all) {
        guards = all;
    }

    /** Returns the deadlines of the tree's commits. */
    public DeadlineGuard deadlines() {
        return Objects.requireNonNull(deadlines);
    }

    /** Refuses a step if this thread runs the function of a transaction on a branch. It reads nothing from the store. */
    public void refuseInFunction(String name, String step) {
        Branch known = open.get(name);
        if (known != null) {
            known.hooks().functions().refuse(step);
        }
    }

    /**
     * Returns the branch with a name.
     *
     * @throws RevisionNotFoundException if there is none
     */
    public Branch open(String name) {
        Branch known = open.get(name);
        if (known != null) {
            return known;
        }
        return open(name, RefName.allowed(name) ? repository.store().readRef(HeadRef.PREFIX + name) : null);
    }

    /**
     * Returns the branch that the tree was opened with.
     *
     * @throws RevisionNotFoundException if there is none
     */
    public Branch openFirst() {
        return open(repository.settings().branch(), repository.openedHead());
    }

    private Branch open(String name, byte @Nullable [] value) {
        if (value == null || HeadRef.parse(HeadRef.PREFIX + name, value).isPending()) {
            throw new RevisionNotFoundException(
                    "there is no branch '" + RefName.shown(name) + "'; there are " + names());
        }
        // Created outside of the map, which would block other branches while the store is read.
        Branch opened = new Branch(repository, name, value, follower, this::deadlines, guards);
        Branch before = open.putIfAbsent(name, opened);
        return before == null ? opened : before;
    }

    /**
     * Returns the branch that is to be merged into.
     *
     * @throws RevisionNotFoundException if there is none, also if the name is that of another revision
     */
    public Branch openToMergeInto(String name) {
        try {
            return open(name);
        } catch (RevisionNotFoundException e) {
            if (repository.isRevision(name)) {
                throw new RevisionNotFoundException("'" + RefName.shown(name)
                        + "' is not a branch, and only a branch can be merged into; create one there first,"
                        + " or name one of " + names());
            }
            throw e;
        }
    }

    private String names() {
        Set<String> names =
                repository.branchNames().list("", NAMES_SHOWN_MAX + 1).keySet();
        return names.stream().limit(NAMES_SHOWN_MAX).collect(Collectors.joining(", "))
                + (names.size() > NAMES_SHOWN_MAX ? " and others" : "");
    }

    /**
     * Creates a branch at a commit.
     *
     * @throws InvalidNameException if there is a branch with this name
     * @throws PrunedRevisionException if the commit was pruned
     */
    public Branch create(String name, CommitObject at) {
        repository.refs().createBranch(RefName.check(name), at);
        Branch branch = open(name);
        branch.refresh(); // this process may know an older branch with this name, which another process deleted
        return branch;
    }

    /**
     * Deletes a branch.
     *
     * @param grace how long its commits are kept
     * @throws RevisionNotFoundException if there is none
     */
    public void delete(String name, Duration grace) {
        boolean deleted = RefName.allowed(name)
                && repository.refs().delete(HeadRef.PREFIX + name, null, Retention.checkGrace(grace));
        open.remove(name);
        if (!deleted) {
            throw new RevisionNotFoundException("there is no branch '" + RefName.shown(name) + "'");
        }
    }

    /** Deletes a branch; returns false if there is none whose head is the expected commit. */
    public boolean compareAndDelete(String name, BlobId expected) {
        boolean deleted =
                RefName.allowed(name) && repository.refs().delete(HeadRef.PREFIX + name, expected, Retention.GRACE);
        if (deleted) {
            open.remove(name);
        }
        return deleted;
    }
}
