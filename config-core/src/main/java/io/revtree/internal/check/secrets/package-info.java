/**
 * The secrets of a tree. {@link io.revtree.internal.check.secrets.EditSealer} seals them in each edit, before the tree has them, and
 * {@link io.revtree.internal.check.secrets.Revealer} reveals them in reads. The package knows neither commits nor stores, and leaves
 * encryption to {@link io.revtree.spi.SecretCipher}.
 */
@NullMarked
package io.revtree.internal.check.secrets;

import org.jspecify.annotations.NullMarked;
