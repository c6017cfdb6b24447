/**
 * The contract between the tree and its optional modules, which {@link java.util.ServiceLoader} finds. It is exported
 * because {@code config-rules} cannot be on the module path. Programs do not use it, and it may change with any release.
 */
@NullMarked
package io.revtree.spi;

import org.jspecify.annotations.NullMarked;
