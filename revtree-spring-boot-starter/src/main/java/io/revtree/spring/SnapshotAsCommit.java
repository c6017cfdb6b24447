package io.revtree.spring;

import com.fasterxml.jackson.annotation.JsonValue;
import io.revtree.Commit;

/** Makes Jackson write a snapshot, which is a whole tree, as its commit. */
interface SnapshotAsCommit {

    @JsonValue
    Commit commit();
}
