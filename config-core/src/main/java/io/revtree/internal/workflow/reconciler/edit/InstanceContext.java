package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.ConfigView;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a process that a {@link LedgerEdit} needs to build the input of calls.
 *
 * @param options those with which the process has started the reconciler; {@link InstanceOptions#STORED} if it only makes requests
 */
public record InstanceContext(Repository repository, Views views, InstanceOptions options) {

    /** Function that makes the public view of a commit, which is a class of a higher package. */
    @FunctionalInterface
    public interface Views {
        ConfigView of(CommitObject commit, Tree tree, @Nullable ReadHooks hooks);
    }
}
