/** The commands with which operators see and steer reconcilers. None of them calls a device. */
@NullMarked
package io.revtree.cli.status;

import org.jspecify.annotations.NullMarked;
