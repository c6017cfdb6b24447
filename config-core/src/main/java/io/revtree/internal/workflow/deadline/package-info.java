/**
 * Commits that are rolled back unless they are confirmed in time: their records, the keeper of their deadlines, and the rollback. No
 * decision rests on a clock or a lease; each is a transaction on the record.
 */
@NullMarked
package io.revtree.internal.workflow.deadline;

import org.jspecify.annotations.NullMarked;
