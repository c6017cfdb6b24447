package io.revtree.internal.bridge;

import java.util.List;

/**
 * The readable targets of a branch's reconcilers, counted by group and state. A path that several reconcilers have counts once, in its most
 * urgent state. A reconciler that cannot work is left out.
 *
 * @param fields the top-level fields by which the targets can be grouped
 * @param counts the numbers of all targets
 * @param groupCount the number of all groups
 * @param groups at most {@value #GROUPS_MAX} groups: first those with most failing and drifted targets, then the others by name
 * @param nextOffset the offset of the next page; 0 for the last one
 */
public record Fleet(List<String> fields, StateCounts counts, int groupCount, List<FleetGroup> groups, int nextOffset) {

    /** The number of groups on a page. */
    public static final int GROUPS_MAX = 60;

    /** The size of the largest fleet whose groups list their targets. */
    public static final int LISTED_MAX = 3_000;

    /** The number of targets on a page of one group. */
    public static final int MEMBERS_MAX = 300;

    /** The fleet without targets. */
    public static final Fleet EMPTY = new Fleet(List.of(), new StateCounts(0, 0, 0, 0, 0, 0), 0, List.of(), 0);

    /** The state of a target, from the most urgent one on. */
    public enum State {
        /** The last call has failed. */
        FAILING,
        /** The device differs from the applied state. */
        DRIFTED,
        /** A call is open. */
        RUNNING,
        /** The target waits for a call. */
        DUE,
        /** The target waits for its wave, for the window, or for the end of a halt. */
        HELD,
        /** The device has the newest state. */
        APPLIED
    }

    /** The numbers of targets in each state. Each target is in one of them. */
    public record StateCounts(int failing, int drifted, int running, int due, int held, int applied) {}

    /**
     * The targets of one container, or those with one value.
     *
     * @param id {@code =} and the container's path or the value, of which at most 200 characters count; {@code unset} for the targets
     *     without a value; {@code hidden} for those that may inherit it from a layer that the caller may not read
     * @param targets in a fleet of up to {@value Fleet#LISTED_MAX} targets, all of them; else none. A group that was asked for has a page of
     *     {@value Fleet#MEMBERS_MAX}, the most urgent first
     */
    public record FleetGroup(String id, StateCounts counts, List<FleetTarget> targets) {}

    /** A target with its state. */
    public record FleetTarget(String path, State state) {}
}
