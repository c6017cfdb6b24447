/**
 * The {@code infer} command. In a {@code SchemaExtender}, {@code InputScan} reduces files to a {@code DataShape} for each container, and
 * {@code SchemaGrowth} compares these with the stored schema. {@code SchemaInference} chooses new fields, and {@code WiderTypes} the types
 * of stored ones. {@code NextCommands} prints the commands that store the result.
 */
@NullMarked
package io.revtree.cli.infer;

import org.jspecify.annotations.NullMarked;
