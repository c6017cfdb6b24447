package io.revtree.internal.check.secrets;

import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.spi.NodeRules;
import io.revtree.store.BlobId;
import java.util.List;

/** The rules on values, which must judge a secret while it is still plain. */
@FunctionalInterface
public interface SecretRules {

    /** Returns the rules of a schema that own fields break at a place; none if it has no rules. */
    List<NodeRules.Breach> breaches(BlobId schema, LazyPath place, byte[] own);
}
