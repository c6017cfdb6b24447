/**
 * Rules on values: the annotations of protovalidate and of protoc-gen-validate. Programs only put this module on the
 * class path, where the tree finds it.
 *
 * <p>The library judges single values, through a {@code Probe}. The walk through a message is this package's own
 * ({@code TypeRules}), because the library knows neither children nor the content of an Any, stops at the first
 * error, and loses rules of recursive types. {@code Compilation} leads from a schema to that walk.
 */
@NullMarked
package io.revtree.protovalidate;

import org.jspecify.annotations.NullMarked;
