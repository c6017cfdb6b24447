/**
 * The {@code infer} command. {@code InputScan} reduces files to a {@code DataShape} for each container, {@code SchemaInference} chooses
 * messages and fields for the shapes, and {@code InferredProto} names and prints them.
 */
@NullMarked
package io.revtree.cli.infer;

import org.jspecify.annotations.NullMarked;
