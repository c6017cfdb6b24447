package io.revtree.internal.workflow.records;

import com.google.protobuf.ByteString;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.store.BlobId;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The hidden tags that keep the commits of some records from prunes. A record is always written before its tags. So a tag that was
 * listed before the records were read, and that none of them needs, is garbage.
 *
 * @param prefix the beginning of the tags' names, which the methods leave out
 */
public record SideTags(Repository repository, String prefix) {
    /** Returns the names of the tags. This reads no object. */
    public SortedSet<String> list() {
        return repository.store().listRefs(ref("")).keySet().stream()
                .map(ref -> ref.substring(ref("").length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public void hold(String name, CommitObject commit) {
        repository.refs().hold(prefix + name, commit);
    }

    /** Sets {@code NAME/since}, which names an announced commit, and keeps the head on which it goes out and all later commits of the branch. */
    public void holdSince(String name, CommitObject head, ByteString announced) {
        repository.refs().holdSince(prefix + name, head, RecordIds.id(announced));
    }

    /** Deletes a tag if it is on the expected commit; null stands for any. */
    public void release(String name, @Nullable BlobId expected) {
        boolean _ = repository.refs().delete(ref(name), expected, Duration.ZERO);
    }

    public String ref(String name) {
        return TagRef.PREFIX + prefix + name;
    }
}
