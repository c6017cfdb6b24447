package io.revtree.simulation;

/** Situations that the runs of {@link DeadlineSimulation} must reach together, or else its checks would prove little. */
enum Situation {
    CONFIRMED,
    ROLLED_BACK,
    TIME_RAN_OUT,
    EXTENDED,
    CONFIRMATION_LOST,
    ROLLBACK_LOST,
    EXTENSION_LOST,
    /** A commit was decided by another call or by its deadline while a call for it was under way. */
    DECISIONS_RACED,
    MERGE_CONFIRMED,
    MERGE_CAME_AGAIN,
    LATER_VALUE_STAYED,
    VALUE_SET_AWAY_AND_BACK_STAYED,
    /** A value went back past that of another commit which had been taken back before. */
    VALUE_WENT_BACK_TWO_STEPS,
    ADDED_NODE_WENT,
    ADDED_NODE_STAYED_FOR_AN_EDIT,
    REMOVED_NODE_RETURNED,
    VETOED,
    CONFIRMED_AFTER_A_VETO,
    DIED_BETWEEN_RECORD_AND_COMMIT,
    TAKING_BACK_FINISHED_BY_ANOTHER,
    COMMITTED_WITHOUT_AN_ANSWER,
    KEPT_BY_A_WITNESS_WITH_A_WRONG_CLOCK,
    KEPT_BY_THE_RECORDED_TIME,
    TAKEN_BACK_AFTER_A_HARD_PRUNE
}
