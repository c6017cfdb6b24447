/**
 * Comparisons with programs that need processes of their own: another build, and Central Dogma. Each side of an operation is a
 * {@code Workload}, and {@code RatioTable} runs the two in turns. Start reading at {@code ReleaseComparison}.
 */
@NullMarked
package io.revtree.benchmarks.comparison;

import org.jspecify.annotations.NullMarked;
