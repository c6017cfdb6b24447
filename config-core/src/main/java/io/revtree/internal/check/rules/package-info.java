/**
 * The rules that a schema puts on a tree: rules on values, references and unique values. {@link io.revtree.internal.check.rules.TreeRules}
 * judges a change at a cost that follows its size. The package reads hashed trees, and knows neither commits nor stores.
 */
@NullMarked
package io.revtree.internal.check.rules;

import org.jspecify.annotations.NullMarked;
