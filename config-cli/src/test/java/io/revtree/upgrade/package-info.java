/** The test of an upgrade without downtime, with real processes of the previous release and of this build. */
@NullMarked
package io.revtree.upgrade;

import org.jspecify.annotations.NullMarked;
