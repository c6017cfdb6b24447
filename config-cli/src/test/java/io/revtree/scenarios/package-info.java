/**
 * Tests that all doors of the product behave alike. {@code ScenarioTest} is the table; a {@code Door} uses only the outside of
 * the product.
 */
@NullMarked
package io.revtree.scenarios;

import org.jspecify.annotations.NullMarked;
