package io.revtree.simulation;

/** The kinds of steps, with their weights. A new capability adds its commands here. */
enum Action {
    SET(16),
    SET_PROFILE(3),
    SET_WHERE(2),
    IMPORT_TABLE(2),
    ADD(2),
    REMOVE(1),
    MOVE(4),
    UNDO(4),
    RESTORE(2),
    REVERT(2),
    MERGE(3),
    CATCH_UP(3),
    PROPOSE(3),
    AMEND(1),
    APPROVE(3),
    LAND(4),
    CONFIRM(2),
    ROLL_BACK(3),
    EXPORT(4),
    EDIT_FILE(8),
    COPY_CHECKOUT(1),
    APPLY(10),
    READ(2),
    CHANGE_SCHEMA(3),
    MIGRATE(3),
    RELEASE(2),
    EXTEND(1),
    WIDEN(2),
    PAUSE(2),
    DISCONNECT(1),
    RESUME(2),
    /** Every fourth script has these steps at fixed places, since the first one changes how all later commits arrive. */
    ROLL_OUT(0),
    /** The same scripts give all devices a harmful VLAN, and later a good one. */
    SET_ALL(0),
    /** Every fourth script begins with this step, half of them with waves. It keeps half of the devices from moving. */
    START_AGENTS(0),
    START_NOTIFICATIONS(0),
    /** Every third script begins with this step, has no rule against shared addresses, and has the next step at fixed places. */
    SET_IDENTITY(0),
    /** Adds a node with the address of another one, or removes one of two such nodes. */
    REPLACE(0),
    /** In three of seven scripts, devices inherit, and this step sets or overrides such a value at fixed places. */
    SET_INHERITED(0),
    /** Every fifth script has this step at fixed places. It takes a change of both teams' profiles one approval further. */
    REVIEW_TOGETHER(0),
    /** Two of seven scripts protect a device that inherits, and have this step at fixed places. It edits that device or a layer. */
    EDIT_PROTECTED_HEIR(0),
    RESTORE_BACKUP(1),
    PRUNE(3),
    REKEY(3),
    FOREIGN_EXPORT(2),
    WAIT(1);

    final int weight;

    Action(int weight) {
        this.weight = weight;
    }

    /** Returns whether later writes must end the same without this step. */
    boolean isUpkeep() {
        return this == PRUNE || this == REKEY || this == FOREIGN_EXPORT;
    }
}
