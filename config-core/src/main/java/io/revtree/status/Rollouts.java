package io.revtree.status;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The roll-outs of a reconciler with waves. Immutable.
 *
 * @param policy the stored policy, as the options of {@code revtree reconcile}
 * @param held the number of due targets that wait for a roll-out, a wave, the end of a halt or the window
 * @param queued the number of held targets that no roll-out has taken yet
 * @param oldestHeld the time since which the oldest held target has been due; null if none is held
 * @param halted why an operator is needed, as a sentence with the remedy: a roll-out is halted, or a rollback is held. Null otherwise
 * @param windowOpens when the window opens; null while it is open, and without a window
 * @param open the roll-outs that have not ended, the oldest first; none for a caller who reads only a part of the tree
 */
public record Rollouts(
        String policy,
        long held,
        long queued,
        @Nullable Instant oldestHeld,
        @Nullable String halted,
        @Nullable Instant windowOpens,
        List<Rollout> open) {}
