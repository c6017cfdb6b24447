package io.revtree.internal.workflow.deadline;

import io.revtree.Maintenance.DeletedBranch;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.workflow.records.Announcement;
import io.revtree.internal.workflow.records.Announcement.Verdict;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One look at the branches, for step 3 of {@link Announcement}. A deadline outlasts the deletion of its branch for as long as that can
 * be brought back. Not thread-safe.
 */
final class Whereabouts {

    private final Repository repository;
    private final Commits commits;
    private final Map<String, Optional<HeadRef>> heads = new HashMap<>();

    Whereabouts(Repository repository) {
        this.repository = repository;
        this.commits = repository.commits();
    }

    Verdict of(Entry entry) {
        Announcement announced = DeadlineRecords.announced(entry);
        HeadRef head = heads.computeIfAbsent(entry.getBranch(), this::readHead).orElse(null);
        if (head != null) {
            Verdict verdict = announced.verdictAt(commits, head.sequence(), () -> commits.read(head.commit()));
            if (verdict == Verdict.LANDED || head.birth() == entry.getBirth()) {
                return verdict;
            }
        }
        for (DeletedBranch deleted : repository.deletedBranches()) {
            if (deleted.name().equals(entry.getBranch())
                    && announced.isOn(
                            commits, commits.read(deleted.commit().id().blob()))) {
                return Verdict.UNDECIDED;
            }
        }
        // A branch that was brought back meanwhile is not listed as deleted.
        return readHead(entry.getBranch()).equals(Optional.ofNullable(head)) ? Verdict.LAPSED : Verdict.UNDECIDED;
    }

    private Optional<HeadRef> readHead(String branch) {
        String ref = HeadRef.PREFIX + branch;
        byte @Nullable [] value = repository.store().readRef(ref);
        return Optional.ofNullable(value).map(held -> HeadRef.parse(ref, held)).filter(head -> !head.isPending());
    }
}
