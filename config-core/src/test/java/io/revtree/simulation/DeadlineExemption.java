package io.revtree.simulation;

import io.revtree.Exemption;

/** The exemptions of {@link DeadlineSimulation}. */
enum DeadlineExemption implements Exemption {
    VETOED_ROLLBACK("A decision may change to a confirmation while the rollback fails."),
    UNNAMED_MERGE("The record may lack the merge commit of a confirmation, whose process can die after making it."),
    WRONG_CLOCK("A process that did not see a commit land may roll it back early, by the error of its clock."),
    NO_WITNESS("A decision may be late unless an undisturbed process saw the commit land."),
    SIMULTANEOUS_EXTENSIONS("Extensions at the same moment need not add up."),
    KEPT_NODE("An added node that stays for a later edit may keep or lose its other fields."),
    UNLISTED_OLD_VALUE("The message of a rollback need not list a value that stays if the field has had it before."),
    REPLACED_NODE("The message of a rollback is not checked for a node that was added or removed since."),
    UNCHECKED_REFUSAL("A request may be refused for a conflict, a veto, a missing node or a prune, without proof.");

    private final String reason;

    DeadlineExemption(String reason) {
        this.reason = reason;
    }

    @Override
    public String reason() {
        return reason;
    }
}
