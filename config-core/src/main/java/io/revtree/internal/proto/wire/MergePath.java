package io.revtree.internal.proto.wire;

import io.revtree.FieldPath;
import io.revtree.internal.util.diff3.ListMerge.Dispute;
import io.revtree.internal.util.diff3.ListMerge.Kept;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A place in a node during a merge. It has a path on each side, where the positions of elements differ, and a name that
 * is the same for all: with merge keys, or else with the positions in the base. Immutable.
 */
public final class MergePath {

    /** The node itself. */
    public static final MergePath NODE = new MergePath(null, List.of(), null, 0);

    private static final int NAME = 0;
    private static final int BASE = 1;
    private static final int OURS = 2;
    private static final int THEIRS = 3;

    private final @Nullable MergePath parent;

    /** The last step of the name and of the three paths; none for a message that paths pass without a step. */
    private final List<FieldPath.Step> steps;

    private final @Nullable Dispute dispute;

    /** The number of messages around this place. */
    final int depth;

    private MergePath(@Nullable MergePath parent, List<FieldPath.Step> steps, @Nullable Dispute dispute, int depth) {
        this.parent = parent;
        this.steps = steps;
        this.dispute = dispute;
        this.depth = depth;
    }

    /** Returns the place of a field of the message here. */
    public MergePath field(String name) {
        FieldPath.Step step = new FieldPath.Name(name);
        return new MergePath(this, List.of(step, step, step, step), null, depth + 1);
    }

    /** Returns a place one message deeper that has the same paths. */
    MergePath inside() {
        return new MergePath(this, List.of(), null, depth + 1);
    }

    /** Returns the place of an entry of the map here, whose name has a dot or brackets. */
    MergePath entry(String key, boolean isDotted) {
        FieldPath.Step step = new FieldPath.Key(key);
        return new MergePath(
                this, List.of(isDotted ? new FieldPath.Name(key) : step, step, step, step), null, depth + 1);
    }

    /** Returns the place of an element of the list here. */
    MergePath element(Kept kept, @Nullable String keyField) {
        return new MergePath(
                this, positions(keyField, kept.key(), kept.bases().get(0), kept.ours(), kept.theirs()), null, depth);
    }

    /** Returns the place of a run of elements of the list here. */
    public MergePath run(Dispute run, @Nullable String keyField) {
        return new MergePath(
                this,
                positions(
                        keyField,
                        run.key(),
                        run.base().from(),
                        run.ours().from(),
                        run.theirs().from()),
                run,
                depth);
    }

    private static List<FieldPath.Step> positions(
            @Nullable String keyField, @Nullable String key, int base, int ours, int theirs) {
        return List.of(
                keyField == null || key == null ? new FieldPath.Index(base) : new FieldPath.Match(keyField, key),
                new FieldPath.Index(base),
                new FieldPath.Index(ours),
                new FieldPath.Index(theirs));
    }

    /** Returns the runs of elements if this place is such a run; its paths then name the first elements. */
    public @Nullable Dispute dispute() {
        return dispute;
    }

    public String name() {
        return path(NAME).toString();
    }

    /** Returns the path in the first base. */
    public FieldPath inBase() {
        return path(BASE);
    }

    public FieldPath inOurs() {
        return path(OURS);
    }

    public FieldPath inTheirs() {
        return path(THEIRS);
    }

    private FieldPath path(int which) {
        Deque<FieldPath.Step> all = new ArrayDeque<>();
        for (MergePath place = this; place != null; place = place.parent) {
            if (!place.steps.isEmpty()) {
                all.push(place.steps.get(which));
            }
        }
        return new FieldPath(List.copyOf(all));
    }
}
