package io.revtree;

import java.util.List;

/**
 * Result of a verification or repair.
 *
 * @param whole totals of what was read, and of the faults
 * @param faults the faults in the order in which they were found, at most {@value #FAULTS_MAX}; {@code whole} has the
 *     full number
 * @param repaired objects and refs that were taken from the other store; 0 without one
 * @param takenRefs names of the refs among them, at most {@value #FAULTS_MAX}. Such a branch is where the other store
 *     has it, which may be an older commit. A ref of deadlines is deleted instead
 * @param harmComplete whether each fault has all affected commits; in a store with very many faults, only some are
 *     counted
 * @param harmless one fault for each damaged index. Reads do without such an index and give the same answers, only more
 *     slowly. A repair deletes it, and writers build it again. These faults are not counted in {@code whole}
 * @param recordRepairs a sentence for each damaged ref of Revtree's own records, with the effect that {@link ConfigRoot#repairRecords}
 *     has had on it, or would have
 */
public record Verification(
        VerifyProgress whole,
        List<VerifyFault> faults,
        long repaired,
        List<String> takenRefs,
        boolean harmComplete,
        List<VerifyFault> harmless,
        List<String> recordRepairs) {

    /** Greatest number of faults in the list. */
    public static final int FAULTS_MAX = 1000;

    /**
     * Returns whether no faults are left, perhaps after a repair. Harmless ones do not count.
     *
     * @return whether the store is sound
     */
    public boolean isSound() {
        return whole.faults() == 0;
    }
}
