package io.revtree.reconciler.differential;

import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The devices of a history. The result of a call follows from the values in its input, so that a bad value halts and its revert heals. */
final class ScriptedDevices {

    /** The effect of a value. */
    enum Harm {
        REFUSED(6661),
        FAILS(6662),
        /** The call succeeds, but a check fails, the device drifts, and an agent falls back. */
        SICKENS(6663),
        /** The device is absent after the call, until somebody switches it on again. */
        CUTS_OFF(6664),
        NONE(0);

        final int value;

        Harm(int value) {
            this.value = value;
        }

        static Harm of(String input) {
            return Stream.of(values())
                    .filter(harm -> harm != NONE && input.contains(Integer.toString(harm.value)))
                    .findFirst()
                    .orElse(NONE);
        }
    }

    private final ScriptWorld world;
    private final SortedSet<String> off = new TreeSet<>();
    private final Set<String> sick = new HashSet<>();

    ScriptedDevices(ScriptWorld world) {
        this.world = world;
    }

    boolean isOff(String path) {
        return off.contains(path);
    }

    boolean isSick(String path) {
        return sick.contains(path);
    }

    Harm apply(String path, String input) {
        Harm harm = Harm.of(input);
        switch (harm) {
            case SICKENS -> sick.add(path);
            case CUTS_OFF -> off.add(path);
            case NONE -> sick.remove(path);
            case REFUSED, FAILS -> {}
        }
        return harm;
    }

    void switchOff() {
        for (int left = world.any(1, 1, 1, 2, 3, 12); left > 0; left--) {
            off.add(world.anyTarget());
        }
        world.transcript.action("off", off);
    }

    void switchOn() {
        boolean isForAll = world.chance(50);
        off.removeIf(path -> isForAll || world.chance(50));
        world.transcript.action("off", off);
    }
}
