package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.ConfigView;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.settings.InstanceOptions;
import org.jspecify.annotations.Nullable;

/**
 * The facts of the process that edits a ledger, on which the input of its calls depends.
 *
 * @param options those with which its instance has started; {@link InstanceOptions#STORED} in a process without one
 */
public record InstanceContext(Repository repository, Views views, InstanceOptions options) {

    /** Function that makes the public view of a commit, which is a class of a higher package. */
    @FunctionalInterface
    public interface Views {
        ConfigView of(CommitObject commit, Tree tree, @Nullable ReadHooks hooks);
    }
}
