package io.revtree.simulation;

import io.revtree.Exemption;

/** The exemptions of {@link ProductSimulation}. */
enum ProductExemption implements Exemption {
    SHARED_ADDRESS("Without an identity, a device may differ from the tree if two nodes have ever had its address."),
    TWIN_NODE("Of two nodes with one address, one is removed before the last comparison."),
    UNMARKED_SECRET(
            "A sealed text in a field without the mark is not moved, fails calls, and is set again at the end."),
    FINAL_RETRY("A target that has failed for good, or a halt, may need a retry at the end."),
    UNREAD_LAYER("A change of another node may be confirmed without a target that has never read its profile."),
    SUPERSEDED_VALUE("A commit may be confirmed without a value that a later commit has replaced or overridden."),
    REPLACED_NODE("A commit may be confirmed without a node that has been removed, moved or replaced since."),
    AWAITED_CORRECTION("A device does not count as harmed by a value that the tree has taken from it."),
    FREED_VALUE("A harmful value may reach several devices if an admin has started or steered waves since."),
    OVERRIDDEN_PROTECTION(
            "A rollback may change a protected node if an admin overrode a protection while its commit waited."),
    EMBEDDED_PROGRAM("A program does not edit the protected device, since only a server enforces protections."),
    UNCOVERED_SECRET("A team's own edit may be refused while a commit waits whose rollback could uncover a secret."),
    PROTECTED_HEIR("A team's own edit may be refused as a change of a protected node if a device is protected."),
    OWN_SCHEMA("A team may lack the right to catch up on a branch whose schema an admin has changed."),
    DROPPED_FIELD("A write that brings a migration need not show or keep the values of a dropped field."),
    REAPPLIED_EDIT("An apply may repeat an edit of its files that was rolled back."),
    REWRITTEN_VALUE("A value may outlast its rollback if another commit has written it too."),
    RESTORED_BACKUP("A commit that was waiting is never decided in a restored backup."),
    REFUSAL_AFTER_UPKEEP("A step that is refused after upkeep is not tried without the upkeep."),
    UNMARKED_TEXT("In a field without the mark, a resealing may count as an edit."),
    PRUNED_RESEALING(
            "Without the private key, a resealing may count as an edit once its commit or the parent is pruned."),
    RESEALING_BY_WRITE(
            "Without the private key, a resealing by a merge, a revert or another write may count as an edit."),
    REPEATED_MARK(
            "Without the private key, the sealing by a mark may count as an edit if the mark was removed and set again."),
    EMPTY_PROPOSAL("A branch can be proposed although it has only merged a rekey."),
    EXTRA_CALL(
            "A commit may wait for a call that a target needs only because it was due at a rekey, or a write resealed it."),
    EXTRA_WAVE("A commit may wait for a wave of a secret that a rollback has restored across a rekey.");

    private final String reason;

    ProductExemption(String reason) {
        this.reason = reason;
    }

    @Override
    public String reason() {
        return reason;
    }
}
