/** Holds the starter to its earlier releases, whose files {@code integration-tests/releases/README.md} describes. */
@NullMarked
package io.revtree.spring.release;

import org.jspecify.annotations.NullMarked;
