/** Code that Revtree's own stores share, also with the core. It is not API, and can change in any release. */
@NullMarked
package io.revtree.store.internal;

import org.jspecify.annotations.NullMarked;
