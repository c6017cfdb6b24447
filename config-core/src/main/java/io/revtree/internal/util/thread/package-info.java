/**
 * Clock, parking, random numbers, retries and new threads for the core, which a simulation can replace. No other
 * package may park a thread, read a monotonic clock, or draw random numbers that end up in a store.
 */
@NullMarked
package io.revtree.internal.util.thread;

import org.jspecify.annotations.NullMarked;
