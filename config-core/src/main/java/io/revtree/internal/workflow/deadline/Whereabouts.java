package io.revtree.internal.workflow.deadline;

import io.revtree.DeletedBranch;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.repository.Repository;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One look at the branches that tells whether the commits of records have landed. The records must have been read before it. Not thread-safe. */
final class Whereabouts {
    /** The place of a recorded commit. */
    enum Location {
        /** The branch has the commit. */
        LANDED,
        /** The commit can still land, or return with a deleted branch. */
        ABSENT,
        /** The branch has moved on without the commit, for good. */
        LAPSED
    }

    private final Repository repository;
    private final Commits commits;
    private final Map<String, Optional<HeadRef>> heads = new HashMap<>();

    Whereabouts(Repository repository) {
        this.repository = repository;
        this.commits = repository.commits();
    }

    Location of(Entry entry) {
        HeadRef head = heads.computeIfAbsent(entry.getBranch(), this::readHead).orElse(null);
        if (head != null
                && head.sequence() >= entry.getSequence()
                && has(commits, commits.read(head.commit()), entry)) {
            return Location.LANDED;
        }
        if (head != null && head.birth() == entry.getBirth()) {
            return head.sequence() < entry.getSequence() ? Location.ABSENT : Location.LAPSED;
        }
        for (DeletedBranch deleted : repository.deletedBranches()) {
            if (deleted.name().equals(entry.getBranch())
                    && has(commits, commits.read(deleted.commit().id().blob()), entry)) {
                return Location.ABSENT;
            }
        }
        // A branch that was brought back meanwhile is not listed as deleted.
        return readHead(entry.getBranch()).equals(Optional.ofNullable(head)) ? Location.LAPSED : Location.ABSENT;
    }

    /** Returns whether a head has the commit of a record along its first parents. */
    static boolean has(Commits commits, CommitObject head, Entry entry) {
        CommitObject commit = commits.find(DeadlineRecords.id(entry.getCommit()));
        return commit != null && commits.isFirstParentAncestor(commit, head);
    }

    private Optional<HeadRef> readHead(String branch) {
        String ref = HeadRef.PREFIX + branch;
        byte @Nullable [] value = repository.store().readRef(ref);
        return Optional.ofNullable(value).map(held -> HeadRef.parse(ref, held)).filter(head -> !head.isPending());
    }
}
