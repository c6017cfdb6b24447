/** The commands {@code plan} and {@code apply}, with the forms in which a plan is printed and saved. The service makes the merge. */
@NullMarked
package io.revtree.cli.plan;

import org.jspecify.annotations.NullMarked;
