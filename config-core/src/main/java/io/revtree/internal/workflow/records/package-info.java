/** The means by which workflows keep the records in their side branches in step with the users' branches. */
@NullMarked
package io.revtree.internal.workflow.records;

import org.jspecify.annotations.NullMarked;
