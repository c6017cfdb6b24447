package io.revtree.server;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.InvalidNameException;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The tags or the branches of a tree, behind the operations that both have. Thread-safe. */
sealed interface Refs {

    SortedMap<String, Commit> all();

    void set(String name, String revision);

    /** Sets a name if it stands for a commit, or for none if that is null. Returns whether it did. */
    boolean compareAndSet(String name, @Nullable CommitId expected, String revision);

    void delete(String name);

    /** Deletes a name if it stands for a commit. Returns whether it did. */
    boolean compareAndDelete(String name, CommitId expected);

    /** The tags, which can be moved. */
    record Tags(ConfigRoot root) implements Refs {

        @Override
        public SortedMap<String, Commit> all() {
            return root.tags();
        }

        @Override
        public void set(String name, String revision) {
            root.tag(name, revision);
        }

        @Override
        public boolean compareAndSet(String name, @Nullable CommitId expected, String revision) {
            return root.compareAndSetTag(name, expected, revision);
        }

        @Override
        public void delete(String name) {
            root.deleteTag(name);
        }

        @Override
        public boolean compareAndDelete(String name, CommitId expected) {
            return root.compareAndDeleteTag(name, expected);
        }
    }

    /** The branches, which are created, and then moved by commits alone. */
    record Branches(ConfigRoot root) implements Refs {

        @Override
        public SortedMap<String, Commit> all() {
            return root.branches();
        }

        @Override
        public void set(String name, String revision) {
            root.branch(name, revision);
        }

        @Override
        public boolean compareAndSet(String name, @Nullable CommitId expected, String revision) {
            if (expected != null) {
                throw HttpFault.badRequest("there is a branch '" + name + "' already, and PUT does not move one");
            }
            try {
                set(name, revision);
                return true;
            } catch (InvalidNameException e) {
                if (all().containsKey(name)) {
                    return false;
                }
                throw e;
            }
        }

        @Override
        public void delete(String name) {
            root.deleteBranch(name);
        }

        @Override
        public boolean compareAndDelete(String name, CommitId expected) {
            return root.compareAndDeleteBranch(name, expected);
        }
    }
}
