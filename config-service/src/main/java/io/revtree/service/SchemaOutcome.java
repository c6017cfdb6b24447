package io.revtree.service;

import io.revtree.Schema;

/**
 * The result of an upgrade of the schema, or of a migration.
 *
 * @param outcome the commit, the proposal or the preview
 * @param schema the schema that the branch has, or would have, after the change
 * @param report the effects on values and folders
 */
public record SchemaOutcome(Outcome outcome, Schema schema, SchemaReport report) {}
