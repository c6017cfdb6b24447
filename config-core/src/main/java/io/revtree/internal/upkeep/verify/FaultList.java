package io.revtree.internal.upkeep.verify;

import io.revtree.Maintenance.VerifyProgress;
import io.revtree.Verification;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** List of the faults found, with the amount of data read. For one thread. */
final class FaultList {

    /** Limit for one sentence, because it can quote data of any length. */
    private static final int PROBLEM_CHARS_MAX = 1000;

    private static final int REPORT_EVERY_OBJECTS = 1024;

    private final CheckedObjects checked;
    private final FaultSets sets = new FaultSets();
    private final Consumer<VerifyProgress> progress;
    private final List<Found> faults = new ArrayList<>();
    private final Map<Found, Integer> numbers = new HashMap<>();
    private long faultCount;
    private long bytes;
    private long commits;
    private long reportedObjects;

    private record Found(@Nullable String path, @Nullable BlobId object, String problem) {}

    FaultList(CheckedObjects checked, Consumer<VerifyProgress> progress) {
        this.checked = checked;
        this.progress = progress;
    }

    FaultSets sets() {
        return sets;
    }

    /**
     * Adds a fault of an object. A fault that was already found in another role of the object is not counted twice.
     *
     * @param position where the object is in the tree
     * @param set the faults of the object that are known so far
     * @return the set that has this fault too
     */
    int add(TreePosition position, BlobId object, String problem, int set) {
        return sets.union(set, of(add(position.toString(), object, problem)));
    }

    /** Adds a fault of something outside of any tree. Returns its number, for {@link #of}. */
    int add(@Nullable String path, @Nullable BlobId object, String problem) {
        String shown = object == null || problem.contains(object.toString())
                ? problem
                : "Object " + object + " is damaged: " + problem;
        Found found = new Found(
                path,
                object,
                shown.length() <= PROBLEM_CHARS_MAX ? shown : shown.substring(0, PROBLEM_CHARS_MAX) + "…");
        // The same object can be at many positions, so the path is not part of the key.
        Found key = new Found(null, object, found.problem);
        Integer known = numbers.get(key);
        if (known != null) {
            return known;
        }
        faultCount++;
        if (faults.size() == Verification.FAULTS_MAX) {
            return -1;
        }
        faults.add(found);
        numbers.put(key, faults.size() - 1);
        return faults.size() - 1;
    }

    /** Returns the set that has one fault, by the fault's number; the empty set for a fault that is only counted. */
    int of(int fault) {
        return fault < 0 ? FaultSets.NONE : sets.of(fault);
    }

    /** Counts an object that was read. */
    void read(long stored) {
        bytes += stored;
        if (checked.count() - reportedObjects >= REPORT_EVERY_OBJECTS) {
            reportedObjects = checked.count();
            progress.accept(soFar());
        }
    }

    void countCommit() {
        commits++;
    }

    private VerifyProgress soFar() {
        return new VerifyProgress(checked.count(), bytes, commits, faultCount);
    }

    Verification result(long repaired, List<String> takenRefs) {
        List<Verification.Fault> found = new ArrayList<>(faults.size());
        for (int i = 0; i < faults.size(); i++) {
            Found fault = faults.get(i);
            AffectedCommits affected = sets.commits(i);
            found.add(new Verification.Fault(
                    fault.path,
                    fault.object == null ? null : fault.object.toString(),
                    fault.problem,
                    affected.count(),
                    affected.newest(),
                    affected.oldest(),
                    affected.listed()));
        }
        boolean complete = faultCount == faults.size() && !sets.isCut() && !checked.hasForgottenFaults();
        return new Verification(soFar(), List.copyOf(found), repaired, takenRefs, complete, List.of(), List.of());
    }
}
