package io.revtree.internal.workflow.reconciler.plan;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/**
 * One roll-out as operators see it: its number, its start, and the results of its waves so far. Each {@link Change} names the roll-out that
 * it belongs to, and {@link RolloutGrouping} assigns them. Immutable.
 *
 * @param waves the waves in which some of its targets have passed or failed
 */
public record RolloutRecord(long number, Start start, List<Tally> waves) {

    /** The head of the branch and the time at which a roll-out begins. */
    public record Start(ByteString commit, long time) {}

    /** The verdicts of one wave, with its number among all waves of the reconciler. */
    public record Tally(long wave, long passed, long failed, String ring) {}

    RolloutRecord plus(Tally more) {
        List<Tally> all = new ArrayList<>(waves);
        Tally same = !all.isEmpty() && all.get(all.size() - 1).wave == more.wave
                ? all.remove(all.size() - 1)
                : new Tally(0, 0, 0, "");
        all.add(new Tally(more.wave, same.passed + more.passed, same.failed + more.failed, more.ring));
        return new RolloutRecord(number, start, all);
    }

    RolloutRecord withoutRings() {
        return new RolloutRecord(
                number,
                start,
                waves.stream()
                        .map(tally -> new Tally(tally.wave, tally.passed, tally.failed, ""))
                        .toList());
    }
}
