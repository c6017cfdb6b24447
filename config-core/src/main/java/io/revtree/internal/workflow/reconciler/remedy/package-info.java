/**
 * The explanation of halts: their suspect commits, and the commands that end them. It reads the history, and writes nothing. Start at
 * {@code HaltReport}. {@code SuspectSearch} finds the commits, {@code RevertCheck} tells whether they can be reverted, and {@code RemedyChoice}
 * has the rules.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.remedy;

import org.jspecify.annotations.NullMarked;
