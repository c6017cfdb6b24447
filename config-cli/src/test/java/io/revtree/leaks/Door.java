package io.revtree.leaks;

import io.revtree.leaks.Attempt.Fate;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One way to write a device.
 *
 * @param name the name in failures
 * @param adds whether the door creates the device; otherwise the device exists
 * @param fates the ends that a write through this door is tried with
 * @param write makes the write, records all that comes back, and returns whether it was accepted
 */
record Door(String name, boolean adds, Set<Fate> fates, Predicate<Attempt> write) {

    static Door changing(String name, Predicate<Attempt> write) {
        return new Door(name, false, EnumSet.allOf(Fate.class), write);
    }

    static Door adding(String name, Predicate<Attempt> write) {
        return new Door(name, true, EnumSet.allOf(Fate.class), write).without(Fate.CONFLICTING);
    }

    Door without(Fate... others) {
        Set<Fate> fewer = EnumSet.copyOf(fates);
        fewer.removeAll(List.of(others));
        return new Door(name, adds, fewer, write);
    }
}
