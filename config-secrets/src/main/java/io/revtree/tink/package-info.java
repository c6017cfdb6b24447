/**
 * The encryption of secrets, by Tink. Programs only put this module on the class path or the module path, where the
 * tree finds it.
 */
@NullMarked
package io.revtree.tink;

import org.jspecify.annotations.NullMarked;
