package io.revtree.reconciler;

import java.util.List;

/** The function that tells whether the devices of a roll-out are healthy. It runs after the soak of each wave, for one wave at a time. */
@FunctionalInterface
public interface WaveCheck {

    /**
     * Passes a wave by returning. The thread is interrupted, and the roll-out halts, if that takes longer than the time-out of a wave.
     *
     * @param targets the paths of the wave's members and of the healthy targets that have passed with their changes, without removed ones
     * @throws Exception to halt the roll-out; the status shows its message
     */
    void check(List<String> targets) throws Exception;
}
