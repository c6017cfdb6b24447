/**
 * Tests that all doors of the product behave alike. The classes named {@code …ScenarioTest} have one topic each; a
 * {@code Door} uses only the outside of the product.
 */
@NullMarked
package io.revtree.scenarios;

import org.jspecify.annotations.NullMarked;
