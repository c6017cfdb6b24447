package io.revtree.reconciler.differential;

import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;

/** A kind of option or event. Each history has only some of them, so that it gets deep into those. */
enum Feature {
    WAVES(85),
    RINGS(35),
    SOAKS(55),
    CHECKS(45),
    TOLERANCE(35),
    WINDOWS(15),
    EXCUSES(30),
    POLICY_CHANGES(20),
    AGENTS(30),
    STATEMENTS(50),
    READS(70),
    DECLARED_READS(45),
    NATIVE_FORM(10),
    INHERITANCE(15),
    HARMFUL_VALUES(75),
    FLAKY_CALLS(35),
    SCRIPTS(40),
    ADDITIONS_AND_REMOVALS(55),
    MOVES(35),
    IDENTITIES(25),
    LONG_KEYS(6),
    DEADLINES(40),
    MERGES(15),
    ABSENCES(45),
    DRIFT(25),
    BRAKES(15),
    PAUSES(15),
    STEERING(50),
    TAKEOVERS(30),
    COPIES(12),
    RESETS(10),
    SCHEMA_CHANGES(25),
    SECRETS(15),
    PRUNES(15),
    DAMAGE(8),
    WRONG_OPTIONS(8),
    FREE_JSON(15),
    NEIGHBOURS(10),
    ROLLOUTS_OF_RELEASE_04(8),
    /** With waves, a call of a move fails and is to be repeated. Release 0.5 repeats it without a backoff. */
    BACKOFFS_OF_MOVES_IN_WAVES(80),
    /** Calls may fail before the first step. With waves, that soon ends the comparison; see {@link HistoryTranscript#NEW_TARGETS}. */
    TROUBLED_START(15);

    /** The features whose behaviour differs from that of release 0.5 on purpose. No history has them. */
    private static final Set<Feature> CHANGED = Set.of(BACKOFFS_OF_MOVES_IN_WAVES);

    private final int percent;

    Feature(int percent) {
        this.percent = percent;
    }

    /** Draws the features of one history. */
    static Set<Feature> draw(SplittableRandom random) {
        Set<Feature> drawn = EnumSet.noneOf(Feature.class);
        for (Feature feature : values()) {
            if (random.nextInt(100) < feature.percent && !CHANGED.contains(feature)) {
                drawn.add(feature);
            }
        }
        return drawn;
    }
}
