package io.revtree.status;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The roll-outs of a reconciler with waves. Immutable.
 *
 * @param policy the stored policy, as the options of {@code revtree reconcile}
 * @param held the number of due targets that are not absent, and wait for a wave, the end of a halt or the window
 * @param queued the number of held targets whose changes are in no roll-out yet
 * @param oldestHeld the time since which the oldest held target has been due; null if none is held
 * @param halted why roll-outs are halted, as a sentence with the first remedies; null if none is
 * @param windowOpens when the window opens; null while it is open, and without a window
 * @param open the roll-outs that have not ended, the oldest first; none for a caller who reads only a part of the tree, unless it may steer
 * @param unproved the number of applied targets that wait for the check, or have failed after their calls
 * @param soakSeconds the soak of the policy
 * @param halts the explanations of the halts, the oldest first; none for a caller who reads only a part of the tree, unless it may steer
 * @param openWave the open wave and what it waits for, for people; null if none is open, and for a caller who reads only a part of the tree
 */
public record Rollouts(
        String policy,
        long held,
        long queued,
        @Nullable Instant oldestHeld,
        @Nullable String halted,
        @Nullable Instant windowOpens,
        List<Rollout> open,
        long unproved,
        long soakSeconds,
        List<RolloutHalt> halts,
        @Nullable String openWave) {}
