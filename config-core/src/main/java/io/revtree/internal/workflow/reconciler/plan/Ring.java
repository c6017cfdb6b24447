package io.revtree.internal.workflow.reconciler.plan;

import java.util.Comparator;

/**
 * A value of the field that {@code --wave-by} names. A change reaches the targets of lower rings first, and two rings never share a wave.
 *
 * @param number the number of an enum value, or the one that the text spells; the greatest number for other texts
 * @param text empty if the field is unset, which comes last
 */
public record Ring(double number, String text) implements Comparable<Ring> {

    public static final Ring UNSET = new Ring(0, "");

    private static final Comparator<Ring> ORDER = Comparator.comparing((Ring ring) -> ring.text.isEmpty())
            .thenComparingDouble(Ring::number)
            .thenComparing(Ring::text);

    @Override
    public int compareTo(Ring other) {
        return ORDER.compare(this, other);
    }
}
