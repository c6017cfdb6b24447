/**
 * Collections that the core needs and the JDK lacks: a persistent sorted map and compact sets of fingerprints. Nothing
 * here knows objects, trees or stores.
 */
@NullMarked
package io.revtree.internal.util.collection;

import org.jspecify.annotations.NullMarked;
