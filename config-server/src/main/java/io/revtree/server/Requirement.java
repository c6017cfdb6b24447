package io.revtree.server;

import io.revtree.ConfigPath;
import io.revtree.ConfigTransaction;
import io.revtree.server.CommitsResource.Edit;
import java.util.Set;

/**
 * One item of a commit's {@code require}: a place that nobody else may have changed.
 *
 * @param etag the entity tag of the content that the place must have, with or without quotes; empty for the content at
 *     the commit's base
 * @param levels the levels of children that the commit replaces or removes there; -1 for all
 */
record Requirement(String path, String etag, int levels) implements Edit {

    /**
     * Creates the requirement of a commit.
     *
     * @param replaced the nodes that the commit replaces or removes with everything below them
     */
    static Requirement of(ConfigPath path, String etag, Set<ConfigPath> replaced) {
        return new Requirement(path.toString(), etag, replaced.contains(path) ? -1 : 0);
    }

    @Override
    public void apply(ConfigTransaction transaction) {
        if (etag.isEmpty()) {
            transaction.require(path);
        } else {
            ContentTag.require(transaction, EntityTags.one(etag), path, levels);
        }
    }
}
