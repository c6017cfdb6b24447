package io.revtree.internal.commit.repository;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.PrunedRevisionException;
import io.revtree.Retention;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.RefName;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.store.BlobId;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The tags of an open tree. Thread-safe. */
public final class Tags {

    private final Repository repository;

    public Tags(Repository repository) {
        this.repository = repository;
    }

    /**
     * Sets a tag to a commit, whatever the tag named before, and returns that commit.
     *
     * @throws PrunedRevisionException if the commit was pruned
     */
    public Commit set(String name, CommitObject commit) {
        repository.refs().tag(RefName.check(name), commit, Retention.GRACE);
        return commit.commit();
    }

    /**
     * Sets a tag to a commit; returns false if the tag does not name the expected one.
     *
     * @param expected null if there must be no such tag
     * @throws PrunedRevisionException if the commit was pruned
     */
    public boolean compareAndSet(String name, @Nullable CommitId expected, CommitObject commit) {
        BlobId id = expected == null ? null : expected.blob();
        return repository.refs().tag(RefName.check(name), commit, Retention.GRACE, named -> Objects.equals(named, id));
    }

    /**
     * Deletes a tag.
     *
     * @param grace how long its commit is kept
     * @throws RevisionNotFoundException if there is none
     */
    public void delete(String name, Duration grace) {
        if (!RefName.allowed(name)
                || !repository.refs().delete(TagRef.PREFIX + name, null, Retention.checkGrace(grace))) {
            throw new RevisionNotFoundException("there is no tag '" + RefName.shown(name) + "'");
        }
    }

    /** Deletes a tag; returns false if there is none that names the expected commit. */
    public boolean compareAndDelete(String name, CommitId expected) {
        BlobId id = expected.blob();
        return RefName.allowed(name) && repository.refs().delete(TagRef.PREFIX + name, id, Retention.GRACE);
    }
}
