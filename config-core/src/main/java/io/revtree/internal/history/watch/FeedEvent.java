package io.revtree.internal.history.watch;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.path.Tree;
import java.util.List;

/**
 * Next event for a listener: the changes of one commit, those of several commits together, or the state of the tree at
 * a commit. Immutable.
 */
public sealed interface FeedEvent {

    /** Returns the newest commit that the listener knows after this event. */
    Commit upTo();

    /** Changes of one commit. */
    record Step(Commit commit, List<ConfigChange> changes) implements FeedEvent {
        @Override
        public Commit upTo() {
            return commit;
        }
    }

    /** Changes of several commits together. */
    record Leap(Commit from, Commit to, List<ConfigChange> changes) implements FeedEvent {
        @Override
        public Commit upTo() {
            return to;
        }
    }

    /** State of the tree at a commit, for a listener that starts, or has to start again. */
    record State(CommitObject commit, Tree tree) implements FeedEvent {

        /** Returns the state at the head of a branch. */
        static State of(BranchHead head) {
            return new State(head.commit(), head.tree());
        }

        @Override
        public Commit upTo() {
            return commit.commit();
        }
    }
}
