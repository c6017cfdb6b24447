/** A reconciler that configures real nginx processes from a tree. {@code examples/nginx/run} starts it. */
@NullMarked
package io.revtree.examples.nginx;

import org.jspecify.annotations.NullMarked;
