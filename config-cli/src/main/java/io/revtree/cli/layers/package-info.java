/** The inheritance of an inferred schema: its declaration, and the fields that heirs and layers share. */
@NullMarked
package io.revtree.cli.layers;

import org.jspecify.annotations.NullMarked;
