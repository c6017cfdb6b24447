/** The settings and the results of a reconciler's calls, as its instances and its records exchange them. */
@NullMarked
package io.revtree.internal.workflow.call;

import org.jspecify.annotations.NullMarked;
