package io.revtree.internal.commit.branch;

/** Work that follows each commit of this process to a branch of users, such as the upkeep of an index. It throws nothing. */
public interface CommitFollower {

    /** Does nothing; for side branches. */
    CommitFollower NONE = new CommitFollower() {};

    /** Called when a draft has moved its branch, in the order of commits. Other commits wait, so it must not call the store. */
    default void landed(Draft draft) {}

    /**
     * Called afterwards in the thread of that commit, before it returns. Other commits go on meanwhile.
     *
     * @param takesTurns whether this process takes turns with others, so that the thread has waited and has little time
     */
    default void returning(Draft draft, boolean takesTurns) {}
}
