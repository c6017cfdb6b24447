package io.revtree.internal.workflow.reconciler.plan;

/**
 * The options that the planner needs.
 *
 * @param timeout the time of a wave, as the reason of a halt spells it
 */
public record WaveRules(WaveSizes sizes, long tolerance, boolean excusesAbsent, String timeout) {}
