package io.revtree;

import io.revtree.Maintenance.VerifyProgress;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
        List<Fault> faults,
        long repaired,
        List<String> takenRefs,
        boolean harmComplete,
        List<Fault> harmless,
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

    /**
     * A fault in a store: an object or a ref that is missing or does not have the form that the format demands.
     *
     * @param path where in the tree it was first found; null for faults outside a tree: refs, commits and schemas
     * @param object the id of the missing or wrong object, 64 hex digits; null for a ref
     * @param problem what is wrong, in a sentence
     * @param commits number of affected commits, whose trees can no longer be read completely
     * @param newest the newest affected commit, or null if there is none
     * @param oldest the oldest affected commit, or null if there is none
     * @param harmed the affected commits, newest first. If there are more than {@value #HARMED_MAX}, or very many faults,
     *     it has only those that were found first, which are fewer than {@code commits}
     */
    public record Fault(
            @Nullable String path,
            @Nullable String object,
            String problem,
            long commits,
            @Nullable CommitId newest,
            @Nullable CommitId oldest,
            List<CommitId> harmed) {

        /** Greatest number of affected commits in the list. */
        public static final int HARMED_MAX = 1000;

        /** Copies the list of commits. */
        public Fault {
            harmed = List.copyOf(harmed);
        }

        /** Returns the fault on one line, with the number of affected commits and the newest and oldest of them. */
        @Override
        public String toString() {
            StringBuilder line = new StringBuilder();
            if (path != null) {
                line.append(path).append(": ");
            }
            line.append(problem);
            if (commits > 0) {
                line.append(commits == 1 ? "; harms 1 commit, " : "; harms " + commits + " commits, ")
                        .append(newest);
                if (commits > 1) {
                    line.append(" back to ").append(oldest);
                }
            }
            return line.toString();
        }
    }
}
