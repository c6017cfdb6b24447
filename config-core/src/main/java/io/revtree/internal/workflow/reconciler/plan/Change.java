package io.revtree.internal.workflow.reconciler.plan;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/**
 * One difference between the last passed input of a target and its wanted one. Sizes and proofs count the carriers of a <em>key</em>, which
 * is the id of a change or of a group of changes.
 *
 * @param id the hash of its place and its value
 * @param place the path of a field without keys and positions, the container of a node that is read, or the name of its kind
 * @param subject its name for operators: the path of the node that is read, or else the place
 * @param commit the sequence of the commit that made it; 0 if that is unknown, and negative for a {@linkplain #bare bare} value
 * @param author the hash of that commit's author
 * @param batch the number of its {@link RolloutRecord}; 0 until a change of its place enters a wave
 * @param isRestored whether a deadline's rollback has brought back a value that the target had passed
 */
public record Change(
        long id, Kind kind, String place, String subject, long commit, int author, long batch, boolean isRestored) {

    private static final long NO_COMMIT = -1;

    /** The origin of a change. */
    public enum Kind {
        FIELD,
        /** All edits of one place within lists, maps or children, with their keys. The same value at another port is another change. */
        ELEMENTS,
        READ,
        ADDITION,
        REMOVAL,
        /** The second call of a move. */
        ARRIVAL,
        /** The first call of a move. It is in no group, so that a move counts once. */
        DEPARTURE,
        /** A call with the passed input, as for a retry or a repair. */
        REPETITION
    }

    /** Returns a change without a commit and a batch. */
    public static Change of(Kind kind, String place, String subject, String value) {
        return new Change(hash(hash(0, place), value), kind, place, subject, 0, 0, 0, false);
    }

    /** Returns a change of a target as a whole. */
    public static Change ofTarget(Kind kind, String path) {
        String place = switch (kind) {
            case ARRIVAL, DEPARTURE -> "(move)";
            default -> "(" + kind.name().toLowerCase(Locale.ROOT) + ")";
        };
        return of(kind, place, place, kind + path);
    }

    public Change madeBy(long sequence, int by, boolean restores) {
        return new Change(id, kind, place, subject, sequence, by, batch, restores);
    }

    public Change inBatch(long number) {
        return new Change(id, kind, place, subject, commit, author, number, isRestored);
    }

    /** Returns the value alone, which belongs to no commit, author or batch. */
    Change bare() {
        return madeBy(NO_COMMIT, 0, false).inBatch(0);
    }

    boolean isBare() {
        return commit == NO_COMMIT;
    }

    public boolean isOfTarget() {
        return kind != Kind.FIELD && kind != Kind.ELEMENTS && kind != Kind.READ;
    }

    /** Returns the key of the changes that its commit has made in its place. */
    public long commitGroup() {
        return hash(4 * commit + 1, place);
    }

    long batchGroup() {
        return hash(4 * batch + 2, place);
    }

    /** Returns the key of its author's part of that group. The edit of one team must not be the canary of another team's script. */
    long authorGroup() {
        return mix(batchGroup() + author);
    }

    /** Returns the key of its author and its place, which is that part before any batch. */
    long origin() {
        return inBatch(0).authorGroup();
    }

    public static Set<Long> ids(Collection<Change> changes) {
        Set<Long> ids = new HashSet<>();
        changes.forEach(change -> ids.add(change.id));
        return ids;
    }

    /** Returns the keys by which a failure or a ring holds other targets. */
    static Set<Long> keys(Collection<Change> changes) {
        Set<Long> keys = ids(changes);
        for (Change change : changes) {
            if (change.kind != Kind.DEPARTURE) {
                keys.add(change.batchGroup());
            }
            if (change.isInCommit()) {
                keys.add(change.commitGroup());
            }
        }
        return keys;
    }

    /** Returns the keys that need room in a wave, which include those of whole commits and of authors. */
    static Set<Long> sizedKeys(Collection<Change> changes) {
        Set<Long> keys = keys(changes);
        for (Change change : changes) {
            if (change.isInCommit()) {
                keys.add(hash(4 * change.commit + 3, ""));
                keys.add(change.authorGroup());
            }
        }
        return keys;
    }

    /**
     * Returns the function from a key to that of its recoveries: the passes of failed targets that do not {@linkplain RolloutTarget#proved prove}
     * it. They count only for failed targets whose changes are in the same places, since only those have any override too.
     */
    static LongUnaryOperator recoveryKeys(Collection<Change> changes) {
        long places = changes.stream()
                .map(Change::place)
                .distinct()
                .mapToLong(place -> hash(0, place))
                .sum();
        return key -> mix(key + places);
    }

    boolean isInCommit() {
        return kind != Kind.DEPARTURE && kind != Kind.REPETITION;
    }

    /** Returns the changes whose places count for halts. The fields and reads of a new target do not. */
    public static List<Change> own(List<Change> changes) {
        for (Change change : changes) {
            if (change.isOfTarget()) {
                return List.of(change);
            }
        }
        return changes;
    }

    /** Returns a hash that is stored, and must therefore never change: the finalizer of SplitMix64 after each character. */
    public static long hash(long seed, String text) {
        long hash = mix(seed);
        for (int i = 0; i < text.length(); i++) {
            hash = mix(hash ^ text.charAt(i));
        }
        return hash;
    }

    private static long mix(long value) {
        long bits = value + 0x9E3779B97F4A7C15L;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }
}
